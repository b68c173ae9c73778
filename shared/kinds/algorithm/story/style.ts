/** The style of the stories of algorithms. */
import { memoise } from "../../../memoise.ts";
import type { BrokenProperty, Plot, Search } from "../../../pictures/story/chosen.ts";
import { nameLabel, shortened, typeLabel } from "../../../pictures/story/labels.ts";
import type { LessonWords } from "../../../pictures/story/message-style.ts";
import { fieldText } from "../../../pictures/story/states.ts";
import { stepOf } from "../../../trace/steps.ts";
import { plainStyle, type StoryStyle } from "../../../pictures/story/style.ts";
import type { MessageWords } from "../../../pictures/story/types.ts";
import { bandsAt, stopsLink } from "../../../trace/faults/bands.ts";
import { listOf } from "../../../trace/event-list.ts";
import { isRecord } from "../../../events/detail.ts";
import type { Json, RecordedEvent } from "../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { messageText } from "../../../trace/words/words.ts";
import { snapshotAfter } from "../trace/states.ts";
import { type Violation, violationsIn } from "../trace/verdicts.ts";
import { withAlgorithmFaults } from "./faults.ts";
import { labelValues } from "./labels.ts";
import { algorithmMeaning } from "./meaning.ts";
import { withoutRepeats } from "./repeats.ts";
import { algorithmStates } from "./states.ts";
import { breachOf } from "./violations.ts";

/** So many events are searched for repetitions. */
const repeatedMax = 4_000;
const bodyLettersMax = 26;

function messageWords(send: RecordedEvent): MessageWords {
  return { label: shortened(messageText(send, bodyLettersMax), 60), shortLabel: nameLabel(send) };
}

/** As a paper writes it: "prepare 3", "accept (3, milk)". */
function lessonWords(send: RecordedEvent): LessonWords {
  const type = typeLabel(send);
  const fields = Object.values(send.detail ?? {}).map(fieldText);
  const body = fields.length > 1 ? `(${fields.join(", ")})` : fields.join("");
  const label = `${type} ${shortened(body, bodyLettersMax)}`.trim();
  // A message that reports a record, such as an accepted proposal, must not look like one that reports none.
  return { label, shortLabel: Object.values(send.detail ?? {}).some(isRecord) ? label : type, isDrawn: true };
}

/** Whether the link was cut when the message was sent. Unless the message is lost, it waits there until the heal. */
const meetsCut = (eventLog: EventLog, send: RecordedEvent): boolean =>
  bandsAt(eventLog, send.at).some(
    (band) =>
      timeOrder({ at: band.from, id: band.event }, send) <= 0 &&
      stopsLink(band, `${send.node}>${send.peer}`, send.at),
  );

/** A timer is drawn only when it does something: it sends, outputs, or changes the state. */
const isPlot = (event: RecordedEvent): boolean =>
  event.message !== undefined ||
  isLocal(event, "action", "output", "crash", "error") ||
  (isLocal(event, "state") && detailOf(event, "state").handler?.includes("timers.") === true);

/** The timer stands for its change of the state, so that a slide can hide it by its name. */
const withTimers = (eventLog: EventLog, events: readonly RecordedEvent[]): RecordedEvent[] =>
  events.map((event) => (isLocal(event, "state") ? stepOf(eventLog, event)[0]! : event));

const plotIn = memoise((eventLog: EventLog) => listOf(eventLog, isPlot));

const brokenProperty = (eventLog: EventLog, violation: Violation): BrokenProperty => ({
  at: violation.at,
  breachOf: (markOf) => breachOf(eventLog, violation, markOf),
});

function algorithmPlot(eventLog: EventLog, { take, thinsRepeats }: Search): Plot {
  const all = plotIn(eventLog)();
  const thinned = thinsRepeats === true ? withoutRepeats(eventLog, take(all, repeatedMax)) : null;
  return {
    events: withTimers(eventLog, take(thinned?.events ?? all)),
    repeats: thinned?.repeats,
    violations: violationsIn(eventLog).map((violation) => brokenProperty(eventLog, violation)),
  };
}

/** An event also has the fields of its step: the body that began it, then the node's state and disk. */
function fieldsOf(eventLog: EventLog, event: RecordedEvent): readonly (Json | undefined)[] {
  if (event.type === "lost") return [eventLog.send(event.message!)?.detail, event.detail];
  const step = stepOf(eventLog, event);
  const { state, disk } = snapshotAfter(eventLog, step.at(-1)!) ?? {};
  return [event.detail, step[0]!.detail, state, disk];
}

export const algorithmStyle: StoryStyle = {
  ...plainStyle,
  look: { ...plainStyle.look, bands: "labels", messagesMatterAlike: true, isStepwise: true },
  plot: algorithmPlot,
  keepsNodeOrder: true,
  values: labelValues,
  faults: withAlgorithmFaults,
  meaning: algorithmMeaning,
  messageWords,
  arrow: null,
  waitsAtCut: meetsCut,
  lessonWords,
  fieldsOf,
  states: algorithmStates,
  // The first labels and traitors come without a mark.
  revision: (eventLog) => eventLog.size,
  about: (_, { repeats }) => (repeats?.size ? ["rounds that only repeat are left out"] : null),
  hasBackground: false,
};
