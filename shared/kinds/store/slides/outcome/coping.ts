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
} from "../../../../pictures/slides/what-if/facts.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { quorumAround } from "../../../../pictures/slides/what-if/quorums.ts";
import { listed } from "../../../../text/listed.ts";
import { requestOf } from "../../../../trace/requests.ts";
import { numberIn } from "../../trace/raft/state.ts";
import { campaignAround, electionsBefore, electionsIn } from "./campaigns.ts";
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
  if (send.name === "APPEND") return stating(`${send.node} sends the entry to ${send.peer} again.`, again);
  const entry = triggerOf(run, again);
  return entry !== undefined && lastIndexIn(entry) > index
    ? stating(`${send.node} confirms a later entry, and with it this one.`, entry, again)
    : stating(`${send.peer} tries again, and ${send.node} confirms the entry once more.`, entry, again);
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

function withoutEntry(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const isEntry = send.name === "APPEND";
  if (isEntry && numberIn(send, "entries") === 0) return sentAgain(run, send);
  const leader = isEntry ? send.node : send.peer!;
  const follower = isEntry ? send.peer! : send.node;
  const again = entryAgain(run, send);
  const commit = commitOf(run, send, leader);
  if (commit === undefined) {
    const failure = `${leader} does not commit this entry in term ${numberIn(send, "term")}`;
    const isUsual = commitOf(lesson, send, leader) === undefined;
    return firstOf(
      again,
      stating(
        isUsual
          ? `With this message or without it, ${failure}.`
          : `Without ${follower}'s answer, ${failure}.`,
      ),
    );
  }
  const confirmations = confirmationsOf(run, commit);
  const majority = majorityText(leader, confirmations);
  const shown = [...confirmations, commit];
  if (!confirmations.some(({ peer }) => peer === follower))
    return [
      ...stating(`${leader} commits without ${follower}'s answer: ${majority}.`, ...shown),
      ...(isEntry ? again : []),
    ];
  const wait =
    isCounted(run, send, confirmations) || again.length === 0
      ? stating(`${leader} has to wait for ${follower}'s answer.`)
      : again;
  return [...wait, ...stating(`Then ${majority}, and ${leader} commits.`, ...shown)];
}

function withoutCommit(run: SettledRun, send: RecordedEvent): Statement[] {
  const later = overtakersOf(run, send).find((each) => numberIn(each, "commit") >= numberIn(send, "commit"));
  return [
    ...stating(`This message only tells ${send.peer} what ${send.node} has committed already.`),
    ...(later === undefined
      ? []
      : stating(
          `${send.peer} learns that from a later ${later.name === "HEARTBEAT" ? "heartbeat" : "message"}.`,
          later,
        )),
  ];
}

function withoutHeartbeat(run: SettledRun, send: RecordedEvent): Statement[] {
  const later = overtakersOf(run, send).find(({ name }) => name === send.name);
  const noun = send.name === "HEARTBEAT" ? "one" : "answer";
  return later === undefined
    ? []
    : stating(`Heartbeats repeat, and a later ${noun} reaches ${send.peer}.`, later);
}

/** A follower passes a write on to the leader. */
function withoutProposal(run: SettledRun, send: RecordedEvent): Statement[] {
  const again = run.eventLog
    .lane(send.node)
    .filter(
      (later) => later.type === "send" && later.name === send.name && requestOf(later) === requestOf(send),
    )
    .find((later) => later.id > send.id && arrivalOf(run, later) < arrivalOf(run, send));
  return again === undefined
    ? []
    : stating(`${send.node} gets no result, and forwards the request again, to ${again.peer}.`, again);
}

export function copingWith(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const { op, name } = send;
  if (name.startsWith("HEARTBEAT")) return withoutHeartbeat(run, send);
  if (op === "membership") return gossipInstead(run, send);
  if (name.includes("VOTE")) return campaignAround(run, send, lesson);
  if (name === "APPEND" || name === "APPEND_ACK") return withoutEntry(run, send, lesson);
  if (name === "APPEND_REJECT")
    return firstOf(
      sentAgain(run, send),
      stating(
        `As long as this answer is missing, ${send.peer} does not send the entries that ${send.node} lacks.`,
      ),
    );
  if (name === "COMMIT") return withoutCommit(run, send);
  if (name === "PROPOSE") return withoutProposal(run, send);
  if (name === "RAFT_HELLO")
    return stating("This greeting is not part of Raft, and carries no vote and no entry.");
  if (op === "get" && name.startsWith("REPLICATE"))
    return name === "REPLICATE"
      ? []
      : stating(`${send.node} has the repair already, and this message only confirms it.`);
  return firstOf(quorumAround(run, send, quorumSize), sentAgain(run, send));
}

/** A majority that forms without the node. */
export function remarkOnCrash(run: SettledRun, node: NodeId, kill: RecordedEvent): Statement[] {
  const isWithout = (answers: readonly RecordedEvent[]) =>
    answers.length > 0 && answers.every(({ peer }) => peer !== node);
  const win = electionsIn(run).findLast(
    (election) => (election.win?.id ?? 0) > kill.id && isWithout(election.answers),
  )?.win;
  if (win !== undefined) return electionsBefore(run, win);
  const commit = localsOf(run, "raft-commit").find(
    (event) => event.id > kill.id && isWithout(confirmationsOf(run, event)),
  );
  if (commit === undefined) return gossipWithout(run, node);
  const confirmations = confirmationsOf(run, commit);
  return stating(
    `${commit.node} commits without ${node}: ${majorityText(commit.node, confirmations)}.`,
    ...confirmations,
    commit,
  );
}
