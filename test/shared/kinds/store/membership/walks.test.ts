/**
 * Each walk in walks/ is what one node says and does, in text. After a wanted change rewrite them with
 * `vitest run test/shared/kinds/store/membership/walks.test.ts -u` and read the difference.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { rewalk } from "./walk.ts";

const walks = {
  join: "a node joins by seed, keeps trying, and stops when one answers",
  probe: "direct probe, helpers, suspicion, verdict",
  helper: "a node probes for another",
  refused: "a refused send is a failed probe",
  refute: "a node refutes what is said of it, with an incarnation made durable first",
  namesake: "a node that hears it lives elsewhere asks there, and gives way to a process of its name",
  incarnations: "which claim beats which",
  health: "a node that hears nobody doubts itself first",
  late: "a late tick convicts nobody",
  reconnect: "dead members are tried again",
  leave: "a graceful leave, and its end",
} as const;

it.each(Object.entries(walks))("%s: %s", async (name) => {
  const path = join(import.meta.dirname, "walks", `${name}.txt`);
  await expect(rewalk(readFileSync(path, "utf8"))).toMatchFileSnapshot(path);
});
