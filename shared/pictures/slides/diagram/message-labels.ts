/** The labels of a lesson's messages, where its author has written none for the single message. */
import { isDelayedByRule } from "../../../explain/causes/undelivered.ts";
import { styleOf } from "../../../kinds/stories.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { Arrow, Story, Stub } from "../../story/types.ts";
import type { Script } from "./script.ts";
import { writtenFor } from "./words.ts";

type Label = Partial<Pick<Arrow, "label" | "shortLabel" | "isNamed">>;

const endsOf = (part: Arrow | Stub): readonly RecordedEvent[] =>
  "to" in part ? [part.to.events[0]!] : part.events;

export function withMessageLabels(story: Story, eventLog: EventLog, script: Script): Story {
  if (script.words === undefined) return story;
  const labelled = <Part extends Arrow | Stub>(part: Part): Part => ({
    ...part,
    ...labelOf(part, eventLog, script),
  });
  return { ...story, arrows: story.arrows.map(labelled), stubs: story.stubs.map(labelled) };
}

function labelOf(part: Arrow | Stub, eventLog: EventLog, { words = {}, look = [] }: Script): Label {
  const sends = endsOf(part).flatMap(({ message }) => eventLog.send(message!) ?? []);
  const [send] = sends;
  if (send === undefined) return {};
  // The loop of a message to its own sender is too small for words, unless the slide is about it.
  const isLoop = sends.every(({ node, peer }) => node === peer);
  if (isLoop && !look.some(({ message }) => message === send.message)) return { label: null };
  const [written] = writtenFor(words, eventLog, send);
  if (written !== undefined) return { label: written || null, isNamed: true };
  const { isDrawn, ...usual } = styleOf(eventLog).lessonWords(send);
  const isOnItsWay = "to" in part || part.fate === "under way";
  if (isOnItsWay && sends.every((each) => isDelayedByRule(eventLog, each)))
    return { label: `slow ${usual.shortLabel ?? usual.label}`, isNamed: true };
  return isDrawn ? usual : {};
}
