/** Small pieces of English sentences. */

/** "1 key", "3 keys". */
export const plural = (count: number, one: string, many = `${one}s`): string =>
  `${count} ${count === 1 ? one : many}`;

/** A whole number with its thousands set apart: "12,500". */
export const withCommas = (count: number): string => String(count).replaceAll(/\B(?=(\d{3})+$)/g, ",");

/** As `plural`, for numbers that may be large: "12,500 steps". */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${withCommas(count)} ${count === 1 ? one : many}`;

/** A count before and after shrinking: "8 → 1 fault". */
export const shrunkCount = ([before, after]: readonly [number, number], one: string): string =>
  `${before} → ${plural(after, one)}`;

export const percent = (share: number): string =>
  share > 0 && share < 0.005 ? "< 1 %" : `${Math.round(share * 100)} %`;

export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const asSentence = (clause: string): string => `${capitalised(clause)}.`;

/** The message of any thrown value. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** The first `lengthMax` characters, and an ellipsis if there were more. */
export const truncated = (text: string, lengthMax: number): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax).toWellFormed()}…` : text;

/** "1st", "12th". */
export function ordinal(place: number): string {
  const isTeen = Math.floor(place / 10) % 10 === 1;
  return `${place}${(isTeen ? undefined : ["th", "st", "nd", "rd"][place % 10]) ?? "th"}`;
}

/** Opens the sentence about a node's error reply. A row that names the node already leaves it out. */
export const errorReplyOpening = "The node answered with ";
