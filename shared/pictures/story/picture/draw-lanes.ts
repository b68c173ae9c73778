/** Draws the lanes of a story: their lines, the bands of what each node holds, and its roles in Raft. */
import { priorities } from "./priorities.ts";
import { oncePer } from "../../../memoise.ts";
import { detailOf } from "../../../events/typed.ts";
import { bandText, hasWordBands, outside } from "../lanes.ts";
import type { Interval, RoleBand, Value, ValueBand } from "../types.ts";
import { numberedBands, numbersRun } from "./band-numbers.ts";
import { beginningOf, dimming } from "./dimming.ts";
import { keyStackOf, keyStripe, stripesMax } from "./key-stack.ts";
import { either, type Places } from "./labels.ts";
import type { Point, Target } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";
import { heights } from "./window-rows.ts";

export function drawLanes(sheet: Sheet): void {
  const { story, rows, layers, thin, em } = sheet;
  for (const { nodes, y } of rows.rows) {
    const own = story.faults.filter(
      (fault) => "node" in fault && nodes.length === 1 && fault.node === nodes[0],
    );
    const holes = own
      .filter(({ kind }) => kind === "down" || kind === "paused" || kind === "gap")
      .sort((a, b) => a.from - b.from);
    const line = (part: Interval, dash?: readonly number[]) => {
      const span = sheet.spanOf(part);
      if (span !== null && (sheet.frame.slide !== undefined || !hasWordBands(story.look)))
        sheet.lines.push([
          [span[0], y],
          [span[1], y],
        ]);
      if (span !== null)
        layers.lanes.push({
          kind: "path",
          // The round ends stay inside, so that they do not look out from under a band.
          points: [span[0] + thin, span[1] - thin].map((x) => [x, y]),
          stroke: "faint",
          width: thin,
          ...(dash && { dash }),
        });
    };
    const from = story.marks.find(({ kind, node }) => kind === "join" && node === nodes[0])?.x ?? -Infinity;
    for (const part of outside({ from, to: null }, holes)) line(part);
    for (const part of holes) if (part.kind === "paused") line(part, [em * 0.2, em * 0.4]);
  }
  if (!hasWordBands(story.look))
    for (const band of dimming(sheet, story.bands, beginningOf)) drawValues(sheet, band);
  for (const role of dimming(sheet, story.roles, beginningOf)) drawRole(sheet, role);
}

/** Places within a band, from its right end to its left one. */
const within =
  (left: number, right: number, y: number, step: number): Places =>
  (width, height) =>
    Array.from(
      { length: Math.max(0, Math.min(24, Math.floor((right - left - width - step) / step) + 1)) },
      (_, index) => [right - width - step * (index + 0.8), y - height / 2],
    );

/** In the window: at the end of a band, or else before any mark that stands on it. */
const betweenMarks =
  (sheet: Sheet, left: number, right: number, y: number): Places =>
  (width, height) => {
    const signs = sheet.taken.filter(
      (box) => box.top < y + height / 2 && y - height / 2 < box.bottom && box.left < right,
    );
    const ends = [right, ...signs.map((box) => box.left).sort((a, b) => b - a)];
    return [0.8, 0.15, 3, 6]
      .flatMap((gap) => ends.map((end): Point => [end - sheet.em * gap - width, y - height / 2]))
      .filter(([x]) => x >= left);
  };

/** A value with its numbers stands as near as it can to the step that stored it. */
const afterMarks =
  (sheet: Sheet, left: number, right: number, y: number): Places =>
  (width, height) => {
    const signs = sheet.taken.filter(
      (box) => box.top < y + height / 2 && y - height / 2 < box.bottom && box.right > left,
    );
    return [left, ...signs.map((box) => box.right).sort((a, b) => a - b)]
      .flatMap((start) => [0.5, 0.15, 1.5, 2.5].map((gap): Point => [start + sheet.em * gap, y - height / 2]))
      .filter(([x]) => x + width <= right);
  };

/** Where the leader line of a band's words ends. The short end of a band that goes on beyond the edge has none. */
function anchorOf(
  sheet: Sheet,
  band: Interval,
  [left, right]: readonly [number, number],
  y: number,
): Point | undefined {
  const isWhole = sheet.sees(band.from) && sheet.sees(band.to ?? sheet.story.columns.at(-1)?.x ?? 0);
  return isWhole || right - left > sheet.em * 3 ? [(left + right) / 2, y] : undefined;
}

/** In the window, the siblings that are too many are counted in a stripe, which opens the key. */
function stripesOf(
  { story }: Sheet,
  { values }: ValueBand,
): readonly (Value & { readonly target?: Target })[] {
  if (values.length <= stripesMax) return values;
  const text = `${values.length - stripesMax + 1} more siblings`;
  const { keyName } = values[0]!;
  const key = story.keys?.find(({ name }) => name === keyName)?.key ?? story.key;
  return [
    {
      id: "",
      text,
      tone: "value-old",
      ...(keyName !== undefined && { keyName }),
      ...(key !== null && { target: { kind: "key", key } }),
    },
    ...values.slice(1 - stripesMax),
  ];
}

/** The height of each stripe of a band with so many values. A slide has at most three. */
export const stripeOf = ({ half, em, rows, frame }: Sheet, count: number): number =>
  frame.slide === undefined && count > 1
    ? heights.stripe * em
    : Math.min(count === 1 ? half * 2 : em * 1.3, (rows.pitch * 0.8) / Math.min(3, count));

const keyStacksOf = oncePer((sheet: Sheet) => {
  const inSight = sheet.story.bands.filter((band) => sheet.spanOf(band) !== null);
  const lanes = Map.groupBy(inSight, ({ node }) => node);
  return new Map([...lanes].map(([node, bands]) => [node, keyStackOf(sheet.story, bands)]));
});

/** Concurrent versions lie side by side as stripes. */
function drawValues(sheet: Sheet, band: ValueBand): void {
  const { em, half, layers } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(band.node), sheet.spanOf(band)];
  if (row === undefined || row.nodes.length > 1 || span === null) return;
  const isInWindow = sheet.frame.slide === undefined;
  const [left, right] = [
    span[0],
    Math.max(span[0] + 1, span[1] - (band.to === null ? 0 : isInWindow ? em * 0.2 : 1)),
  ];
  const values: ReturnType<typeof stripesOf> = isInWindow ? stripesOf(sheet, band) : band.values.slice(-3);
  const { keyName } = band.values[0]!;
  const offset = keyName === undefined ? 0 : keyStacksOf(sheet).get(band.node)!.offsets.get(keyName)!;
  const stripe = keyName === undefined ? stripeOf(sheet, values.length) : keyStripe * em;
  const fits = stripe >= em * 1.05;
  const discarded =
    sheet.story.marks
      .find(({ kind, node, x }) => kind === "discard" && node === band.node && x === band.to)
      ?.events.flatMap((event) => detailOf(event, "discarded").dot ?? []) ?? [];
  // Where a write takes a round before it is stored, the old value beside its mark would seem to be what it writes.
  const write = sheet.story.marks.findLast(
    ({ kind, node, x, value }) =>
      kind === "write" &&
      node === band.node &&
      (value?.keyName ?? keyName) === keyName &&
      band.from < x &&
      x < (band.to ?? -Infinity),
  );
  const end =
    sheet.story.look.namesMessages && write !== undefined
      ? Math.min(right, sheet.px(write.x) - em * 0.4)
      : right;
  const isNumbered = fits && numberedBands(sheet).includes(band);
  for (const [index, value] of values.entries()) {
    const [{ id, tone, target }, text] = [value, bandText(value)];
    const top = row.y + offset * em + (index - values.length / 2) * stripe;
    const box = { left, right, top, bottom: top + stripe };
    if (isInWindow || keyName !== undefined) sheet.bands.push(box);
    layers.bands.push({
      kind: "box",
      box,
      radius: em * 0.25,
      fill: `${tone}-soft`,
      // In a grey print, only this line tells where one value ends and the next begins.
      ...(sheet.frame.paper && { stroke: tone, width: sheet.thin * 0.4 }),
    });

    const more = isInWindow ? 0 : band.values.length - values.length;
    if (!fits && index < values.length - 1) continue;
    const label = fits
      ? index === 0 && more > 0
        ? `${text} and ${more} more`
        : text
      : band.values.map((each) => each.text).join(", ");
    const font = sheet.font(
      Math.min(values.length === 1 ? 1.05 : 1, (fits ? stripe : half * 2) / em / 1.27),
      650,
    );
    const suffix = isNumbered && label === text ? numbersRun(sheet, value, font.size) : undefined;
    const usual =
      isInWindow || keyName !== undefined
        ? betweenMarks(sheet, left, end, top + stripe / 2)
        : within(left, end, fits ? top + stripe / 2 : row.y, em);
    sheet.labels.push({
      lines: [{ text: label, fill: tone, isStruck: discarded.includes(id), font, ...(suffix && { suffix }) }],
      priority:
        band.to === null || discarded.includes(id)
          ? priorities.lastValue
          : tone === "value-old"
            ? priorities.oldValue
            : priorities.value,
      anchor: anchorOf(sheet, band, span, top + stripe / 2),
      fences: sheet.fencesOf(band.node),
      isOnBand: true,
      ...(target && { target }),
      places: suffix ? either(afterMarks(sheet, left, end, top + stripe / 2), usual) : usual,
      halo: `${tone}-soft`,
      isOptional: true,
    });
  }
}

/** A role is a strip under the lane, so that it leaves room for the values. */
function drawRole(sheet: Sheet, role: RoleBand): void {
  const { em, half } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(role.node), sheet.spanOf(role)];
  const isOnSlide = sheet.frame.slide !== undefined;
  if (row === undefined || span === null || (isOnSlide && isWon(sheet, role))) return;
  const y = row.y + Math.max(half, row.reach ?? 0) + em * 0.2;
  if (!isOnSlide) sheet.bands.push({ left: span[0], right: span[1], top: y - 1, bottom: y + 1 });
  sheet.layers.bands.push({
    kind: "path",
    points: span.map((x) => [x, y]),
    stroke: "consensus",
    width: role.isLeader ? em * (isOnSlide ? 0.18 : 0.28) : sheet.thin,
    ...(!role.isLeader && { dash: [em * 0.3, em * 0.3] }),
  });
  if (sheet.isSlide)
    sheet.lines.push([
      [span[0], y],
      [span[1], y],
    ]);
  const along =
    (top: (height: number) => number): Places =>
    (width, height) =>
      (isOnSlide ? Array.from({ length: 30 }, (_, step) => step / 2) : [0, 1, 2, 3, 4, 6, 8])
        .map((step) => [span[0] + em * 0.6 + step * em * 2, top(height)] as const)
        .filter(([x], index) => index === 0 || x + width < span[1]);
  // A role that begins shortly before the right edge has its words before that edge.
  const atEnd: Places = (width) => (sheet.isSlide ? [[span[1] - width, y + em * 0.25]] : []);
  const below = either(
    along(() => y + em * 0.25),
    atEnd,
  );
  // On a slide the words stand in the band of the lane, so that it is clear whose role they are.
  const isInBand = isOnSlide && isOverValues(sheet, role);
  const within = along((height) => row.y - height / 2);
  sheet.labels.push({
    lines: [
      {
        text: role.text,
        fill: "consensus",
        font: sheet.font(isOnSlide ? 1.05 : 0.95, role.isLeader ? 650 : 450),
      },
    ],
    // A slide cannot be panned to the rest of a role that its edge cuts short.
    anchor: isOnSlide ? [(span[0] + span[1]) / 2, y] : anchorOf(sheet, role, span, y),
    fences: sheet.fencesOf(role.node),
    priority: role.isLeader ? priorities.leader : priorities.role,
    places: isInBand
      ? either(within, below)
      : sheet.frame.slide?.isCompact === true
        ? either(
            below,
            within,
            along((height) => row.y - half - height),
          )
        : below,
    ...(isInBand && { halo: null }),
  });
}

/** A slide leaves out a candidacy that ended in a win: the leader's strip says enough. */
const isWon = ({ story }: Sheet, { node, isLeader, to }: RoleBand): boolean =>
  !isLeader && story.roles.some((next) => next.node === node && next.isLeader && next.from === to);

const isOverValues = ({ story }: Sheet, { node, from }: RoleBand): boolean =>
  story.bands.some((band) => band.node === node && band.from <= from && from < (band.to ?? Infinity));
