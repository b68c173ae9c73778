import { expect, it } from "vitest";
import type { Detail, RecordedEvent } from "../../../../shared/events/event.ts";
import { restartNote } from "../../../../shared/pictures/story/restart-note.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

const eventOf = (id: number, name: string, detail: Detail) =>
  ({
    id,
    seq: id,
    at: id,
    node: "node-1",
    life: 1,
    type: "local",
    op: "internal",
    name,
    clock: null,
    detail,
  }) as RecordedEvent;

it.each<[Detail, string, string]>([
  [{ replay: { transactions: 10 } }, "restored", "replayed 10 transactions\nvector clock restored"],
  [{ replay: { transactions: 1 } }, "lost", "replayed 1 transaction\nnode's clock starts again at 1"],
  [
    { replay: { transactions: 0, snapshot: { position: 40 } } },
    "restored",
    "loaded a snapshot\nvector clock restored",
  ],
  [
    { replay: { transactions: 4 }, damage: { mode: "truncate" } },
    "restored",
    "log damaged\nvector clock restored",
  ],
  [{ lines: ["Replayed 10 transactions from the log."] }, "restored", "loaded 2 keys\nvector clock restored"],
])("the mark of a restart says only what is recorded as values: %j", (recovered, clock, words) => {
  const [eventLog, start] = [new EventLog(), eventOf(1, "start", { clock, keys: 2 })];
  eventLog.append([start, eventOf(2, "recovered", { ...recovered, held: [] })]);
  expect(restartNote(eventLog, start)).toBe(words);
});
