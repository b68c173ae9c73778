/** Says why a strong write changed nothing: its compare failed, or a new leader overwrote its entry. */
import { is } from "../../../../explain/explanation.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import { isJoined } from "../../../../trace/cluster.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { eventsOfRequest } from "../../../../trace/subjects.ts";
import { detailOf, fieldOf } from "../../../../trace/typed.ts";
import { valueText } from "../../../../trace/words.ts";
import { strongFlowOf } from "../raft/flow.ts";
import { strongVersions } from "../raft/versions.ts";

const quoted = (value: string | null): string => (value === null ? "no value" : `“${value}”`);

/** Undefined unless a compare failed, and the history shows both of its sides. */
export function describeFailedCompare(
  eventLog: EventLog,
  began: RecordedEvent,
  reply: RecordedEvent,
): Sentence[] | undefined {
  const [{ key, request }, condition] = [began, fieldOf(began, "if")];
  if (fieldOf(reply, "error") !== "compare_failed" || !key || !request || !condition) return undefined;
  const index = strongFlowOf(eventLog, request)?.index ?? null;
  if (index === null || isJoined(eventLog)) return undefined;
  const found = strongVersions(eventLog, key, reply.at).findLast((each) => each.index < index);
  if (found === undefined && eventLog.isPart) return undefined;
  const { value, version = 0 } = condition;
  const expected =
    version === 0 ? quoted(typeof value === "string" ? value : null) : `version ${valueText(version)}`;
  const held = found?.value ?? null;
  return [
    claiming(
      `The client expected ${expected}, but the key had ${version !== 0 && held !== null ? "another version, " : ""}${quoted(held)}, so nothing changed.`,
      is(began, { has: { if: condition } }),
      ...(found ? [is(found.event, { name: "raft-apply", mentions: [key] })] : []),
    ),
  ];
}

/** The appends that replaced the write's entry. Empty if it was committed, or may still be in some log. */
export function overwritesOf(eventLog: EventLog, { request }: RecordedEvent): RecordedEvent[] {
  const events = request === undefined ? [] : eventsOfRequest(eventLog, request);
  if (events.some(({ name }) => name === "raft-commit")) return [];
  const overwrites = events
    .filter(({ name }) => name === "raft-append")
    .map((append) => {
      const { group, index = 0, entries = [] } = detailOf(append, "raft-append");
      const offset = entries.findIndex((entry) => entry.request === request);
      return eventLog.lane(append.node).find((each) => {
        if (each.name !== "raft-append" || each.id <= append.id) return false;
        const later = detailOf(each, "raft-append");
        const isNewer = (later.entries?.at(-1)?.term ?? 0) > (entries[offset]?.term ?? Infinity);
        return later.group === group && (later.index ?? Infinity) <= index + offset && isNewer;
      });
    });
  return overwrites.every((each) => each !== undefined) ? overwrites : [];
}
