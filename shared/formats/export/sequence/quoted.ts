/** The steps and messages of another program. They have the story's labels, but only a text of many lines is cut off. */
import type { Arrow, Mark } from "../../../pictures/story/types.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import { writtenMessageLabel } from "../../../pictures/story/written.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { History } from "../../../trace/history.ts";
import { writtenHappening, writtenText } from "../../../trace/written.ts";
import { lineLettersMax } from "../labels.ts";
import type { Message } from "./types.ts";

const isShortened = (label: string | null): boolean => label?.includes("…") === true;

/** `isJoined`: the mark has an arrow or a stub, which may have its words. */
export function quotedLines(history: History, { label, lead }: Mark, isJoined: boolean): string[] {
  const phrase =
    isShortened(label) || (label === null && !isJoined) ? writtenHappening(lead, history) : label;
  const { key, type } = lead;
  const isKeySaid = key === undefined || type === "receive" || writtenText(lead).includes(key);
  const said = phrase === "" ? "an event without words" : phrase;
  return [...(said === null ? [] : [shortened(said, lineLettersMax)]), ...(isKeySaid ? [] : [`key ${key}`])];
}

/** `arrow` is absent when the message does not arrive in the diagram. */
export function quotedMessage(history: History, send: RecordedEvent, arrow?: Arrow): Message {
  const label = arrow === undefined ? writtenMessageLabel(history, send) : arrow.label;
  const phrase = isShortened(label) ? shortened(writtenText(send), lineLettersMax) : label;
  return {
    from: send.node,
    to: arrow?.to.node ?? send.peer!,
    phrase: phrase ?? "",
    atSend: arrow?.role === "answer" ? null : phrase,
    atArrival: arrow?.role === "call" ? null : phrase,
    isQuoted: true,
    isGuessed: arrow?.guess !== undefined,
    tone: null,
  };
}
