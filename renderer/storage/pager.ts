/** Chooses the visible part of a node's log: a page of one segment, or the growing end. */
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { isTable, usedBytes } from "./geometry.ts";
import {
  type Extent,
  type FetchRecords,
  justBefore,
  type Page,
  pageAfter,
  pageBefore,
  pageSize,
  type RecordPosition,
  withNewer,
} from "./pages.ts";

export interface Shown {
  readonly file: string | null;
  readonly page: Page;
  /** True when the page stays at the end while the log grows. */
  readonly follows: boolean;
  /** Why the records could not be read; null when they were read. */
  readonly error: string | null;
}

const nothing: Page = { records: [], isFirst: true, isLast: true };
export const firstShown: Shown = { file: null, page: nothing, follows: true, error: null };

type Segment = NodeStorage["log"]["segments"][number];

/** Reads pages of records. Only the newest request counts, and answers to older requests are dropped. */
export class RecordPager {
  #shown = firstShown;
  #view: NodeStorage | null = null;
  /** The storage view for which the present page was requested. */
  #seen: NodeStorage | null = null;
  #wish = 0;
  #isBusy = false;
  /** Whether the page that is being read will follow the end. */
  #willFollow = true;
  readonly #fetchFrom: (file: string) => FetchRecords;
  readonly #changed: (shown: Shown) => void;

  constructor(fetchFrom: (file: string) => FetchRecords, changed: (shown: Shown) => void) {
    this.#fetchFrom = fetchFrom;
    this.#changed = changed;
  }

  /** Must be called with each new view of the node's storage. While an answer is pending, it requests nothing. */
  async look(view: NodeStorage): Promise<void> {
    this.#view = view;
    if (this.#isBusy) return undefined;
    const before = this.#seen;
    this.#seen = view;
    if (before === null || this.#shown.file === null || !this.#isThere(this.#shown.file)) return this.toEnd();
    if (!isSameFiles(before, view)) return this.reload();
    if (isSameLength(before, view)) return undefined;
    const { follows, page } = this.#shown;
    // A page that stays still takes new records while it has room.
    if (!follows) return page.isLast && page.records.length < pageSize ? this.reload() : undefined;
    if (view.log.last - before.log.last > pageSize) return this.toEnd();
    if (this.#segments.at(-1)?.file !== this.#shown.file) return this.toEnd();
    return this.#show(this.#shown.file, true, (fetch) => withNewer(fetch, this.#shown.page));
  }

  async toEnd(): Promise<void> {
    const segment = this.#segments.at(-1);
    if (segment === undefined) this.#set(firstShown);
    else await this.#show(segment.file, true, (fetch) => pageBefore(fetch, null, this.#extentOf(segment)));
  }

  async toStart(): Promise<void> {
    const [segment] = this.#segments;
    if (segment !== undefined) await this.#show(segment.file, false, (fetch) => pageAfter(fetch, null));
  }

  /** Shows the records from an offset in a file, or from a position in a table. */
  async at(file: string, offset: number): Promise<void> {
    const before = { offset: offset - 1, ordinal: Number.MAX_SAFE_INTEGER };
    const segment = this.#segments.find((candidate) => candidate.file === file);
    if (segment === undefined) return;
    await this.#show(file, false, async (fetch) => {
      const page = await pageAfter(fetch, before);
      return page.records.length > 0 ? page : pageBefore(fetch, null, this.#extentOf(segment));
    });
  }

  /** Shows a record with those before and after it. */
  async around(place: RecordPosition & { readonly file: string }): Promise<void> {
    const segment = this.#segments.find(({ file }) => file === place.file);
    await this.#show(place.file, false, async (fetch) => {
      const after = await pageAfter(fetch, justBefore(place), pageSize / 2);
      if (segment === undefined) return after;
      const before = await pageBefore(fetch, place, this.#extentOf(segment), pageSize / 2);
      return { ...after, records: [...before.records, ...after.records], isFirst: before.isFirst };
    });
  }

  async older(): Promise<void> {
    const { file, page } = this.#shown;
    const [head] = page.records;
    const index = this.#segments.findIndex((segment) => segment.file === file);
    const [before, segment] = [this.#segments[index - 1], this.#segments[index]];
    if (segment !== undefined && head !== undefined && !page.isFirst)
      await this.#show(segment.file, false, (fetch) => pageBefore(fetch, head, this.#extentOf(segment)));
    else if (before !== undefined)
      await this.#show(before.file, false, (fetch) => pageBefore(fetch, null, this.#extentOf(before)));
  }

  async newer(): Promise<void> {
    const { file, page } = this.#shown;
    const index = this.#segments.findIndex((segment) => segment.file === file);
    const after = this.#segments[index + 1];
    const last = page.records.at(-1);
    if (file !== null && last !== undefined && !isAtEnd(this.#shown, this.#view))
      await this.#show(file, false, async (fetch) => {
        const next = await pageAfter(fetch, last);
        return next.records.length > 0 ? next : { ...page, isLast: true };
      });
    else if (after !== undefined) await this.#show(after.file, false, (fetch) => pageAfter(fetch, null));
  }

  /** Reads the same page again. */
  async reload(): Promise<void> {
    const { file, page, follows } = this.#shown;
    const [head] = page.records;
    if (follows || file === null || head === undefined) await this.toEnd();
    else await this.#show(file, false, (fetch) => pageAfter(fetch, page.isFirst ? null : justBefore(head)));
  }

  /** Stops following the end, so that the present page stays. */
  stay(): void {
    this.#willFollow = false;
    if (this.#shown.follows) this.#set({ ...this.#shown, follows: false });
  }

  get #segments(): readonly Segment[] {
    return this.#view?.log.segments ?? [];
  }

  #isThere(file: string): boolean {
    return this.#segments.some((segment) => segment.file === file);
  }

  #extentOf(segment: Segment): Extent {
    const { first: start, last, bytes, records } = segment;
    const view = this.#view;
    const used = view === null ? bytes : usedBytes(view, segment);
    const [from, end] = view !== null && isTable(view) ? [start, last + 1] : [0, used];
    // A running node does not count the records that it has not read, but each transaction has one at least.
    return { start: from, end, perRecord: (end - from) / Math.max(1, records, last - start + 1) };
  }

  async #show(file: string, follows: boolean, read: (fetch: FetchRecords) => Promise<Page>): Promise<void> {
    const wish = ++this.#wish;
    this.#isBusy = true;
    this.#willFollow = follows;
    try {
      const page = await read(this.#fetchFrom(file));
      if (wish === this.#wish) this.#set({ file, page, follows: this.#willFollow, error: null });
    } catch (error) {
      const sentence = messageOf(error);
      if (wish === this.#wish) this.#set({ ...this.#shown, error: sentence });
    }
    if (wish !== this.#wish) return;
    this.#isBusy = false;
    if (this.#view !== null && this.#view !== this.#seen) await this.look(this.#view);
  }

  #set(shown: Shown): void {
    this.#shown = shown;
    this.#changed(shown);
  }
}

/** Whether the page reaches the end of the log. Its file may have grown since the page was read. */
function isAtEnd({ page, file }: Shown, view: NodeStorage | null): boolean {
  const segment = view?.log.segments.find((each) => each.file === file);
  return page.isLast && (page.records.at(-1)?.position ?? 0) >= (segment?.last ?? 0);
}

export const hasOlder = ({ page, file }: Shown, { log }: NodeStorage) =>
  !page.isFirst || log.segments[0]?.file !== file;

export const hasNewer = (shown: Shown, view: NodeStorage) =>
  !isAtEnd(shown, view) || view.log.segments.at(-1)?.file !== shown.file;

const isSameFiles = (a: NodeStorage, b: NodeStorage) =>
  a.source === b.source &&
  a.lastStart?.position === b.lastStart?.position &&
  a.log.last <= b.log.last &&
  a.log.first === b.log.first &&
  JSON.stringify(a.log.damage) === JSON.stringify(b.log.damage);

const isSameLength = (a: NodeStorage, b: NodeStorage) =>
  a.log.last === b.log.last && a.log.bytes === b.log.bytes;
