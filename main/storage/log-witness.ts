/**
 * Notes in node.db how far a log in files has reached, so that a start can tell whether the log has become shorter.
 *
 * A log cannot know this by itself. If its last records were zeroed, it looks like a log to which nothing more was
 * written; if all its files were removed, it looks like a new one. So node.db notes the position up to which the log is
 * durable, in the commit of the trace that follows each append. The note is written after the log was flushed: after a
 * power cut it may be behind the log, but it is never ahead of it. If a log ends before the note, and no snapshot has
 * the rest, the start treats that as damage (./recovery).
 *
 * A log inside node.db needs a witness outside of it (./reached-file), since here the log and the note would be one
 * file.
 */
import type { Position } from "../../shared/node/tables/types.ts";
import type { TransactionLog } from "./log/transaction-log.ts";
import type { NodeMeta } from "./node-meta.ts";

const reachedName = "log-reached";

/** Returns 0 when nothing was noted. */
export const readReached = (meta: NodeMeta): Position => Number(meta.get(reachedName) ?? 0);

/**
 * Call it when another kind of log takes over, whose positions may begin anew. Runs within the caller's transaction.
 */
export const forgetReached = (meta: NodeMeta) => meta.put(reachedName, "0");

export class LogWitness {
  readonly #meta: NodeMeta;
  readonly #log: TransactionLog;
  #noted: Position;

  constructor(meta: NodeMeta, log: TransactionLog) {
    this.#meta = meta;
    this.#log = log;
    this.#noted = readReached(meta);
  }

  get isBehind(): boolean {
    return this.#noted < this.#log.durable;
  }

  /** Runs within the caller's transaction, which need not be flushed. */
  note(): void {
    if (!this.isBehind) return;
    this.#noted = this.#log.durable;
    this.#meta.put(reachedName, String(this.#noted));
  }
}
