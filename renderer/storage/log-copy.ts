/** Copies the lines of the log that is on screen, for a slide. */
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { storedClockRows } from "../../shared/pictures/slides/added/clock-rows.ts";
import { boundedCopy, type LogCopy, type LogLine } from "../../shared/pictures/slides/added/log/copy.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { sourceInStep } from "../base/stored-writes.ts";
import {
  describeDurable,
  describeFindings,
  describeReplay,
  flushedTo,
  placeOfKind,
  storedClocks,
} from "./describe.ts";
import { foldTexts, recordTexts } from "./line-texts.ts";
import type { Line } from "./lines.ts";
import type { Replayed } from "./use-replay.ts";
import type { Followed } from "./values.tsx";

interface ShownLog {
  readonly eventLog: EventLog;
  readonly view: NodeStorage;
  readonly lines: readonly Line[];
  /** The index of the line that matters most. */
  readonly focus: number;
  readonly chosen: RecordView | null;
  readonly isReplayed: (line: Line) => boolean;
  readonly replayed: Pick<Replayed, "before"> | null;
  readonly followed: Followed;
  /** While only the records of one key are listed: their number. */
  readonly keyCount: number | null;
}

function copiedLine(line: Line, shown: ShownLog): LogLine {
  const { eventLog, view, chosen, replayed, followed, keyCount } = shown;
  // The log's length counts transactions, which may have several parts.
  const countOf = (records: readonly RecordView[]) =>
    records.filter(({ position, ordinal }) => keyCount !== null || (ordinal === 0 && position > 0)).length;
  if (line.kind === "rule") {
    const isAlarm =
      line.about === "restart" || (line.about === "flushed" && flushedTo(view) !== view.log.last);
    return { kind: isAlarm ? "alarm" : "rule", cells: ["", line.text, "", ""], records: 0 };
  }
  if (line.kind === "fold")
    return {
      kind: line.snapshot === undefined ? "fold" : "snapshot",
      cells: foldTexts(view.node, line),
      records: line.isOpen || line.snapshot !== undefined ? 0 : countOf(line.records),
    };
  const { record } = line;
  const tone =
    record.meaning?.kind === "data" ? followed.toneOf(record.meaning, record.meaning.values) : null;
  const cells = recordTexts(
    view,
    record,
    replayed?.before.get(line.id) ?? [],
    sourceInStep(eventLog, view.node, record),
  );
  return {
    kind: record.problem === null ? "record" : "damaged",
    cells: record.problem === null ? cells : [cells[0], cells[1], record.problem, cells[3]],
    records: countOf([record]),
    ...(tone !== null && { tone }),
    ...(record === chosen && { isChosen: true }),
  };
}

export function logCopyOf(shown: ShownLog): LogCopy {
  const { view, lines, focus, chosen, isReplayed, followed, keyCount } = shown;
  const { node, log, faults, clock, lastStart, recovery } = view;
  const { title, nodes, rows } = storedClocks(view, chosen);
  const only = keyCount === null || followed.row === null ? "" : `: only key ${followed.row.key}`;
  return boundedCopy({
    title: `The log of ${node}, in ${placeOfKind(view.kinds.log)}${only}`,
    summary: `${describeReplay(view)} ${describeDurable(view)}`,
    notices: [
      ...(lastStart?.isUnusual === true && recovery.length > 0 ? [`Last start: ${recovery.join(" ")}`] : []),
      ...(faults.length > 0 ? [`In force: ${faults.join(" ")}`] : []),
      ...(clock.value === null && clock.problem !== null ? [clock.problem] : []),
      ...describeFindings(view),
    ],
    lines: lines.map((line) => ({
      ...copiedLine(line, shown),
      ...(isReplayed(line) && { isReplayed: true }),
    })),
    focus,
    total: keyCount ?? Math.max(0, log.last - Math.max(1, log.first) + 1),
    clockTitle: title,
    ...(nodes.length > 0 && {
      clocks: storedClockRows({
        nodes,
        own: node,
        rows: rows.map((row) => ({
          name: row.name,
          entries: nodes.map((each) => String(row.clock[each] ?? 0)),
        })),
      }),
    }),
  });
}
