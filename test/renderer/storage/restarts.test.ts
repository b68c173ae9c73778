import { expect, it } from "vitest";
import { linesOf } from "../../../renderer/storage/lines.ts";
import { restartsIn, wasReplayed } from "../../../renderer/storage/restarts.ts";
import type { Detail, RecordedEvent } from "../../../shared/events/event.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { recordOf, segmentOf, storageOf, withSnapshot } from "./sample.ts";

const node = "node-1";
type Step = "kill" | "wipe" | "old-disk" | Detail;

/** The node's first start, and then the lab's acts. A detail is a restart that recorded it. */
function sessionOf(...steps: Step[]): EventLog {
  const events: RecordedEvent[] = [];
  const add = (lane: string, life: number, name: string, detail: Detail) => {
    const id = events.length + 1;
    const op = lane === node ? "internal" : "lab";
    events.push({
      id,
      seq: id,
      at: id,
      node: lane,
      life,
      type: "local",
      op,
      name,
      clock: null,
      detail,
    } as RecordedEvent);
  };
  for (const [life, step] of [{}, ...steps].entries())
    if (typeof step === "string") add("lab", 0, step, { node });
    else {
      add(node, life, "start", { clock: "restored", keys: 1 });
      add(node, life, "recovered", { ...step, held: [] });
    }
  const eventLog = new EventLog();
  eventLog.append(events);
  return eventLog;
}

const replaying = (first: number, last: number) => ({
  replay: { log: "file", transactions: last - first + 1, first, last },
});
const view = storageOf([segmentOf(1, 1, 8, 864)], { durable: null });
const records = [1, 2, 3, 4, 5, 6, 7, 8].map((position) => recordOf(position));
const places = (eventLog: EventLog, shown = view) =>
  restartsIn(eventLog, shown).all.map(({ position, text }) => `${position}: ${text}`);
const twice = sessionOf("kill", replaying(1, 2), "kill", replaying(4, 6));

it("marks each restart, and the records that the latest or the selected one replayed", () => {
  const latest = restartsIn(twice, view);
  const first = restartsIn(twice, view, latest.all[0]!.start);
  expect(records.filter((record) => wasReplayed(first, record))).toEqual(records.slice(0, 2));
  const drawn = (shown = view) =>
    linesOf(shown, records, null, new Map(), latest).map((line) =>
      line.kind === "fold"
        ? line.records.map(({ position }) => position).join()
        : line.kind === "rule" && line.text,
    );
  const [killed, replayed] = ["killed here, and restarted", "4–6 replayed at the restart"];
  expect(drawn()).toEqual(["1,2", killed, "3", "4,5,6", replayed, killed, "7,8"]);
  expect(drawn(withSnapshot(view, 7))).toEqual(["1,2,3,4,5,6,7", "8"]);
});

it("marks nothing of a log that was replaced or renumbered", () => {
  const before = ["kill", replaying(1, 2), "kill"] as const;
  const emptied = { replay: { log: "file", transactions: 0 } };
  expect(places(sessionOf(...before, "wipe"))).toEqual([]);
  expect(places(sessionOf(...before, "wipe", emptied))).toEqual(["0: disk wiped, and restarted"]);
  expect(places(sessionOf(...before, "old-disk", replaying(1, 4)))).toEqual([
    "4: backup restored, and restarted",
  ]);
  expect(places(sessionOf(...before, { ...replaying(1, 4), damage: { mode: "salvage" } }))).toEqual([]);
  expect(places(sessionOf(...before, replaying(1, 1)))).toEqual(["1: killed here, and restarted"]);
});

it("marks nothing that the events do not tell", () => {
  expect(places(sessionOf("kill", replaying(1, 2), "kill", { lines: ["Replayed 4 transactions."] }))).toEqual(
    [],
  );
  expect(places(twice, { ...view, lastStart: { position: 7, isUnusual: false } })).toEqual([]);
});
