/** The labels of a lesson's messages, where its author has written none for the single message. */
import { isDelayedByRule } from "../../../explain/causes/undelivered.ts";
import { messageStyleOf } from "../../../kinds/messages.ts";
import { styleOf } from "../../../kinds/stories.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { nodesLabel } from "../../../trace/fault-labels.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";
import type { Arrow, Story, Stub } from "../../story/types.ts";
import type { Script } from "./script.ts";
import { queryName, writtenFor } from "./words.ts";

type Label = Partial<Pick<Arrow, "label" | "shortLabel" | "isNamed" | "isOptional">>;

const endsOf = (part: Arrow | Stub): readonly RecordedEvent[] =>
  "to" in part ? [part.to.events[0]!] : part.events;

export function withMessageLabels(story: Story, eventLog: EventLog, script: Script): Story {
  if (script.words === undefined) return story;
  const labelled = <Part extends Arrow | Stub>(part: Part): Part => ({
    ...part,
    ...labelOf(part, eventLog, script),
  });
  return {
    ...story,
    arrows: withoutRepeats(story.arrows.map(labelled), story, script),
    stubs: story.stubs.map(labelled),
  };
}

/**
 * Of more than two like messages from one step, or of the answers to them, only the longest arrow keeps its words: it
 * has the most room. So do those that stand out.
 */
function withoutRepeats(arrows: readonly Arrow[], { order }: Story, { look = [], settled }: Script): Arrow[] {
  const roundOf = ({ from, to }: Arrow) => {
    const isOnly = arrows.filter((other) => other.from === from).length === 1;
    const question = arrows.find((other) => other.to === from && other.from.node === to.node);
    return (isOnly && question !== undefined ? question.from : from).lead.id;
  };
  const lengthOf = ({ from, to }: Arrow) => Math.abs(order.indexOf(from.node) - order.indexOf(to.node));
  const usual = arrows
    .filter(({ isOptional, isNamed }) => isOptional ?? isNamed)
    .filter(({ to }) => !look.some(({ message }) => message === to.events[0]!.message))
    .sort((a, b) => lengthOf(b) - lengthOf(a));
  const rounds = Map.groupBy(usual, (arrow) => `${roundOf(arrow)} ${arrow.label}`);
  // In a what-if, a reader counts the answers.
  const isCounted = ([first, second]: readonly Arrow[]) =>
    settled !== undefined && first!.from !== second!.from;
  const repeats = new Set(
    [...rounds.values()].flatMap((round) => (round.length > 2 && !isCounted(round) ? round.slice(1) : [])),
  );
  return arrows.map((arrow) =>
    repeats.has(arrow) ? { ...arrow, label: null, spareLabel: arrow.label } : arrow,
  );
}

/** A rule that delays all messages of a type sets the pace. None of them is slower than the others. */
function isPaced(eventLog: EventLog, { name }: RecordedEvent): boolean {
  return eventLog.lab.some((act) => {
    const { message, from, to, key, nth, times } = detailOf(act, "rule");
    return message === name && (from ?? to ?? key ?? nth ?? times) === undefined;
  });
}

function labelOf(part: Arrow | Stub, eventLog: EventLog, script: Script): Label {
  const { words = {}, look = [] } = script;
  const isWhatIf = script.settled !== undefined;
  const sends = endsOf(part).flatMap(({ message }) => eventLog.send(message!) ?? []);
  const [send] = sends;
  if (send === undefined) return {};
  // The loop of a message to its own sender is too small for words, unless the slide is only about it.
  const isLoop = sends.every(({ node, peer }) => node === peer);
  if (isLoop && !(look.length === 1 && look[0]!.message === send.message)) return { label: null };
  const query = queryName(send);
  if (isWhatIf && query !== undefined) return { label: query, shortLabel: query, isNamed: true };
  const [written, ofText] = writtenFor(words, eventLog, send);
  const name = written || ofText;
  // No caption tells of the messages of a what-if. Each needs words, unless the step that sends it has them.
  const needsName = isWhatIf && (part.from.label === null || part.from.request !== null || "fate" in part);
  const isOnItsWay = "to" in part || part.fate === "under way";
  // The picture adds the receivers and the fate.
  if (isWhatIf && !isOnItsWay && name) return { label: name, shortLabel: name };
  const { isDrawn, ...usual } = styleOf(eventLog).lessonWords(send);
  const value = fieldOf(send, "value");
  // The lesson's captions tell which value a message carries. In a what-if, only its label or a card can.
  const addsValue = typeof value === "string" && usual.label.includes(value) && !written?.includes(value);
  if (isWhatIf && written && addsValue && script.states === undefined && !script.accented?.includes(send))
    return { label: usual.label, shortLabel: written, isOptional: true };
  if (written !== undefined && !(written === "" && needsName))
    return { label: written || null, isNamed: true };
  if (isWhatIf) usual.label = name || (messageStyleOf(send).text?.(send) ?? usual.label);
  // A hold can decide a what-if, so it is named also where the lesson wants no words.
  const acts = written === undefined ? ["delay", "hold"] : ["hold"];
  const isSlow = isOnItsWay && sends.every((each) => isDelayedByRule(eventLog, each, acts));
  if (isSlow && !(isWhatIf && isPaced(eventLog, send))) {
    const short = usual.shortLabel ?? usual.label;
    const answer = messageStyleOf(send).role === "copies" ? part.value?.text : undefined;
    if (isWhatIf && "to" in part)
      return { label: `${answer ?? short} (slow)`, shortLabel: answer ?? short, isNamed: true };
    const receivers = "to" in part ? [part.to.node] : part.receivers;
    return { label: `slow ${short} to ${nodesLabel(receivers)}`, isNamed: true };
  }
  // Without its question, one "yes" looks like any other.
  const { subject } = messageStyleOf(send);
  if (isWhatIf && subject !== undefined && script.exactly?.includes(part.from.events[0]!) === false)
    return { label: `${subject}: ${usual.label}`, shortLabel: `${subject}: ${usual.label}`, isNamed: true };
  if (isWhatIf && "to" in part && messageStyleOf(send).role === "copies" && !script.accented?.includes(send))
    return {
      label: part.value?.text ?? (typeof value === "string" ? value : null) ?? part.label ?? usual.label,
      isNamed: true,
    };
  const isUnexplained =
    script.accented?.includes(send) === true ||
    (part.label === null && (needsName || (isWhatIf && part.value === null)));
  if (!isDrawn && !isUnexplained && !(isWhatIf && part.label?.startsWith(send.name) === true)) return {};
  const explanation = script.settled && styleOf(eventLog).explanationOf?.(script.settled, send);
  if (explanation != null && "to" in part)
    return { label: explanation, shortLabel: usual.label, isOptional: true };
  // Its dashes say that a message is under way.
  return "fate" in part && isOnItsWay
    ? { label: usual.shortLabel ?? usual.label, isNamed: true }
    : { ...usual, isOptional: true };
}
