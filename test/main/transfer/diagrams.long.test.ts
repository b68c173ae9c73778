/** Mermaid, PlantUML and pdfLaTeX draw the diagrams of all lessons and samples, and of storms. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { importedMessage } from "../../../shared/trace/imported/imported.ts";
import { launchBrowser } from "../../browser.ts";
import { compared } from "../../shared/formats/export/order.ts";
import { read, unspaced } from "../../shared/formats/export/reader.ts";
import {
  type DiagramFormat,
  diagramFormats,
  exported,
  importedSamples,
  lesson,
  lessonNames,
  sample,
  type SequenceFormat,
  sequenceFormats,
  type Session,
  sessionOf,
} from "../../shared/formats/export/sessions.ts";
import { storm } from "../../shared/simulation/storm.ts";
import { TraceBuilder } from "../../shared/trace/events.ts";
import { drawMermaid, mermaidPage, run, typeset } from "./consumers.ts";

const folder = mkdtempSync(join(tmpdir(), "lightcone-diagrams-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const markup = [
  ...String.raw`end wrap:x %%{init}%% $$x$$ a;b #35; &amp; <b>x</b> \n\t \input{x} %date() !include **x** //x// __x__ --x-- ~~x~~ ""x"" [[x]] <&star> <$x> <U+41> 'x /'x'/ =x |a|b| ..x.. *x #x @enduml x\ {x} ^_~`.split(
    " ",
  ),
  "`x`",
  "- x",
  "Łódź Ærø Şişli İğ Đorđe Ţară Őű ąę ñç ß",
];

function withMarkup(): Session {
  const trace = new TraceBuilder();
  for (const [index, name] of markup.entries()) {
    trace.local("end", name);
    trace.send("end", "note", `${importedMessage}${index}`, { name });
    trace.receive("note", `${importedMessage}${index}`, { name });
  }
  return sessionOf(trace.events, markup.slice(0, 12).join(" "));
}

function withManyLanes(): Session {
  const trace = new TraceBuilder();
  for (let index = 0; index < 60; index++) {
    trace.send(`a-long-name-${index}`, `a-long-name-${index + 1}`, `${importedMessage}${index}`, {
      name: `token ${index}`,
    });
    trace.receive(`a-long-name-${index + 1}`, `${importedMessage}${index}`);
  }
  return sessionOf(trace.events);
}

function withLongSteps(): Session {
  const trace = new TraceBuilder();
  trace.local("A", "A stack trace. ".repeat(2_000));
  trace.send("A", "B", `${importedMessage}1`, { name: "W".repeat(5_000) });
  trace.receive("B", `${importedMessage}1`);
  return sessionOf(trace.events);
}

const makers: (readonly [string, () => Session])[] = [
  ...lessonNames.map((name) => [name, () => lesson(name)] as const),
  ...["ack-then-kill.yaml", "odd-keys.yaml", "write-then-read.yaml", ...importedSamples].map(
    (name) => [name.replaceAll(".", "-"), () => sample(name)] as const,
  ),
  ...[1, 2, 3].map(
    (seed) =>
      [
        `storm-${seed}`,
        () => sessionOf(storm({ seed, nodes: 2 + seed, stormMs: 1_500 * seed, buggify: true }).events),
      ] as const,
  ),
  ["markup", withMarkup],
  ["lanes", withManyLanes],
  ["long-steps", withLongSteps],
];

/** A session is not kept: all of them together are large. */
const diagrams = makers.map(([name, make]) => {
  const session = make();
  const texts = Object.fromEntries(
    diagramFormats.map((format) => [format, exported(format, session)]),
  ) as Record<DiagramFormat, string>;
  const wrong = sequenceFormats.flatMap((format) =>
    compared(format, session, texts[format])
      .wrong.slice(0, 3)
      .map((words) => `${name}, ${format}: ${words}`),
  );
  return { name, ...texts, wrong };
});

/** The lines of a diagram that its picture lacks. */
function missingIn(picture: string, format: SequenceFormat, text: string): string[] {
  const { lanes, notes, arrows } = read(format, text);
  const letters = unspaced(picture);
  return [...lanes, ...[...notes, ...arrows].flatMap(({ words }) => words.split("\n"))].filter(
    (line) => !letters.includes(unspaced(line)),
  );
}

it("no diagram shows an order that its session does not have", () => {
  expect(diagrams.flatMap(({ wrong }) => wrong)).toEqual([]);
});

it("Mermaid draws every word, and each note has room for its words", async () => {
  const browser = await launchBrowser();
  try {
    const page = await mermaidPage(browser);
    for (const { name, mermaid } of diagrams) {
      const { words, overflowing } = await drawMermaid(page, mermaid);
      expect
        .soft({ name, missing: missingIn(words, "mermaid", mermaid), overflowing })
        .toEqual({ name, missing: [], overflowing: [] });
    }
  } finally {
    await browser.close();
  }
});

it("PlantUML draws every word, and no picture reaches its limit of 4,096 pixels", () => {
  for (const { name, plantuml } of diagrams) writeFileSync(join(folder, `${name}.puml`), plantuml);
  const files = diagrams.map(({ name }) => `${name}.puml`);
  for (const type of ["-tpng", "-tsvg"]) run("plantuml", ["-charset", "UTF-8", type, ...files], folder);
  for (const { name, plantuml } of diagrams) {
    const pages = (ending: string) =>
      readdirSync(folder)
        .filter((file) => file.replace(/_\d+\./, ".") === `${name}.${ending}`)
        .map((file) => readFileSync(join(folder, file)));
    const sizes = pages("png").map((png) => Math.max(png.readUInt32BE(16), png.readUInt32BE(20)));
    expect(sizes).toHaveLength(plantuml.split("\n  newpage").length);
    const words = [
      ...pages("svg")
        .join("")
        .matchAll(/<text[^>]*>([^<]*)/g),
    ]
      .map(([, text]) => unescaped(text!))
      .join("");
    expect
      .soft({
        name,
        missing: missingIn(words, "plantuml", plantuml),
        cut: sizes.filter((size) => size >= 4_096),
      })
      .toEqual({ name, missing: [], cut: [] });
  }
});

const entities: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };
const unescaped = (xml: string): string =>
  xml.replaceAll(/&#?(\w+);/g, (_, name: string) => entities[name] ?? String.fromCodePoint(Number(name)));

it("pdfLaTeX fits every figure into the text of an article, and has all its letters", () => {
  for (const { name, tikz } of diagrams) {
    writeFileSync(join(folder, `${name}.tex`), tikz);
    expect
      .soft({ name, complaints: typeset(folder, name).match(/^(Overfull|Missing character).*/gm) })
      .toEqual({ name, complaints: null });
  }
  expect(diagrams.find(({ name }) => name === "markup")!.tikz).not.toContain("[U+");
  expect(unspaced(run("pdftotext", ["02-reply-before-question-article.pdf", "-"], folder))).toContain(
    "Lunchatnoon?",
  );
});
