/** What somebody can choose by hand, in the live cluster and in an algorithm. The list and the timeline both offer it. */
import { create } from "zustand";
import type { NextStep } from "../../shared/pictures/story/picture/sheet.ts";
import type { Waiting } from "../../shared/pictures/story/types.ts";

export interface Offer {
  /** "deliver PREPARE A → B" */
  readonly words: string;
  /** Why it is not possible now. */
  readonly obstacle: string | null;
  /** The assumption of an algorithm that it breaks. */
  readonly breaks?: string | null;
  readonly take: () => void;
}

export const verbs = ["deliver", "drop", "duplicate"] as const;
export type Verb = (typeof verbs)[number];

export interface OfferedMessage extends Waiting, Readonly<Record<Verb, Offer>> {
  readonly from: string;
  readonly to: string;
  /** What it carries: the values of its key, or the fields of an algorithm's message. */
  readonly values?: readonly string[];
  /** The id of the client's request that it serves. */
  readonly request?: string;
  /** Why it cannot reach its receiver. */
  readonly obstacle?: string | null;
}

interface ByHand {
  /** What the user chooses, while the timeline shows an algorithm by hand. "all" is as in the scenario's `byHand`. */
  readonly choosing: "most" | "all" | null;
  /** The messages that wait in that run. */
  readonly messages: readonly OfferedMessage[];
  /** The choice at which somebody points. */
  readonly next: NextStep | null;
}

export const useByHand = create<ByHand>()(() => ({ choosing: null, messages: [], next: null }));

export const pointAtNext = (next: NextStep | null): void => useByHand.setState({ next });
