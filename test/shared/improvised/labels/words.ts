/** The words that a picture owes to each thing in its sight. */
import type { Box } from "../../../../shared/pictures/drawing/shapes.ts";
import type { Interval } from "../../../../shared/pictures/story/types.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { pointsAt, type Seen, type Text } from "./geometry.ts";

const textsOf = ({ picture }: Seen): Text[] => picture.layers.flat().filter((shape) => shape.kind === "text");

export const isInSight = ({ picture: { px, plot } }: Seen, x: number): boolean =>
  plot.left <= px(x) && px(x) <= plot.right;

/** Whether a node has no lane because it was removed before the part that is in sight. */
export const isGone = ({ story, picture: { px, plot, rows } }: Seen, node: string): boolean =>
  !rows.some(({ nodes }) => nodes.some((each) => each === node)) &&
  story.faults.some(
    (fault) =>
      "node" in fault && fault.node === node && fault.text === "removed" && px(fault.from) < plot.left,
  );

/** The piece of a lane that is in sight; null when there is none. */
function pieceOf({ picture }: Seen, { from, to, node }: Interval & { readonly node?: string }): Box | null {
  const { px, plot, rows } = picture;
  const [left, right] = [Math.max(plot.left, px(from)), Math.min(plot.right, px(to ?? Infinity))];
  const y = rows.find(({ nodes }) => nodes.some((each) => each === node))?.y ?? Number.NaN;
  return left > right || (left === right && from !== to) ? null : { left, right, top: y, bottom: y };
}

/** What is written on the things that select one of these events. */
const saidOf = (texts: readonly Text[], ids: readonly (number | undefined)[]): string =>
  texts
    .flatMap(({ target, text }) => (target?.kind === "event" && ids.includes(target.id) ? text : []))
    .join(" ");

const lettersOf = (text: string): string => text.replaceAll(/\s/g, "");

export function* missingWords(scene: Seen): Generator<string> {
  const [{ story }, texts] = [scene, textsOf(scene)];
  const lacks = (words: string, ...ids: (number | undefined)[]) =>
    !lettersOf(saidOf(texts, ids)).includes(lettersOf(words));
  for (const bar of story.bars)
    if (pieceOf(scene, bar) !== null && lacks(bar.text, bar.asked.lead.id, bar.answered?.lead.id))
      yield `request without words: "${bar.text}"`;
  for (const mark of story.marks) {
    if (mark.label === null || !isInSight(scene, mark.x) || story.bars.some(({ asked }) => asked === mark))
      continue;
    if (lacks(mark.label, mark.lead.id)) yield `mark without label: "${mark.label}"`;
    else if (mark.lead.name === "request" && lacks(":", mark.lead.id))
      yield `request without outcome: "${mark.label}"`;
  }
  for (const fault of story.faults) {
    if (fault.kind === "down" && !isInSight(scene, fault.from) && isGone(scene, fault.node)) continue;
    if (pieceOf(scene, fault) !== null && lacks(fault.text, fault.event))
      yield `fault without label: "${fault.text}"`;
  }
  for (const { from, fate, events } of story.stubs)
    if (
      (fate === "cut" || fate === "lost") &&
      isInSight(scene, from.x) &&
      lacks(
        events.every(({ detail }) => detail?.["reason"] === "hand") ? "dropped" : "lost",
        ...events.map(({ id }) => id),
      )
    )
      yield `loss without words: event ${events[0]!.id}`;
}

/** Of a band that goes on beyond the edge, an end shorter than this many font sizes is read by scrolling. */
const endMax = 3;

export function* unreadBands(scene: Seen): Generator<string> {
  const [{ story, size }, texts] = [scene, textsOf(scene)];
  const roles = story.roles.map((role) => ({ ...role, values: [role] }));
  for (const band of [...story.bands, ...roles]) {
    const piece = pieceOf(scene, band);
    const isWhole = isInSight(scene, band.from) && isInSight(scene, band.to ?? story.columns.at(-1)!.x);
    if (piece === null || piece.right - piece.left <= (isWhole ? 0 : endMax * size.em)) continue;
    const keyName = "isLeader" in band ? undefined : band.values[0]!.keyName;
    const stack = story.keys && scene.picture.rows.find(({ nodes }) => nodes.includes(band.node))?.reach;
    const reach = (stack ?? 0) + size.em * ("isLeader" in band ? 2.5 : 1.3 + band.values.length * 0.65);
    const named = (words: string) => (keyName === undefined ? words : `${keyName}: ${words}`);
    const isThere = (words: string) =>
      texts.some((each) => each.text === named(words) && pointsAt(scene, each, piece, reach));
    const unread = band.values.findLastIndex(({ text }) => !isThere(text));
    const isFolded = band.values.some((_, index) => index >= unread && isThere(`${index + 1} more siblings`));
    if (unread !== -1 && !isFolded)
      yield `${band.values.length > 1 ? "sibling" : "band"} without words: "${band.values[unread]!.text}" of ${band.node}`;
  }
}

/** Whether the ellipses of a short text can be filled so that it becomes the whole one. */
function standsFor(short: string, whole: string): boolean {
  const pieces = short.split("…").map((piece) => piece.replaceAll(/\W/g, String.raw`\$&`));
  return new RegExp(`^${pieces.join(".+")}$`).test(whole);
}

const valueOf = ({ detail }: RecordedEvent): string => (detail as { value: string }).value;

export function* lookAlikes({ story }: Seen): Generator<string> {
  const meanings = new Map<string, string>();
  for (const { lead, label, value } of story.marks) {
    if (lead.name !== "request" || lead.op !== "put") continue;
    const [, key = lead.key!, written = ""] =
      /^(?:strong |eventual )?write (?:(.*) = )?(.*?)(?:: .*)?$/.exec(label ?? "") ?? [];
    if (value !== null && value.text !== written) yield `two texts: "${written}" and "${value.text}"`;
    const pairs = [
      [key, lead.key!],
      [written, valueOf(lead)],
    ] as const;
    for (const [short, whole] of pairs) {
      if (!standsFor(short, whole)) yield `wrong text: "${short}" for "${whole}"`;
      if ((meanings.get(short) ?? whole) !== whole)
        yield `same text: "${whole}" and "${meanings.get(short)}"`;
      meanings.set(short, whole);
    }
  }
}
