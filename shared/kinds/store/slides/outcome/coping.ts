/** Coping: how the store does without a message or a node. Each sentence is read from the changed run. */
import type { NodeId } from "../../../../ids.ts";
import {
  answeredAnyway,
  arrivalOf,
  overtakersOf,
  sentAgain,
} from "../../../../pictures/slides/what-if/coping.ts";
import { localsOf, type SettledRun } from "../../../../pictures/slides/what-if/facts.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { detailOf, isLocal } from "../../../../trace/typed.ts";
import { gossipInstead } from "./membership.ts";

const numberIn = ({ detail }: RecordedEvent, name: string): number => Number(detail?.[name]);

/** The index of the last entry that an APPEND carries, or that its answer confirms. */
const lastIndexIn = (send: RecordedEvent): number =>
  send.name === "APPEND"
    ? numberIn(send, "previousIndex") + numberIn(send, "entries")
    : numberIn(send, "match");

/** The events of a node while the message is missing. */
const meanwhile = (run: SettledRun, send: RecordedEvent, node: NodeId): RecordedEvent[] =>
  run.eventLog.lane(node).filter(({ id }) => id > send.id && id < arrivalOf(run, send));

function withoutVote(run: SettledRun, send: RecordedEvent): string | null {
  if (overtakersOf(run, send).some(({ name }) => name === send.name)) return null;
  const candidate = send.name.endsWith("REPLY") ? send.peer! : send.node;
  const wins = meanwhile(run, send, candidate)
    .map((event) => detailOf(event, "raft-role"))
    .some(({ role, term }) => role === "leader" && term === numberIn(send, "term"));
  return wins ? `${candidate} gets a majority without this message.` : null;
}

function withoutEntry(run: SettledRun, send: RecordedEvent): string | null {
  const index = lastIndexIn(send);
  const isEntry = send.name === "APPEND";
  if (isEntry && numberIn(send, "entries") === 0) return null;
  const leader = isEntry ? send.node : send.peer!;
  const again = overtakersOf(run, send).find(
    (later) =>
      later.name === send.name &&
      numberIn(later, "term") === numberIn(send, "term") &&
      lastIndexIn(later) >= index &&
      (!isEntry || numberIn(later, "previousIndex") < index),
  );
  const before = run.eventLog.lane(leader).filter(({ id }) => id < arrivalOf(run, again ?? send));
  const commit = before.findIndex(
    (event) => isLocal(event, "raft-commit") && numberIn(event, "index") >= index,
  );
  const role = before.slice(0, commit + 1).findLast((event) => isLocal(event, "raft-role"));
  const commits = detailOf(role, "raft-role").term === numberIn(send, "term");
  const repeat = isEntry ? `sends the entry to ${send.peer} again` : "confirms the entry in a later message";
  const sentences = [
    ...(commits ? [`${leader} has a majority without this message.`] : []),
    ...(again === undefined ? [] : [`${send.node} ${repeat}.`]),
  ];
  return sentences.join(" ") || null;
}

const withoutCommit = (run: SettledRun, send: RecordedEvent): string | null =>
  overtakersOf(run, send).some((later) => numberIn(later, "commit") >= numberIn(send, "commit"))
    ? `A later message from ${send.node} also tells ${send.peer} what is committed.`
    : null;

export function copingWith(run: SettledRun, send: RecordedEvent): string | null {
  if (send.op === "membership") return gossipInstead(run, send);
  if (send.name.includes("VOTE")) return withoutVote(run, send) ?? sentAgain(run, send);
  if (send.name === "APPEND" || send.name === "APPEND_ACK") return withoutEntry(run, send);
  if (send.name === "COMMIT") return withoutCommit(run, send);
  if (send.name.startsWith("HEARTBEAT") && overtakersOf(run, send).some(({ name }) => name === send.name))
    return `Heartbeats repeat, and a later ${send.name === "HEARTBEAT" ? "one" : "answer"} reaches ${send.peer}.`;
  return sentAgain(run, send) ?? answeredAnyway(run, send);
}

/** The commit of an entry that the node has never stored proves that the others are enough. */
export function remarkOnCrash(run: SettledRun, node: NodeId, kill: RecordedEvent): string | null {
  const stored = localsOf(run, "raft-append")
    .filter((event) => event.node === node)
    .map((event) => detailOf(event, "raft-append"))
    .map(({ index = 0, entries = [] }) => index + entries.length - 1);
  const goesOn = localsOf(run, "raft-commit").some(
    (event) => event.id > kill.id && numberIn(event, "index") > Math.max(...stored),
  );
  return goesOn ? `The others make a majority without ${node}.` : null;
}
