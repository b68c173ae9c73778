/** Draws the light cone of a mark: its past and its future, each with its name. */
import {
  type ConeLane,
  coneAreas,
  coneOpacity,
  conePlaces,
  type ConeSide,
  coneSides,
} from "../../drawing/cone.ts";
import { clamp, type Point } from "../../drawing/shapes.ts";
import { coneOf } from "../order.ts";
import type { Mark } from "../types.ts";
import { ellipsise } from "../../../text/abbreviate.ts";
import type { Label } from "./labels.ts";
import { priorities } from "./priorities.ts";
import type { Sheet } from "./sheet.ts";

/** In the window, many colours lie under a cone, and its sides may be far from their names. So each has its own. */
const looks = {
  past: { ink: "accent", fill: "accent-soft", opacity: coneOpacity },
  future: { ink: "future", fill: "future-soft", opacity: coneOpacity },
  slide: { ink: "accent", fill: "accent", opacity: 0.12 },
} as const;

const ownerMax = 24;

export function drawCone(sheet: Sheet, mark: Mark, sides: readonly ConeSide[] = coneSides): void {
  const { plot, rows, em, story } = sheet;
  const cone = coneOf(story, mark, sheet.focus.past == null ? sheet.focus.selected : []);
  const isInWindow = sheet.frame.slide === undefined;
  for (const side of sides) {
    const far = side === "past" ? plot.left : plot.right;
    const lanes = rows.rows.map(({ nodes }, index): ConeLane => {
      const places = nodes.flatMap(
        (node) => cone.get(node)?.[side === "past" ? "lastPast" : "firstFuture"]?.x ?? [],
      );
      const x = sheet.px(side === "past" ? Math.max(...places) : Math.min(...places));
      const isOutOfSight = isInWindow && (side === "past" ? x <= far : x >= far);
      return {
        ...extentOf(sheet, index),
        x: places.length === 0 || isOutOfSight ? null : clamp(x, plot.left, plot.right),
      };
    });
    const areas = coneAreas(lanes, far, isInWindow ? em : rows.pitch * 0.5 * 1.5);
    const { ink, ...tint } = looks[isInWindow ? side : "slide"];
    const hasGaps = story.faults.some(
      ({ kind, from, to }) => kind === "gap" && (side === "past" ? from < mark.x : (to ?? Infinity) > mark.x),
    );
    const isGuessed = sheet.focus.guessedCones?.includes(side) === true;
    for (const { points } of areas) {
      sheet.layers.ground.push({ kind: "path", points, isClosed: true, ...tint });
      // The outline keeps it visible on the tint of a partition.
      sheet.layers.lanes.push({
        kind: "path",
        points,
        stroke: ink,
        width: 1,
        opacity: 0.5,
        ...((isGuessed || hasGaps || story.hasUnseenBytes) && { dash: [em * 0.4, em * 0.45], opacity: 1 }),
      });
    }
    const name = story.look.ordersByBytes ? `possible causal ${side}` : side;
    const caveat = story.look.ordersByBytes
      ? story.hasUnseenBytes && "and perhaps more"
      : isGuessed
        ? "with guesses"
        : hasGaps && "as far as recorded";
    const text = `${name}${caveat === false ? "" : `, ${caveat}`}`;
    const placing: Pick<Label, "places" | "priority"> = isInWindow
      ? {
          priority: priorities.coneInWindow,
          places: (width, height) => conePlaces(areas, side, width, height),
        }
      : { priority: priorities.cone, places: placesOnSlide(sheet, lanes, side, far) };
    const owner = ownerOf(sheet, mark);
    const suffix = owner && {
      text: caveat === false ? owner : `(${owner})`,
      fill: ink,
      font: sheet.font(1, 500),
    };
    sheet.labels.push({
      lines: [{ text, fill: ink, font: sheet.font(1, 650), ...(suffix && { suffix }) }],
      ...placing,
      halo: null,
      isOptional: true,
    });
  }
}

/** Of two selected marks, only one has its cone drawn. The names say which. */
function ownerOf({ focus, story }: Sheet, mark: Mark): string | null {
  if (focus.selected.length < 2 || focus.slide !== undefined || focus.past != null) return null;
  const words = mark.label ?? story.bars.find(({ answered }) => answered === mark)?.text;
  return words === undefined ? `of ${story.nameOf(mark.node)}’s step` : `of “${ellipsise(words, ownerMax)}”`;
}

/** An area ends halfway to the next lane. In the window, the outer ones have room for a name. */
function extentOf(sheet: Sheet, index: number): Omit<ConeLane, "x"> {
  const { rows, em, plot } = sheet;
  const { y, reach = sheet.half } = rows.rows[index]!;
  if (sheet.frame.slide !== undefined)
    return { y, half: 0, top: y - rows.pitch * 0.5, bottom: y + rows.pitch * 0.5 };
  const [above, below] = [rows.rows[index - 1], rows.rows[index + 1]];
  const margin = reach + em * 1.6;
  return {
    y,
    half: reach,
    top: above ? (above.y + (above.reach ?? sheet.half) + y - reach) / 2 : Math.max(rows.top, y - margin),
    bottom: below
      ? (below.y - (below.reach ?? sheet.half) + y + reach) / 2
      : Math.min(plot.bottom, y + margin),
  };
}

function placesOnSlide({ rows, em }: Sheet, lanes: readonly ConeLane[], side: ConeSide, far: number) {
  const reach = rows.pitch * 0.5;
  const inside = lanes
    .filter(({ x }) => x !== null && Math.abs(x - far) > em * 4)
    .flatMap(({ y }) => [y - reach * 0.68, y + reach * 0.68, y - reach - em * 0.7, y + reach + em * 0.7]);
  return (width: number, height: number): Point[] =>
    inside.map((y) => [side === "past" ? far + em * 0.4 : far - em * 0.4 - width, y - height / 2]);
}
