/** Writes and reads the one HTML file that holds viewer and session. Its policy allows no access to any network. */
import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { LabError } from "../../shared/contract/errors.ts";
import type { Source } from "../../shared/contract/source.ts";
import type { PageView } from "../../shared/contract/transfer.ts";
import { readPage, unpackedBytesMax } from "../../shared/formats/import/page.ts";
import type { InputFile } from "../../shared/formats/import/problems.ts";
import { MemoryBudget } from "../../shared/formats/import/room.ts";
import {
  blockEvents,
  blockTypes,
  type PageAbout,
  pageEventsMax,
  pageVersion,
} from "../../shared/formats/html-page/blocks.ts";
import { toColumns } from "../../shared/formats/html-page/columns.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import { isOnlyReal } from "../../shared/scenario/only-real.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { parseScenario, ScenarioError } from "../../shared/scenario/parse.ts";
import { markupOf } from "../../shared/text/escape.ts";
import { loader, viewerIn } from "./viewer.ts";

const block = (type: string, text: string, attributes = "") =>
  `<script type="${type}"${attributes}>${gzipSync(text).toString("base64")}</script>\n`;

/** Only a session with a source needs the code of decks, and only a lesson with simulated changes needs the simulator. */
function lazyModulesFor(source: Source | null, scenario: Scenario | null): string[] {
  if (source === null) return [];
  const isSimulated = scenario?.changes !== undefined && !isOnlyReal(scenario.cluster);
  return ["slides/decks.ts", ...(isSimulated ? ["../shared/pictures/slides/changes.ts"] : [])];
}

function scenarioOf(source: Source | null): Scenario | null {
  try {
    return source?.kind === "scenario" ? parseScenario(source.text, source.file) : null;
  } catch (error) {
    // The page will show this mistake.
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

export function* pageOf(
  { meta, events, annotations, source = null }: WholeSession,
  view: PageView,
  rendererDir: string,
): Generator<string> {
  if (events.length > pageEventsMax)
    throw new LabError(
      "bad_input",
      `A page holds up to ${pageEventsMax} events, and these are ${events.length}: choose a part.`,
    );
  const scenario = scenarioOf(source);
  // The name of a lesson may give its answer away.
  const title = scenario?.summary ?? meta.name;
  const { licences, parts } = viewerIn(rendererDir, lazyModulesFor(source, scenario));
  const hash = createHash("sha256").update(loader).digest("base64");
  const policy = `default-src 'none'; script-src 'sha256-${hash}' blob:; style-src 'unsafe-inline'; font-src data:; img-src data: blob:; base-uri 'none'; form-action 'none'`;
  const about: PageAbout = {
    ...meta,
    version: pageVersion,
    events: events.length,
    annotations: JSON.stringify(annotations),
    ...(source && { source: JSON.stringify(source) }),
    view,
  };
  yield `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${markupOf(title)} · Lightcone</title>
<div id="lab"><p style="padding: 40vh 2em 0; text-align: center; font-family: sans-serif">Opening the session. If this text stays, JavaScript is blocked or the file is cut short.</p></div>
`;
  yield block(blockTypes.about, JSON.stringify(about));
  for (let from = 0; from < events.length; from += blockEvents)
    yield block(blockTypes.events, JSON.stringify(toColumns(events.slice(from, from + blockEvents))));
  for (const { name, text, imports } of parts)
    yield block(blockTypes.viewer, text, ` id="${name}" data-imports="${imports.join(" ")}"`);
  yield `<script>${loader}</script>\n`;
  yield `<template id="licences">\n${licences.split(/\r?\n/).map(markupOf).join("\n")}</template>\n</html>\n`;
}

export function readPageFile(file: InputFile, room = new MemoryBudget()): WholeSession {
  let left = unpackedBytesMax;
  const unpack = (packed: string) => {
    // A block is mostly numbers and short texts, which take less memory than the worst of values.
    const maxOutputLength = Math.min(left, 4 * room.valueCharsMax);
    const bytes = gunzipSync(Buffer.from(packed, "base64"), { maxOutputLength });
    left -= bytes.length;
    return bytes.toString();
  };
  return readPage(file, unpack, room);
}
