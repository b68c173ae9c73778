/** Coping: how an algorithm does without a lost or late message. Each sentence is read from the changed run. */
import { describeSend } from "../../../pictures/slides/what-if/aims.ts";
import { arrivalOf, overtakersOf, sentAgain } from "../../../pictures/slides/what-if/coping.ts";
import {
  firstOf,
  localsOf,
  type SettledRun,
  type Statement,
  stating,
} from "../../../pictures/slides/what-if/facts.ts";
import { stepOf } from "../../../pictures/story/steps.ts";
import { listed } from "../../../text/listed.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { detailOf, isLocal } from "../../../trace/typed.ts";
import { algorithmIn } from "../trace/session.ts";

export const ballotOf = ({ detail }: RecordedEvent): number => Number(detail?.["ballot"]);

/** The answers that a proposer has for a ballot by the time of one of its events. */
export const answersBefore = (
  run: SettledRun,
  { node, id }: RecordedEvent,
  name: string,
  ballot: number,
): RecordedEvent[] =>
  run.eventLog
    .lane(node)
    .filter(
      (event) =>
        event.type === "receive" && event.name === name && event.id < id && ballotOf(event) === ballot,
    );

const learnedIn = (run: SettledRun): string | undefined =>
  detailOf(localsOf(run, "output")[0], "output").text;

/** For a late prepare, if its receiver is next asked to accept a lower ballot. */
function raceWonBy(run: SettledRun, send: RecordedEvent): Statement[] {
  const next = run.eventLog
    .lane(send.peer!)
    .find(({ type, id }) => type === "receive" && id > arrivalOf(run, send));
  if (send.name !== "PREPARE" || next?.name !== "ACCEPT" || ballotOf(next) >= ballotOf(send)) return [];
  return stating(
    `Prepare ${ballotOf(send)} still reaches ${send.peer} before accept ${ballotOf(next)}, so ${send.peer} refuses that accept.`,
    next,
  );
}

/** Names the nodes that have not answered. A lesson may keep two nodes apart without drawing that. */
function silenceText(run: SettledRun, ballot: number, prepare: RecordedEvent): string {
  const { eventLog, record } = run;
  const { node } = prepare;
  const isPromised = answersBefore(run, prepare, "PROMISE", ballot).length > record.nodes.length / 2;
  const answers = answersBefore(run, prepare, isPromised ? "ACCEPTED" : "PROMISE", ballot);
  const silent = record.nodes.filter((other) => answers.every(({ peer }) => peer !== other));
  const apart = silent.filter((other) =>
    eventLog
      .lane(node)
      .every(
        ({ type, peer, message }) =>
          type !== "send" || peer !== other || eventLog.receives(message!).length === 0,
      ),
  );
  const others = silent.filter((other) => !apart.includes(other));
  const asked = `${isPromised ? "accept" : "prepare"} ${ballot}`;
  const clauses = [
    ...(apart.length > 0 ? [`cannot reach ${apart.join(" or ")}`] : []),
    ...others.map((other) => `lacks ${other}'s answer to ${asked}`),
  ];
  return `${node} ${clauses.join(", ")}, and retries.`;
}

/** Why a proposer begins its next ballot. */
function retryAfter(run: SettledRun, ballot: number, prepare: RecordedEvent): Statement[] {
  const sentence =
    answersBefore(run, prepare, "REJECT", ballot).length > 0
      ? `${prepare.node}'s ballot ${ballot} is refused, so it tries ballot ${ballotOf(prepare)}.`
      : silenceText(run, ballot, prepare);
  return stating(sentence, stepOf(run.eventLog, prepare)[0]);
}

/** What becomes of the message's ballot while the message is missing. */
function inPaxos(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  if (send.name === "CHOSEN") return stating(`This message only tells ${send.peer} what is chosen already.`);
  const proposer = ["PREPARE", "ACCEPT"].includes(send.name) ? send.node : send.peer!;
  const ballot = ballotOf(send);
  const isFirstPhase = ["PREPARE", "PROMISE"].includes(send.name);
  for (const event of run.eventLog.lane(proposer).filter(({ id }) => id < arrivalOf(run, send))) {
    const sent = event.type === "send" ? event.name : null;
    if (sent === "PREPARE" && event.id > send.id && ballotOf(event) > ballot)
      return retryAfter(run, ballot, event);
    const endsPhase = isFirstPhase
      ? sent === "ACCEPT" && ballotOf(event) === ballot
      : isLocal(event, "output");
    const answers = endsPhase ? answersBefore(run, event, isFirstPhase ? "PROMISE" : "ACCEPTED", ballot) : [];
    if (answers.length > run.record.nodes.length / 2)
      return stating(
        `${proposer} does not need this message: the answers of ${listed(answers.map(({ peer }) => peer!).sort())} make a majority.`,
        ...answers,
      );
  }
  const refusal = run.eventLog
    .receives(send.message!)
    .flatMap((arrival) => stepOf(run.eventLog, arrival))
    .find(({ type, name }) => type === "send" && name === "REJECT");
  if (refusal !== undefined)
    return stating(
      `${send.peer} refuses the late message, because it has promised a higher ballot.`,
      refusal,
    );
  if (arrivalOf(run, send) < Infinity && learnedIn(run) === learnedIn(lesson)) return raceWonBy(run, send);
  return stating(`${proposer} waits for the answer to ballot ${ballot}.`);
}

function inTime(run: SettledRun, send: RecordedEvent): Statement[] {
  const arrival = arrivalOf(run, send);
  const timesOut = localsOf(run, "state").some(
    (event) =>
      event.id > send.id &&
      event.id < arrival &&
      detailOf(event, "state").handler?.startsWith("timers.") === true,
  );
  if (arrival === Infinity || timesOut) return [];
  const label = localsOf(run, "label").findLast(({ node, id }) => node === send.peer && id < arrival);
  if (send.name === "LEADER" && detailOf(label, "label").text === "leader")
    return stating(`${send.peer} goes on leading until the late message arrives.`, send);
  const overtaker = overtakersOf(run, send).find(({ name }) => [name, send.name].includes("MARKER"));
  return overtaker === undefined
    ? []
    : stating(
        `${describeSend(run.scenario, run.eventLog, overtaker)} overtakes the late message.`,
        overtaker,
      );
}

/** A timer that changes a node's label while the message is missing, and does not in the lesson. */
function timeoutFor(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const label = localsOf(run, "label")
    .filter(({ id }) => id > run.lastShared && id < arrivalOf(run, send))
    .find(({ node }) => node === send.node || node === send.peer);
  if (label === undefined || stepOf(run.eventLog, label)[0]!.name !== "timer") return [];
  const { text } = detailOf(label, "label");
  const isUsual = localsOf(lesson, "label").some(
    (event) =>
      event.node === label.node &&
      detailOf(event, "label").text === text &&
      event.at <= label.at &&
      event.id > run.lastShared,
  );
  const missed = label.node === send.node ? "an answer" : "the message";
  return isUsual ? [] : stating(`Without ${missed}, ${label.node} times out, and is then “${text}”.`, label);
}

/** The steps in which a timer changes a node's label. */
const timeoutsIn = (run: SettledRun): RecordedEvent[] =>
  localsOf(run, "label").filter((label) => stepOf(run.eventLog, label)[0]!.name === "timer");

/** True if the message arrives before the next timer that changes a label, in a run whose labels go by timeouts. */
function beatsTimeouts(run: SettledRun, send: RecordedEvent): boolean {
  const [arrival, timeouts] = [arrivalOf(run, send), timeoutsIn(run)];
  if (arrival === Infinity || algorithmIn(run.eventLog)!.assumptions.maxDelay === null) return false;
  const next = timeouts.find(({ at }) => at > send.at);
  return next !== undefined && next.id > arrival;
}

/** A payment that follows its sender's marker is outside the snapshot (Chandy and Lamport 1985). */
function afterMarker({ eventLog }: SettledRun, send: RecordedEvent): Statement[] {
  const isSaved = eventLog
    .lane(send.node)
    .some(({ type, name, id }) => type === "send" && name === "MARKER" && id < send.id);
  return send.name === "PAY" && isSaved
    ? stating(
        `${send.node} pays after saving its state, so the snapshot counts this money at ${send.node}, and not as in transit.`,
        send,
      )
    : [];
}

/** For a late marker that nothing overtakes. */
function untilMarker(run: SettledRun, send: RecordedEvent): Statement[] {
  const arrival = arrivalOf(run, send);
  if (send.name !== "MARKER" || arrival === Infinity) return [];
  const hasSaved = localsOf(run, "output").some(({ node, id }) => node === send.peer && id < arrival);
  const wait = hasSaved ? `records the link from ${send.node} until` : "saves its state only when";
  return stating(
    `${send.peer} ${wait} the marker arrives, so the snapshot is complete later. No payment overtakes the marker.`,
    send,
  );
}

export function copingWith(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  if (run.record.kind === "paxos") return inPaxos(run, send, lesson);
  // The result of a commit has its own words for a timeout.
  const timeout = run.record.kind === "two-phase-commit" ? [] : timeoutFor(run, send, lesson);
  return firstOf(
    timeout,
    sentAgain(run, send),
    inTime(run, send),
    afterMarker(run, send),
    untilMarker(run, send),
    beatsTimeouts(run, send)
      ? stating("The message still arrives before a timeout changes any node's role.", send)
      : [],
  );
}
