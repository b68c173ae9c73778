/**
 * The state that every kind of log has besides its transactions: whether it is open, and under which versions each
 * transaction was written. It is in one place so that all kinds behave alike.
 */
import type { Position, SchemaVersions } from "../../../shared/node/tables/types.ts";
import { remedyFor } from "../refused-access.ts";
import { LogError } from "./transaction-log.ts";

/** Open, closed, or failed. After a failed write or flush the log never accepts anything again. */
export class LogStatus {
  readonly #name: string;
  #state: "open" | "closed" | "failed" = "open";

  /** `name` is how messages call the log. */
  constructor(name: string) {
    this.#name = name;
  }

  assertOpen(): void {
    if (this.#state === "open") return;
    throw new LogError(
      "closed",
      this.#state === "failed"
        ? `${this.#name} is closed because a write or flush failed; restart the node.`
        : `${this.#name} is already closed.`,
    );
  }

  /** Returns true the first time. */
  close(): boolean {
    const wasOpen = this.#state === "open";
    if (wasOpen) this.#state = "closed";
    return wasOpen;
  }

  /** Runs `write`. If it throws, the log has failed and accepts nothing more. */
  guard<Result>(write: () => Result): Result {
    this.assertOpen();
    try {
      return write();
    } catch (error) {
      if (error instanceof LogError && error.kind === "invalid") throw error;
      this.#state = "failed";
      throw new LogError(
        "io",
        `${this.#name} could not be written (${String(error)}); nothing more is acknowledged. ${remedyFor(error)}`,
        [],
        error,
      );
    }
  }

  /** Failing to delete old entries is harmless, so the log stays open. */
  notDropped(error: unknown): LogError {
    return new LogError(
      "io",
      `Old entries of ${this.#name.replace(/^The/, "the")} could not be deleted (${String(error)}). The log keeps working; deletion will be retried.`,
      [],
      error,
    );
  }
}

/** The versions of modules, and from which position on each applies. */
export class VersionHistory {
  /** In order of position. Of several changes at one position, the last one applies. */
  readonly #changes: { readonly after: Position; readonly versions: SchemaVersions | null }[] = [];

  /** Applies to everything after this position. */
  add(after: Position, versions: SchemaVersions | null): void {
    while ((this.#changes.at(-1)?.after ?? -1) >= after) this.#changes.pop();
    this.#changes.push({ after, versions });
  }

  /** The versions under which the transaction at this position was written. */
  of(position: Position): SchemaVersions | null {
    for (let i = this.#changes.length - 1; i >= 0; i--) {
      const change = this.#changes[i]!;
      if (change.after < position) return change.versions;
    }
    return null;
  }

  get current(): SchemaVersions | null {
    return this.#changes.at(-1)?.versions ?? null;
  }
}

export function sameVersions(a: SchemaVersions | null, b: SchemaVersions | null): boolean {
  if (a === null || b === null) return a === b;
  const names = Object.keys(a);
  return names.length === Object.keys(b).length && names.every((name) => a[name] === b[name]);
}

/** The error for a reader that asks for transactions that were already dropped. */
export function compacted(after: Position, first: Position): LogError {
  return new LogError(
    "compacted",
    `The log begins at transaction ${first}, but the transactions after ${after} were requested; take a newer snapshot first.`,
  );
}
