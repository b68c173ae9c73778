/** Everything that the store's routes need from a node, bound to the node's parts. */
import type { NodeId } from "../../../../shared/ids.ts";
import { valuesShown } from "../../../../shared/kinds/store/replication/shown.ts";
import { isStrongKey } from "../../../../shared/kinds/store/replication/strong-settings.ts";
import type { OperationOutcome, OperationResult } from "../../../../shared/kinds/store/replication/types.ts";
import { Strategies } from "../../../../shared/kinds/store/replication/strategies/behaviours.ts";
import type { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import type { Schema } from "../../../../shared/node/tables/schema.ts";
import type { StoreHost } from "./ask-strong.ts";
import type { Shown } from "./data-answer.ts";
import {
  limitMetrics,
  nodeMetrics,
  OperationMetrics,
  raftMetrics,
  ReplicationMetrics,
  storageMetrics,
} from "./node-metrics.ts";
import { Seeds } from "../../../worker/peers/seeds.ts";
import { Tokens } from "./tokens.ts";
import type { Subject } from "./views.ts";
import type { NodeStore } from "../../../storage/node-store.ts";
import type { Drain } from "../../../worker/http/drain.ts";
import type { Metric } from "../../../worker/http/metrics.ts";
import type { NodeCallbacks, NodeParts } from "../../../worker/adapter.ts";
import { DataLimit } from "./data-limit.ts";
import type { DataService } from "./data-routes.ts";
import { DecommissionGuard } from "./decommission-guard.ts";
import { Messenger } from "./messenger.ts";
import { Keeper } from "./snapshots/keeper.ts";
import { localWriter } from "./snapshots/local-writes.ts";
import type { Merges } from "./merges/merges.ts";
import type { StoreOptions } from "./options.ts";
import { ClusterSnapshots } from "./snapshots/service.ts";
import type { TableService } from "./table-routes.ts";

export interface StoreParts {
  readonly options: StoreOptions;
  readonly callbacks: NodeCallbacks;
  readonly schema: Schema;
  readonly merges: Merges;
  /** The limit of the data. */
  readonly bytesMax: number;
}

export interface Service {
  readonly subject: Subject;
  readonly data: DataService;
  readonly dataLimit: DataLimit;
  readonly tables: TableService;
  readonly snapshots: ClusterSnapshots;
  readonly replication: ReplicationMetrics;
  readonly host: StoreHost;
  readonly seeds: Seeds;
  /** For each member whose last connection was refused, by either side: the reason. */
  readonly refusals: Map<NodeId, string>;
  readonly store: NodeStore;
  readonly drain: Drain;
  readonly messenger: Messenger;
  readonly decommission: DecommissionGuard;
  leave(): void;
  metrics(): Metric[];
  /** Resolves at once unless the node is paused. */
  awake(): Promise<void> | undefined;
}

export function serviceOf(parts: NodeParts, own: StoreParts): Service {
  const { node, address, life, storage, connections, drain } = parts;
  const { options, schema, callbacks } = own;
  const { store } = storage;
  const host: StoreHost = parts.host;
  const replica = parts.core as Replica;
  const subject = { options, node, address, life, replica };
  const dataLimit = new DataLimit(own.bytesMax, replica, store.tables, callbacks.notice);
  const seeds = new Seeds(node, options.seeds, callbacks.notice);
  const operations = new OperationMetrics();
  const replication = new ReplicationMetrics();
  const keeper = new Keeper(subject, schema.versions);
  const writeLocal = localWriter(host);
  const messenger: Messenger = new Messenger(subject, host, (question) => {
    if (question.kind === "intention") return Promise.resolve(guard.intention);
    return question.kind === "write-local" ? writeLocal(question) : keeper.answer(question);
  });
  const guard = new DecommissionGuard({
    subject,
    store,
    drain,
    messenger,
    decommission: callbacks.decommission,
  });
  const isAlone = () => replica.members().length === 1;
  return {
    subject,
    dataLimit,
    data: {
      tokens: new Tokens(options.cluster, options.secret),
      replicas: options.n,
      queue: host.queue,
      isStrong: (key) => isStrongKey(options.replication.consistency ?? "eventual", key),
      run: (request, reply) => {
        const start = performance.now();
        host.ask<OperationOutcome>(request, (outcome, id) => {
          operations.observe(request.op, outcome, performance.now() - start);
          reply(isAlone() ? explained(outcome, seeds) : outcome, id);
        });
      },
      show: showing(new Strategies(options.replication.conflicts ?? {}), own.merges),
    },
    tables: {
      tables: store.tables,
      get position() {
        return store.log.last;
      },
      modules: schema.modules,
    },
    snapshots: new ClusterSnapshots(subject, host, schema, keeper, messenger),
    replication,
    host,
    seeds,
    refusals: new Map(),
    store,
    drain,
    messenger,
    leave: callbacks.leave,
    decommission: guard,
    awake: () => host.awake(),
    metrics: () => [
      ...operations.metrics(),
      ...replication.metrics(),
      ...storageMetrics(storage),
      ...raftMetrics(replica.strong.groups),
      ...limitMetrics(dataLimit.use, connections),
      ...nodeMetrics(subject, parts),
    ],
  };
}

/** Adds an explanation when too few nodes are there and a seed address does not answer. */
function explained(outcome: OperationOutcome, { trouble }: Seeds): OperationOutcome {
  if (outcome.ok || trouble === "") return outcome;
  const { error } = outcome;
  const isForWantOfNodes = error.code === "quorum_not_met" || error.code === "unavailable";
  return isForWantOfNodes ? { ok: false, error: { ...error, message: error.message + trouble } } : outcome;
}

const custom = "custom:";

/** The values that a client is shown: those of the core, or for a custom strategy the result of its merge function. */
function showing(strategies: Strategies, merges: Merges) {
  return (result: OperationResult): Shown | Promise<Shown> => {
    const values = valuesShown(result);
    const strategy = strategies.of(result.key);
    if (values.length < 2 || !strategy.startsWith(custom)) return { values };
    return merges
      .resolve(strategy.slice(custom.length), values)
      .then((merged) =>
        "value" in merged ? { values: [merged.value] } : { values, mergeError: merged.error },
      );
  };
}
