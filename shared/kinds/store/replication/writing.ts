/**
 * Makes a version of a client's write. No other module does that.
 *
 * A version needs a dot that was never used before, a hybrid stamp above those of all versions that this node knows of
 * the key, the value as the key's conflict strategy changes it, the idempotency record of the client's request and, for
 * a causal write, everything that its client had seen before. The caller stores the state in the same step. So nothing
 * can change between reading the store and writing to it, and the version's dot belongs to the event that stores it.
 *
 * If the key remembers the token of a request, the request is not carried out again. But its copies must still be sent,
 * because the first attempt may have ended before enough replicas had it. Another write with the same token is a
 * mistake of the client. The record's digest reveals it, and it is refused, because otherwise the answer would confirm a
 * write that was never made.
 *
 * If the key does not remember the token, the other owners are asked first (see coordinator). A first try that was
 * acknowledged with W copies is known to one of any R owners. So a retry is never carried out before R of them have said
 * that they do not know it, and it replaces only what they had then. Nobody can know a first try that was never
 * acknowledged and whose copies are all out of reach: the retry is then carried out as a new write, and readers see one
 * of the two (see shared/clock/dotted). With last-write-wins, a retry that overlaps its first try has the later stamp.
 */
import type { Mutable } from "../../../mutable.ts";
import {
  type Dot,
  formatDot,
  joinMarks,
  type KeyState,
  type IdempotencyRecord,
  sameDot,
  type Version,
} from "../../../clock/dotted.ts";
import { descends, emptyClock, merge, type VectorClock } from "../../../clock/vector-clock.ts";
import type { NodeId } from "../../../ids.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { KeyStore } from "./key-store.ts";
import type { OperationStart } from "./pending.ts";
import { refusal } from "./quorum.ts";
import { pastOf, sessionContextOf } from "./session.ts";
import { addedBy } from "./strategies/counter.ts";
import { isMerged } from "./strategies/behaviours.ts";
import type { ClientRequest, OperationError } from "./types.ts";
import { lacksContext } from "./without-context.ts";

export type Written =
  /**
   * The key's state with this write, to be stored. If `repeated`, the write was already there, and nothing has to be
   * stored.
   */
  | { readonly state: KeyState; readonly repeated: boolean }
  /** The write was refused, and nothing has changed. */
  | { readonly error: OperationError };

/** `node` is the name under which this node, the coordinator, writes. */
export function writeVersion(
  fx: ReplicationEffects,
  store: KeyStore,
  node: NodeId,
  request: ClientRequest,
): Written {
  const { id, op, key, token } = request;
  const known = knownFor(request, store);
  const mark = token === undefined ? undefined : known.marks?.find((mark) => mark.token === token);
  if (mark !== undefined) {
    if (isOtherWrite(request, known, mark, store)) return { error: refusal("bad_value", tokenTaken) };
    fx.rare.reached("a request made twice");
    fx.local("repeated", { op, key, request: id }, { token: mark.token, dot: formatDot(mark.dot) });
    return { state: known, repeated: true };
  }
  if (store.strategyOf(key) === "last-write-wins" && !descends(known.context, sessionContextOf(request))) {
    fx.rare.reached("a causal write that came too early");
    fx.lab?.refusedStale(id, sessionContextOf(request), known);
    return { error: refusal("not_yet", tooEarly) };
  }
  const context = contextOf(request, known);
  const counter = fx.nextCounter(Math.max(known.context[node] ?? 0, context[node] ?? 0));
  const { at, tick } = store.nextStamp(known, fx.wall);
  const value = op === "delete" ? null : (request.value ?? "");
  const version: Mutable<Version> = { dot: { node, counter }, value, at };
  if (tick > 0) version.tick = tick;
  const after = request.consistency === "causal" ? pastOf(request.session ?? {}) : undefined;
  if (after !== undefined) version.after = after;
  const written = store.behaviour(key).write(known, version, context);
  if ("code" in written) return { error: refusal(written.code, written.message) };
  fx.lab?.wrote(version, context);
  if (token === undefined) return { state: written, repeated: false };
  const added = store.strategyOf(key) === "counter" ? addedTo(written, version.dot) : undefined;
  const own: IdempotencyRecord = {
    token,
    dot: version.dot,
    at,
    ...(tick > 0 && { tick }),
    digest: digestOfWrite(request),
    ...(added !== undefined && { added }),
  };
  const marks = joinMarks(known.marks, [own]);
  return { state: { ...written, marks: marks! }, repeated: false };
}

/**
 * Returns false when the owners must be asked before this write. The write replaces what its client has read, so this
 * node must also know the requests behind those versions: their idempotency records come with the versions. A retry is
 * recognised by the idempotency record of the first attempt, which may have ended at another node. If the retry were
 * carried out again, it would replace later writes.
 */
export function isKnownHere(store: KeyStore, request: ClientRequest): boolean {
  const { key, context, token } = request;
  const isMarked = token === undefined || isTokenKnown(store, request);
  return (
    isMarked && descends(store.get(key).context, merge(context ?? emptyClock, sessionContextOf(request)))
  );
}

/** True when the key has an idempotency record of the request's token, so that the request will write nothing. */
export const isTokenKnown = (store: KeyStore, { key, token }: ClientRequest): boolean =>
  token !== undefined && store.get(key).marks?.some((mark) => mark.token === token) === true;

/**
 * True when the write could lose against a version that its client had read. With last-write-wins only the stamp
 * decides, and this node cannot choose a stamp above that of a version which it has never seen.
 */
export function mayLoseToItsContext(store: KeyStore, request: ClientRequest): boolean {
  const { key, context = emptyClock } = request;
  return store.strategyOf(key) === "last-write-wins" && !descends(knownFor(request, store).context, context);
}

export const contextOutOfReach =
  "No reachable replica has the version that the context names, so this write might lose against it: try again, or use another node.";

/**
 * True when any R owners certainly know every acknowledged write, including the first try of an idempotent write. Then a
 * write that depends on those must not be carried out before so many have answered.
 */
export function quorumsOverlap({ quorum: { n, r, w }, isSloppy }: OperationStart): boolean {
  return !isSloppy && r + w > n;
}

/**
 * The request as it goes on when the owners were asked and have answered with the context `found`. Without a context of
 * its own, a write replaces what they had then. If its first try arrives meanwhile, and other writes after it, it must
 * not replace these.
 */
export function withFoundContext(request: ClientRequest, found: VectorClock): ClientRequest {
  return lacksContext(request) ? { ...request, context: found } : request;
}

/** The amount by which the write with this dot has changed a counter. */
function addedTo({ versions }: KeyState, dot: Dot): number | undefined {
  const version = versions.find((each) => sameDot(each.dot, dot));
  return version && addedBy(version);
}

export const tokenTaken =
  "This Idempotency-Key was used for a different write of this key: repeat that write, or use a new Idempotency-Key.";

/** The token is included, so that the records of a key do not show which of its values were equal. */
const digestOfWrite = ({ token, op, value = "" }: ClientRequest): string =>
  sha256Hex(`${token}\0${op}\0${value}`).slice(0, 16);

/**
 * A record without a digest can be compared only while its version is still there, and not at all if its value was
 * merged. See `confirmsValue` in ./written for the response.
 */
function isOtherWrite(
  request: ClientRequest,
  known: KeyState,
  { dot, digest }: IdempotencyRecord,
  store: KeyStore,
): boolean {
  if (digest !== undefined) return digest !== digestOfWrite(request);
  const { op, key, value = "" } = request;
  const first = known.versions.find((version) => sameDot(version.dot, dot));
  if (first === undefined || isMerged(store.strategyOf(key))) return false;
  return first.value !== (op === "delete" ? null : value);
}

/**
 * The state that this node knows of the key. If the client refers to versions that were purged by agreement, the
 * context includes them.
 */
function knownFor(request: ClientRequest, store: KeyStore): KeyState {
  const known = store.get(request.key);
  const named = merge(request.context ?? emptyClock, sessionContextOf(request));
  if (descends(known.context, named)) return known;
  const context = merge(known.context, store.purged(request.key));
  return context === known.context ? known : { ...known, context };
}

/**
 * With last-write-wins, the stamp decides which write is later. A node that does not know what its client has seen
 * might use a lower stamp, and the client would never read its own write.
 */
const tooEarly =
  "This node does not have all writes of this key that the session has seen: try again, or use another node.";

/** The context that the write replaces: what its client had read or seen, or else everything that this node knows. */
function contextOf(request: ClientRequest, known: KeyState): VectorClock {
  const { context } = request;
  const met = sessionContextOf(request);
  if (context) return merge(context, met);
  return met !== emptyClock && Object.keys(met).length > 0 ? met : known.context;
}
