/**
 * Retries a store's operation when it failed for a reason that may pass, such as a full disk or a busy database.
 *
 * Order is kept: while one call waits for its next try, later ones wait behind it. Otherwise a delayed save could put
 * an older clock over a newer one. The longest wait doubles with each try, and the wait itself is drawn at random below
 * it, so that many nodes on one disk do not all come back at once (Brooker 2015, "Exponential Backoff and Jitter").
 *
 * A durable log must never retry. A second flush of the same file reports success for pages that the kernel dropped
 * after the first one failed. A clock store that replaces the whole file is different: every try writes all bytes to a
 * new file, a successful flush has flushed exactly those, and the old clock stays until the rename. SQLite appends to a
 * log of its own, so an error of its disk (SQLITE_IOERR) is never retried here.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { Queue } from "./queue.ts";
import { closedError, type VectorClockStore, VectorClockStoreError } from "./vector-clock-store.ts";
import { around } from "./wrapper.ts";

export interface RetryOptions {
  /** Number of tries in total, the first one included. */
  readonly attempts?: number;
  readonly firstWaitMs?: number;
  readonly longestWaitMs?: number;
  /** Returns a number from 0 to 1. */
  readonly random?: () => number;
  /** Resolves after this many milliseconds; rejects when the signal aborts. */
  readonly wait?: (ms: number, signal: AbortSignal) => Promise<unknown>;
}

export function retrying(store: VectorClockStore, options: RetryOptions = {}): VectorClockStore {
  const { attempts = 5, firstWaitMs = 10, longestWaitMs = 1_000, random = Math.random } = options;
  const { wait = (ms: number, signal: AbortSignal) => sleep(ms, undefined, { signal }) } = options;
  const closing = new AbortController();
  const queue = new Queue();

  async function pause(ms: number): Promise<void> {
    try {
      await wait(ms, closing.signal);
    } catch (error) {
      if (!closing.signal.aborted) throw error;
    }
    if (closing.signal.aborted) throw closedError();
  }

  async function again<Result>(action: () => Result | Promise<Result>, failure: unknown): Promise<Result> {
    let last = failure;
    for (let tried = 1; tried < attempts; tried++) {
      const most = Math.min(longestWaitMs, firstWaitMs * 2 ** (tried - 1));
      await pause(random() * most);
      try {
        return await action();
      } catch (error) {
        if (!mayPass(error)) throw error;
        last = error;
      }
    }
    throw givenUp(last as VectorClockStoreError, attempts);
  }

  async function recovering<Result>(
    firstTry: () => Result | Promise<Result>,
    action: () => Result | Promise<Result>,
  ): Promise<Result> {
    try {
      return await firstTry();
    } catch (error) {
      if (!mayPass(error)) throw error;
      return again(action, error);
    }
  }

  const wrapped = around(store, (_, action) => {
    if (queue.isBusy) return queue.add(() => recovering(action, action));
    try {
      const answer = action();
      return answer instanceof Promise ? queue.add(() => recovering(() => answer, action)) : answer;
    } catch (error) {
      if (!mayPass(error)) throw error;
      return queue.add(() => again(action, error));
    }
  });
  const close = () => {
    closing.abort();
    return queue.isBusy ? queue.add(async () => store.close()) : store.close();
  };
  return { ...wrapped, close };
}

function mayPass(error: unknown): boolean {
  if (!(error instanceof VectorClockStoreError) || error.kind !== "io") return false;
  const code = (error.cause as { code?: unknown } | undefined)?.code;
  return typeof code !== "string" || !code.startsWith("SQLITE_IOERR");
}

const givenUp = (error: VectorClockStoreError, attempts: number) =>
  new VectorClockStoreError("io", `${error.message} (tried ${attempts} times)`, error);
