/** The lines under the label of a restart: what the node found on its disk, as far as that is recorded. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import { readerOf } from "../../kinds/readers.ts";
import { counted } from "../../text/phrases.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { hasRepairedClock } from "../../trace/faults/restarts.ts";
import { isSketched } from "../../trace/imported/sketched.ts";
import { holdingsOf } from "../../trace/search/subjects.ts";
import type { Chosen } from "./chosen.ts";
import { emptyStartLabel } from "./down-faults.ts";

const startsAgain = "node's clock starts again at 1";
const clockWords = { restored: "vector clock restored", lost: startsAgain, new: startsAgain };

export const recoveredAfter = (eventLog: EventLog, start: RecordedEvent): RecordedEvent | undefined =>
  holdingsOf(eventLog).findLast(
    ({ name, node, life }) => name === "recovered" && node === start.node && life === start.life,
  );

function describeData(eventLog: EventLog, start: RecordedEvent): string | undefined {
  if (emptyStartLabel(eventLog, start) !== null) return "disk wiped";
  const { replay, damage } = detailOf(recoveredAfter(eventLog, start), "recovered");
  if (damage !== undefined) return replay === undefined ? "data damaged" : "log damaged";
  if (replay?.isDatabaseDamaged === true) return "database damaged";
  if (replay?.transactions === 0) return replay.snapshot ? "loaded a snapshot" : "nothing to replay";
  if (replay?.transactions !== undefined) return `replayed ${counted(replay.transactions, "transaction")}`;
  const { keys = 0 } = detailOf(start, "start");
  return keys === 0 ? undefined : `loaded ${counted(keys, "key")}`;
}

/** Empty when nothing is known. */
export function restartNote(
  eventLog: EventLog,
  start: RecordedEvent,
  { clocks, eventClock }: Pick<Chosen, "clocks" | "eventClock"> = {},
): string {
  if (isSketched(eventLog) || !readerOf(eventLog).reportsItself) return "";
  const { clock } = detailOf(start, "start");
  const words = hasRepairedClock(recoveredAfter(eventLog, start))
    ? "vector clock repaired"
    : clock && clockWords[clock];
  const countsOn = words === startsAgain && clocks === "events" && eventClock === "diagram";
  return [describeData(eventLog, start) ?? [], words ?? [], countsOn ? "diagram clock counts on" : []]
    .flat()
    .join("\n");
}
