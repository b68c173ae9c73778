/** Programs from the Store of Windows. Their aliases refuse `stat` and reading, which is imitated here. */
import type * as Fs from "node:fs";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { resolveCommand } from "../../../../main/kinds/program/lab/command.ts";
import { temporaryDir } from "../temporary.ts";

function refusing(call: (path: string, more: never) => unknown) {
  return (path: string, more: never): unknown => {
    if (path.endsWith(".exe")) throw Object.assign(new Error("permission denied"), { code: "EACCES" });
    return call(path, more);
  };
}

vi.mock("node:fs", async (original) => {
  const fs = await original<typeof Fs>();
  return { ...fs, statSync: refusing(fs.statSync), openSync: refusing(fs.openSync) };
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

it("an alias is found by its name and by its path, and a missing one is not", () => {
  const folder = temporaryDir();
  const alias = join(folder, "python.exe");
  writeFileSync(alias, "", { mode: 0o755 });
  vi.stubEnv("PATH", folder);
  vi.spyOn(process, "platform", "get").mockReturnValue("win32");
  expect(resolveCommand(["python", "-V"], "/")).toEqual(["python", "-V"]);
  expect(resolveCommand([alias], "/")).toEqual([alias]);
  expect(() => resolveCommand(["ruby"], "/")).toThrow(`The lab has looked in ${folder}.`);
});
