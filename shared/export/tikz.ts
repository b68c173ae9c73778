/**
 * A space-time diagram as a `tikzpicture` that needs no TikZ library. Time runs downwards, one row for each step, so
 * that labels have room beside their events and the figure fits the width of a page.
 */
import { lineOf } from "../text/escape.ts";
import { laneName } from "../trace/sketched.ts";
import { drawnOf, lanesOf, sendOf, type Source } from "./source.ts";
import { faultsText, leftOutText, messageText, noteText } from "./words.ts";

/** TeX cannot draw anything larger than 5.7 m. */
const eventsMax = 300;
const widthCmMax = 500;
const lineLengthMax = 36;
const linesMax = 4;

const commands: Readonly<Record<string, string>> = {
  "\\": "\\textbackslash{}",
  "^": "\\textasciicircum{}",
  "~": "\\textasciitilde{}",
  "<": "\\textless{}",
  ">": "\\textgreater{}",
  "|": "\\textbar{}",
};

/** pdfLaTeX stops at a character that its default fonts lack, so those are written as their numbers. */
const escape = (text: string) =>
  lineOf(text)
    .replaceAll(/[\\^~<>|{}$&#%_]/g, (sign) => commands[sign] ?? `\\${sign}`)
    .replaceAll(
      /[^ -~À-ÏÑ-Ýß-ïñ-ýµ“”…]/gu,
      (sign) => `[U+${sign.codePointAt(0)!.toString(16).toUpperCase()}]`,
    );

/** Breaks a text at spaces, and within words that are longer than a line. */
function linesOf(text: string): string[] {
  const lines = text.match(new RegExp(`\\S.{0,${lineLengthMax - 1}}(?= |$)|\\S{${lineLengthMax}}`, "gu")) ?? [
    "",
  ];
  return lines.length > linesMax ? [...lines.slice(0, linesMax - 1), `${lines[linesMax - 1]}…`] : lines;
}

const head = (
  lanes: number,
) => `% Needs \\usepackage{tikz}. x is the distance of the lanes, y the height of a row.
\\begin{tikzpicture}[x=${Math.min(3, widthCmMax / lanes).toFixed(1)}cm, y=-0.36cm, font=\\sffamily\\scriptsize,
  lane/.style={gray, -stealth},
  event/.style={circle, fill, inner sep=1.3pt},
  words/.style={align=left, inner sep=1pt, fill=white, fill opacity=0.8, text opacity=1},
  message/.style={-stealth, blue!60!black},
  lost/.style={dashed, red!70!black},
  faults/.style={right, inner sep=1.5pt, fill=orange!20}]
`;

export function* tikz(source: Source): Generator<string> {
  const all = drawnOf(source);
  const events = all.slice(0, eventsMax);
  const nodes = lanesOf(source.history).filter((node) =>
    events.some((one) => one.node === node || one.peer === node),
  );
  const arrived = new Set(events.map((event) => sendOf(source, event)?.id));
  const [marks, labels]: [string[], string[]] = [[], []];
  let [row, faults] = [0, ""];
  for (const event of events) {
    const now = faultsText(source.history, event);
    if (now !== faults) labels.push(`\\node[faults] at (-0.1,${++row}) {Faults: ${escape(now || "none")}};`);
    faults = now;
    const [x, send, name] = [nodes.indexOf(event.node), sendOf(source, event), `(e${event.id})`];
    const hasArrow = send !== undefined || arrived.has(event.id);
    const lines = linesOf(
      hasArrow ? lineOf(messageText(source.history, event)) : noteText(source.history, event),
    );
    // A label is centred on its event, so it takes rows above and below.
    const margin = send?.name === event.name ? 0 : (lines.length - 1) / 2;
    row += 1 + margin;
    if (event.type === "lost" && send !== undefined) {
      const end = x + (nodes.indexOf(event.peer ?? event.node) < x ? -0.5 : 0.5);
      marks.push(`\\draw[lost] (e${send.id}) -- (${end},${row}) node {$\\times$};`);
      continue;
    }
    marks.push(`\\node[event] ${name} at (${x},${row}) {};`);
    if (send !== undefined) marks.push(`\\draw[message] (e${send.id}) -- ${name};`);
    if (send?.name !== event.name)
      labels.push(
        `\\node[words, ${x === 0 ? "left" : "right"}=3pt] at ${name} {${lines.map(escape).join("\\\\{}")}};`,
      );
    row += margin;
  }
  const lanes = nodes.map(
    (node, x) =>
      `\\draw[lane] (${x},0) node[above, black] {${escape(laneName(source.history, node))}} -- (${x},${row + 1});`,
  );
  yield head(nodes.length);
  for (const line of [...lanes, ...marks, ...labels]) yield `  ${line}\n`;
  if (all.length > eventsMax) {
    const sentence = leftOutText(all.length - eventsMax);
    source.warn(sentence);
    yield `  % ${sentence}\n`;
  }
  yield "\\end{tikzpicture}\n";
}
