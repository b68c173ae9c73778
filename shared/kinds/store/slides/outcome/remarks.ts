/** Remarks on a diagram: the steps of the store's protocols that its arrows alone do not explain. */
import { stepOf } from "../../../../pictures/story/steps.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { detailOf } from "../../../../trace/typed.ts";
import { loggedBefore } from "../../story/explanations.ts";
import { numberIn } from "../../trace/raft/state.ts";

/** The arrival that has made a node send the message of this one. */
function causeOf(eventLog: EventLog, arrival: RecordedEvent | undefined): RecordedEvent | undefined {
  const send = arrival?.type === "receive" ? eventLog.send(arrival.message!) : undefined;
  return send && stepOf(eventLog, send)[0];
}

/** "x = new" for a write, and "index 4" for any other entry. */
function firstEntryIn(eventLog: EventLog, append: RecordedEvent): string {
  const index = numberIn(append, "previousIndex") + 1;
  const { text = "" } = loggedBefore(eventLog, append, index) ?? {};
  return text.startsWith("put ") ? text.replace("put ", "") : `index ${index}`;
}

/** For a refusal of entries, or the confirmation of those that follow one (Ongaro and Ousterhout 2014, §5.3). */
function logRepair(eventLog: EventLog, arrivals: readonly RecordedEvent[]): string | null {
  const earlier = arrivals.map((arrival) => causeOf(eventLog, causeOf(eventLog, arrival)));
  const retries = [...arrivals, ...earlier]
    .flatMap((arrival) => (arrival?.name === "APPEND_REJECT" ? stepOf(eventLog, arrival) : []))
    .filter(({ name }) => name === "APPEND");
  if (retries.length === 0) return null;
  const { node } = retries[0]!;
  const entries = new Set(retries.map((retry) => firstEntryIn(eventLog, retry)));
  const first = entries.size === 1 ? [...entries][0] : "older entries";
  return earlier.some((arrival) => arrival?.name === "APPEND_REJECT" && !arrivals.includes(arrival))
    ? `As logs differed, ${node} has backed up and sent ${first} first.`
    : `After “log differs”, ${node} backs up and sends ${first} first.`;
}

/** For an answer that leaves its sender dead. Only a higher incarnation overrides a verdict. */
function staleAnswer(eventLog: EventLog, arrivals: readonly RecordedEvent[]): string | null {
  const stale = arrivals
    .filter(({ name }) => name === "ACK")
    .find((answer) => {
      const end = stepOf(eventLog, answer).at(-1)!.id;
      const belief = eventLog
        .lane(answer.node)
        .findLast((event) => event.id <= end && detailOf(event, "member").about === answer.peer);
      return detailOf(belief, "member").status === "dead";
    });
  return stale === undefined ? null : `An answer revives ${stale.peer} only if it refutes the suspicion.`;
}

export const remarkOnDiagram = (eventLog: EventLog, arrivals: readonly RecordedEvent[]): string | null =>
  logRepair(eventLog, arrivals) ?? staleAnswer(eventLog, arrivals);
