/**
 * The texts that the browser keeps over a reload: a draft of each shipped algorithm, and one copy of a user's file. A
 * text that another one replaces moves to the earlier ones.
 */
import { z } from "zod";
import { readKept, writeKept } from "../../../base/host/kept.ts";

const draftSchema = z.object({ file: z.string(), text: z.string(), isAgreed: z.boolean() });
export type Draft = z.infer<typeof draftSchema>;

const keyOf = (slot: string) => `lightcone.algorithm.1.${slot}`;
const earlierKey = "lightcone.algorithms.1";
const earlierMax = 20;

/** The drafts of this tab. They also last while the browser refuses to keep them. */
const own = new Map<string, Draft | null>();
let ownEarlier: readonly Draft[] = [];
/** The text that this tab last saw in each slot of the storage. Any other text there was typed in another tab. */
const seen = new Map<string, string | undefined>();

const stored = (slot: string) => readKept(keyOf(slot), draftSchema.nullable(), null);

export function draftIn(slot: string): Draft | null {
  if (own.has(slot)) return own.get(slot) ?? null;
  const draft = stored(slot);
  seen.set(slot, draft?.text);
  return draft;
}

/** Newest first. */
export function earlierDrafts(): Draft[] {
  const all = [...readKept(earlierKey, z.array(draftSchema), []), ...ownEarlier];
  return all.filter(({ text }, index) => all.findIndex((other) => other.text === text) === index);
}

export function keepAsEarlier({ file, text, isAgreed }: Draft): void {
  if (text.trim() === "") return;
  const others = earlierDrafts().filter((other) => other.text !== text);
  ownEarlier = [{ file, text, isAgreed }, ...others].slice(0, earlierMax);
  writeKept(earlierKey, ownEarlier, "the code");
}

/** Null empties the slot. */
export function keepDraft(slot: string, given: Draft | null): void {
  const draft = given && { file: given.file, text: given.text, isAgreed: given.isAgreed };
  const before = stored(slot);
  if (before !== null && before.text !== seen.get(slot)) keepAsEarlier(before);
  own.set(slot, draft);
  writeKept(keyOf(slot), draft, "the code");
  seen.set(slot, stored(slot)?.text);
}
