/**
 * Words of an explanation, with the claims that they make and the marks that they put into the picture.
 *
 * A mark is drawn only if its sentence stands. So a label or a note may say only what the claims of that sentence say.
 */
import type { Claim, Pattern } from "../claims/claim.ts";
import { type Claimed, words } from "../claims/sentence.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import type { ProofRole } from "../../trace/proof.ts";

export interface Mark {
  readonly event: RecordedEvent | undefined;
  /** An event keeps its first step, unless a later one is `better`. */
  readonly step?: { readonly role: ProofRole; readonly label: string; readonly holds?: string | undefined };
  readonly isBetter?: true;
  /** The cause in a few words. An event keeps its first note, and has it only if it has a step. */
  readonly note?: string;
}

export const show = (event: Mark["event"], role: ProofRole, label: string, holds?: string): Mark => ({
  event,
  step: { role, label, holds },
});
export const better = (mark: Mark): Mark => ({ ...mark, isBetter: true });
export const note = (event: Mark["event"], text: string): Mark => ({ event, note: text });

export class Told implements Claimed {
  readonly text: string;
  readonly claims: readonly Claim[];
  readonly marks: readonly Mark[];

  constructor({ text, claims }: Claimed, marks: readonly Mark[]) {
    [this.text, this.claims, this.marks] = [text, claims, marks];
  }

  /** The same words with further claims and marks. */
  with(...more: readonly (Claim | Mark | false | undefined)[]): Told {
    const given = more.filter((each) => each !== false && each !== undefined);
    const claims = [...this.claims, ...given.filter((each) => "kind" in each)];
    return new Told({ text: this.text, claims }, [
      ...this.marks,
      ...given.filter((each): each is Mark => !("kind" in each)),
    ]);
  }
}

/** A template whose parts bring their claims and marks with them. */
export const told = (texts: TemplateStringsArray, ...parts: readonly (Told | string | number)[]): Told =>
  new Told(
    words(texts, ...parts),
    parts.flatMap((part) => (part instanceof Told ? part.marks : [])),
  );

/** Sentences of which each needs those before it. A plain text claims nothing of the trace: it is advice, or the checker's. */
export type Passage = readonly (Told | string)[];

export interface Account {
  /** Without a full stop. Its marks come last, so they only fill what the sentences leave open. */
  readonly headline: Told | string;
  readonly passages: readonly Passage[];
  readonly value: string | null;
  readonly nodes: readonly string[];
}

export const is = ({ id }: RecordedEvent, pattern: Pattern): Claim => ({ kind: "is", event: id, ...pattern });

export const inOrder = (...events: readonly RecordedEvent[]): Claim => ({
  kind: "order",
  events: events.map(({ id }) => id),
});

/** A missing end is that of the recording. */
export const none = (of: Pattern, after?: RecordedEvent, before?: RecordedEvent): Claim => ({
  kind: "none",
  of,
  after: after?.id,
  before: before?.id,
});

export const atLeast = (
  least: number,
  of: Pattern,
  after?: RecordedEvent,
  before?: RecordedEvent,
): Claim => ({
  kind: "count",
  least,
  of,
  after: after?.id,
  before: before?.id,
});
