import { lineOf } from "../text/escape.ts";
import { sequence, type SequenceSyntax } from "./sequence.ts";
import type { Source } from "./source.ts";

const syntax: SequenceSyntax = {
  // Mermaid refuses longer diagrams in its usual setting.
  charactersMax: 50_000,
  stepsMax: Number.POSITIVE_INFINITY,
  // These end a statement, or begin a code, a directive, a formula or a new line.
  escape: (text) => lineOf(text).replaceAll(/[#;<>%$&`\\]/g, (sign) => `#${sign.charCodeAt(0)};`),
  participant: (alias, name) => `participant ${alias} as ${name}`,
  note: (over, text) => `Note over ${over}: ${text}`,
  message: (from, to, text) => `${from}->>${to}: ${text}`,
  arrival: (from, to, text) => `${from}-->>${to}: ${text}`,
  lost: (from, to, text) => `${from}-x${to}: ${text}`,
};

export function* mermaid(source: Source): Generator<string> {
  yield "sequenceDiagram\n";
  yield* sequence(source, syntax);
}
