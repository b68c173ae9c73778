/**
 * The colours of marks and arrows. While a key is followed, its values have the colours of the story. Other steps of
 * requests are then grey, because the colours of their operations would read as values.
 */
import type { EventOperation } from "../../../shared/events/event.ts";
import type { ValueTone } from "../../../shared/pictures/story/tones.ts";
import type { Arrow, Dot } from "../scene.ts";
import type { Picture } from "./picture.ts";

type Palette = Pick<Picture, "tokens" | "followed">;

function colourOf({ tokens, followed }: Palette, op: EventOperation, tone: ValueTone | undefined): string {
  if (tone !== undefined) return tokens.values[tone];
  return followed !== null && (op === "put" || op === "get" || op === "delete") ? tokens.text3 : tokens[op];
}

/** A mark of several events has the colour of the last value among them. */
export function markColour(palette: Palette, { op, track, start, end }: Dot): string {
  let tone: ValueTone | undefined;
  for (let index = end - 1; palette.followed !== null && tone === undefined && index >= start; index--)
    tone = palette.followed.marks.get(track.events[index]!.id);
  return colourOf(palette, op, tone);
}

export const arrowColour = (palette: Palette, { op, event }: Arrow): string =>
  colourOf(palette, op, palette.followed?.messages.get(event.message ?? ""));
