/**
 * The colours of marks and arrows. While a key is followed, its values have the colours of the story. All else is
 * then grey, because the colours of operations would read as values.
 */
import type { EventOperation } from "../../../shared/events/event.ts";
import { detailOf } from "../../../shared/events/typed.ts";
import type { ValueTone } from "../../../shared/pictures/story/tones.ts";
import type { Arrow, Dot } from "../scene.ts";
import type { Picture } from "./picture.ts";

type Palette = Pick<Picture, "tokens" | "followed">;

function colourOf({ tokens, followed }: Palette, op: EventOperation, tone: ValueTone | undefined): string {
  if (tone !== undefined) return tokens.values[tone];
  return followed === null ? tokens[op] : op === "membership" ? tokens.faint : tokens.text3;
}

/** A mark of several events has the colour of the last value among them. */
function toneOf({ followed }: Palette, { track, start, end }: Dot): ValueTone | undefined {
  if (followed === null) return undefined;
  let tone: ValueTone | undefined;
  for (let index = end - 1; tone === undefined && index >= start; index--)
    tone = followed.marks.get(track.events[index]!.id);
  return tone;
}

export const markColour = (palette: Palette, mark: Dot): string =>
  colourOf(palette, mark.op, toneOf(palette, mark));

/** Outside of the light cone, only the values keep their strength. Outside of a node's perspective, nothing does. */
export const isDimmed = (picture: Palette & Pick<Picture, "isPerspective">, mark: Dot): boolean =>
  mark.standing === "concurrent" && (picture.isPerspective || toneOf(picture, mark) === undefined);

/** As in the story, a message that a blocked link has stopped has the colour of a partition. */
export const lossColour = ({ tokens }: Palette, { event }: Arrow): string =>
  detailOf(event, "lost").reason === "blocked" ? tokens.cut : tokens.danger;

export const arrowColour = (palette: Palette, { op, event }: Arrow): string =>
  colourOf(palette, op, palette.followed?.messages.get(event.message ?? ""));
