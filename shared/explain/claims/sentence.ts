/** Words with the claims that they make, and the sifting that leaves out what the trace does not bear out. */
import type { ClaimChecker } from "./checker.ts";
import type { Claim } from "./claim.ts";

/** A sentence, a part of one, or a label. */
export interface Claimed {
  readonly text: string;
  readonly claims: readonly Claim[];
  /** The sentences without which this one makes no sense. */
  readonly needs?: readonly Claimed[];
}

/** Adds claims to words. */
export const claiming = (words: string | Claimed, ...claims: readonly Claim[]): Claimed =>
  typeof words === "string" ? { text: words, claims } : { ...words, claims: [...words.claims, ...claims] };

/** Words that state no fact of the run: a general rule, or what the recording cannot show. */
export const remark = (text: string): Claimed => ({ text, claims: [] });

/** A template whose parts bring their claims with them: words`${node} sent ${message}, ${fate}.` */
export function words(
  texts: TemplateStringsArray,
  ...parts: readonly (Claimed | string | number)[]
): Claimed {
  const all = parts.map((part) => (typeof part === "object" ? part : claiming(String(part))));
  return {
    text: texts.map((text, index) => text + (all[index]?.text ?? "")).join(""),
    claims: all.flatMap(({ claims }) => claims),
  };
}

/** Words that were left out, and why their claim fails. */
export interface Refuted {
  readonly text: string;
  readonly why: string;
}

/** Keeps the sentences whose claims all hold, and whose needs are kept. `refuted` has one entry for each failed claim. */
export function sift<Each extends Claimed>(
  checker: ClaimChecker,
  sentences: readonly Each[],
): { kept: Each[]; refuted: Refuted[] } {
  const verdicts = new Map<Claimed, boolean>();
  const refuted: Refuted[] = [];
  const stands = (sentence: Claimed): boolean => {
    if (!verdicts.has(sentence)) {
      const { text, claims, needs = [] } = sentence;
      const failed = claims.flatMap((claim) => checker.refute(claim) ?? []);
      refuted.push(...failed.map((why) => ({ text, why })));
      verdicts.set(sentence, failed.length === 0 && needs.every(stands));
    }
    return verdicts.get(sentence)!;
  };
  return { kept: sentences.filter(stands), refuted };
}
