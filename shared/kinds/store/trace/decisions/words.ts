/** The words that the store's decisions share. */
import type { Stamp } from "../../../../clock/hybrid.ts";
import type { TimeMs } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { plural, truncated } from "../../../../text/phrases.ts";
import type { KeyWrites } from "../replicas/key-writes.ts";

const valueCharsMax = 24;
/** More versions than this are counted. */
const namedMax = 3;

export const quoted = (text: string): string => `“${truncated(text, valueCharsMax)}”`;

/** "“milk” and the deletion", or "5 versions". */
export function versionsNamed(writes: KeyWrites, dots: readonly string[], at: TimeMs): string {
  if (dots.length > namedMax) return plural(dots.length, "version");
  const names = dots.flatMap((dot) => {
    const content = writes.contentOf(dot, at);
    return content?.op === "delete" ? "the deletion" : content?.value == null ? [] : quoted(content.value);
  });
  if (names.length === dots.length) return listed(names);
  return dots.length === 1 ? "a version" : plural(dots.length, "version");
}

/** The versions for a signature. Their dots differ between two runs, but what they say does not. */
export const versionsSigned = (writes: KeyWrites, dots: readonly string[], at: TimeMs): string[] =>
  dots
    .map((dot) => writes.contentOf(dot, at))
    .map((content) => `${content?.op} ${content?.value}`)
    .sort();

/** Follows a clause that compares these timestamps. Empty unless one has a logical counter. */
export function aboutTicks(stamps: readonly (Stamp | undefined)[]): string {
  const { tick } = stamps.find((stamp) => stamp !== undefined && stamp.tick > 0) ?? {};
  return tick === undefined
    ? ""
    : `. With +${tick}, a hybrid clock orders a write after the writes that its node has seen`;
}

export const hasOrHave = ({ length }: readonly unknown[]): string => (length === 1 ? "has" : "have");
