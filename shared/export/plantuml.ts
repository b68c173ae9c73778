import { lineOf } from "../text/escape.ts";
import { sequence, type SequenceSyntax } from "./sequence.ts";
import type { Source } from "./source.ts";

/** Signs of Creole, HTML and the preprocessor. Dashes, underscores, slashes and dots are markup only when doubled. */
const markup = /[<>&%$\\"'*#=~[\]{}!@^]|([-_/.])(?=\1)|^\|/g;

const syntax: SequenceSyntax = {
  charactersMax: Number.POSITIVE_INFINITY,
  stepsMax: 500,
  escape: (text) =>
    lineOf(text).replaceAll(markup, (sign) => `<U+${sign.charCodeAt(0).toString(16).padStart(4, "0")}>`),
  participant: (alias, name) => `participant "${name}" as ${alias}`,
  note: (over, text) => `note over ${over} : ${text}`,
  message: (from, to, text) => `${from} -> ${to} : ${text}`,
  arrival: (from, to, text) => `${from} --> ${to} : ${text}`,
  lost: (from, to, text) => `${from} ->x ${to} : ${text}`,
};

export function* plantuml(source: Source): Generator<string> {
  yield "@startuml\n";
  yield* sequence(source, syntax);
  yield "@enduml\n";
}
