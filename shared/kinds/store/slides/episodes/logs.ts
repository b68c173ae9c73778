/** The Raft logs on the page of a demonstration's step, once a step has used Raft. */
import type { Illustration } from "../../../../pictures/handouts/episodes/illustration.ts";
import { stepsOf } from "../../../../trace/demonstration/steps.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { outlineOf } from "../../../../trace/outline/outline.ts";
import { drawLogs } from "../logs.ts";
import { castOf } from "../raft/cast.ts";
import { footHeight, headHeight } from "../raft/draw-cells.ts";
import { entriesIn } from "../raft/entries.ts";
import { logTableOf } from "../raft/log-table.ts";

const indexesMax = 7;
const rowHeight = 78;

export function logsIllustration(eventLog: EventLog): Illustration | null {
  const steps = stepsOf(outlineOf(eventLog));
  if (!steps.some(({ row }) => row.subject.isStrong)) return null;
  const all = new Set(entriesIn(eventLog).all.map(({ index }) => index));
  const indexes = [...all].sort((a, b) => a - b).slice(-indexesMax);
  const start = eventLog.event(Math.min(...steps[0]!.row.events)) ?? eventLog.all[0]!;
  const shot = { eventLog, whole: eventLog, start };
  const cast = castOf(shot);
  if (cast.length === 0 || indexes.length === 0) return null;
  const table = logTableOf({ indexes, terms: true }, shot, cast);
  const logs = { cast, roles: cast.map(({ role }) => role), table, remarks: [], isFinal: true };
  return {
    text: "The Raft logs after this step. An entry with a dashed edge is not committed.",
    height: headHeight + footHeight + cast.length * rowHeight,
    draw: (builder) => builder.marks.push(...drawLogs(logs, builder, null).layers.flat()),
  };
}
