/** Broken cores of other files, to show that the checks still find them when the load has a retrying client. */
import { raftCores } from "./raft.ts";
import type { BrokenCore } from "./types.ts";
import { versionCores } from "./versions.ts";

function withClient(original: string, scenario: string, breaks: string, seed = 1): BrokenCore {
  const { rule, edits } = [...versionCores, ...raftCores].find(({ name }) => name === original)!;
  return { name: `${original}-with-client`, rule, edits, scenario, breaks, within: 20, seed };
}

export const retryCores: readonly BrokenCore[] = [
  withClient("requests-repeated", "retrying-clients", "explained-reads", 4),
  withClient("raft-retry-carried-out-again", "retrying-clients", "model: kv", 2),
  withClient("siblings-dropped", "retrying-with-small-quorums", "no-lost-writes"),
];
