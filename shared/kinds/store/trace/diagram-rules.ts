/**
 * Which keys an event of the store is about, for the diagram clock (../../../trace/diagram).
 *
 * Most events name their keys. Raft's acknowledgements and heartbeats serve many requests, and name none. They are
 * about the keys whose requests the node was waiting for when it sent or got them.
 */
import { texts } from "../../../events/detail.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { none } from "../../../lists.ts";
import { beginsStrong, isReply, requestOf } from "../../../trace/clients/requests.ts";
import type { DiagramRules, KeyName, StepFacts } from "../../../trace/diagram/rules.ts";

/** These name a key, but nothing happens to it. */
export const keyReports: ReadonlySet<string> = new Set([
  "exchange-ended",
  "hints-delivered",
  "pruned",
  "OFFER",
  "WANTED",
]);

interface RaftMemory {
  /** Keys of entries that are appended and not committed. */
  readonly appended?: readonly KeyName[];
  /** Keys of open reads, each with the node that asked for a read index, or with its request. */
  readonly reads?: readonly (readonly [asker: string, key: KeyName])[];
  /** What this leader has committed last, and the followers to which it has said so. */
  readonly commits?: readonly Commit[];
}

interface Commit {
  readonly group: number | undefined;
  readonly index: number;
  readonly keys: readonly KeyName[];
  readonly told: readonly string[];
}

type Facts = StepFacts<RaftMemory>;

/** Of each list in the memory. Older items belong to requests that have ended in some other way. */
const itemsMax = 16;

function add<Name extends keyof RaftMemory>(
  facts: Facts,
  name: Name,
  items: NonNullable<RaftMemory[Name]>,
): void {
  if (items.length > 0)
    facts.memory = {
      ...facts.memory,
      [name]: [...(facts.memory?.[name] ?? none), ...items].slice(-itemsMax),
    };
}

function endReads(facts: Facts, asker: string | undefined): readonly KeyName[] {
  const { reads = none } = facts.memory ?? {};
  const ended = reads.filter(([each]) => each === asker);
  if (ended.length > 0) facts.memory = { ...facts.memory, reads: reads.filter(([each]) => each !== asker) };
  return ended.map(([, key]) => key);
}

const openReads = ({ memory }: Facts): readonly KeyName[] => (memory?.reads ?? none).map(([, key]) => key);

/** The keys that a follower can apply once it gets this message, and could not before. */
function announcedBy(send: RecordedEvent, facts: Facts): readonly KeyName[] {
  const { commits = none } = facts.memory ?? {};
  const { group, commit = 0 } = detailOf(send, "APPEND", "HEARTBEAT", "COMMIT");
  const news = commits.filter(
    (each) => each.group === group && each.index <= commit && !each.told.includes(send.peer!),
  );
  if (news.length === 0) return none;
  const after = commits.map((each) =>
    news.includes(each) ? { ...each, told: [...each.told, send.peer!] } : each,
  );
  facts.memory = { ...facts.memory, commits: after };
  return news.flatMap(({ keys }) => keys);
}

function namedByRaft(event: RecordedEvent, facts: Facts): readonly KeyName[] {
  const requests = fieldOf(event, "requests") ?? [requestOf(event)];
  const carried = (detailOf(event, "APPEND").carried ?? none).map(({ key }) => key);
  return [
    ...requests.flatMap((request) => facts.ofStrong(request) ?? none),
    ...facts.counted([event.key, ...texts(fieldOf(event, "keys")), ...carried], true),
  ];
}

function takeCommit(event: RecordedEvent, keys: readonly KeyName[], facts: Facts): void {
  const appended = [...(facts.memory?.appended ?? none)];
  for (const key of keys) if (appended.includes(key)) appended.splice(appended.indexOf(key), 1);
  facts.memory = { ...facts.memory, appended };
  const { group, index = 0 } = detailOf(event, "raft-commit");
  const isFollower = ["APPEND", "HEARTBEAT", "COMMIT"].includes(facts.first.name);
  if (!isFollower) add(facts, "commits", [{ group, index, keys, told: [] }]);
}

function keysOfRaftSend(send: RecordedEvent, facts: Facts): readonly KeyName[] {
  if (send.name === "READ_INDEX") return openReads(facts);
  if (send.name === "READ_INDEX_REPLY") return endReads(facts, send.peer);
  const confirmed = detailOf(send, "HEARTBEAT").purpose === "read" ? openReads(facts) : none;
  return [...namedByRaft(send, facts), ...announcedBy(send, facts), ...confirmed];
}

function keysOfRaft(event: RecordedEvent, facts: Facts): readonly KeyName[] {
  // A snapshot brings the values of all keys. Only its last chunk is drawn.
  const { number: chunk = 0, total } = detailOf(event, "SNAPSHOT");
  if (chunk + 1 === total || detailOf(event, "raft-log").reason === "snapshot") return facts.allCounted(true);
  if (event.type === "send") return keysOfRaftSend(event, facts);
  // An acknowledgement counts until the majority is complete.
  if (event.name === "APPEND_ACK")
    return facts.answered.filter((key) => facts.memory?.appended?.includes(key));
  if (event.name === "HEARTBEAT_ACK") return facts.answered.filter((key) => openReads(facts).includes(key));
  if (event.name === "READ_INDEX")
    add(
      facts,
      "reads",
      facts.carried.map((key) => [event.peer!, key] as const),
    );
  const keys = namedByRaft(event, facts);
  if (event.name === "raft-append") add(facts, "appended", keys);
  if (event.name === "raft-commit" && keys.length > 0) takeCommit(event, keys, facts);
  return keys;
}

export const storeDiagramRules: DiagramRules<RaftMemory> = {
  keysOf(event, facts) {
    if (event.op === "consensus") return keysOfRaft(event, facts);
    if (keyReports.has(event.name)) return none;
    // Nobody waits for the acknowledgement of a read repair.
    if (event.name === "REPLICATE_ACK" && event.op === "get") return none;
    const strong = facts.ofStrong(event.request) ?? (beginsStrong(event) ? none : undefined);
    if (strong === undefined) {
      const listed = (fieldOf(event, "carries") ?? none).map(([key]) => key);
      return facts.counted([event.key, ...texts(fieldOf(event, "keys")), ...listed], false);
    }
    if (isReply(event)) endReads(facts, event.request);
    else if (event.op === "get")
      add(
        facts,
        "reads",
        strong.map((key) => [event.request!, key] as const),
      );
    return strong;
  },
};
