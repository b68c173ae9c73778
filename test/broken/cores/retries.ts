/** Broken cores of retried calls, and those of other files, to show that a load with a retrying client still finds them. */
import { raftCores } from "./raft.ts";
import { replicaCores } from "./replicas.ts";
import type { BrokenCore } from "./types.ts";
import { versionCores } from "./versions.ts";

function withClient(original: string, scenario: string, breaks: string, seed = 1): BrokenCore {
  const { rule, edits } = [...versionCores, ...raftCores, ...replicaCores].find(
    ({ name }) => name === original,
  )!;
  return { name: `${original}-with-client`, rule, edits, scenario, breaks, within: 20, seed };
}

const withoutKeys = (...wanted: Parameters<typeof withClient>): BrokenCore => ({
  ...withClient(...wanted),
  name: `${wanted[0]}-without-keys`,
});

export const retryCores: readonly BrokenCore[] = [
  {
    name: "local-call-forgotten-at-a-restart",
    rule: "the idempotency record of a call on node-local tables is durable",
    edits: [
      { file: "shared/kinds/store/replica/call-records.ts", find: "this.#save(token, record);", put: "" },
    ],
    scenario: "local-call-retried",
    breaks: "as: retry",
    within: 1,
  },
  withClient("requests-repeated", "retrying-clients", "explained-reads", 4),
  withClient("raft-retry-carried-out-again", "retrying-clients", "model: kv", 2),
  withClient("siblings-dropped", "retrying-with-small-quorums", "no-lost-writes"),
  withoutKeys("siblings-dropped", "retrying-without-keys", "no-lost-writes"),
  withoutKeys("quorum-of-one", "retrying-without-keys", "explained-reads"),
  withoutKeys("raft-read-before-commit", "elections-without-keys", "model: kv", 4),
];
