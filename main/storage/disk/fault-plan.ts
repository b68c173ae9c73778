/**
 * Decides which operations of a disk fail, and how.
 *
 * Operations are counted in three kinds, so that "the 7th write from now" has a clear meaning: "write" changes bytes or
 * makes a name, "sync" flushes, and "rename" moves or removes a name.
 *
 * A slow disk delays only flushes, as in the simulator. A write goes to the operating system's cache, however slow the
 * device is. Delaying it too would charge a node for the trace that its lab makes it write in every turn.
 */
import { isDeepStrictEqual } from "node:util";
import type { LastingDiskFault, LiveDiskFault } from "../../../shared/contract/storage.ts";
import { ordinal } from "../../../shared/text/phrases.ts";
import { diskError } from "./disk-error.ts";

export type DiskOperation = "write" | "sync" | "rename";

type Failure = Extract<LastingDiskFault, { readonly kind: "fail" }>;

/** A fault in force. `left` counts the operations until it strikes; 1 is the next one. */
interface Armed {
  readonly fault: LastingDiskFault;
  left: number;
}

const operationLabels = { write: "write", sync: "flush", rename: "rename or removal" } as const;
const never = new Int32Array(new SharedArrayBuffer(4));

export class FaultPlan {
  readonly counts: Record<DiskOperation, number> = { write: 0, sync: 0, rename: 0 };
  isCut = false;
  /** Oldest first. */
  #armed: Armed[] = [];
  #slowMs = 0;
  #hasFailures = false;

  get isFull(): boolean {
    return this.#armed.some(({ fault }) => fault.kind === "full");
  }

  /** By how much each flush is delayed. */
  get slowMs(): number {
    return this.#slowMs;
  }

  arm(fault: Exclude<LiveDiskFault, { kind: "power-cut" }>): void {
    if (fault.kind !== "heal") this.#armed.push({ fault, left: fault.kind === "fail" ? fault.nth : 1 });
    else if (fault.only === undefined) this.#armed = [];
    else {
      const healed = this.#armed.findLastIndex((armed) => isDeepStrictEqual(armed.fault, fault.only));
      if (healed !== -1) this.#armed.splice(healed, 1);
    }
    this.#changed();
  }

  describe(): string[] {
    const lines = this.#armed.flatMap(({ fault, left }) =>
      fault.kind === "fail" ? [sentence(fault, left)] : [],
    );
    if (this.isFull) lines.push("The disk is full.");
    if (this.#slowMs > 0) lines.push(`Each flush takes ${this.#slowMs} ms longer.`);
    if (this.isCut) lines.push("The power is gone.");
    return lines;
  }

  /** When several faults slow the disk down, the newest one decides. */
  #changed(): void {
    const slow = this.#armed.findLast(({ fault }) => fault.kind === "slow")?.fault;
    this.#slowMs = slow?.kind === "slow" ? slow.ms : 0;
    this.#hasFailures = this.#armed.some(({ fault }) => fault.kind === "fail");
  }

  /** Like `count`, but a slow flush blocks the thread first. */
  next(operation: DiskOperation, path: string): Error | null {
    if (this.#slowMs > 0 && operation === "sync" && !this.isCut) Atomics.wait(never, 0, 0, this.#slowMs);
    return this.count(operation, path);
  }

  /** Counts the operation. Returns the error with which it must fail, or null. */
  count(operation: DiskOperation, path: string): Error | null {
    this.assertPower(path);
    this.counts[operation] += 1;
    if (!this.#hasFailures) return null;
    let isHit = false;
    for (const armed of this.#armed) {
      const { fault } = armed;
      if (fault.kind !== "fail" || fault.operation !== operation) continue;
      if (armed.left > 1) armed.left -= 1;
      else if (fault.lasts === "always") isHit = true;
      else [isHit, armed.left] = [true, 0];
    }
    if (isHit) {
      this.#armed = this.#armed.filter(({ left }) => left > 0);
      this.#changed();
    }
    return isHit ? diskError("EIO", operation, path) : null;
  }

  strike(operation: DiskOperation, path: string): void {
    const error = this.next(operation, path);
    if (error !== null) throw error;
  }

  assertPower(path: string): void {
    if (this.isCut) throw diskError("EIO", "power cut", path);
  }
}

function sentence({ operation, lasts }: Failure, left: number): string {
  const what = operationLabels[operation];
  if (lasts === "once")
    return left === 1 ? `The next ${what} fails.` : `The ${ordinal(left)} ${what} from now fails.`;
  return left === 1
    ? `Every ${what} fails.`
    : `The ${ordinal(left)} ${what} from now fails, and all after it.`;
}
