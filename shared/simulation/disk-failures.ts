/** Operations of a simulated disk that fail on purpose: the nth from now, either once or always from then on. */

export interface DiskFailure {
  /** Simulated disks do not rename files, so "rename" has no effect. */
  readonly operation: "write" | "sync" | "rename";
  /** Counted from now: 1 is the next operation. */
  readonly nth: number;
  readonly lasts: "once" | "always";
}

export class Failures {
  #planned: { readonly failure: DiskFailure; left: number }[] = [];
  readonly #failed = new Set<string>();

  add(failure: DiskFailure): void {
    this.#planned.push({ failure, left: failure.nth });
  }

  remove(failure: DiskFailure): void {
    this.#planned = this.#planned.filter((each) => each.failure !== failure);
  }

  /** Must be called for each operation. Returns null when it succeeds, otherwise the reason for the failure. */
  next(operation: "write" | "sync"): string | null {
    if (this.#planned.length === 0) return null;
    let hasFailed = false;
    for (const each of this.#planned) {
      if (each.failure.operation !== operation) continue;
      each.left -= 1;
      hasFailed ||= each.left === 0 || (each.left < 0 && each.failure.lasts === "always");
    }
    if (!hasFailed) return null;
    this.#failed.add(operation);
    return operation === "sync" ? "a flush failed" : "a write failed";
  }

  hasFailed(operation: "write" | "sync"): boolean {
    return this.#failed.has(operation);
  }

  clear(): void {
    this.#planned = [];
    this.#failed.clear();
  }
}
