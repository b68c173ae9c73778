/** The steps and messages of another program. They have the story's labels, but only a text of many lines is cut off. */
import type { Arrow, Mark } from "../../../pictures/story/types.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import { writtenMessageLabel } from "../../../pictures/story/written.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound, programOrder } from "../../../trace/event-log.ts";
import { writtenHappening, writtenText } from "../../../trace/imported/written.ts";
import { lineLettersMax } from "../labels.ts";
import type { Message } from "./types.ts";

const isShortened = (label: string | null): boolean => label?.includes("…") === true;

/** All the words of a step, if the story has shortened them at its mark or at the message that it sends. */
export function wholeText(eventLog: EventLog, { label, lead }: Mark): string | null {
  if (isShortened(label)) return shortened(writtenHappening(lead, eventLog), lineLettersMax);
  const isCut = lead.type === "send" && isShortened(writtenMessageLabel(eventLog, lead));
  return isCut ? shortened(writtenText(lead), lineLettersMax) : null;
}

/** The log of another program has no event for a restart. */
export function isRestart(eventLog: EventLog, event: RecordedEvent): boolean {
  const lane = eventLog.lane(event.node);
  const before = lane[lowerBound(lane, (other) => programOrder(other, event) < 0) - 1];
  return before !== undefined && before.life !== event.life;
}

/** `isJoined`: the mark has an arrow or a stub, which may have its words. */
export function quotedLines(eventLog: EventLog, { label, lead }: Mark, isJoined: boolean): string[] {
  const phrase =
    isShortened(label) || (label === null && !isJoined) ? writtenHappening(lead, eventLog) : label;
  const { key, type } = lead;
  const isKeySaid = key === undefined || type === "receive" || writtenText(lead).includes(key);
  const said = phrase === "" ? "an event without words" : phrase;
  return [...(said === null ? [] : [shortened(said, lineLettersMax)]), ...(isKeySaid ? [] : [`key ${key}`])];
}

/** `arrow` is absent when the message does not arrive in the diagram. */
export function quotedMessage(eventLog: EventLog, send: RecordedEvent, arrow?: Arrow): Message {
  const label = arrow === undefined ? writtenMessageLabel(eventLog, send) : arrow.label;
  const phrase = isShortened(label) ? shortened(writtenText(send), lineLettersMax) : label;
  return {
    from: send.node,
    to: arrow?.to.node ?? send.peer!,
    phrase: phrase ?? "",
    isQuoted: true,
    isGuessed: arrow?.guess !== undefined,
  };
}
