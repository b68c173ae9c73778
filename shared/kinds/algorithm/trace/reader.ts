/** How the events of an algorithm are read. */
import { plainReader, type TraceReader } from "../../../trace/reader.ts";
import { messageText } from "../../../trace/words/words.ts";
import { decisionOf } from "./decisions.ts";
import { algorithmSentence, exitSentence } from "./sentences.ts";
import { algorithmIn, isEffect } from "./session.ts";
import { diskAtStart } from "./states.ts";
import { localText } from "./words.ts";

export const algorithmReader: TraceReader = {
  ...plainReader,
  nameIn: (eventLog) => algorithmIn(eventLog)?.name ?? null,
  beginsStep: (event) => !isEffect(event),
  sentence: algorithmSentence,
  labSentence: exitSentence,
  words: (_history, event, most) => (event.type === "local" ? localText(event) : messageText(event, most)),
  decisionsIn: (_eventLog, step) => step.flatMap((event) => decisionOf(event) ?? []),
  kept(eventLog, node, at) {
    const disk = diskAtStart(eventLog, node, at);
    return disk === null ? "state lost" : `disk ${disk}`;
  },
};
