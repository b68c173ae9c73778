/** The proof of a stale read of a real etcd, which must be installed. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cliEntry } from "../../entries.ts";
import { dropFile } from "../../renderer/transfer/ways.ts";
import type { Scene } from "./scenes.ts";

const scenario = `name: a stale read
cluster: { kind: etcd, nodes: [A, B, C], settings: { reads: serializable } }
steps:
  - do: { call: { node: A, request: { kind: lead } } }
    repeat: { times: 10, every: 250ms, until: ok }
  - do: { put: { node: A, key: k, value: old } }
  - do: { isolate: A }
  - when: { role: { is: leader, node: [B, C], count: 1 } }
    within: 30s
    do: { put: { node: B, key: k, value: new } }
  - do: { get: { node: A, key: k } }
expect:
  - check: { model: register, is: invalid }
`;

function staleSession(): Buffer {
  const cwd = mkdtempSync(join(tmpdir(), "stale-read-"));
  try {
    writeFileSync(join(cwd, "stale.yaml"), scenario);
    spawnSync(process.execPath, [cliEntry, "run", "stale.yaml", "--out", "run"], { cwd });
    return readFileSync(join(cwd, "run", "session.lightcone"));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

export const systemProof: Scene = {
  pictures: ["system-proof"],
  size: [1240, 1140],
  async play({ page, take }) {
    await dropFile(page, "session.lightcone", staleSession());
    await page.getByRole("list", { name: "Steps" }).waitFor();
    await take(
      "system-proof",
      ...["timeline", "inspector"].map((name) => page.locator(`[data-part="${name}"]`)),
    );
  },
};
