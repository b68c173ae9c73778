/**
 * The strong writes whose entry a node has overwritten. Their rows say so. Another log may still have the entry, and its
 * node may propose the write again, so a commit takes that back.
 */
import type { DetailOf } from "../../../../events/typed.ts";
import type { Table } from "../../../../trace/outline/journal.ts";
import type { Parts } from "../../../../trace/outline/kind.ts";

export interface Place {
  readonly group: number;
  readonly charter: string;
  readonly index: number;
  readonly term: number;
}

export class OverwrittenWrites {
  readonly #requests: Parts["requests"];
  /** The latest entry of each write that is not committed, by the id of its request. */
  readonly #open: Table<string, Place>;
  /** The highest commit index so far, by charter and group. */
  readonly #commits: Table<string, number>;

  constructor({ journal, requests }: Parts) {
    this.#requests = requests;
    this.#open = journal.table();
    this.#commits = journal.table();
  }

  appended({ group, charter }: Pick<Place, "group" | "charter">, detail: DetailOf<"raft-append">): void {
    const { index: first = 0, entries = [] } = detail;
    const commit = this.#commits.get(`${charter} ${group}`) ?? 0;
    for (const [offset, { request, term = 0 }] of entries.entries()) {
      const index = first + offset;
      if (request !== undefined && index > commit && term > (this.#open.get(request)?.term ?? 0))
        this.#open.set(request, { group, charter, index, term });
    }
  }

  committed({ group, charter }: Pick<Place, "group" | "charter">, detail: DetailOf<"raft-commit">): void {
    const { index = 0, requests = [] } = detail;
    const name = `${charter} ${group}`;
    if (index > (this.#commits.get(name) ?? 0)) this.#commits.set(name, index);
    for (const request of requests)
      if (this.#open.delete(request) !== undefined) this.#requests.setSequel(request, undefined);
  }

  /** A log has been cut. `isGone` tells the entries that it had, and has no more. */
  cut(isGone: (place: Place) => boolean): void {
    for (const [request, place] of this.#open.all)
      if (isGone(place)) this.#requests.setSequel(request, "overwritten");
  }

  /** A write that has failed may wait in a log for long, so its request is followed for longer. */
  failed(request: string | undefined): void {
    if (request !== undefined && this.#open.get(request) !== undefined) this.#requests.awaitSequel(request);
  }

  forgetOld(): void {
    this.#open.deleteIf((_, request) => this.#requests.withId(request) === undefined);
  }
}
