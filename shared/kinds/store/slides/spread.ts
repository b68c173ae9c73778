/**
 * The figure "spread": a column of dots for each round of gossip, one dot for each node that knows the news. A line
 * leads to each new dot from the node that told it, so one sees that the tellers multiply.
 */
import { sideFigure } from "../../../pictures/slides/side-figure.ts";
import { plural } from "../../../text/phrases.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import { detailOf } from "../../../events/typed.ts";
import type { SpreadOptions } from "../scenario/schema/figures.ts";
import type { Shot } from "../../../pictures/slides/shot.ts";
import type { Figure } from "../../../pictures/slides/types.ts";
import { fonts, type ShapeBuilder } from "../../../pictures/drawing/shape-builder.ts";
import { heightOfLines } from "../../../pictures/drawing/text.ts";
import { drawNodes, drawRounds, tones } from "./spread/draw-rounds.ts";
import { type Rumour, rumourOf } from "./spread/rounds.ts";

/** The axis does not take its length from the whole run, because that would give the answer away. */
export function spreadOf({ about, rounds = 4, repeats = false }: SpreadOptions, shot: Shot): Figure {
  const rumour = rumourOf(shot, about);
  const { counts, listeners, source, hearers } = rumour;
  const remark = crashIn(shot, rumour) ?? remarkOn(rumour, repeats);
  const otherRounds =
    shot.other === undefined ? 0 : rumourOf({ ...shot, eventLog: shot.other }, about).counts.length;
  const description = [
    `The news of a node spreads among ${plural(listeners, "node")}.`,
    ...counts.map((count, index) => `After round ${index + 1}, ${count} know.`),
    `${remark.text}.`,
  ].join(" ");
  const figure = sideFigure(description, (builder) => {
    if (source === undefined && hearers.length === 0) drawNodes(builder, rumour);
    else {
      const top = drawExplanation(builder, rumour, remark);
      drawRounds(
        builder,
        rumour,
        Math.max(rounds, counts.length, otherRounds),
        top,
        repeats ? rumour.repeats : [],
      );
    }
  });
  // The messages of the last round.
  const messages = counts.length > 1 ? counts.at(-2)! * rumour.fanout : (counts[0] ?? 0);
  return { ...figure, counts: { rounds: counts.length, messages } };
}

interface Remark {
  readonly text: string;
  readonly fill: string;
}

/** The messages that a dead node misses are not lost by the network, so the crash is told instead of their share. */
function crashIn({ eventLog, start }: Shot, { about, hearers }: Rumour): Remark | undefined {
  const kill = eventLog.lab.findLast((act) => act.name === "kill" && timeOrder(start, act) <= 0);
  if (kill === undefined) return undefined;
  const { node } = detailOf(kill, "kill");
  const knew = hearers.some(({ event }) => event.node === node && timeOrder(event, kill) < 0);
  const when = node === about ? "" : ` ${knew ? "after" : "before"} it has heard the news`;
  return { text: `${node} crashes${when}`, fill: "danger" };
}

function remarkOn({ lost, sent, fanout, repeats, hearers, counts }: Rumour, hasRepeats: boolean): Remark {
  const [most] = [...Map.groupBy(repeats, ({ round }) => round).values()].sort((a, b) => b.length - a.length);
  if (hasRepeats && most !== undefined) {
    const { round } = most[0]!;
    const news = hearers.filter((hearer) => hearer.round === round).length;
    const all = most.length + news;
    // A node that picks the subject of the news sends nothing. Then the total does not follow from the picture.
    const isCountable = all === fanout * (counts[round - 2] ?? 0);
    const share = isCountable ? `${most.length} of ${all} messages` : `all messages but ${news}`;
    return {
      text: `In round ${round}, ${share} ${most.length === 1 ? "is" : "are"} old news`,
      fill: "warning",
    };
  }
  if (lost > 0 && lost * 100 < sent)
    return { text: `${plural(lost, "message")} ${lost === 1 ? "is" : "are"} lost`, fill: "danger" };
  if (lost > 0)
    return { text: `${Math.round((100 * lost) / sent)} % of all messages are lost`, fill: "danger" };
  return { text: `Each node that knows tells ${plural(fanout, "other")} per round`, fill: "text" };
}

/** Returns where the words end. */
function drawExplanation(
  builder: ShapeBuilder,
  { hearers, listeners, counts, downFrom }: Rumour,
  remark: Remark,
): number {
  const { width, margin, isNarrow } = builder;
  const isOver = hearers.length === listeners;
  // A node that has crashed knows nothing any more.
  const know = downFrom === null ? "know" : "have heard";
  const result = {
    text: isOver
      ? `all ${listeners} ${know} after ${plural(counts.length, "round")}`
      : `${hearers.length} of ${listeners} nodes ${know}`,
    font: isNarrow ? fonts.loud : fonts.loudest,
    fill: isOver ? tones.hearer : "text-3",
  };
  const event = hearers.at(-1)?.event;
  if (isNarrow) {
    builder.write([result, { ...remark, font: fonts.small }], [margin, 8], {
      event,
      valign: "top",
      width: width - 2 * margin,
    });
    return 80;
  }
  const lines = builder.wrapped(
    [{ ...remark, font: fonts.loud }],
    Math.min(340, width - 2 * margin - builder.widthOf(result) - 30),
  );
  builder.write(lines, [margin, 14], { valign: "top" });
  builder.write(result, [width - margin, 34], { align: "right", event });
  return Math.max(62, heightOfLines(lines) - 6);
}
