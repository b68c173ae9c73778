/** Coping: how an algorithm does without a lost or late message. Each sentence is read from the changed run. */
import { arrivalOf, sentAgain } from "../../../pictures/slides/what-if/coping.ts";
import { localsOf, type SettledRun } from "../../../pictures/slides/what-if/facts.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { detailOf, isLocal } from "../../../trace/typed.ts";

const ballotOf = ({ detail }: RecordedEvent): number => Number(detail?.["ballot"]);

/** What becomes of the message's ballot while the message is missing. */
function inPaxos(run: SettledRun, send: RecordedEvent): string | null {
  if (!["PREPARE", "PROMISE", "ACCEPT", "ACCEPTED"].includes(send.name)) return null;
  const proposer = ["PREPARE", "ACCEPT"].includes(send.name) ? send.node : send.peer!;
  const ballot = ballotOf(send);
  const isFirstPhase = ["PREPARE", "PROMISE"].includes(send.name);
  for (const event of run.eventLog.lane(proposer).filter(({ id }) => id < arrivalOf(run, send))) {
    const sent = event.type === "send" ? event.name : null;
    if (sent === "PREPARE" && ballotOf(event) > ballot)
      return `${proposer} does not finish ballot ${ballot}, and tries again with ballot ${ballotOf(event)}.`;
    if (isFirstPhase && sent === "ACCEPT" && ballotOf(event) === ballot)
      return `${proposer} has promises from a majority without this message.`;
    if (!isFirstPhase && isLocal(event, "output"))
      return `${proposer} learns the result without this message.`;
  }
  return null;
}

function inTime(run: SettledRun, send: RecordedEvent): string | null {
  const arrival = arrivalOf(run, send);
  const timesOut = localsOf(run, "state").some(
    (event) =>
      event.id > send.id &&
      event.id < arrival &&
      detailOf(event, "state").handler?.startsWith("timers.") === true,
  );
  return arrival === Infinity || timesOut
    ? null
    : "The message still arrives, and no timeout changes a node's state meanwhile.";
}

export const copingWith = (run: SettledRun, send: RecordedEvent): string | null =>
  (run.record.kind === "paxos" ? inPaxos(run, send) : sentAgain(run, send)) ?? inTime(run, send);
