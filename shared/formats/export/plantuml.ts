/** A sequence diagram for PlantUML. Its PNG ends at 4,096 pixels without a word, so a long diagram has pages. */
import { escapeLine } from "../../text/escape.ts";
import { diagramOf } from "./sequence/diagram.ts";
import { type NoteStyle, type Statement, statementsOf } from "./sequence/sequence.ts";
import { cutWarning } from "../../pictures/part/left-out.ts";
import type { Source } from "./source.ts";

const rowsMax = 500;
/** In pixels, with room for other fonts. A page also has its title and the lanes' names. */
const heights = { page: 3_600, statement: 24, line: 17 };

/**
 * Signs of Creole, HTML and the preprocessor, and the dash that PlantUML would read as a hyphen. Hyphens, underscores,
 * slashes and dots are markup only when doubled.
 */
const markup = /[<>&%$\\"'*#=~[\]{}!@^–]|([-_/.])(?=\1)|^\|/g;

const escape = (text: string): string =>
  escapeLine(text).replaceAll(markup, (sign) => `<U+${sign.charCodeAt(0).toString(16).padStart(4, "0")}>`);

const colours: Readonly<Record<NoteStyle, string>> = {
  step: "",
  failure: " #FBE4E4",
  fault: " #F9D3E1",
  caption: " #D6E3FA",
  remark: " #FFFFFF",
};

const settings = [
  // A diagram with many lanes is made smaller instead of being cut off at its right edge.
  "scale max 4000 width",
  "skinparam shadowing false",
  "skinparam ParticipantPadding 50",
  "skinparam sequenceMessageAlign center",
  "skinparam ArrowColor #4A5463",
  "skinparam SequenceLifeLineBorderColor #AAB2BF",
  "skinparam ParticipantBorderColor #4A5463",
  "skinparam ParticipantBackgroundColor #E3E6ED",
  "skinparam NoteBorderColor #AAB2BF",
  "skinparam NoteBackgroundColor #F4F6F9",
];

/** PlantUML would begin and end a bar at the latest arrow of any lane, which is another moment. So it gets no bars. */
type Drawn = Extract<Statement, { kind: "note" | "arrow" }>;

function lineOfStatement(statement: Drawn): string {
  const text = statement.lines.map(escape).join("\\n");
  if (statement.kind === "arrow") {
    const { from, to, isNumbered, isLost } = statement;
    const arrow = `-${isLost ? "[#C2255C]" : ""}${isNumbered ? "-" : ""}>${isLost ? "x" : ""}`;
    return `n${from} ${arrow} n${to}${text === "" ? "" : ` : ${text}`}`;
  }
  const { first, last, look } = statement;
  return `rnote over n${first}${last === first ? "" : `, n${last}`}${colours[look]} : ${text}`;
}

function pagesOf(statements: readonly Drawn[]): Drawn[][] {
  const pages: Drawn[][] = [[]];
  let used = 0;
  for (const statement of statements) {
    const height = heights.statement + statement.lines.length * heights.line;
    if (used > 0 && used + height > heights.page) [pages[pages.length], used] = [[], 0];
    pages.at(-1)!.push(statement);
    used += height;
  }
  return pages;
}

export function* plantuml(source: Source): Generator<string> {
  const diagram = diagramOf(source, rowsMax);
  const pages = pagesOf(
    statementsOf(diagram).filter((statement): statement is Drawn => !("lane" in statement)),
  );
  const titleOf = (page: number) =>
    escape(pages.length === 1 ? diagram.title : `${diagram.title} (page ${page + 1} of ${pages.length})`);
  if (diagram.beyond > 0) source.warn(cutWarning(diagram.beyond));
  if (pages.length > 1)
    source.warn(`The diagram has ${pages.length} pages: PlantUML makes a picture of each.`);
  const lines = [
    ...settings,
    ...(titleOf(0) === "" ? [] : [`title ${titleOf(0)}`]),
    ...diagram.lanes.map(
      ({ name, lines: parts = [name] }, place) =>
        `participant "${parts.map(escape).join("\\n")}" as n${place}`,
    ),
    ...pages.flatMap((page, index) => [
      ...page.map(lineOfStatement),
      ...(index + 1 < pages.length
        ? [`== continued on page ${index + 2} ==`, `newpage ${titleOf(index + 1)}`]
        : []),
    ]),
  ];
  yield `@startuml\n${lines.map((line) => `  ${line}\n`).join("")}@enduml\n`;
}
