/** Remarks on a diagram: the repair of Raft's logs, which it either explains or leaves out. */
import type { NodeId } from "../../../../ids.ts";
import { withVerb } from "../../../../pictures/slides/what-if/facts.ts";
import { stepOf } from "../../../../pictures/story/steps.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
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
export function remarkOnDiagram(eventLog: EventLog, ends: readonly RecordedEvent[]): string | null {
  const unheard = ends.filter(({ type, name }) => type === "lost" && name === "APPEND_REJECT");
  if (unheard.length > 0) {
    const refusers = [...new Set(unheard.map(({ node }) => node))].sort();
    const leader = unheard[0]!.peer!;
    const logs = refusers.length === 1 ? "its log does" : "their logs do";
    return `${withVerb(refusers, "refuses")} ${leader}'s entry, as ${logs} not match ${leader}'s at the index before.`;
  }
  const arrivals = ends.filter(({ type }) => type === "receive");
  const earlier = arrivals.map((arrival) => causeOf(eventLog, causeOf(eventLog, arrival)));
  const retries = [...arrivals, ...earlier]
    .flatMap((arrival) => (arrival?.name === "APPEND_REJECT" ? stepOf(eventLog, arrival) : []))
    .filter(({ name, message }) => name === "APPEND" && eventLog.lost(message!) === undefined);
  if (retries.length === 0) return null;
  const { node } = retries[0]!;
  const entries = new Set(retries.map((retry) => firstEntryIn(eventLog, retry)));
  const first = entries.size === 1 ? [...entries][0] : "an earlier index";
  return `In term ${numberIn(retries[0]!, "term")}, ${node} backs up where a log differs, and tries again with ${first}.`;
}

const isEntry = ({ name }: RecordedEvent): boolean => name.startsWith("APPEND");

/** If the slides tell only of entries and their commit: the followers whose logs need a repair that no sentence names. */
export function bystandersOf(eventLog: EventLog, needed: readonly RecordedEvent[]): NodeId[] {
  const commit = needed.find(({ name }) => name === "raft-commit");
  if (commit === undefined || !needed.every((event) => event === commit || isEntry(event))) return [];
  const refuses = (node: NodeId) =>
    eventLog
      .lane(node)
      .some((event) => event.name === "APPEND_REJECT" && event.peer === commit.node && event.id < commit.id);
  return eventLog.lanes.filter(
    (node) => refuses(node) && !needed.some((event) => event.node === node || event.peer === node),
  );
}
