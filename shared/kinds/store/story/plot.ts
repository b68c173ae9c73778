/** Chooses what the story of the store tells besides its keys: what applications do, elections and suspicions. */
import { memoise } from "../../../memoise.ts";
import type { Plot, Search } from "../../../pictures/story/chosen.ts";
import { isForeign, stepOf } from "../../../trace/steps.ts";
import { bands } from "../../../trace/faults/bands.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isWritten } from "../../../trace/imported/imported.ts";
import { beginsStrong, requestOf } from "../../../trace/clients/requests.ts";
import { eventsOfKey, eventsOfRequest } from "../../../trace/search/subjects.ts";
import { detailOf } from "../../../events/typed.ts";
import { keyReports } from "../trace/diagram-rules.ts";
import { changesSuspicion } from "../trace/belief-causes.ts";
import { campaignOf, castVotes, isFollowing, stepsDown } from "./campaigns.ts";
import { downtimeBeliefs } from "./downtime.ts";
import { gossipEffects } from "./gossip.ts";
import { awaitedMessages, winningVotes } from "./majorities.ts";

const ofApplication: ReadonlySet<string> = new Set([
  "event",
  "minted",
  "broadcast",
  "held",
  "delivered",
  "reducer",
  "raft-request",
  "snapshot-cut",
  "TELL",
  "BROADCAST",
  "ORDER",
]);

function isElection(event: RecordedEvent): boolean {
  const { role } = detailOf(event, "raft-role");
  return event.name === "VOTE" || role === "candidate" || role === "leader";
}

const listsIn = memoise((eventLog: EventLog) => ({
  plot: listOf(eventLog, ({ name }) => isForeign(eventLog) || ofApplication.has(name)),
  elections: listOf(eventLog, isElection),
  followings: listOf(eventLog, isFollowing),
  doubts: listOf(eventLog, changesSuspicion),
  snapshots: listOf(eventLog, (event) => detailOf(event, "raft-log").reason === "snapshot"),
}));

export const storePlot = (eventLog: EventLog, { take }: Search): Plot => ({
  events: take(listsIn(eventLog).plot()),
});

export const isTold = (event: RecordedEvent): boolean =>
  event.op !== "membership" && (isWritten(event) || !keyReports.has(event.name));

/** Both ends of the message that has delivered hints. It names no key, and its receiver may have had the write already. */
function handoffBefore(eventLog: EventLog, delivered: RecordedEvent): RecordedEvent[] {
  if (delivered.name !== "hints-delivered") return [];
  const sendOf = (receive: RecordedEvent | undefined) => receive?.message && eventLog.send(receive.message);
  const ack = sendOf(stepOf(eventLog, delivered)[0]);
  const receive = ack && stepOf(eventLog, ack)[0];
  const send = receive && sendOf(receive);
  return send && receive.name === "HINTS" ? [send, receive] : [];
}

export function storeContext(
  eventLog: EventLog,
  { keys, isStrong, span, beliefs, downtime, take, showsMajorities, isThorough, pointedAt }: Search,
  told: readonly RecordedEvent[],
): RecordedEvent[] {
  const { plot, elections, followings, doubts, snapshots } = listsIn(eventLog);
  // A busy machine makes nodes suspect each other too. That is not a story until somebody has broken something.
  const brokenFrom = eventLog.lab.some(({ name }) => name === "step")
    ? -Infinity
    : (bands(eventLog)[0]?.from ?? Infinity);
  const hasBeliefs =
    beliefs === true ||
    (downtime === undefined &&
      keys.length === 0 &&
      isStrong !== true &&
      (span != null || plot().length === 0));
  const isAboutRaft =
    keys.length === 0 || told.some((event) => event.op === "consensus" || beginsStrong(event));
  const [strong, elected] = [told.filter(beginsStrong), isAboutRaft ? take(elections()) : []];
  const majorities =
    showsMajorities !== true
      ? []
      : [...winningVotes(eventLog, elected), ...strong.flatMap((event) => awaitedMessages(eventLog, event))];
  return [
    ...strong.flatMap((event) => eventsOfRequest(eventLog, requestOf(event)!)),
    ...elected,
    ...castVotes(eventLog, elected),
    ...(isThorough === true ? elected.flatMap((event) => campaignOf(eventLog, event)) : []),
    ...(isThorough === true && isAboutRaft
      ? take(followings()).filter((event) => stepsDown(eventLog, event))
      : []),
    ...majorities,
    ...(isThorough === true && isStrong !== true
      ? keys
          .flatMap((key) => take(eventsOfKey(eventLog, key)))
          .flatMap((event) => handoffBefore(eventLog, event))
      : []),
    // A snapshot names no key, but it brings the value to a node that lacks the log.
    ...(isStrong === true && keys.length > 0 ? take(snapshots()) : []),
    ...(hasBeliefs ? take(doubts()).filter(({ at }) => at >= brokenFrom) : []),
    ...(downtime === undefined ? [] : downtimeBeliefs(eventLog, downtime)),
    // A mark that is drawn only because it is selected brings its effects.
    ...(hasBeliefs || downtime !== undefined ? [] : gossipEffects(eventLog, pointedAt[0])),
  ];
}
