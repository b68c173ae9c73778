/** A sequence diagram for Mermaid. It sets no theme, so it takes that of the page around it. */
import { escapeLine } from "../../text/escape.ts";
import { beginningOf, diagramOf } from "./sequence/diagram.ts";
import { type NoteStyle, type Statement, statementsOf } from "./sequence/sequence.ts";
import type { Diagram } from "./sequence/types.ts";
import { cutWarning } from "../../pictures/part/left-out.ts";
import type { Source } from "./source.ts";

/** Mermaid refuses longer diagrams in its usual setting. */
const charactersMax = 50_000;
/** No more rows than these fit into that many characters. */
const rowsMax = 2_500;

/** Notes cannot have colours of their own, but the ground behind them can. */
const grounds: Partial<Record<NoteStyle, string>> = {
  fault: "rgba(194, 37, 92, 0.22)",
  failure: "rgba(194, 37, 92, 0.22)",
  caption: "rgba(29, 79, 168, 0.18)",
};

/** These end a statement, or begin a code, a directive, a formula, a new line or a setting for line breaks. */
const escape = (text: string): string =>
  escapeLine(text).replaceAll(/[#;<>%$&`\\]|(?<=^:?(?:no)?wrap):/g, (sign) => `#${sign.charCodeAt(0)};`);

function linesOf(statement: Statement): string[] {
  if ("lane" in statement) return [`${statement.kind} n${statement.lane}`];
  const text = statement.lines.map(escape).join("<br/>") || "#32;";
  if (statement.kind === "arrow") {
    const { from, to, isNumbered, isLost } = statement;
    return [`n${from}${isNumbered ? "--" : "-"}${isLost ? "x" : ">>"}n${to}: ${text}`];
  }
  const { first, last, look } = statement;
  const note = `Note over n${first}${last === first ? "" : `,n${last}`}: ${text}`;
  return grounds[look] === undefined ? [note] : [`rect ${grounds[look]}`, `  ${note}`, "end"];
}

/** A note across lanes is only as wide as they stand apart, which is at least 200 pixels for each two. */
const lettersAcross = ({ lanes }: Diagram): number =>
  lanes.length === 1 ? Infinity : 25 * lanes.length - 20;

function textOf(diagram: Diagram): string {
  const lines = [
    ...(diagram.title === "" ? [] : [`title ${escape(diagram.title)}`]),
    ...diagram.lanes.map(
      ({ name, lines: parts = [name] }, place) =>
        `participant n${place} as ${parts.map(escape).join("<br/>")}`,
    ),
    ...statementsOf(diagram, lettersAcross(diagram)).flatMap(linesOf),
  ];
  return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join("")}`;
}

export function* mermaid(source: Source): Generator<string> {
  const whole = diagramOf(source, rowsMax);
  let [diagram, text, count] = [whole, textOf(whole), whole.rows.length];
  while (text.length > charactersMax && count > 0) {
    count = Math.min(count - 1, Math.floor((count * charactersMax) / text.length));
    diagram = beginningOf(whole, count);
    text = textOf(diagram);
  }
  if (diagram.beyond > 0) source.warn(cutWarning(diagram.beyond));
  yield text;
}
