/** Everything that the store's routes need from a node, bound to the node's parts. */
import { isStrongKey } from "../../../shared/store/replication/strong-settings.ts";
import type { OperationOutcome } from "../../../shared/store/replication/types.ts";
import type { Schema } from "../../../shared/node/tables/schema.ts";
import type { Host } from "../host.ts";
import { limitMetrics, type Limits } from "./limit-metrics.ts";
import { OperationMetrics, nodeMetrics, type ReplicationMetrics } from "./node-metrics.ts";
import type { NodeStorage } from "../node-storage.ts";
import type { Peers } from "../peers/peers.ts";
import { raftMetrics } from "./raft-metrics.ts";
import type { Service } from "./routes.ts";
import type { Seeds } from "../peers/seeds.ts";
import { storageMetrics } from "./storage-metrics.ts";
import { Tokens } from "./tokens.ts";
import type { Subject } from "./views.ts";
import type { StoreCommand, StoreOutcomes, StoreRequest } from "../../../shared/store/replica/types.ts";
import { renderMetrics } from "../http/metrics.ts";

export type StoreHost = Host<StoreRequest, StoreCommand>;

interface ServiceParts {
  readonly subject: Subject;
  readonly host: StoreHost;
  readonly peers: Peers;
  readonly seeds: Seeds;
  readonly storage: NodeStorage;
  readonly limits: Limits;
  readonly schema: Schema;
  readonly snapshots: Service["snapshots"];
  readonly replication: ReplicationMetrics;
  readonly show: Service["data"]["show"];
  /** POST /gossip/leave. */
  readonly leave: () => void;
}

export function serviceOf(parts: ServiceParts): Service {
  const { subject, host, seeds, storage, schema, replication, show } = parts;
  const operations = new OperationMetrics();
  const { options, replica } = subject;
  const { store } = storage;
  const isAlone = () => replica.members().length === 1;
  return {
    subject,
    data: {
      tokens: new Tokens(options.cluster, options.secret),
      replicas: options.n,
      isStrong: (key) => isStrongKey(options.replication.consistency ?? "eventual", key),
      run: (request, reply) => {
        const start = performance.now();
        host.ask<OperationOutcome>(request, (outcome, id) => {
          operations.observe(request.op, outcome, performance.now() - start);
          reply(isAlone() ? explained(outcome, seeds) : outcome, id);
        });
      },
      show,
    },
    act: (act, answer) =>
      host.ask<StoreOutcomes["act"]>({ kind: "act", act }, (outcome, id) =>
        answer(outcome.ok ? outcome.result : outcome.error, id),
      ),
    call: (call, answer) => host.call({ kind: "call", ...call }, answer),
    strong: parts.snapshots.strong,
    tables: {
      tables: store.tables,
      get position() {
        return store.log.last;
      },
      modules: schema.modules,
    },
    snapshots: parts.snapshots,
    host,
    seeds,
    leave: parts.leave,
    awake: () => host.awake(),
    metrics: () =>
      renderMetrics([
        ...operations.metrics(),
        ...replication.metrics(),
        ...storageMetrics(storage),
        ...raftMetrics(replica.strong.groups),
        ...limitMetrics(parts.limits),
        ...nodeMetrics(subject, parts),
      ]),
  };
}

/** Adds an explanation when too few nodes are there and a seed address does not answer. */
function explained(outcome: OperationOutcome, { trouble }: Seeds): OperationOutcome {
  if (outcome.ok || trouble === "") return outcome;
  const { error } = outcome;
  const isForWantOfNodes = error.code === "quorum_not_met" || error.code === "unavailable";
  return isForWantOfNodes ? { ok: false, error: { ...error, message: error.message + trouble } } : outcome;
}
