/** Checks the quorum that a request asks for, and explains failures in sentences. */
import { listed } from "../../../text/listed.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { NodeId } from "../../../ids.ts";
import { isActive } from "../membership/claims.ts";
import type { NotedFields } from "./effects.ts";
import { respondents, type OperationStart, type Pending } from "./pending.ts";
import { contextSeen } from "./session.ts";
import type { ClientRequest, ClusterView, OperationError, OperationErrorCode, Quorum } from "./types.ts";
import type { Shortfall } from "../../../shortfall.ts";

/**
 * A client may have read from a node that this one has not heard of for a while. But no node gets this many events
 * ahead meanwhile. A context that claims more is forged, and would raise real counters beyond exact integers. The limit
 * is relative to the known counters. With a fixed limit, a node that had reached it would refuse its own contexts.
 */
const contextLeadMax = 2 ** 36;
/**
 * Most nodes in a context. A context names the nodes that have coordinated writes of the key. With more of them, every
 * answer for the key would be too large.
 */
export const contextNodesMax = 1_000;

/** An error from before anything was sent or stored. */
export function refusal(
  code: OperationErrorCode,
  message: string,
  replicas: readonly NodeId[] = [],
  failed: readonly NodeId[] = [],
): OperationError {
  return { code, message, definite: true, replicas, successful: [], failed };
}

/** Too few replicas have responded. `canLower`: a smaller quorum might have been met. */
export const tooFewReplicas = ({ op }: ClientRequest, canLower: boolean): Shortfall => ({
  kind: "replicas",
  ...(canLower && { lower: op === "get" ? "r" : "w" }),
});

/** The named consistency levels, and how many of a key's `n` replicas each means. */
export const ackLevels = {
  one: () => 1,
  quorum: (n: number) => Math.floor(n / 2) + 1,
  all: (n: number) => n,
  /** Only the coordinator's own copy. The others follow later. */
  asynchronous: () => 1,
  /** Every replica must have the write before the client gets its answer. */
  synchronous: (n: number) => n,
} as const;

/** With blocking read repair: the number of owners that must hold the result of a read before it leaves. */
export const holdersNeededBy = ({ n, r, w }: Quorum): number => Math.max(r, w, ackLevels.quorum(n));

/** Returns the quorum of the request, or an error when the request could never be served. */
export function checkRequest(
  request: ClientRequest,
  config: Quorum,
  members: number,
  node: { readonly clock: VectorClock },
): { readonly quorum: Quorum } | { readonly error: OperationError } {
  const { quorum: asked, context, session, key } = request;
  const met = session && contextSeen(session, key);
  if ((context && !isPlausible(context, node.clock)) || (met && !isPlausible(met, node.clock))) {
    const message =
      "The context was not issued by this cluster; read the key and send back the context you get.";
    return { error: refusal("bad_context", message) };
  }
  if (!asked) return { quorum: config };
  const quorum = { n: asked.n ?? config.n, r: asked.r ?? config.r, w: asked.w ?? config.w };
  const message = problemOf(quorum, asked.n === undefined ? Infinity : members);
  return message === null ? { quorum } : { error: refusal("bad_quorum", message) };
}

/** Returns null when `quorum` is valid: whole numbers, 1 ≤ r, w ≤ n ≤ members. */
export function problemOf({ n, r, w }: Quorum, members: number): string | null {
  if (!Number.isInteger(n) || n < 1)
    return `n = ${n} is not a valid number of replicas; use a whole number from 1.`;
  if (n > members)
    return `n = ${n} replicas need ${n} nodes, but this node knows ${members}: add nodes or ask for fewer replicas.`;
  if (!Number.isInteger(r) || r < 1 || r > n)
    return `r = ${r} cannot be met; use a whole number from 1 to n = ${n}.`;
  if (!Number.isInteger(w) || w < 1 || w > n)
    return `w = ${w} cannot be met; use a whole number from 1 to n = ${n}.`;
  return null;
}

function isPlausible(context: VectorClock, heard: VectorClock): boolean {
  for (const node in context) if (!(context[node]! <= (heard[node] ?? 0) + contextLeadMax)) return false;
  return Object.keys(context).length <= contextNodesMax;
}

/** The owners that run, but respond to no reads. */
const resyncingOwners = ({ placement }: OperationStart, view: ClusterView): NodeId[] =>
  placement.rebuilding?.filter((node) => isActive(view.status(node) ?? "alive")) ?? [];

function describeResync(node: NodeId, view: ClusterView): string {
  const awaited = view.awaitedBy?.(node) ?? [];
  return `${node} is resyncing${awaited.length === 0 ? "" : ` and waits for ${listed(awaited)}`}`;
}

/** One sentence for each owner that a read could not use, to follow another sentence. */
export const describeResyncs = (read: OperationStart, view: ClusterView): string =>
  resyncingOwners(read, view)
    .map((node) => ` ${describeResync(node, view)}.`)
    .join("");

/** Explains why an operation was given up: there are too few owners, or too few can be reached. A read gives its `view`. */
export function describeQuorumFailure(
  pending: Pending,
  needed: number,
  isDefinite: boolean,
  view?: ClusterView,
): string {
  const { request, placement, quorum, isSloppy, failed } = pending;
  const { op } = request;
  const what = op === "get" ? `${needed} replies (r)` : `${needed} acknowledgements (w)`;
  if (placement.owners.length < needed) {
    return `A ${op} needs ${what}, but there is room for only ${placement.owners.length} of ${quorum.n} replicas: add nodes or ask for a smaller quorum.`;
  }
  const successful = respondents(pending);
  const resyncing = view === undefined ? [] : resyncingOwners(pending, view);
  if (resyncing.length > 0) {
    const unreachable = failed.filter((node) => !resyncing.includes(node));
    const causes = [
      ...resyncing.map((node) => describeResync(node, view!)),
      ...(unreachable.length > 0 ? [`${listed(unreachable)} cannot be reached`] : []),
    ];
    return `A ${op} needs ${what}, but ${causes.join(", and ")}: try again later or ask for a smaller quorum.`;
  }
  const answered = successful.length === 0 ? "" : `only ${listed(successful)} responded and `;
  const instead = isSloppy ? ", and there are too few fallback nodes" : "";
  const effect = isDefinite ? "" : " It may have happened.";
  return `A ${op} needs ${what}, but ${answered}${listed(failed)} cannot be reached${instead}: try again later or ask for a smaller quorum.${effect}`;
}

/** Explains why a write was refused: too few owners have responded to the read before it. */
export function describeUnreadWrite({ op, token }: ClientRequest, read: Pending): string {
  const responding = respondents(read);
  const but = `but ${responding.length === 0 ? "no replica" : `only ${listed(responding)}`} responded`;
  const replies = `needs ${read.needed} replies (r) first`;
  if (token !== undefined)
    return `A write with an Idempotency-Key ${replies}, so that it is not carried out twice, ${but}: try again later, with the same Idempotency-Key.`;
  return `A ${op} without a context ${replies}, to find the key's values, ${but}: try again later, or send the context of an earlier read.`;
}

/** Explains why a request was given up that waited until other nodes had their place or their data. */
export function describePendingOwners(
  start: OperationStart,
  awaited: readonly NodeId[],
  waited: number,
  view: ClusterView,
): string {
  const { op } = start.request;
  const { quorum } = start;
  const what = op === "get" ? `${quorum.r} replies (r)` : `${quorum.w} acknowledgements (w)`;
  const coming = awaited.filter((node) => isActive(view.status(node) ?? "alive"));
  if (coming.length === 0)
    return `A ${op} needs ${what}, but ${listed(awaited)} cannot be reached: try again later or ask for a smaller quorum.`;
  const causes = op === "get" ? describeResyncs(start, view) : "";
  const are = coming.length === 1 ? "is" : "are";
  return `A ${op} needs ${what}, but ${listed(coming)} ${are} still entering the ring or being resynced after ${waited} ms: try again in a moment, or ask for a smaller quorum.${causes}`;
}

/** For a lab: the field `quorum` of the answer to this operation (../trace/names.ts). */
export function quorumNote(pending: Pending): NotedFields {
  const { request, placement, needed, holdersNeeded = 0, successful, failed, nonOwnerAcks } = pending;
  const counted = respondents(pending);
  const asked = request.op === "get" ? placement.owners : [...placement.owners, ...placement.pending];
  const silent = asked.filter(
    (node) => !successful.includes(node) && !failed.includes(node) && !nonOwnerAcks.includes(node),
  );
  const standIns = counted.filter((node) => !successful.includes(node));
  return {
    needed,
    ...(silent.length > 0 && { silent }),
    ...(failed.length > 0 && { unavailable: [...failed] }),
    ...(standIns.length > 0 && { standIns }),
    ...(pending.resumeWrite !== undefined && { isBeforeWrite: true }),
    ...(holdersNeeded > 0 && { holdersNeeded }),
    ...(placement.pending.length + (placement.others?.length ?? 0) > 0 && { isRingChanging: true }),
  };
}
