/** Finding the programs of a system file. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { SystemBackend } from "../../../../../main/kinds/system/lab/backend.ts";
import { loadSystem } from "../../../../../main/kinds/system/lab/load.ts";
import { findProgram, missingPrograms } from "../../../../../main/kinds/system/lab/programs.ts";
import { temporaryDir } from "../../../lab/temporary.ts";
import type { SystemFile } from "./cluster.ts";

function systemWith(system: SystemFile, programs: readonly string[] = [], mode = 0o755) {
  const folder = temporaryDir();
  for (const path of programs.map((each) => join(folder, each))) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, "#!/bin/sh\n", { mode });
  }
  const path = join(folder, "system.yaml");
  writeFileSync(
    path,
    JSON.stringify({ name: "Mine", nodes: ["A"], processes: { server: { run: ["mine"] } }, ...system }),
  );
  return { folder, path, loaded: loadSystem(path) };
}

describe.skipIf(process.platform === "win32")("a program", () => {
  it("is found on the PATH, then in the newest of its folders, then beside the system file", () => {
    const folders = { folders: ["versions/*/bin"] };
    const files = ["sh", "mine", "other", "versions/9/bin/mine", "versions/15/bin/mine"];
    const { folder, loaded } = systemWith({ programs: { mine: folders } }, files);
    expect(findProgram("sh", loaded)).toMatch(/bin\/sh$/);
    expect(findProgram("mine", loaded)).toBe(join(folder, "versions/15/bin/mine"));
    expect(findProgram("other", loaded)).toBe(join(folder, "other"));
    expect(missingPrograms(loaded)).toEqual([]);
  });

  it("is named with the command that installs it, before anything starts", () => {
    const install = { install: { other: "get mine" } };
    const { path } = systemWith({
      programs: { mine: install, "mine-cli": install },
      setup: [{ run: ["./build"] }],
    });
    expect(() => new SystemBackend({ kind: path, settings: {} })).toThrow(
      /^There is no file .*build: build .* Mine needs the programs mine and mine-cli, which are not installed: run `get mine`\.$/,
    );
  });

  it("is named with the folders that were searched, when nothing installs it", () => {
    const { folder, loaded } = systemWith({});
    expect(missingPrograms(loaded)[0]!.sentence).toMatch(new RegExp(`The lab has looked in /.*${folder}, `));
  });

  it("is named when it is not executable", () => {
    expect(missingPrograms(systemWith({}, ["mine"], 0o644).loaded)).toMatchObject([
      { name: "mine", sentence: expect.stringContaining("is not executable: run chmod +x") },
    ]);
  });

  it("is not missed when the set-up makes it, or the settings leave it out", () => {
    const { loaded } = systemWith({
      settings: { tls: { default: false } },
      setup: [{ run: ["make-keys"], if: { tls: true } }],
      processes: { server: { run: ["{dir}/server"] } },
    });
    expect(missingPrograms(loaded)).toEqual([]);
    expect(missingPrograms(loaded, { tls: true })).toMatchObject([{ name: "make-keys" }]);
  });
});
