/**
 * The local events of Raft, with the fields of their `detail`. All have the op "consensus". A member is a node with one
 * memory, written `node-1/k3x9a2`. The events of a node are enough to follow its role, term, vote and log.
 */
import type { Detail } from "../../../trace/event.ts";

type Members = { voters: readonly string[]; outgoing: readonly string[]; learners: readonly string[] };

/** `text` says in a few words what the entry does. `request` is that of the client, `members` a new configuration. */
export type TracedEntry = { term: number; text: string; request?: string; members?: Members };

export interface RaftEventDetails {
  /** The node founded the groups, or learned of them. `splits` are the first keys of the groups after group 0. */
  "raft-charter": { charter: string; generation: number; splits: readonly string[] };
  /**
   * The whole log of a group: at the `start` of a life or a member, after a `snapshot` replaced it, after it was
   * `compacted`, or as part of the `present` state. `terms` has the first index and the term of each run of entries after the base.
   */
  "raft-log": {
    group: number;
    charter: string;
    member: string;
    reason: "start" | "snapshot" | "compacted" | "present";
    base: number;
    baseTerm: number;
    terms: readonly (readonly [index: number, term: number])[];
    last: number;
    commit: number;
    members: Members;
  };
  /**
   * Role, term, vote or leader changed. The election timer fires `due` ms after this event. Each APPEND, HEARTBEAT,
   * COMMIT or SNAPSHOT of the present term sets it to `timeout` ms again.
   */
  "raft-role": {
    group: number;
    role: "follower" | "pre-candidate" | "candidate" | "leader";
    term: number;
    vote: string | null;
    leader: string | null;
    timeout: number;
    due: number;
    /** When a leader restates its role: how far each node has acknowledged its log. */
    matches?: readonly (readonly [node: string, index: number])[];
  };
  /** These entries replace everything from `index` on. `members` is the configuration in force, if that changed. */
  "raft-append": {
    group: number;
    index: number;
    entries: readonly TracedEntry[];
    requests: readonly string[];
    members?: Members;
  };
  /** The entries up to `index` are committed, and were applied in the same step. `requests` are those among them. */
  "raft-commit": { group: number; index: number; requests: readonly string[] };
  /** An entry changed strong keys. `values` has the beginning of each new value, or null for a deletion. */
  "raft-apply": {
    group: number;
    charter: string;
    index: number;
    request: string;
    keys: readonly string[];
    values: readonly (string | null)[];
  };
  /** The node found that it had lost something durable, and goes on as a new member. */
  "raft-amnesia": { member: string; why: string };
  /** An invariant is broken. The node takes no part in this group until it is restarted. */
  "raft-violation": { group: number; invariant: string; why: string };
  /** An operator has recovered. The node gives up its log of these groups, and takes the data of the recovery. */
  "raft-recovery": { generation: number; groups: readonly number[] };
  /** `node` belongs to groups that were founded apart from this node's. */
  "raft-rival": { node: string };
  /** A client asked for something other than a put, get or delete. `keys` are the strong keys that it may write. */
  "raft-request": {
    request: string;
    text: string;
    keys: readonly string[];
    /** On a lab's real nodes: the request as the action of a scenario, if there is one. */
    action?: string;
    options?: Detail;
  };
  "raft-reply": { request: string; ok: boolean; error?: string };
}
