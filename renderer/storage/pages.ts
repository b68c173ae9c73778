/** Finds the previous page and the last page of a log that can only be read forwards, without reading all of it. */
import type { RecordView } from "../../shared/contract/storage.ts";

/** The place of a record. It is unique within a file or table. */
export interface RecordPosition {
  readonly offset: number;
  readonly ordinal: number;
}

export interface Page {
  readonly records: readonly RecordView[];
  /** True when there is no record before the first one. */
  readonly isFirst: boolean;
  /** True when there is no record after the last one. */
  readonly isLast: boolean;
}

/** Returns at most `limit` records after a place, or from the beginning when there is no place. */
export type FetchRecords = (
  after: RecordPosition | null,
  limit: number,
) => Promise<{ readonly records: readonly RecordView[]; readonly next: RecordPosition | null }>;

/** The beginning and the end of the records of a segment, and their average length. */
export interface Extent {
  readonly start: number;
  readonly end: number;
  readonly perRecord: number;
}

export const pageSize = 100;
/** Records per request while the place of a page is only estimated. */
const stride = 500;

export const isBehind = (a: RecordPosition, b: RecordPosition) =>
  a.offset > b.offset || (a.offset === b.offset && a.ordinal > b.ordinal);

export async function pageAfter(
  fetch: FetchRecords,
  after: RecordPosition | null,
  size = pageSize,
): Promise<Page> {
  const { records, next } = await fetch(after, size);
  return { records, isFirst: after === null, isLast: next === null };
}

/** The place to read from so that the page begins with this record. */
export const justBefore = ({ offset, ordinal }: RecordPosition): RecordPosition => ({
  offset,
  ordinal: ordinal - 1,
});

/**
 * The last `size` records before a place, or of the whole segment when there is no place. The first attempt uses the
 * average length of a record. If it finds too few records, the next one begins twice as far back.
 */
export async function pageBefore(
  fetch: FetchRecords,
  before: RecordPosition | null,
  extent: Extent,
  size = pageSize,
): Promise<Page> {
  const end = before?.offset ?? extent.end;
  for (let back = Math.max(1, extent.perRecord) * size * 1.5; ; back *= 2) {
    const offset = Math.floor(end - back);
    const isWhole = offset <= extent.start;
    const found = await recordsUpTo(fetch, isWhole ? null : { offset, ordinal: 0 }, before);
    if (isWhole || found.length >= size) {
      const isFirst = isWhole && found.length <= size;
      return { records: found.slice(-size), isFirst, isLast: before === null };
    }
  }
}

/** All records between two places. */
async function recordsUpTo(
  fetch: FetchRecords,
  after: RecordPosition | null,
  before: RecordPosition | null,
): Promise<readonly RecordView[]> {
  const found: RecordView[] = [];
  for (let from = after; ;) {
    const { records, next } = await fetch(from, stride);
    const wanted = before === null ? records : records.filter((record) => isBehind(before, record));
    for (const record of wanted) found.push(record);
    if (next === null || wanted.length < records.length) return found;
    from = next;
  }
}

/** Adds new records to a page at the end of the log. The oldest records of the page are dropped. */
export async function withNewer(fetch: FetchRecords, page: Page, size = pageSize): Promise<Page> {
  const last = page.records.at(-1);
  const { records, next } = await fetch(last ?? null, stride);
  const all = [...page.records, ...records];
  return {
    records: all.slice(-size),
    isFirst: page.isFirst && all.length <= size,
    isLast: next === null,
  };
}
