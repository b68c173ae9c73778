/** The messages of an algorithm: their words, and those that a cut holds. */
import { messageText } from "../../../trace/words.ts";
import { bands } from "../../../trace/bands.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { type History, timeOrder } from "../../../trace/history.ts";
import { nameLabel, shortened } from "../../../pictures/story/labels.ts";
import type { Arrow, Mark } from "../../../pictures/story/types.ts";
import type { Values } from "../../../pictures/story/values.ts";

const bodyLettersMax = 26;

export function messageWords(send: RecordedEvent): Pick<Arrow, "label" | "shortLabel"> {
  return { label: shortened(messageText(send, bodyLettersMax), 60), shortLabel: nameLabel(send) };
}

/** Whether the link was cut when the message was sent. Unless the message is lost, it waits there until the heal. */
export function meetsCut(history: History, send: RecordedEvent): boolean {
  const link = `${send.node}>${send.peer}`;
  return bands(history).some((band) => {
    if (timeOrder({ at: band.from, id: band.event }, send) > 0 || (band.to ?? Infinity) <= send.at)
      return false;
    if (band.kind === "link") return band.isBlocked && band.link === link;
    return band.kind === "partition" && band.cut.includes(link) && (band.opened[link] ?? Infinity) > send.at;
  });
}

export const algorithmArrow = (
  history: History,
  send: RecordedEvent,
  from: Mark,
  to: Mark,
  values: Values,
): Arrow => ({
  from,
  to,
  value: values.carried?.(send) ?? null,
  ...messageWords(send),
  ...(meetsCut(history, send) && { wasHeld: true }),
});
