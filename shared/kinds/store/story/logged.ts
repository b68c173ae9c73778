/** In a demonstration, an entry may stay in a log for minutes before it is applied. The lanes then show it. */
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../../events/typed.ts";
import { memoise } from "../../../memoise.ts";
import { shortenerOf, valueLabel } from "../../../pictures/story/labels.ts";
import type { Value } from "../../../pictures/story/types.ts";
import type { Change, ValueLook, Values } from "../../../pictures/story/values.ts";
import { listOf } from "../../../trace/event-list.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { holderOf } from "../../../trace/keys/holdings.ts";
import { inItsLog, loggedText } from "../../../trace/keys/versions.ts";
import { groupOfKey } from "../trace/raft/groups.ts";
import { entriesOfKey, loggedAt } from "../trace/raft/logged.ts";
import { foldRaft, noRaft } from "../trace/raft/state.ts";

const ofLogs = new Set(["raft-charter", "raft-log", "raft-append", "raft-commit"]);

const listsIn = memoise((eventLog: EventLog) => ({
  signs: listOf(eventLog, (event) => isLab(event, "hand-mode") || detailOf(event, "raft-role").timeout === 0),
  logs: listOf(eventLog, (event) => ofLogs.has(event.name) || isLab(event, "wipe")),
}));

/** True when the user has delivered messages by hand, or is the one who starts elections. */
export const isDemonstration = (eventLog: EventLog): boolean => listsIn(eventLog).signs().length > 0;

/** By node: the newest write of the key that is in its log and not applied, from each event on. */
function loggedChanges(eventLog: EventLog, key: Key, until: TimeMs | null, { written }: Values) {
  const entries = entriesOfKey(eventLog, key, until);
  const changes = new Map<NodeId, { readonly event: RecordedEvent; readonly value: Value | null }[]>();
  let state = noRaft;
  for (const event of entries.size === 0 ? [] : listsIn(eventLog).logs()) {
    if (event.at > (until ?? Infinity)) break;
    state = foldRaft(state, event);
    const [node, group] = [holderOf(event), groupOfKey(state, key)];
    if ((fieldOf(event, "group") ?? group) !== group) continue;
    const member = state.members.find((each) => each.node === node && each.group === group);
    const write = member && loggedAt(member, entries).at(-1);
    const own = changes.get(node) ?? [];
    if (own.at(-1)?.value?.id === write?.request) continue;
    const value: Value | null =
      write === undefined
        ? null
        : {
            id: write.request,
            text: loggedText(write, (whole) => valueLabel(whole, shortenerOf(eventLog))),
            tone: written.get(write.request)?.tone ?? "value-old",
          };
    own.push({ event, value });
    changes.set(node, own);
  }
  return changes;
}

/** A band stays one value, because several would look like siblings. */
function joined(applied: Value | undefined, logged: Value): Value {
  return {
    id: `${applied?.id ?? ""}+${logged.id}`,
    text: `${applied === undefined ? "" : `${applied.text}; `}${logged.text}, ${inItsLog}`,
    tone: logged.tone,
    applied: applied ?? null,
  };
}

export function withLoggedValues(
  eventLog: EventLog,
  key: Key,
  until: TimeMs | null,
  values: Values,
  look?: ValueLook,
): Values {
  if (!isDemonstration(eventLog)) return values;
  const changes = new Map(values.changes);
  // The colour is that of the written value, which has its look already.
  const named = (value: Value): Value => (look === undefined ? value : { ...look(value), tone: value.tone });
  for (const [node, ofLog] of loggedChanges(eventLog, key, until, values)) {
    let [applied, logged]: [readonly Value[], Value | null] = [[], null];
    const turns = [...(values.changes.get(node) ?? []), ...ofLog].sort((a, b) => timeOrder(a.event, b.event));
    const all = turns.map((turn): Change => {
      if ("values" in turn) applied = turn.values;
      else logged = turn.value;
      return { event: turn.event, values: logged === null ? applied : [named(joined(applied[0], logged))] };
    });
    changes.set(node, all);
  }
  return { ...values, changes };
}
