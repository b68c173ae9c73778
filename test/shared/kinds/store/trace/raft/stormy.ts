/** A simulated strong cluster with two groups, a learner and short logs, in a storm. */
import { Inquiry } from "../../../../../../shared/explain/explanation.ts";
import { scenarioSchema } from "../../../../../../shared/scenario/schema.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { recorded } from "../../../../trace/events.ts";

export function stormy(reads: "index" | "local" = "index"): Inquiry {
  const scenario = scenarioSchema.parse({
    name: "raft",
    cluster: {
      nodes: 4,
      replication: { consistency: "strong", raft: { keptEntries: 8, voters: 3, splits: ["k2"], reads } },
    },
    load: { clients: 6, rate: 25, for: "12s", keys: 2, mix: { put: 3, get: 3, delete: 1 } },
    storm: { for: "12s", every: "1500ms", faults: ["kill", "isolate", "partition"] },
    calm: "3s",
    expect: [{ check: { model: "kv", is: "valid" } }],
  });
  const { record } = simulate({ scenario, seed: 2, version: "test", buggify: false, hasher: null });
  const { eventLog, causality } = recorded(record.events);
  return new Inquiry(eventLog, causality);
}
