/** "count", "at-least" and "at-most" of an expectation, and the sentences about them. */
interface Numbers {
  readonly count?: number | undefined;
  readonly "at-least"?: number | undefined;
  readonly "at-most"?: number | undefined;
}

export interface Range {
  readonly least: number;
  readonly most: number;
  /** "exactly 2", "at least 1", "2 to 5". */
  readonly text: string;
  /** The text names a share, and not a count. */
  readonly isShare?: true;
}

/** What was asked for; where nothing was said, at least `usual`. */
export function rangeOf(numbers: Numbers, usual = 1): Range {
  const { count, "at-least": atLeast, "at-most": atMost } = numbers;
  if (count !== undefined) return { least: count, most: count, text: `exactly ${count}` };
  if (atLeast === undefined && atMost === undefined) {
    return { least: usual, most: Infinity, text: `at least ${usual}` };
  }
  const least = atLeast ?? 0;
  const most = atMost ?? Infinity;
  if (atMost === undefined) return { least, most, text: `at least ${least}` };
  return { least, most, text: atLeast === undefined ? `at most ${most}` : `${least} to ${most}` };
}

/** Without the rounding, 7 % of 100 would be a little more than 7. */
export const rangeOfShare = (share: number, total: number): Range => ({
  least: Number((share * total).toFixed(6)),
  most: Infinity,
  isShare: true,
  text: share === 1 ? "all" : `at least ${Number((share * 100).toFixed(4))} % of the`,
});

const isWithin = (count: number, { least, most }: Range) => count >= least && count <= most;

/** `more`: how many further ones there may be, of which the record cannot say. */
export function verdictOn(range: Range, count: number, more = 0): "holds" | "violated" | "unknown" {
  if (more === 0) return isWithin(count, range) ? "holds" : "violated";
  if (count >= range.least && count + more <= range.most) return "holds";
  return count > range.most || count + more < range.least ? "violated" : "unknown";
}

/** One speaks of such a number as of one thing: "no put stays", "exactly 1 put stays", but "at least 2 puts stay". */
export const isSingular = ({ least, most, isShare }: Range): boolean =>
  most <= 1 || (most === Infinity && least === 1 && !isShare);

/** "no put", "exactly 1 put", "at least 2 puts". `many` where an s is not enough. */
export const amountOf = (range: Range, one: string, many = `${one}s`) =>
  `${range.most === 0 ? "no" : range.text} ${isSingular(range) ? one : many}`;
