/** What a real server adds to its `NodeView`. */
import type { Misbehaviour } from "../trace/misbehaviour.ts";

/** One port of a node, as "127.0.0.1:N". */
export interface PortAddresses {
  /** The server's own. No fault of a link reaches it. */
  readonly listen: string;
  /** The lab's, for a port between nodes. */
  readonly advertise?: string;
}

export interface LogLine {
  /** The name of the process, or of the program of a set-up command. */
  readonly process: string;
  readonly text: string;
}

export interface SystemView {
  /** The latest sample. Null: the node does not answer, does not run, or has no roles. */
  readonly role: string | null;
  /** By the name of the port. They stay the same over restarts. */
  readonly addresses: Readonly<Record<string, PortAddresses>>;
  /** The node's folder. It is deleted when the cluster ends. */
  readonly folder: string;
  /** The processes that run, by their names in the system file. */
  readonly pids: Readonly<Record<string, number>>;
  /** The last lines of its output, also of earlier lives. */
  readonly log: readonly LogLine[];
  /** Those of the whole cluster, in the order of their first cases. */
  readonly misbehaviours: readonly Misbehaviour[];
}

/** How a user logs in to the first node of a system that has a password. */
export interface SystemLogin {
  readonly node: string;
  /** A line for the shell. It reads the password from a file that only the user can read. */
  readonly command: string;
}
