/** What a story shows of Raft: the values of a strong key, and the roles of the nodes. */
import { isByHandAt } from "../../../trace/hand.ts";
import type { Key, NodeId, RequestId, TimeMs } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { listOf } from "../../../trace/event-list.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { holderOf, isEmptying } from "../../../trace/keys/holdings.ts";
import { modelAt } from "../../../trace/state/model.ts";
import { beginsStrong, isRequest } from "../../../trace/clients/requests.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { groupOfKey } from "../trace/raft/groups.ts";
import { strongNumbersOf } from "../trace/raft/numbers.ts";
import { changesRole, type RoleSpan, roleSpans } from "../trace/raft/role-spans.ts";
import { knownStrongVersions, versionAt } from "../trace/raft/versions.ts";
import { eventsOfKey, eventsOfRequest, holdingsOf, inTime } from "../../../trace/search/subjects.ts";
import { shortenerOf, valueLabel } from "../../../pictures/story/labels.ts";
import { tonesByHand, tonesInTurn } from "../../../pictures/story/tones.ts";
import type { RoleBand, Value } from "../../../pictures/story/types.ts";
import type { Change, ValueLook, Values } from "../../../pictures/story/values.ts";

const logsIn = memoise((eventLog: EventLog) =>
  listOf(
    eventLog,
    (event) => event.name === "raft-log" && detailOf(event, "raft-log").reason !== "compacted",
  ),
);

export function isOfStrongKey(eventLog: EventLog, event: RecordedEvent): boolean {
  const request = event.request && eventsOfRequest(eventLog, event.request).find(isRequest);
  return event.op === "consensus" || beginsStrong(request ?? event);
}

export function strongValues(
  eventLog: EventLog,
  key: Key,
  until: TimeMs | null,
  newFrom: RecordedEvent | null,
  look?: ValueLook,
): Values {
  const versions = knownStrongVersions(eventLog, key, until);
  const written = new Map<RequestId, Value>();
  const coloured =
    newFrom === null ? versions.slice(-1) : versions.filter(({ event }) => timeOrder(newFrom, event) < 0);
  const toneOf =
    newFrom === null && isByHandAt(eventLog, until)
      ? tonesByHand(versions.map(({ request }) => request))
      : tonesInTurn(coloured.map(({ request }) => request));
  for (const version of versions) {
    const tone = toneOf(version.request);
    const label = version.value === null ? "deleted" : valueLabel(version.value, shortenerOf(eventLog));
    const value = { id: String(version.index), text: label, tone };
    written.set(version.request, look?.(value) ?? value);
  }
  const at = (event: RecordedEvent): Value | null => {
    const { request: id, index } = detailOf(event, "raft-apply");
    const value = written.get(id as RequestId);
    return value?.id === String(index) ? value : null;
  };
  const applied = eventsOfKey(eventLog, key).filter((event) => at(event) !== null);
  // A start or a snapshot replaces the whole log. The node then holds what is committed in the new one.
  const group =
    versions[0] && (fieldOf(versions[0].event, "group") ?? groupOfKey(modelAt(eventLog, null).raft, key));
  const replaced = logsIn(eventLog)().filter((log) => detailOf(log, "raft-log").group === group);
  const heldAfter = (event: RecordedEvent): Value | null => {
    if (event.name !== "raft-log") return at(event);
    const { member: name = "", charter = "", commit = 0, base = 0 } = detailOf(event, "raft-log");
    const version = versionAt({ node: event.node, name, charter, commit, base }, versions);
    return (version && written.get(version.request)) ?? null;
  };
  const changes = new Map<NodeId, Change[]>();
  const wipes = holdingsOf(eventLog).filter((event) => event.node === labLane && isEmptying(event));
  const all = inTime(inTime(applied, replaced), wipes).filter((event) => event.at <= (until ?? Infinity));
  for (const [node, events] of Map.groupBy(all, holderOf))
    changes.set(
      node,
      events.map((event) => ({ event, values: [heldAfter(event)].filter((value) => value !== null) })),
    );
  const numbersOf = ({ id }: Value): string | null => {
    const version = versions.findLast(({ index }) => String(index) === id);
    return version ? strongNumbersOf(eventLog, { key, dot: String(version.event.id), at: until }) : null;
  };
  return { changes, written, at, numbersOf };
}

/** A node without a majority campaigns again and again. More campaigns in a row than these are one band. */
const candidaciesMax = 3;

function withJoinedCandidacies(spans: readonly RoleSpan[]): (RoleSpan & { readonly terms: string })[] {
  const rows: RoleSpan[][] = [];
  for (const span of spans) {
    const last = rows.at(-1)?.at(-1);
    const goesOn = span.role === "candidate" && last?.role === "candidate" && last.to === span.from;
    if (goesOn) rows.at(-1)!.push(span);
    else rows.push([span]);
  }
  return rows.flatMap((row) => {
    if (row.length <= candidaciesMax) return row.map((span) => ({ ...span, terms: `term ${span.term}` }));
    const [first, last] = [row[0]!, row.at(-1)!];
    return { ...first, to: last.to, terms: `terms ${first.term} to ${last.term}` };
  });
}

/** The leaders and candidates of the key's Raft group, or of the first group: in a span, and at some `earlier` moments. */
export function roleBands(
  eventLog: EventLog,
  key: Key | null,
  nodes: readonly NodeId[],
  span: { readonly from: TimeMs; readonly to: TimeMs; readonly earlier: readonly TimeMs[] },
  placeOf: (at: TimeMs, node: NodeId, turn?: RecordedEvent) => number,
): RoleBand[] {
  return nodes.flatMap((node) => {
    const { spans, hasGroups } = roleSpans(eventLog, node);
    const group = key !== null && hasGroups ? groupOfKey(modelAt(eventLog, null).raft, key) : 0;
    const turnsAt = (at: TimeMs) =>
      eventLog
        .lane(node)
        .slice(...eventLog.span(node, at, at))
        .filter((event) => changesRole(event) && fieldOf(event, "group") === group);
    const seen = spans
      .filter(({ group: its, role }) => its === group && role !== "pre-candidate")
      .filter(
        ({ from, to }) =>
          from <= span.to &&
          (to === null || to > span.from || span.earlier.some((at) => from < at && at <= to)),
      );
    return withJoinedCandidacies(seen).map(({ role, terms, from, to }) => ({
      node,
      text: `${role}, ${terms}`,
      isLeader: role === "leader",
      turns: [from, to].flatMap((at) => (at === null ? [] : turnsAt(at))),
      from: placeOf(
        from,
        node,
        turnsAt(from).find((turn) => fieldOf(turn, "role") === role),
      ),
      to: to === null || to > span.to ? null : placeOf(to, node, turnsAt(to)[0]),
    }));
  });
}
