/** The versions of a strong key. Every node applies the same log, so its commit index says which version it has. */
import type { Key, RequestId, TimeMs } from "../../../../ids.ts";
import { text } from "../../../../events/detail.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, naturalOrder } from "../../../../trace/event-log.ts";
import { reportedGroups } from "../../../../trace/keys/holdings.ts";
import { eventsOfKey, eventsOfRequest, listingsFor } from "../../../../trace/search/subjects.ts";
import type { Copy, KeyCopies, Write } from "../../../../trace/keys/versions.ts";
import { groupOfKey } from "./groups.ts";
import { type KeyEntries, loggedAt } from "./logged.ts";
import type { RaftMember, RaftState } from "./state.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";

export interface StrongVersion {
  readonly index: number;
  readonly charter: string | null;
  /** Null for a deletion. */
  readonly value: string | null;
  readonly request: RequestId;
  /** The nodes that applied it themselves, and not by a snapshot. */
  readonly nodes: Set<string>;
  /** The members that began with it and an empty log, because their files were damaged. */
  readonly keptBy?: readonly string[];
  /** Where it was applied first. */
  readonly event: RecordedEvent;
}

/** The versions that the session has seen up to a moment, oldest first. */
export function strongVersions(eventLog: EventLog, key: Key, at: TimeMs | null): StrongVersion[] {
  const versions = new Map<string, StrongVersion>();
  for (const event of eventsOfKey(eventLog, key)) {
    if (at !== null && event.at > at) break;
    if (event.name !== "raft-apply") continue;
    const { keys = [], values = [], request, index = 0, charter = null } = detailOf(event, "raft-apply");
    const name = `${charter} ${index} ${request}`;
    versions.get(name)?.nodes.add(event.node);
    if (versions.has(name)) continue;
    const id = (text(request) ?? "") as RequestId;
    const applied = values[keys.lastIndexOf(key)] ?? null;
    // The event has only the beginning of a long value.
    const put = eventsOfRequest(eventLog, id).find((each) => each.name === "request" && each.op === "put");
    const value =
      applied === null ? null : (text(fieldOf(put, "value")) ?? fieldOf(put, "digest") ?? applied);
    versions.set(name, {
      nodes: new Set([event.node]),
      index,
      charter,
      value,
      request: id,
      event,
    });
  }
  return [...versions.values()];
}

/**
 * The same, and the versions that nodes have listed without a recorded write, as after a resume. Such a version has the
 * first index at which it is known, and the event of that listing.
 */
export function knownStrongVersions(eventLog: EventLog, key: Key, at: TimeMs | null): StrongVersion[] {
  const versions = strongVersions(eventLog, key, at);
  const listings = listingsFor(eventLog, key)
    .filter((event) => at === null || event.at <= at)
    .flatMap((event) =>
      reportedGroups(event).map((listed) => ({ index: 0, charter: "", member: "", ...listed, event })),
    );
  const own = listings.find(({ charter, values }) => charter !== "" && values.has(key))?.group;
  const telling = listings.filter(
    ({ group, values, isWhole }) => values.has(key) || (group === own && isWhole),
  );
  for (const { index, charter, member, values, event } of telling.sort(
    (a, b) => Number(a.index === 0) - Number(b.index === 0) || a.index - b.index,
  )) {
    const value = values.get(key) ?? null;
    const found = {
      index,
      charter,
      value,
      event,
      request: `found-${event.id}` as RequestId,
      nodes: new Set<string>(),
    };
    const place = versions.findLastIndex((each) => each.index <= index) + 1;
    if (index === 0) addKept(versions, found, member || memberAfter(eventLog, event));
    else if (!isSameValue(versions[place - 1]?.value ?? null, value)) versions.splice(place, 0, found);
  }
  return versions;
}

/** A node that has started without a charter becomes a member when it learns one. */
function memberAfter(eventLog: EventLog, { node, life }: RecordedEvent): string {
  const opened = eventLog.lane(node).find((event) => event.life === life && event.name === "raft-log");
  return detailOf(opened, "raft-log").member ?? "";
}

/** Without its log, only the value tells which version a member has. */
function addKept(versions: StrongVersion[], found: StrongVersion, member: string): void {
  if (found.value === null) return;
  const place = versions.findLastIndex(({ value }) => isSameValue(value, found.value));
  const known = versions[place];
  if (known === undefined) versions.unshift({ ...found, keptBy: [member] });
  else versions[place] = { ...known, keptBy: [...(known.keptBy ?? []), member] };
}

/** Events cut a long value at different lengths. */
function isSameValue(a: string | null, b: string | null): boolean {
  if (a === null || b === null || a === b) return a === b;
  const cut = Math.min(...[a, b].map((value) => value.indexOf("…")).filter((place) => place > 0));
  return a.slice(0, cut) === b.slice(0, cut);
}

export function versionAt(
  member: Pick<RaftMember, "node" | "name" | "charter" | "commit" | "base">,
  versions: readonly StrongVersion[],
): StrongVersion | undefined {
  if (member.commit === 0) return versions.find(({ keptBy }) => keptBy?.includes(member.name));
  // A version from before a recovery can only be in the member's snapshot.
  const newest = versions.findLast(
    ({ index, charter }) => index > 0 && index <= (charter === member.charter ? member.commit : member.base),
  );
  // Where a lesson breaks Raft, nodes apply different writes at one index.
  return versions.findLast(({ index, nodes }) => index === newest?.index && nodes.has(member.node)) ?? newest;
}

/** What each member of the key's group has applied, and has only in its log. Null when there is neither. */
export function strongCopies(
  raft: RaftState,
  key: Key,
  versions: readonly StrongVersion[],
  findEntries: () => KeyEntries,
): KeyCopies | null {
  const nameOf = ({ event }: StrongVersion) => String(event.id);
  const writes = versions.map((version): [string, Write] => {
    const [dot, { value, event }] = [nameOf(version), version];
    const op = value === null ? "delete" : "put";
    return [dot, { dot, op, value, node: event.node, at: event.at, stored: event.id, request: null }];
  });
  const newest = versions.slice(-1).map(nameOf);
  const members = raft.members.filter(({ group }) => group === groupOfKey(raft, key));
  members.sort((a, b) => naturalOrder(a.node, b.node));
  const entries: KeyEntries = members.some(({ commit, last }) => commit < last) ? findEntries() : new Map();
  const copies = members.map((member): Copy => {
    const applied = versionAt(member, versions);
    const own = applied ? [{ dot: nameOf(applied), at: applied.event.at, event: applied.event.id }] : [];
    const logged = loggedAt(member, entries).map((write) => {
      const version = versions.findLast(({ request }) => request === write.request);
      return version === undefined ? write : { ...write, dot: nameOf(version) };
    });
    return {
      node: member.node,
      versions: own,
      missing: applied === versions.at(-1) ? [] : newest,
      ...(logged.length > 0 && { logged }),
    };
  });
  if (versions.length === 0 && copies.every(({ logged }) => logged === undefined)) return null;
  const committed = Math.max(...members.map(({ commit }) => commit));
  const inDoubt = copies
    .flatMap(({ logged = [] }) => logged)
    .filter(({ isFound, index }) => isFound === true && index > committed)
    .sort((a, b) => a.index - b.index)
    .at(-1);
  return { writes: new Map(writes), copies, newest, hints: [], losses: [], ...(inDoubt && { inDoubt }) };
}
