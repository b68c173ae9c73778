/** Who reaches whom in a Raft group: its nodes with their roles, the links that work, its leaders and its clients. */
import type { LinksOptions } from "../scenario/schema/figures.ts";
import { plural } from "../../../text/phrases.ts";
import type { Shot } from "../../../pictures/slides/shot.ts";
import type { Figure } from "../../../pictures/slides/types.ts";
import { type Actor, castOf, noGroup, roleColour } from "./raft/cast.ts";
import { drawGraph, type Graph } from "./raft/draw-graph.ts";
import { type Link, linksIn, placesIn } from "./raft/network.ts";
import { RaftBuilder } from "./raft/builder.ts";
import { chipRowHeight, type ChipRow, clientsOf, drawChips, leadersOf } from "./raft/progress.ts";
import { type Remark, remarksOf, describeRemark, spoken } from "./raft/remarks.ts";

export function linksOf(options: LinksOptions, shot: Shot): Figure {
  const cast = castOf(shot);
  const links = linksIn(shot, cast);
  const said = remarksOf(options.say, shot);
  const remarks = [...(options.votes === true ? votesOf(cast, shot) : []), ...said];
  // The arrows of the votes show how far a leader reaches.
  const roles = cast
    .flatMap((actor) => roleOf(actor, cast, links, said, shot))
    .map((role) => (options.votes === true ? { ...role, note: null } : role));
  const rows = [leadersOf(shot), clientsOf(shot)];
  const pairs = links.map(([a, b]) => `${a.node} and ${b.node}`).join(", ");
  const sentences = [
    cast.length === 0 ? noGroup : `The links that work: ${pairs || "none"}`,
    ...[...roles, ...remarks].map(describeRemark),
    ...rows.map(describeRow),
  ];
  return {
    isWide: false,
    description: spoken(sentences),
    draw(canvas, selected) {
      if (cast.length === 0) return { layers: [], missing: [noGroup] };
      const graph = { cast, links, roles, remarks };
      return layouts
        .map((layout) => draw(new RaftBuilder(canvas), graph, rows, options, layout).finish(selected))
        .reduce((best, drawn) => (drawn.missing.length < best.missing.length ? drawn : best));
    },
  };
}

/**
 * The room above the nodes as a share of the height, and that for a line of words as a share of the width. The first
 * layout in which all words have room is taken.
 */
const layouts = [
  { above: 0.25, textWidth: 0.42 },
  { above: 0.25, textWidth: 0.55 },
  { above: 0.36, textWidth: 0.55 },
  { above: 0.36, textWidth: 0.28 },
];

/** From the middle of a node to the top of a role in two lines. */
const roleHeight = 116;

function draw(
  builder: RaftBuilder,
  graph: Graph,
  rows: readonly ChipRow[],
  { places }: LinksOptions,
  { above, textWidth }: (typeof layouts)[number],
): RaftBuilder {
  const { cast, links } = graph;
  const bottom = builder.height - rows.length * chipRowHeight - 8;
  const bounds = { left: builder.margin / 2, top: 2, right: builder.width - builder.margin / 2, bottom };
  const across = builder.width * (builder.isNarrow ? 0.17 : 0.2);
  const top = Math.max(bottom * above, Math.min(roleHeight, bottom / 2));
  const room = { left: across, right: builder.width - across, top, bottom: bottom * 0.8 };
  drawGraph(builder, graph, placesIn(room, cast, places), bounds, Math.min(builder.width, 810) * textWidth);
  builder.rule(builder.margin, builder.width - builder.margin, bottom + 2);
  const ends = rows.map((row, place) => drawChips(builder, row, bottom + 8 + (place + 0.5) * chipRowHeight));
  if (links.length < pairsOf(cast))
    drawKey(
      builder,
      `${links.length} of ${pairsOf(cast)} links work`,
      ends.at(-1)!,
      builder.height - chipRowHeight / 2,
    );
  return builder;
}

const pairsOf = ({ length }: readonly Actor[]): number => (length * (length - 1)) / 2;

/** Says what the lines are, if there is room right of `left`. */
function drawKey(builder: RaftBuilder, text: string, left: number, y: number): void {
  const lines = [{ text, font: builder.font(24, 600), fill: "cut" }];
  const start = builder.width - builder.margin - builder.widest(lines);
  if (start - 70 < left) return;
  builder.rule(start - 56, start - 14, y, "faint", 5);
  builder.write(lines, [start, y]);
}

const describeRow = ({ name, chips }: ChipRow): string =>
  chips.length === 0 ? "" : `The ${name}: ${chips.map(({ forms }) => forms[0]).join("; ")}`;

const about = ({ node, event }: Actor, { eventLog }: Shot) =>
  ({ event: eventLog.event(event)!, node, message: null, note: null, isHighlighted: false }) as const;

const votesOf = (cast: readonly Actor[], shot: Shot): Remark[] =>
  cast
    .filter(({ vote }) => vote !== null)
    .map((actor) => ({
      ...about(actor, shot),
      message: { from: actor.node, to: actor.vote!, isLost: false },
      text: "vote",
      colour: "consensus",
    }));

/** The lesson's own words at a node replace those of its role, unless it leads. */
function roleOf(
  actor: Actor,
  cast: readonly Actor[],
  links: readonly Link[],
  said: readonly Remark[],
  shot: Shot,
): Remark[] {
  const { node, role, isLeader, isDown } = actor;
  const isSpokenOf = said.some(
    (remark) => remark.node === node && remark.message === null && remark.text !== null,
  );
  const reached = links.filter((link) => link.includes(actor)).length;
  const isAlone = reached === 0 && cast.length > 1 && !isDown && !isLeader;
  if (!isLeader && (isSpokenOf || (role.length === 0 && !isAlone))) return [];
  const isWhole = links.length === pairsOf(cast);
  return [
    {
      ...about(actor, shot),
      text: isAlone
        ? "cut off"
        : actor.member.role === "pre-candidate" && !isDown
          ? "hears no leader"
          : role.join(", "),
      note: isLeader && !isWhole && !isSpokenOf ? `reaches ${plural(reached, "other")}` : null,
      isHighlighted: !isSpokenOf && shot.look.some(({ id }) => id === actor.event),
      colour: isAlone ? "cut" : roleColour(actor),
    },
  ];
}
