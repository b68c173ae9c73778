/**
 * Causal sessions. The client carries the context of everything that it has read and written, so that any node can
 * respect it.
 *
 * In a store that is only eventually consistent, a client that changes to another node may not see its own last write.
 * The solution costs the nodes nothing: the client carries, for each key, the context that it has seen, and a read is
 * good when its result descends from that context. That alone gives *read your writes* and *monotonic reads*.
 *
 * The other two guarantees need the past of each write. A causal write stores the session of its client with the
 * version (`Version.after`), and a client that reads the version adds that session to its own. It is the whole session,
 * so it includes the past of the past, and nothing has to be followed from version to version. So a client that sees a
 * write also sees everything that the writing client had written (*monotonic writes*) and read (*writes follow reads*)
 * before.
 *
 * Limits: a write without a session has no past, and a past is dropped together with its version. Neither matters,
 * because a client that has not read a version does not depend on its past.
 *
 * A session must fit into a header, so one that grows too large is cut: the keys that its client has not used for the
 * longest time are left out. The guarantees do not hold for those, and nobody knows any more which they were. So the
 * session keeps a mark for good, every answer reports it, and whoever reads one of its later writes inherits it.
 *
 * Source: Terry et al. 1994, "Session Guarantees for Weakly Consistent Replicated Data"; Lloyd, Freedman, Kaminsky,
 * Andersen 2011, "Don't Settle for Eventual: Scalable Causal Consistency for Wide-Area Storage with COPS", §4 (the
 * dependencies of a write).
 */
import { type KeyState, isContext, isNameOf } from "../../../clock/dotted.ts";
import { descends, emptyClock, merge, type VectorClock } from "../../../clock/vector-clock.ts";
import type { Key, NodeId } from "../../../ids.ts";
import { utf8Length } from "../../../text/utf8.ts";
import type { ClientRequest, Consistency, Session } from "./types.ts";

/** The consistency levels that a request may ask for. */
export const consistencies = ["eventual", "causal", "strong"] as const satisfies readonly Consistency[];

const sessionKeysMax = 64;
/** Largest session as JSON. Sealed, it takes a third more, and the head of an answer must stay below nginx's 4 KiB. */
const sessionBytesMax = 2_400;
/** Earlier versions have handed out sessions up to this size. */
const acceptedBytesMax = 6 * 1024;

/**
 * The name of a session's notes on itself; no key is empty. They look like a context, so that nodes of earlier versions
 * accept them and pass them on. `cut` is the mark. The other notes are the places, from 1, of keys that are numbers: a
 * session lists its keys oldest first, but an object always puts numbers first.
 */
const notesName = "";
const cutMark: VectorClock = { cut: 1 };
const isNumber = (name: string) => /^\d{1,10}$/.test(name);

type Entry = readonly [name: string, context: VectorClock];

/** True when a part of what the client has seen, or of the past of that, was left out. */
export const isCut = (session: Session): boolean => session[notesName]?.["cut"] !== undefined;

/**
 * The context that the client of this session has seen for `key`. Its next causal write of the key replaces these
 * versions.
 */
export function contextSeen(session: Session, key: Key): VectorClock {
  const name = nameOf(key);
  return Object.hasOwn(session, name) ? session[name]! : emptyClock;
}

/** For a causal write: the context that its client has seen of the key. */
export const sessionContextOf = ({ key, consistency, session }: ClientRequest): VectorClock =>
  consistency === "causal" && session ? contextSeen(session, key) : emptyClock;

/**
 * True when a client of this session may read `state`. The state must contain or have overwritten everything that the
 * client has seen of the key, and everything that came before its versions. Versions that were `forgotten` by agreement
 * count as overwritten. So do writes of a node that has left, because it handed its keys over before, and every owner
 * has them.
 */
export function sessionAllows(
  session: Session,
  key: Key,
  { context, versions }: KeyState,
  forgotten: VectorClock = emptyClock,
  hasLeft: (node: NodeId) => boolean = () => false,
): boolean {
  const known = merge(context, forgotten);
  const covers = (met: VectorClock) =>
    descends(known, met) ||
    Object.entries(met).every(
      ([writer, counter]) => counter <= (known[writer] ?? 0) || !isNameOf(writer, (node) => !hasLeft(node)),
    );
  return (
    covers(contextSeen(session, key)) &&
    versions.every(({ after }) => after === undefined || covers(contextSeen(after, key)))
  );
}

/**
 * The session of a client after it has read or written `state`. The pasts of the writers count as older than the
 * client's own keys, so they never push those out.
 */
export function sessionAfter(session: Session, key: Key, state: KeyState): Session {
  const pasts = state.versions.flatMap(({ after }) => (after === undefined ? [] : [after]));
  const contexts = new Map<string, VectorClock>();
  const meet = ([name, context]: Entry) => {
    const joined = merge(contexts.get(name) ?? emptyClock, context);
    contexts.delete(name);
    if (joined !== emptyClock) contexts.set(name, joined);
  };
  for (const each of [...pasts, session]) oldestFirst(each).forEach(meet);
  meet([nameOf(key), state.context]);
  const entries = [...contexts];
  const kept = newestThatFit(entries);
  const whole = sessionOf(kept, kept.length < entries.length || isCut(session) || pasts.some(isCut));
  const hasRoomForNotes = Object.keys(whole).length <= sessionKeysMax;
  return hasRoomForNotes ? whole : sessionOf(kept.slice(1), true);
}

/** The past of a causal write: what its client had seen, in an order that does not depend on the client. */
export function pastOf(session: Session): Session | undefined {
  const entries = oldestFirst(session);
  if (isCut(session)) entries.push([notesName, cutMark]);
  if (entries.length === 0) return undefined;
  return byName(entries.map(([name, context]) => [name, byName(Object.entries(context))]));
}

const byName = <Value>(entries: readonly (readonly [string, Value])[]): Readonly<Record<string, Value>> =>
  Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));

/** Checks a session that a client sends. */
export function isSession(value: unknown): value is Session {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  const contexts = Object.values(value);
  return (
    contexts.length <= sessionKeysMax &&
    contexts.every(isContext) &&
    utf8Length(JSON.stringify(value)) <= acceptedBytesMax
  );
}

/** The keys of a session, without its notes. */
function oldestFirst({ [notesName]: places = emptyClock, ...contexts }: Session): Entry[] {
  const isPlaced = ([name]: Entry) => isNumber(name) && Object.hasOwn(places, name);
  const all = Object.entries(contexts);
  const entries: Entry[] = all.filter((entry) => !isPlaced(entry));
  const placed = all.filter(isPlaced).sort(([a], [b]) => places[a]! - places[b]!);
  for (const entry of placed) entries.splice(places[entry[0]]! - 1, 0, entry);
  return entries;
}

function sessionOf(entries: readonly Entry[], isMarked: boolean): Session {
  const session = Object.fromEntries(entries);
  const isInOrder = Object.keys(session).every((name, at) => name === entries[at]![0]);
  if (isInOrder && !isMarked) return session;
  const places = isInOrder ? [] : entries.flatMap(([name], at) => (isNumber(name) ? [[name, at + 1]] : []));
  return { ...session, [notesName]: { ...(isMarked && cutMark), ...Object.fromEntries(places) } };
}

/** Leaves room for the notes. A key that is too large by itself pushes no other out. */
function newestThatFit(entries: readonly Entry[]): Entry[] {
  const roomMax = sessionBytesMax - JSON.stringify({ [notesName]: cutMark }).length;
  const kept: Entry[] = [];
  let room = roomMax;
  for (const entry of entries.toReversed()) {
    const placeBytes = isNumber(entry[0]) ? `"${entry[0]}":64,`.length : 0;
    const bytes = utf8Length(JSON.stringify(entry)) + placeBytes;
    if (bytes > roomMax) continue;
    if (bytes > room || kept.length === sessionKeysMax) break;
    room -= bytes;
    kept.push(entry);
  }
  return kept.toReversed();
}

/** The name of a key in a session. MessagePack would change the name `__proto__`, so that key gets another name. */
const nameOf = (key: Key) => (/^~*__proto__$/.test(key) ? `~${key}` : key);
