/** Coping: how the store does without a message or a node. Each sentence is read from the changed run. */
import type { NodeId } from "../../../../ids.ts";
import {
  isCounted,
  triggerOf,
  arrivalOf,
  overtakersOf,
  sentAgain,
} from "../../../../pictures/slides/what-if/coping.ts";
import {
  firstOf,
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  statingOfWhole,
} from "../../../../pictures/slides/what-if/facts.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { quorumAround } from "../../../../pictures/slides/what-if/quorums.ts";
import { stepOf } from "../../../../pictures/story/steps.ts";
import { listed } from "../../../../text/listed.ts";
import { requestOf } from "../../../../trace/requests.ts";
import { detailOf } from "../../../../trace/typed.ts";
import { hasTwin, loggedBefore } from "../../story/explanations.ts";
import { foldRaft, noRaft, numberIn, termAt } from "../../trace/raft/state.ts";
import { campaignAround, electionsBefore, electionsIn, fromLeader, lastingVote } from "./campaigns.ts";
import { gossipInstead, gossipWithout } from "./membership.ts";
import { confirmationsOf } from "./raft.ts";
import { quorumSize } from "./replicas.ts";

/** The index of the last entry that an APPEND carries, or that its answer confirms. */
const lastIndexIn = (send: RecordedEvent): number =>
  send.name === "APPEND"
    ? numberIn(send, "previousIndex") + numberIn(send, "entries")
    : numberIn(send, "match");

const majorityText = (leader: NodeId, confirmations: readonly RecordedEvent[]): string =>
  `${listed([leader, ...confirmations.map(({ peer }) => peer!)].sort())} make a majority`;

/** A majority alone commits nothing (Ongaro and Ousterhout 2014, §5.4.2). */
function commitRule(run: SettledRun, commit: RecordedEvent): Statement[] {
  const index = numberIn(commit, "index") - 1;
  const isFirst = localsOf(run, "raft-commit").find((each) => numberIn(each, "index") >= index) === commit;
  const hasWrite = loggedBefore(run.eventLog, commit, index)?.request != null;
  const entry = hasWrite ? entryText(run, commit, index) : `the older index ${index}`;
  const older = isFirst ? `, which commits ${entry} too` : "";
  return stating(`A majority is enough for an entry of ${commit.node}'s own term${older}.`, commit);
}

/** Names an entry that the event's node has by then. By default, it is the last one of a commit. */
function entryText({ eventLog }: SettledRun, event: RecordedEvent, index = numberIn(event, "index")): string {
  const entry = loggedBefore(eventLog, event, index);
  const { text, term } = entry ?? {};
  if (text === undefined) return "the entry";
  if (text === "no-op") return `the no-op of term ${term}`;
  if (hasTwin(eventLog, entry)) return `the write at index ${index}`;
  return text.startsWith("put ") ? text.replace("put ", "") : `“${text}”`;
}

/** The write of an earlier term that the message's entry would have committed with it. */
function olderWrite(run: SettledRun, send: RecordedEvent, leader: NodeId): Statement[] {
  const index = lastIndexIn(send) - 1;
  const older = loggedBefore(run.eventLog, send, index);
  const term = numberIn(send, "term");
  const isCommitted = localsOf(run, "raft-commit").some(
    (commit) => commit.id < send.id && numberIn(commit, "index") >= index,
  );
  if (isCommitted || older?.request == null || older.term === term) return [];
  if (loggedBefore(run.eventLog, send, index + 1)?.term !== term) return [];
  return stating(
    `${leader} could commit the older ${entryText(run, send, index)} only together with that entry.`,
  );
}

const isCommittedBefore = (run: SettledRun, send: RecordedEvent, index: number, leader: NodeId): boolean =>
  localsOf(run, "raft-commit").some(
    (commit) => commit.node === leader && commit.id < send.id && numberIn(commit, "index") >= index,
  );

/** How the follower gets the entry after all, or the leader its confirmation. */
function entryAgain(run: SettledRun, send: RecordedEvent): Statement[] {
  const index = lastIndexIn(send);
  const again = overtakersOf(run, send).find(
    (later) =>
      later.name === send.name &&
      numberIn(later, "term") === numberIn(send, "term") &&
      lastIndexIn(later) >= index &&
      numberIn(later, "previousIndex") < index,
  );
  if (again === undefined) return [];
  const areSeveral = numberIn(send, "entries") > 1;
  const entries = areSeveral ? "the entries" : entryText(run, send, index);
  if (send.name === "APPEND")
    return stating(
      `${send.peer} has not confirmed ${entries}, so ${send.node} sends ${areSeveral ? "them" : "it"} again.`,
      again,
    );
  const entry = triggerOf(run, again);
  return entry !== undefined && lastIndexIn(entry) > index
    ? stating(`${send.node} confirms a later entry, and with it this one.`, entry, again)
    : stating(
        `${send.peer} tries again, and ${send.node} confirms the ${entry?.name === "SNAPSHOT" ? "snapshot" : "entry"} once more.`,
        entry,
        again,
      );
}

/** The leader's commit of the message's entry, if it comes in the message's term. */
function commitOf(run: SettledRun, send: RecordedEvent, leader: NodeId): RecordedEvent | undefined {
  const commit = localsOf(run, "raft-commit").find(
    (event) => event.node === leader && numberIn(event, "index") >= lastIndexIn(send),
  );
  const isOwn =
    commit !== undefined &&
    confirmationsOf(run, commit).some((each) => numberIn(each, "term") === numberIn(send, "term"));
  return isOwn ? commit : undefined;
}

/** ": at most 2 of 5 nodes store it", if no majority stores the message's entry in its term. */
function shortfallText(run: SettledRun, lesson: SettledRun, send: RecordedEvent): string {
  const confirmations = [run, lesson]
    .flatMap(({ eventLog }) => eventLog.all)
    .filter(({ type, name }) => type === "send" && name === "APPEND_ACK")
    .filter(
      (each) => numberIn(each, "term") === numberIn(send, "term") && lastIndexIn(each) >= lastIndexIn(send),
    );
  if (resultsIn(lesson, send, "APPEND_REJECT") && confirmations.every(({ node }) => node !== send.peer))
    return `: the repair of ${send.peer}'s log does not get that far in that term`;
  const copies = new Set(confirmations.map(({ node }) => node)).size + 1;
  const { length } = run.record.nodes;
  return copies === 1 || copies > length / 2
    ? ""
    : `: at most ${copies} of ${length} nodes store it in that term`;
}

/** Why the message does not help in the lesson, if that is not a matter of numbers. */
function obstacleText(lesson: SettledRun, send: RecordedEvent, leader: NodeId): string | null {
  const { eventLog } = lesson;
  const { members } = eventLog
    .lane(leader)
    .filter(({ id }) => id < send.id)
    .reduce(foldRaft, noRaft);
  const member = members.find(({ group }) => group === numberIn(send, "group"));
  const term = (member && termAt(member, lastIndexIn(send))) ?? Infinity;
  return term < numberIn(send, "term") ? `: copies alone never commit an entry of an earlier term` : null;
}

/** If the leader commits the message's entry with a majority of other followers. */
function commitWithout(run: SettledRun, send: RecordedEvent, leader: NodeId, follower: NodeId): Statement[] {
  const commit = commitOf(run, send, leader);
  if (commit === undefined) return [];
  const confirmations = confirmationsOf(run, commit);
  if (confirmations.some(({ peer }) => peer === follower)) return [];
  return [
    ...stating(
      `${leader} commits ${entryText(run, commit)} without ${follower}'s confirmation: ${majorityText(leader, confirmations)}.`,
      ...confirmations,
      commit,
    ),
    ...commitRule(run, commit),
  ];
}

/** If the follower stores the message's entry only after its commit. */
function catchingUp(run: SettledRun, send: RecordedEvent, leader: NodeId, follower: NodeId): Statement[] {
  const commit = commitOf(run, send, leader)!;
  const stored = run.eventLog
    .lane(follower)
    .filter(({ type, name, id }) => type === "send" && name === "APPEND_ACK" && id >= send.id)
    .find((answer) => lastIndexIn(answer) >= lastIndexIn(send));
  return stored !== undefined && stored.id > commit.id
    ? stating(`${follower} catches up later.`, commit)
    : [];
}

function withoutRefusal(run: SettledRun, send: RecordedEvent): Statement[] {
  const entry = triggerOf(run, send)!;
  const without = commitWithout(run, entry, entry.node, send.node);
  if (without.length > 0) return [...without, ...catchingUp(run, entry, entry.node, send.node)];
  return [
    ...stating(`${send.peer} cannot repair ${send.node}'s log until it hears that it differs.`),
    ...sentAgain(run, send),
  ];
}

function withoutEntry(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const isEntry = send.name === "APPEND";
  if (isEntry && numberIn(send, "entries") === 0) return sentAgain(run, send);
  const leader = isEntry ? send.node : send.peer!;
  const follower = isEntry ? send.peer! : send.node;
  const again = entryAgain(run, send);
  const commit = commitOf(run, send, leader);
  if (commit === undefined && isCommittedBefore(run, send, lastIndexIn(send), leader))
    return [
      ...stating(`Index ${lastIndexIn(send)} is committed already. ${follower} is only catching up.`),
      ...again,
    ];
  if (commit === undefined) {
    const term = `term ${numberIn(send, "term")}`;
    const entry = entryText(run, send, lastIndexIn(send)).replace(`the no-op of ${term}`, "its no-op");
    const failure = `${leader} does not commit ${entry} in ${term}`;
    if (commitOf(lesson, send, leader) !== undefined)
      return firstOf(again, stating(`Without ${follower}'s answer, ${failure}.`));
    const why = obstacleText(lesson, send, leader) ?? shortfallText(run, lesson, send);
    // The follower's copy may matter in a later term. Its confirmation does not.
    return [
      ...stating(`With this message or without it, ${failure}${why}.`),
      ...olderWrite(run, send, leader),
      ...(isEntry ? again : []),
    ];
  }
  const confirmations = confirmationsOf(run, commit);
  const majority = majorityText(leader, confirmations);
  const shown = [...confirmations, commit];
  const without = commitWithout(run, send, leader, follower);
  // A lesson's own diagram shows what the retry leads to, in the follower's log and in the leader's count.
  if (without.length > 0 && again.length > 0 && run.scenario.picture?.diagram !== undefined)
    return [without[0]!, ...again];
  // Without that diagram, the retry is told only if nothing else brings the entry.
  const tellsRetry = isEntry && arrivalOf(run, send) === Infinity;
  if (without.length > 0)
    return [...without, ...(tellsRetry ? again : catchingUp(run, send, leader, follower))];
  const wait =
    isCounted(run, send, confirmations) || again.length === 0
      ? stating(`${leader} has to wait for ${follower}'s answer.`)
      : again;
  return [
    ...wait,
    ...stating(
      `Then ${majority}, and ${leader} commits ${entryText(run, commit)}, an entry of its own term.`,
      ...shown,
    ),
  ];
}

/** A lesson that starts an election and writes nothing is about who leads. Its one entry only announces the winner. */
function withoutAnnouncement(run: SettledRun, send: RecordedEvent): Statement[] {
  const actions = run.scenario.steps.flatMap((step) => step.do).map(({ name }) => name);
  if (!actions.includes("campaign") || run.record.calls.some(({ call }) => call.request.kind === "data"))
    return [];
  if (send.name === "APPEND_ACK")
    return stating(
      `The votes alone make ${send.peer} the leader. This answer only confirms that ${send.node} has its first message.`,
    );
  const next = overtakersOf(run, send).find(({ name }) => fromLeader.includes(name));
  if (next === undefined && arrivalOf(run, send) === Infinity) return [];
  const source =
    next === undefined
      ? "the late message"
      : `the next ${next.name === "HEARTBEAT" ? "heartbeat" : "message"}`;
  return stating(`${send.node} leads already. ${send.peer} learns that from ${source}.`, next ?? send);
}

/** If the message belongs to a round of heartbeats for a read, which the other followers complete. */
function readWithout(run: SettledRun, send: RecordedEvent): Statement[] {
  const beat = send.name === "HEARTBEAT" ? send : triggerOf(run, send);
  if (beat === undefined || triggerOf(run, beat)?.name !== "READ_INDEX") return [];
  const later = run.eventLog.lane(beat.node).filter(({ id }) => id > beat.id);
  const reply = later.find(({ type, name }) => type === "send" && name === "READ_INDEX_REPLY");
  if (reply === undefined) return [];
  const answers = later
    .filter(({ type, name, id }) => type === "receive" && name === "HEARTBEAT_ACK" && id < reply.id)
    .filter((answer) => numberIn(answer, "round") === numberIn(beat, "round"));
  if (answers.length + 1 <= run.record.nodes.length / 2 || answers.some(({ peer }) => peer === beat.peer))
    return [];
  return stating(
    `For the read, ${beat.node} checks that it still leads. Without ${beat.peer}'s answer, ${majorityText(beat.node, answers)}.`,
    ...answers,
    reply,
  );
}

function withoutHeartbeat(run: SettledRun, send: RecordedEvent): Statement[] {
  const later = overtakersOf(run, send).find(({ name }) => name === send.name);
  const noun = send.name === "HEARTBEAT" ? "one" : "answer";
  return later === undefined
    ? []
    : stating(`Heartbeats repeat, and a later ${noun} reaches ${send.peer}.`, later);
}

function withoutReadIndex(run: SettledRun, send: RecordedEvent): Statement[] {
  const reader = send.name === "READ_INDEX" ? send.node : send.peer;
  return [
    ...stating(`The read at ${reader} has to wait until the leader tells how far the log is committed.`),
    ...sentAgain(run, send),
  ];
}

/** True if the receiver of the message does this on its arrival. */
const resultsIn = ({ eventLog }: SettledRun, send: RecordedEvent, name: string): boolean =>
  eventLog
    .receives(send.message!)
    .some((arrival) => stepOf(eventLog, arrival).some((event) => event.name === name));

/** A retry that is refused does not explain the outcome. */
function refusedRetry(run: SettledRun, send: RecordedEvent, again: RecordedEvent): Statement[] {
  const isLogged = localsOf(run, "raft-append")
    .filter(({ node, id }) => node === send.node && id < send.id)
    .some((append) => detailOf(append, "raft-append").requests?.some((id) => id === send.request) === true);
  return [
    ...(isLogged ? stating(`An earlier try has put the request into ${send.node}'s log already.`) : []),
    ...stating(`A later try has no effect, because ${again.peer} no longer leads.`),
  ];
}

/** A follower passes a write on to the leader. */
function withoutProposal(run: SettledRun, send: RecordedEvent): Statement[] {
  const again = run.eventLog
    .lane(send.node)
    .filter(
      (later) => later.type === "send" && later.name === send.name && requestOf(later) === requestOf(send),
    )
    .find((later) => later.id > send.id && arrivalOf(run, later) < arrivalOf(run, send));
  if (again === undefined)
    return arrivalOf(run, send) === Infinity
      ? []
      : stating(`This message only passes a client's request on to ${send.peer}, which gets it later.`, send);
  if (resultsIn(run, again, "NOT_LEADER")) return refusedRetry(run, send, again);
  const applied = run.record.events.filter((event) => detailOf(event, "raft-apply").request === send.request);
  const committer = applied[0]?.node;
  const effect =
    committer === again.peer
      ? "Both messages carry the same request id, and the write takes effect only once."
      : `${again.peer} does not get to commit it. ${committer} does so later, as the new leader.`;
  const isWrite = send.key !== undefined;
  const isOnce = isWrite && new Set(applied.map((event) => numberIn(event, "index"))).size === 1;
  return [
    ...stating(
      `${send.node} gets no result, and forwards the ${isWrite ? "write" : "request"} again, to ${again.peer}, the last leader that it knows.`,
      again,
    ),
    ...(isOnce ? stating(effect, again) : []),
  ];
}

/** If a later broadcast of the same sender has to wait for this one. */
function heldBack(run: SettledRun, send: RecordedEvent): Statement[] {
  const early = overtakersOf(run, send)
    .filter(({ name }) => name === send.name)
    .flatMap(({ message }) => run.eventLog.receives(message!))
    .find((arrival) => stepOf(run.eventLog, arrival).every(({ name }) => name !== "delivered"));
  return early === undefined || arrivalOf(run, send) === Infinity
    ? []
    : stating(`${send.peer} holds back ${send.node}'s next message until the late one arrives.`, early);
}

function withoutHandover(run: SettledRun, send: RecordedEvent): Statement[] {
  const first = localsOf(run, "handover").find(({ node, id }) => node === send.peer && id > run.start.id);
  const { from = send.node } = detailOf(first, "handover");
  return from === send.node
    ? sentAgain(run, send)
    : stating(`${from} hands over its copy to ${send.peer} too.`, first);
}

/** If a read repairs the replica that misses the copy of an acknowledged write. */
function repairInstead(run: SettledRun, send: RecordedEvent): Statement[] {
  const repair = localsOf(run, "stored")
    .filter(
      ({ node, key, id }) =>
        node === send.peer && key === send.key && id > send.id && id < arrivalOf(run, send),
    )
    .find((stored) => triggerOf(run, stored)?.op === "get");
  const isAcknowledged = run.record.calls.some(
    ({ answer }) => answer?.ok === true && answer.request === send.request,
  );
  return send.name === "REPLICATE" && isAcknowledged && repair !== undefined
    ? stating(
        `The write succeeds without this copy. ${send.peer} stays behind until the read repairs it.`,
        repair,
      )
    : [];
}

export function copingWith(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const { op, name } = send;
  if (name.startsWith("HEARTBEAT")) return firstOf(readWithout(run, send), withoutHeartbeat(run, send));
  if (op === "membership") return gossipInstead(run, send, lesson);
  if (name.includes("VOTE")) return campaignAround(run, send, lesson);
  if (name === "APPEND" || name === "APPEND_ACK")
    return firstOf(withoutAnnouncement(run, send), withoutEntry(run, send, lesson));
  if (name === "APPEND_REJECT") return withoutRefusal(run, send);
  if (name === "BROADCAST") return heldBack(run, send);
  if (name === "HANDOVER") return withoutHandover(run, send);
  if (name === "COMMIT")
    return stating(
      `This message only tells ${send.peer} what ${send.node} has committed already. The leader's later messages carry that news too.`,
    );
  if (name.startsWith("READ_INDEX")) return withoutReadIndex(run, send);
  if (name === "PROPOSE") return withoutProposal(run, send);
  if (name === "REPAIR" && resultsIn(run, send, "stored"))
    return statingOfWhole(`The late repair still reaches ${send.peer}, which stores it.`);
  if (name === "REPAIRED" && stepOf(run.eventLog, send).some((event) => event.name === "stored"))
    return statingOfWhole(
      `${send.node} has stored the repair from ${send.peer} already: the change hits only its answer.`,
    );
  if (name === "NOT_LEADER")
    return stating(
      `This answer only tells ${send.peer} that ${send.node} does not lead. The request has to wait for a leader anyway.`,
    );
  if (name === "RAFT_HELLO")
    return stating("This greeting is the lab's own addition to Raft, and carries no vote and no entry.");
  if (op === "get" && name.startsWith("REPLICATE"))
    return name === "REPLICATE"
      ? []
      : stating(`${send.node} has the repair already, and this message only confirms it.`);
  return firstOf(repairInstead(run, send), quorumAround(run, send, quorumSize), sentAgain(run, send));
}

/** A majority that forms without the node. */
export function remarkOnCrash(
  run: SettledRun,
  node: NodeId,
  kill: RecordedEvent,
  lesson: SettledRun,
): Statement[] {
  // Raft only carries the request for a snapshot.
  if (localsOf(lesson, "snapshot-cut").length > 0) return [];
  const isWithout = (answers: readonly RecordedEvent[]) =>
    answers.length > 0 && answers.every(({ peer }) => peer !== node);
  const win = electionsIn(run).findLast(
    (election) => (election.win?.at ?? 0) > kill.at && isWithout(election.answers),
  )?.win;
  if (win !== undefined) return electionsBefore(run, win);
  const commit = localsOf(run, "raft-commit").find(
    (event) => event.at > kill.at && isWithout(confirmationsOf(run, event)),
  );
  if (commit === undefined) return gossipWithout(run, node, lesson);
  const confirmations = confirmationsOf(run, commit);
  return [
    ...lastingVote(run, node, commit),
    ...stating(
      `${commit.node} commits ${entryText(run, commit)} without ${node}: ${majorityText(commit.node, confirmations)}.`,
      ...confirmations,
      commit,
    ),
    ...commitRule(run, commit),
  ];
}
