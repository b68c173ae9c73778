/**
 * The events of Raft, with the fields of their `detail`. The local ones have the op "consensus". A member is a node with one
 * memory, written `node-1/k3x9a2`. The events of a node are enough to follow its role, term, vote and log.
 */
import {
  boolean,
  json,
  list,
  nullable,
  number,
  object,
  oneOf,
  optional,
  pair,
  record,
  text,
  texts,
  type Written,
  type WrittenDetails,
} from "../../../events/schema.ts";
import { roles, voteRefusals } from "../raft/decisions.ts";
import { decided } from "./raft-decided.ts";

const members = object({ voters: texts, outgoing: texts, learners: texts });

/** `text` says in a few words what the entry does. `request` is that of the client, `members` a new configuration. */
const entry = { term: number, text, request: optional(text), members: optional(members) };
export type TracedEntry = Written<typeof entry>;

/** A put has `key` and `value`, a delete only `key`, and any other entry a `text`. */
const carriedEntry = { term: number, key: optional(text), value: optional(text), text: optional(text) };
export type CarriedEntry = Written<typeof carriedEntry>;

export const raftEvents = {
  /** The node formed the groups, or learned of them. `splits` are the first keys of the groups after group 0. */
  "raft-charter": { charter: text, generation: number, splits: texts },
  /**
   * The whole log of a group: at the `start` of a life or a member, after a `snapshot` replaced it, after it was
   * `compacted`, or as part of the `present` state. `terms` has the first index and the term of each run of entries after the base.
   * At a `start`, in the `present` state, and always with manual elections, `unapplied` has the last 48 puts and deletes
   * after `commit`, with the beginning of each value. `unappliedTransactions` has the last 48 keys that transactions may write.
   */
  "raft-log": {
    group: number,
    charter: text,
    member: text,
    reason: oneOf("start", "snapshot", "compacted", "present"),
    base: number,
    baseTerm: number,
    terms: list(pair(number, number)),
    last: number,
    commit: number,
    members: members,
    unapplied: optional(list(object({ index: number, term: number, key: text, value: nullable(text) }))),
    unappliedTransactions: optional(list(object({ index: number, term: number, key: text }))),
    decided,
  },
  /**
   * Role, term, vote or leader changed. The election timer fires `due` ms after this event. Each APPEND, HEARTBEAT,
   * COMMIT or SNAPSHOT of the present term sets it to `timeout` ms again. With manual elections there is no timer, and
   * both are 0.
   */
  "raft-role": {
    group: number,
    role: oneOf(...roles),
    term: number,
    vote: nullable(text),
    leader: nullable(text),
    timeout: number,
    due: number,
    /** When a leader restates its role: how far each node has acknowledged its log. */
    matches: optional(list(pair(text, number))),
    /** What the member decided: its `kind`, and the values that it decided by. Other events of Raft have it too. */
    decided,
  },
  /** These entries replace everything from `index` on. `members` is the configuration in force, if that changed. */
  "raft-append": {
    group: number,
    index: number,
    entries: list(object(entry)),
    requests: texts,
    members: optional(members),
    decided,
  },
  /** The entries up to `index` are committed, and were applied in the same step. `requests` are those among them. */
  "raft-commit": { group: number, index: number, requests: texts, decided },
  /** An entry changed strong keys. `values` has the beginning of each new value, or null for a deletion. */
  "raft-apply": {
    group: number,
    charter: text,
    index: number,
    request: text,
    keys: texts,
    values: list(nullable(text)),
    /** The version of the new values, where a restore has raised it above `index`. */
    version: optional(number),
  },
  /** The node found that it had lost something durable, and goes on as a new member. */
  "raft-amnesia": { member: text, why: text },
  /** An invariant is broken. The node takes no part in this group until it is restarted. */
  "raft-violation": { group: number, invariant: text, why: text },
  /** An operator has recovered. The node abandons its log of these groups, and takes the data of the recovery. */
  "raft-recovery": {
    generation: number,
    groups: list(number),
    /** For each group that starts again, the node whose replica it starts from. */
    sources: optional(list(pair(number, text))),
  },
  /** `node` belongs to groups that were formed separately from this node's. */
  "raft-rival": { node: text },
  /** A client asked for something other than a put, get or delete. `keys` are the strong keys that it may write. */
  "raft-request": {
    request: text,
    text,
    keys: texts,
    /** "transaction", or a module's function, as in "request-ended". Otherwise the kind of operation. */
    type: optional(text),
    /** On a lab's real nodes: the request as the action of a scenario, if there is one. */
    action: optional(text),
    options: optional(record(json)),
    /** As in "request". */
    restore: optional(text),
  },
  /** The response to a "raft-request" has left. `definite`: it has failed, and certainly had no effect. */
  "raft-reply": { request: text, ok: boolean, error: optional(text), definite: optional(boolean), decided },
  /** What Raft adds to the reply of a strong put, get or delete. */
  reply: { decided },
};
export type RaftEventDetails = WrittenDetails<typeof raftEvents>;

/** `purpose` marks a heartbeat that does more than detect failures. */
const ofGroup = { group: number, term: number, purpose: optional(text) };
const logEnd = { ...ofGroup, lastIndex: number, lastTerm: number };
const voteAnswer = { granted: boolean, refusal: optional(oneOf(...voteRefusals)) };

/** The small fields of each message (../raft/types.ts). Instead of entries and proposals, it has their count and their requests. */
export const raftMessages = {
  /** Introduces a node's member and charter. */
  RAFT_HELLO: { member: text, charter: nullable(text) },
  /** Asks whether the receiver would vote for the sender, without raising the term. */
  PRE_VOTE: { ...logEnd, round: number, decided },
  /**
   * The response to PRE_VOTE. `refusal` is the sender's reason: "newer-term", "leads", "hears-leader" or "newer-log".
   */
  PRE_VOTE_REPLY: { ...ofGroup, round: number, ...voteAnswer },
  /** A candidate asks for a vote: RequestVote in the paper. */
  VOTE: { ...logEnd, transfer: boolean, decided },
  /** Grants or refuses the vote. `refusal` is the sender's reason: "newer-term", "has-voted" or "newer-log". */
  VOTE_REPLY: { ...ofGroup, ...voteAnswer, decided },
  /** The leader sends entries: AppendEntries in the paper. */
  APPEND: {
    ...ofGroup,
    previousIndex: number,
    previousTerm: number,
    entries: number,
    commit: number,
    requests: texts,
    /** The first four entries, each with its `term`, and its `key` and `value` or a `text`. */
    carried: optional(list(object(carriedEntry))),
    decided,
  },
  /** The follower's log equals the leader's up to `match`. */
  APPEND_ACK: { ...ofGroup, match: number, decided },
  /** The follower lacks the entry before the new ones. */
  APPEND_REJECT: { ...ofGroup, previousIndex: number, hintIndex: number, hintTerm: number },
  /** The leader shows that it is alive, or confirms its lead for reads. */
  HEARTBEAT: { ...ofGroup, round: number, commit: number },
  /** The response to HEARTBEAT. */
  HEARTBEAT_ACK: { ...ofGroup, round: number },
  /** The leader says how far the log is committed. */
  COMMIT: { ...ofGroup, commit: number },
  /** One chunk of a snapshot, for a follower that is far behind. */
  SNAPSHOT: { ...ofGroup, index: number, number, total: number },
  /** Asks for the chunk `next`. */
  SNAPSHOT_ACK: { ...ofGroup, transfer: number, next: number },
  /** The leader transfers the leadership, and tells the receiver to start an election. */
  TIMEOUT_NOW: logEnd,
  /** Refuses TIMEOUT_NOW. */
  NOT_READY: ofGroup,
  /** Tells a leader or a candidate that its term is over. */
  STALE_TERM: { ...ofGroup, decided },
  /** Passes clients' writes to the leader. */
  PROPOSE: { ...ofGroup, requests: texts, decided },
  /** Asks the leader which entry a read must wait for. */
  READ_INDEX: { ...ofGroup, life: number, number },
  /** The response to READ_INDEX. */
  READ_INDEX_REPLY: { ...ofGroup, life: number, number, index: number, decided },
  /** Passes an operator's command, such as a transfer, to the leader. */
  STEER: { ...ofGroup, order: text },
  /** The leader refuses that command. */
  STEER_REFUSED: { ...ofGroup, request: text, why: text },
  /** The sender was taken for the leader, and does not lead. */
  NOT_LEADER: { ...ofGroup, leader: nullable(text) },
};
