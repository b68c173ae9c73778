/** The style of the stories of real servers. */
import { merge, tick, type VectorClock } from "../../../clock/vector-clock.ts";
import { blackBoxStyle, lettersMax } from "../../../pictures/story/black-box.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import type { StoryStyle } from "../../../pictures/story/style.ts";
import type { Mark } from "../../../pictures/story/types.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isReply } from "../../../trace/clients/requests.ts";
import { roleSpans } from "../trace/roles.ts";
import { answerText, operationText, outcomeText } from "../trace/words.ts";
import { systemMeaning, systemMessageWords, withHeld, withLoner } from "./meaning.ts";
import { aboutPlot, systemPlot } from "./plot.ts";
import { systemValues } from "./values.ts";

/** The story leaves out most bytes, and any of them may have carried news. So its cones follow all recorded bytes. */
function clocksOf(eventLog: EventLog, marks: readonly Mark[]): ReadonlyMap<Mark, VectorClock> {
  const begun = new Map(marks.map((mark) => [mark.events[0]!, mark]));
  const times = [...begun.keys()].map(({ at }) => at).sort((a, b) => a - b);
  const [clocks, latest] = [new Map<Mark, VectorClock>(), new Map<string, VectorClock>()];
  const sent = new Map<string | undefined, VectorClock>();
  for (const event of eventLog.between(times[0]!, times.at(-1)!)) {
    const [{ node, type, message }, mark] = [event, begun.get(event)];
    let clock = latest.get(node) ?? {};
    if (type === "receive") clock = merge(clock, sent.get(message) ?? {});
    if (mark !== undefined) clocks.set(mark, (clock = tick(clock, node)));
    if (type === "send") sent.set(message, clock);
    latest.set(node, clock);
  }
  return clocks;
}

/** Replaces the clocks of the marks. They are counted when somebody first asks, because that reads every event. */
function orderByAllBytes(eventLog: EventLog, marks: readonly Mark[]): void {
  let clocks: ReadonlyMap<Mark, VectorClock> | undefined;
  for (const mark of marks) {
    const drawn = mark.clock;
    Object.defineProperty(mark, "clock", {
      get: () => (clocks ??= clocksOf(eventLog, marks)).get(mark) ?? drawn,
    });
  }
}

export const systemStyle: StoryStyle = {
  ...blackBoxStyle,
  look: { ...blackBoxStyle.look, bands: "roles", clientsAtNodes: true, ordersByBytes: true },
  followsKeys: false,
  plot: systemPlot,
  // A leader's first held heartbeat explains the election.
  tells: () => true,
  values: systemValues,
  faults: (eventLog, chosen, usual, bandsOf) =>
    usual.map((each) => withHeld(eventLog, chosen, withLoner(each), bandsOf(each))),
  meaning: systemMeaning,
  setClocks: orderByAllBytes,
  messageWords: systemMessageWords,
  clientOf: ({ node }) => `client at ${node}`,
  outcome: (reply) => shortened(outcomeText(reply), lettersMax),
  briefOutcome: (reply) => shortened(answerText(reply), lettersMax),
  slideLabel({ lead, label, request }, _, hasBars, eventLog) {
    if (hasBars || request === null) return label;
    // Without bars, a reply says the whole operation.
    return isReply(lead) ? operationText(eventLog, lead) : null;
  },
  // Only time shows that two servers lead at once.
  revision: (eventLog) => roleSpans(eventLog).filter(({ rival }) => rival !== null).length,
  about: aboutPlot,
};
