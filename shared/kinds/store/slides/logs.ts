/** The Raft logs of all nodes, as in the figures of the paper: a row for each node, with its role and its entries. */
import type { LogsOptions } from "../scenario/schema/figures.ts";
import type { Box, Point } from "../../../pictures/drawing/shapes.ts";
import type { Shot } from "../../../pictures/slides/shot.ts";
import type { Canvas, Drawn, Figure } from "../../../pictures/slides/types.ts";
import { type Actor, castOf, noGroup, roleColour } from "./raft/cast.ts";
import { drawTable, footHeight, type Grid, headHeight } from "./raft/draw-cells.ts";
import { drawMessage, drawNotes, hasRoomAlong, listOf, type Stage } from "./raft/draw-notes.ts";
import { describeCell, type LogTable, logTableOf } from "./raft/log-table.ts";
import { heightOfLines } from "../../../pictures/drawing/text.ts";
import { RaftBuilder } from "./raft/builder.ts";
import { type Remark, remarksOf, describeRemark, spoken, withOutcome } from "./raft/remarks.ts";

interface Logs {
  readonly cast: readonly Actor[];
  /** For each node, the words beside its name. */
  readonly roles: readonly (readonly string[])[];
  /** True when no later slide needs room for remarks. */
  readonly isFinal: boolean;
  readonly table: LogTable;
  readonly remarks: readonly Remark[];
}

export function logsOf(options: LogsOptions, shot: Shot): Figure {
  const cast = castOf(shot);
  const roles = cast.map(({ role, vote }) =>
    options.votes === true && vote !== null ? ["voted", `for ${vote}`] : role,
  );
  const table = logTableOf(options, shot, cast);
  const remarks = remarksOf(options.say, { ...shot, look: shot.replies ?? shot.look }).map(withOutcome);
  const rows = cast.map(({ node }, row) => {
    const cells = table.rows[row]!.toSorted((a, b) => a.from - b.from).map(describeCell);
    return `${[node, ...roles[row]!].join(" ")}: ${cells.join(", ") || "none of these entries"}`;
  });
  const sentences = [cast.length === 0 ? noGroup : "The Raft logs", ...rows, ...remarks.map(describeRemark)];
  return {
    isWide: false,
    needsWholeSlide: table.columns.length > 3 || remarks.length > 0,
    description: spoken(sentences),
    draw: (canvas, selected) =>
      drawLogs({ cast, roles, table, remarks, isFinal: shot.other !== undefined }, canvas, selected),
  };
}

export function drawLogs(logs: Logs, canvas: Canvas, selected: number | null): Drawn {
  const { cast, table, remarks } = logs;
  if (cast.length === 0) return { layers: [], missing: [noGroup] };
  const builder = new RaftBuilder(canvas);
  const { stage, listed } = arranged(builder, logs, []);
  const loud = remarks.flatMap(({ isHighlighted, event }) => (isHighlighted ? event.id : []));
  const beside = remarks.filter(
    (remark) => !hasRoomAlong(builder, stage, remark) && !listed.includes(remark),
  );
  drawNodes(builder, logs, stage);
  drawTable(builder, table, stage.grid, new Set(loud));
  for (const remark of remarks) drawMessage(builder, stage, remark);
  drawNotes(builder, stage, beside, listOf(builder, listed));
  return builder.finish(selected);
}

/** The list below the table takes height from the rows. Then fewer words fit between them, and the list may grow. */
function arranged(
  builder: RaftBuilder,
  logs: Logs,
  listed: readonly Remark[],
): { stage: Stage; listed: readonly Remark[] } {
  const stage = stageOf(builder, logs, heightOfLines(listOf(builder, listed).flatMap(({ lines }) => lines)));
  const without = logs.remarks.filter(
    (remark) => !hasRoomAlong(builder, stage, remark) && (builder.isNarrow || remark.node === null),
  );
  return without.length > listed.length ? arranged(builder, logs, without) : { stage, listed };
}

function drawNodes(builder: RaftBuilder, { cast, roles }: Logs, { discs, grid }: Stage): void {
  for (const [row, actor] of cast.entries()) {
    const lines = roles[row]!.slice(0, grid.cellHeight < 44 ? 1 : 2).map((text, index) => ({
      text,
      fill: roleColour(actor),
      font: builder.font(23, actor.isLeader && index === 0 ? 700 : 500),
    }));
    builder.node(actor, discs[row]!);
    builder.write(lines, [discs[row]!.right + 16, grid.rows[row]!], { event: actor.event });
  }
}

/** A folded column is narrower than the others, unless a whole snapshot stands in it. */
const sharesOf = ({ columns, rows }: LogTable): number[] =>
  columns.map(({ kind }, place) => {
    const hasSnapshot = rows
      .flat()
      .some((cell) => cell.kind === "snapshot" && cell.from === place && cell.to === place);
    return kind === "folded" && !hasSnapshot ? 0.75 : 1;
  });

const columnGap = 10;

/** `listHeight`: the room that words take below the table. */
function stageOf(
  builder: RaftBuilder,
  { cast, roles, table, remarks, isFinal }: Logs,
  listHeight: number,
): Stage {
  const { width, height, margin, isNarrow } = builder;
  const room = height - headHeight - footHeight - listHeight - 12;
  const cellHeight = Math.min(80, Math.max(room / cast.length - 8, 1), (room / cast.length) * 0.3 + 42);
  const pitch = Math.min(cellHeight + 130, (room - cellHeight) / Math.max(1, cast.length - 1));
  const rows = cast.map((_, row) => headHeight + 12 + cellHeight / 2 + row * pitch);
  const radius = Math.min(width < 700 ? 25 : 32, pitch / 2 - 7);
  const discAt = (actor: Actor, at: Point): Box => builder.discOf(actor, at, radius);
  const half = Math.max(...cast.map((actor) => discAt(actor, [0, 0]).right));
  const widths = ["candidate", ...roles.flat()].map((text) => builder.measure(text, builder.font(23, 500)));
  const left = margin + 2 * half + (isNarrow ? 26 : 36) + Math.max(...widths);
  const hasArcs = remarks.some(({ message }) => {
    const [from, to] = [message?.from, message?.to].map((end) => cast.findIndex(({ node }) => node === end));
    return Math.abs(from! - to!) > 1;
  });
  const right =
    width - margin - (isNarrow || (remarks.length === 0 && isFinal) ? (hasArcs ? 40 : 0) : width * 0.28);
  const shares = sharesOf(table);
  const unit = Math.min(
    width < 700 ? 270 : 330,
    (right - left + columnGap) / shares.reduce((sum, share) => sum + share, 0),
  );
  const edge = (place: number) => left + unit * shares.slice(0, place).reduce((sum, share) => sum + share, 0);
  const grid: Grid = {
    rows,
    cellHeight,
    columns: shares.map((_, place) => [edge(place), edge(place + 1) - columnGap]),
  };
  return {
    grid,
    table,
    nodes: cast.map(({ node }) => node),
    discs: cast.map((actor, row) => discAt(actor, [margin + half, rows[row]!])),
    right: edge(shares.length) - columnGap,
    hasArcs,
  };
}
