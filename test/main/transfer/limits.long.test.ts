/** With a heap of 256 MB, an input of any size is cut or refused with a sentence, on the command line and in the lab. */
import { spawnSync } from "node:child_process";
import { createReadStream, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { connect, type Lab } from "../../../main/client/main.ts";
import { pageOf } from "../../../main/transfer/page-file.ts";
import { noAnnotations } from "../../../shared/contract/annotations.ts";
import type { SessionInfo } from "../../../shared/contract/state.ts";
import { pieceBytes } from "../../../shared/contract/transfer.ts";
import { readExecutions } from "../../../shared/formats/import/read.ts";
import { cliEntry } from "../../entries.ts";
import { withShownLab } from "../../shown-lab.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { type LargeInput, oddities, recordings, writeLarge } from "./large.ts";
import { rendererDir } from "./recordings.ts";

const beyondLimit = 32e6;
const tooLarge = /too large for the memory/;

beforeEach(() => {
  vi.stubEnv("NODE_OPTIONS", "--max-old-space-size=256");
  return () => void vi.unstubAllEnvs();
});

async function fileOf(name: string, input: LargeInput, chars = beyondLimit): Promise<string> {
  const path = join(temporaryDir(), name);
  await writeLarge(path, input, chars);
  return path;
}

function byCommand(...paths: string[]): { code: number | null; events: number; stderr: string } {
  const args = [cliEntry, "import", ...paths, "--output", join(temporaryDir(), "made.lightcone")];
  const { status: code, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  return {
    code,
    events: Number(/: ([\d,]+) events?, in /.exec(stdout)?.[1]?.replaceAll(",", "") ?? 0),
    stderr,
  };
}

function expectBeginning(...paths: string[]): void {
  const { code, events, stderr } = byCommand(...paths);
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringMatching(tooLarge) });
  expect(events).toBeGreaterThan(10_000);
}

describe("lightcone import", () => {
  it.each(Object.entries(recordings))("keeps the beginning of %s", async (name, input) =>
    expectBeginning(await fileOf(name, input)),
  );

  it("keeps the beginning of a packed file that is larger than the heap", async () =>
    expectBeginning(await fileOf("spans.json.gz", recordings["otlp-lines.json"], 400e6)));

  it("keeps the beginning of a page", () => {
    const text = '{"node":"a","name":"Step"}\n'.repeat(600_000);
    const { events } = readExecutions([{ name: "steps", text }], { inTime: () => true })[0]!;
    const meta = { name: "Steps", createdAt: 1e12, recordedBy: "0.0.0" };
    const path = join(temporaryDir(), "steps.html");
    writeFileSync(path, [...pageOf({ meta, events, annotations: noAnnotations }, {}, rendererDir)].join(""));
    expectBeginning(path);
  });

  it.each(Object.entries(oddities))("cuts or refuses %s", async (name, input) => {
    const { code, stderr } = byCommand(await fileOf(name, input));
    expect([0, 2]).toContain(code);
    expect(stderr).toMatch(/^.{20,2000}\.\n$/);
    expect(stderr).toContain(name);
  });
});

/** As the window does it. */
async function byLab(lab: Lab, path: string): Promise<SessionInfo> {
  const { transfer } = await lab.call("transfer.begin", {});
  for await (const bytes of createReadStream(path, { highWaterMark: pieceBytes })) {
    const piece = (bytes as Buffer).toString("base64");
    await lab.call("transfer.write", { transfer, file: 0, name: basename(path), piece });
  }
  await lab.call("transfer.import", { transfer });
  for (;;) {
    const { outcome } = await lab.call("transfer.wait", { transfer });
    if (outcome !== null) return outcome.sessions[0]!;
  }
}

it("the lab cuts and refuses in the same words, opens what it kept, and goes on", () =>
  withShownLab(["--nodes=1"], async (url) => {
    const lab = await connect({ address: url });
    onTestFinished(() => lab.close());
    for (const name of ["otlp-document.json", "many-hosts.log"] as const) {
      const { id, note, events: last } = await byLab(lab, await fileOf(name, recordings[name]));
      expect(note).toMatch(tooLarge);
      const { events } = await lab.call("events.page", { session: id, after: last - 1, limit: 1 });
      expect(events).toMatchObject([{ id: last }]);
    }
    await expect(byLab(lab, await fileOf("deep.json", oddities["deep-objects.json"]))).rejects.toThrow(
      tooLarge,
    );
    expect((await lab.call("lab.state", {})).nodes).toHaveLength(1);
  }));
