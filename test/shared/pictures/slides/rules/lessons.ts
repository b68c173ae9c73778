/** Lessons that break a rule, for the tests of the rules. */
import { parse, stringify } from "yaml";
import { warningsOf } from "../../../../../shared/pictures/slides/rules/warnings.ts";
import type { Shot } from "../../../../../shared/pictures/slides/shot.ts";
import type { Deck, Figure } from "../../../../../shared/pictures/slides/types.ts";
import type { ScenarioSource } from "../../../../../shared/scenario/schema.ts";
import { textOf } from "../../../../assets/scenarios.ts";
import { lessonOf } from "../decks.ts";

/** A lesson as version 0.4.0 had it, before the rules. */
export const oldText = (name: string): string => textOf(`old/0.4.0/${name}.yaml`);

/** It keeps all rules. */
const sound: ScenarioSource = parse(`
name: Copies of a key
setting: Three replicas hold a key. A request may take 7 seconds.
predict: The copy of a write for C is lost. What does a read at C return?
choices: [The new value, No value]
right: No value
answer: The read finds nothing, because it asks only C.
cluster: { nodes: [A, B, C], n: 3, r: 1, w: 2, requestTimeout: 7s, replication: { hints: false } }
rarePaths: false
steps:
  - do: [{ rule: { do: drop, message: REPLICATE, to: C } }, { put: { node: A, key: k, value: 25 kg } }]
    caption: A takes the write.
  - after: 10ms
    do: { get: { node: C, key: k, as: read } }
    caption: A client reads.
    look: [read]
label:
  stored: { node: B, name: stored }
  read: { node: C, name: reply, op: get }
expect: [{ operations: { as: read, values: [], count: 1 } }]
proof: { look: [read], until: read }
`);

export const soundSteps = sound.steps!;

/** The deck of the sound lesson with other fields. Throws when its run does not go as it expects. */
export function deckWith(fields: Partial<ScenarioSource>): Deck {
  const { deck, source } = lessonOf(stringify({ ...sound, ...fields }, { aliasDuplicateObjects: false }));
  if (!source.holds) throw new Error("The lesson does not hold, so no rule would look at it.");
  return deck;
}

/** Without file and line, and without the advice. */
export const faultsOf = (deck: Deck): string[] =>
  warningsOf(deck).map((warning) =>
    warning.replace(/^[^ ]+ on slide \d+, /, "").replace(/: [^:]*(: \[.*)?$/, ""),
  );

export const faultsWith = (fields: Partial<ScenarioSource>): string[] => faultsOf(deckWith(fields));

/** The deck, with another figure on the slide of its answer. */
export const redrawn = (deck: Deck, figureOf: (shot: Shot) => Figure): Deck => ({
  ...deck,
  slides: deck.slides.map((slide) => {
    const { shot } = slide.panels()[0]!.origin!;
    const panel = { heading: null, isChanged: false, figure: figureOf(shot), origin: { shot } };
    return slide.kind === "answer" ? { ...slide, panels: () => [panel] } : slide;
  }),
});
