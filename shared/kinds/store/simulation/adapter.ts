/** The store in the simulator: its settings from a scenario, its readiness, its disk and the answers of its clients. */
import { formatDot } from "../../../clock/dotted.ts";
import { withoutAbsent } from "../../../fields.ts";
import type { RequestId } from "../../../ids.ts";
import type { Module } from "../../../node/tables/module.ts";
import { callAnswered, dataAnswered } from "../../../scenario/client-answers.ts";
import { actAnswered, strongAnswered } from "../scenario/answers.ts";
import { type ModuleRequest, transactionOf } from "../scenario/requests.ts";
import type { CallAnswer, ClientCall, DataRequest } from "../../../scenario/run.types.ts";
import { quorumOf } from "../scenario/quorum.ts";
import { storeTimers } from "../lab/settings.ts";
import { membershipWith } from "../membership/settings.ts";
import { keptOnRebuild, markOfLoss } from "../replica/durable.ts";
import { store } from "../replica/kind.ts";
import { recoveredEvent } from "../replica/recovered-event.ts";
import type { Replica } from "../replica/replica.ts";
import type { StoreCommand, StoreRequest, StoreSettings } from "../replica/types.ts";
import { valuesShown } from "../replication/shown.ts";
import { hasStoppedTimers, ordinaryElectionTimeout } from "../replication/strong-settings.ts";
import type { OperationResult } from "../replication/types.ts";
import { writtenDot } from "../replication/written.ts";
import type { TransactionResult } from "../strong/operations.ts";
import { withUserModules } from "../tables/modules.ts";
import type { Detail } from "../../../events/event.ts";
import type { Cluster, KindAdapter } from "../../../simulation/adapter.ts";
import type { Translated } from "../../../simulation/clients.ts";
import type { DiskLayout } from "../../../simulation/disk-recovery.ts";
import type { SimulatedHost } from "../../../simulation/host.ts";

/** The host must run a node of the store. */
export const replicaOf = (host: SimulatedHost): Replica => host.core as Replica;

export const storeLayout: DiskLayout = {
  module: "kv",
  table: "keys",
  lostWithClock: [{ module: "node", table: "self", key: "broadcast", row: undefined }],
  keptOnRebuild,
  markOfLoss,
};

const ordinaryTimers: StoreCommand = { kind: "election-timeout", timeout: ordinaryElectionTimeout };

/** `own`: the users' modules. */
export const storeAdapter = ({ gossip, replication }: Cluster, own: readonly Module[] = []): KindAdapter => ({
  kind: store,
  layout: storeLayout,
  recordsWaits: true,
  describe,
  timers: storeTimers,
  settings:
    own.length === 0 ? settings : (...given) => ({ ...settings(...given), modules: withUserModules(own) }),
  ...(gossip && { isSettled: (host) => replicaOf(host).isSettled }),
  isReady: (host, nodes) =>
    !gossip ||
    // With manual elections, a cluster begins with its first leader.
    (seesAllAlive(host, nodes) &&
      (replication?.raft?.elections !== "manual" || replicaOf(host).obstacles.length === 0)),
  recovered: (host, report, at) => recoveredEvent(replicaOf(host), report, at),
  translate,
  ...(hasStoppedTimers(replication?.raft) && { ordinaryTimers }),
});

function describe(cluster: Cluster): Detail {
  const { nodes, preset, virtualNodes } = cluster;
  const replication = cluster.replication as Detail | undefined;
  return { preset, ...quorumOf(cluster), virtualNodes, nodes, ...(replication && { replication }) };
}

function settings(cluster: Cluster, isFirstStart: boolean, zone?: string): StoreSettings {
  const { gossip, virtualNodes, preset, membership, requestTimeout, replication } = cluster;
  return {
    ...(isFirstStart && { clusterAge: "new" }),
    gossip,
    virtualNodes,
    ...(zone !== undefined && cluster.zoneAware !== false && { zone }),
    membership: membershipWith(preset, membership),
    replication: { ...quorumOf(cluster), requestTimeout, ...withoutAbsent(replication ?? {}) },
  };
}

function seesAllAlive(host: SimulatedHost, nodes: number): boolean {
  const replica = replicaOf(host);
  // Events that are not durable yet are not in the trace, so the run must not begin before that.
  if (!host.isIdle || !replica.isSettled) return false;
  const members = replica.members();
  return members.length >= nodes && members.every(({ status }) => status === "alive");
}

function translate(request: ClientCall["request"]): Translated<StoreRequest> {
  switch (request.kind) {
    case "data":
      return {
        request: dataRequest(request),
        answer: (result: OperationResult, id) => dataAnswer(result, request.token, id),
      };
    case "act":
      return { request, answer: (result: { id?: string }, id) => actAnswered(result.id, id) };
    case "steer":
      return { request: { kind: "strong", asked: request.order }, answer: () => strongAnswered() };
    case "transaction":
      return {
        request: { kind: "strong", asked: transactionOf(request.body), token: request.token },
        answer: (result: TransactionResult) => strongAnswered(result),
      };
    case "reduce":
    case "query":
      return { request: moduleRequest(request), answer: callAnswered };
    case "call":
      throw new RangeError("The store has no request of its own for call.");
  }
}

function moduleRequest({ kind, module, name, args, consistency, token }: ModuleRequest): StoreRequest {
  const isReplicated = consistency && consistency === "strong";
  return kind === "query"
    ? { kind, module, query: name, args, isReplicated }
    : { kind: "call", module, reducer: name, args, isReplicated, token };
}

function dataRequest(request: DataRequest): StoreRequest {
  const isCausal = request.consistency === "causal";
  if (!isCausal && request.session === undefined && request.quorum !== undefined)
    return request as StoreRequest;
  const { session, ...asked } = request;
  return { quorum: {}, ...asked, ...(isCausal && { session: typeof session === "object" ? session : {} }) };
}

function dataAnswer(result: OperationResult, token: string | undefined, request: RequestId): CallAnswer {
  const { op, state, session, repeated } = result;
  const dots = op === "get" ? state.versions.map(({ dot }) => dot) : [writtenDot(result, token)];
  const values = [...valuesShown(result)];
  const { context } = state;
  return dataAnswered({ ok: true, values, dots: dots.map(formatDot), context, request }, session, repeated);
}
