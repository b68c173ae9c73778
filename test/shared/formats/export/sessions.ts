/** Sessions for the tests of diagrams, and their exports. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { nativeHasher } from "../../../../main/scenario/native-hasher.ts";
import type { SessionPart } from "../../../../shared/contract/transfer.ts";
import { choosePart } from "../../../../shared/formats/export/part.ts";
import type { Source } from "../../../../shared/formats/export/source.ts";
import { tikz } from "../../../../shared/formats/export/tikz.ts";
import { writers } from "../../../../shared/formats/export/writers.ts";
import { readExecutions } from "../../../../shared/formats/import/read.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import type { TraceEvent } from "../../../../shared/events/event.ts";
import { demonstrations } from "../../../assets/scenarios.ts";
import { recorded } from "../../trace/events.ts";

export const sequenceFormats = ["mermaid", "plantuml"] as const;
export type SequenceFormat = (typeof sequenceFormats)[number];
export const diagramFormats = [...sequenceFormats, "tikz"] as const;
export type DiagramFormat = (typeof diagramFormats)[number];

export type Session = Omit<Source, "warn">;

const root = join(import.meta.dirname, "../../../..");

export const sessionOf = (events: readonly TraceEvent[], name = ""): Session => ({
  name,
  ...recorded(events),
  isWanted: () => true,
});

function simulated(file: string): Session {
  const text = readFileSync(join(root, file), "utf8");
  const scenario = parseScenario(text, file);
  const { record } = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: nativeHasher() });
  const origin = { format: 1, kind: "scenario", file, text, seed: 1, holds: true } as const;
  return { ...sessionOf(record.events, scenario.name), origin };
}

export const lessonNames = demonstrations.map((file) => file.replace(".yaml", ""));

export const lesson = (name: string): Session => simulated(`assets/scenarios/${name}.yaml`);

/** The logs and traces of test/samples, except the one that an import refuses. */
export const importedSamples = readdirSync(join(root, "test/samples")).filter(
  (file) => /\.(log|jsonl?)$/.test(file) && file !== "zipkin-js-v1.json",
);

function inTime(work: () => void): boolean {
  work();
  return true;
}

/** A scenario, a log or a trace of test/samples. */
export function sample(name: string): Session {
  const file = `test/samples/${name}`;
  if (name.endsWith(".yaml")) return simulated(file);
  const text = readFileSync(join(root, file), "utf8");
  return sessionOf(readExecutions([{ name, text }], { inTime })[0]!.events, name);
}

export async function partOf(session: Session, part: SessionPart): Promise<Session> {
  const { all } = session.eventLog;
  const pages = { last: all.length, page: (after: number, limit: number) => all.slice(after, after + limit) };
  return { ...session, ...(await choosePart(pages, part, true, async () => {})) };
}

export function exported(
  format: DiagramFormat | "shiviz",
  session: Session,
  warnings: string[] = [],
): string {
  const source = { ...session, warn: (sentence: string) => warnings.push(sentence) };
  if (format !== "tikz") return [...writers[format](source)].join("");
  return tikz(source, { style: readFileSync(join(root, "renderer/base/tokens.css"), "utf8") });
}
