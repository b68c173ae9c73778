/**
 * The retry budget: a token bucket that all requests of one client share. Retries empty it and successes refill it. So a
 * client retries freely while failures are rare, and adds almost no load once they are common.
 *
 * The rule is that of the standard retry mode of AWS's SDKs since 2026 ("AWS SDKs and Tools Reference Guide", Retry
 * behavior). Their lower cost for throttling errors does not apply, because a node's 503 is a transient error to them.
 */

/** The size of AWS's bucket. */
export const standardTokens = 500;
export const retryCost = 14;

export class RetryBudget {
  readonly size: number;
  #tokens: number;

  /** It begins full. */
  constructor(size: number) {
    this.size = this.#tokens = size;
  }

  /** Pays for one retry. False, and nothing is taken, if too few tokens are left. */
  take(): boolean {
    if (this.#tokens < retryCost) return false;
    this.#tokens -= retryCost;
    return true;
  }

  /** A request that succeeds returns the cost of its last retry only, or one token if it needed none. */
  succeeded(wasRetried: boolean): void {
    this.#tokens = Math.min(this.size, this.#tokens + (wasRetried ? retryCost : 1));
  }
}

/** The budget for a client's next request: `current`, unless the setting has changed. */
export function budgetOfSize(
  size: number | undefined,
  current: RetryBudget | undefined,
): RetryBudget | undefined {
  if (size === current?.size) return current;
  return size === undefined ? undefined : new RetryBudget(size);
}
