/** Reads Raft's elections from the votes, and its commits from the commit indexes and the acknowledgements. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { RunRecord } from "../../../../shared/scenario/run.types.ts";
import { type Events, field, leads, quorumOf, runningIn, startOf, winsIn } from "../results.ts";
import { checkedBy, inBothRuns, sorted, type Subject } from "./reader.ts";

/** The node itself, and the senders of the answers of this name that it has got in its group before this event. */
function answeredBefore(
  events: Events,
  decision: RecordedEvent,
  name: string,
  counts: (answer: RecordedEvent) => boolean,
): string[] {
  const answers = events
    .filter(({ node, type, id }) => node === decision.node && type === "receive" && id < decision.id)
    .filter((answer) => answer.name === name && field(answer, "group") === field(decision, "group"));
  return sorted([decision.node, ...answers.filter(counts).map(({ peer }) => peer!)]);
}

/** From the leader at the lesson's beginning on. A group without a majority never settles, so it ends with the slides. */
export const leaders = checkedBy({
  subjects: (compared) =>
    inBothRuns(compared, ({ eventLog }) => eventLog.all.filter(({ name }) => name === "raft-role")).map(
      (role) => ({
        key: String(field(role, "group")),
      }),
    ),
  read({ record, eventLog: { all: events } }, { key }, { runs }) {
    const group = Number(key);
    const start = startOf(runs.scenario, record);
    const earlier = winsIn(
      events.filter(({ id }) => id < start.id),
      group,
    );
    const wins = winsIn(events, group);
    const terms = wins
      .slice(Math.max(0, earlier.length - 1))
      .map((win) => ({ node: win.split(" ")[0], term: Number(win.split(" ")[1]) }));
    const isLedInEnd = runningIn(events).some((node) => leads(events, node, group));
    const value = { terms, isLedInEnd };
    if (!isLedInEnd || wins.length === earlier.length) return { value };
    const win = events.find((event) => winsIn([event], group)[0] === wins.at(-1))!;
    const isVote = (vote: RecordedEvent) =>
      field(vote, "granted") === true && field(vote, "term") === field(win, "term");
    return { value, quorum: answeredBefore(events, win, "VOTE_REPLY", isVote) };
  },
});

/** The puts of this value that were not refused. A failed one may lack its id, and is then known by its time. */
function putsOf({ calls, events, span }: RunRecord, { key, value }: Subject) {
  return calls.flatMap((call) => {
    const { node, request } = call.call;
    if (request.kind !== "data" || request.op !== "put" || request.key !== key || request.value !== value)
      return [];
    const isOwn = (event: RecordedEvent) =>
      event.name === "request" &&
      [event.node, event.op, event.key].join() === [node, "put", key].join() &&
      event.at > span!.from + call.invokedAt - 0.001 &&
      !calls.some(({ answer }) => answer?.request === event.request);
    return call.outcome === "fail" ? [] : { call, id: call.answer?.request ?? events.find(isOwn)?.request };
  });
}

export const commits = checkedBy({
  subjects: ({ runs }) =>
    runs.scenario.steps
      .flatMap((step) => step.do)
      .flatMap(({ name, value }) => (name === "put" ? { key: value.key, value: value.value } : [])),
  read({ record }, subject) {
    const { events } = record;
    const puts = putsOf(record, subject);
    const putIn = (event: RecordedEvent) =>
      puts.find(({ id }) => (field(event, "requests") as string[]).includes(id!));
    const commit = events.find((event) => event.name === "raft-commit" && putIn(event) !== undefined);
    if (commit === undefined) return { value: null };
    const { call } = putIn(commit)!;
    // The reply of the leader itself names the majority that it has counted.
    if (call.outcome === "ok" && call.call.node === commit.node)
      return { value: commit.node, quorum: quorumOf(record, call)! };
    const role = events.findLast(
      (event) =>
        event.id < commit.id &&
        event.node === commit.node &&
        event.name === "raft-role" &&
        field(event, "group") === field(commit, "group"),
    );
    if (field(role, "role") !== "leader") return { value: commit.node };
    const covers = (ack: RecordedEvent) =>
      field(ack, "term") === field(role, "term") &&
      Number(field(ack, "match")) >= Number(field(commit, "index"));
    return { value: commit.node, quorum: answeredBefore(events, commit, "APPEND_ACK", covers) };
  },
});
