/** Writes and reads the one HTML file that holds viewer and session. Its policy allows no access to any network. */
import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { parseAnnotations } from "../../shared/contract/annotations.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { parseSource } from "../../shared/contract/source.ts";
import type { PageView } from "../../shared/contract/transfer.ts";
import { ownDrafts } from "../../shared/import/events.ts";
import { type InputFile, type Place, type Problems, refusal } from "../../shared/import/problems.ts";
import { executionOf } from "../../shared/import/read.ts";
import {
  aboutSchema,
  blockEvents,
  blockTypes,
  type PageAbout,
  pageVersion,
} from "../../shared/page/blocks.ts";
import { type Columns, fromColumns, toColumns } from "../../shared/page/columns.ts";
import { markupOf } from "../../shared/text/escape.ts";
import type { Recording } from "./recording.ts";
import { loader, viewerIn } from "./viewer.ts";

/** A page holds all of its events in memory. */
export const pageEventsMax = 1_000_000;
/** The size of all blocks together, unpacked. */
const unpackedBytesMax = 2 ** 28;

const block = (type: string, value: unknown) =>
  `<script type="${type}">${gzipSync(JSON.stringify(value)).toString("base64")}</script>\n`;

export function* pageOf(
  { meta, events, annotations, source }: Recording,
  view: PageView,
  rendererDir: string,
): Generator<string> {
  if (events.length > pageEventsMax)
    throw new LabError(
      "bad_input",
      `A page holds up to ${pageEventsMax} events, and these are ${events.length}: choose a part.`,
    );
  const { licences, ...viewer } = viewerIn(rendererDir);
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
<title>${markupOf(meta.name)} · Lightcone</title>
<div id="lab"><p style="padding: 40vh 2em 0; text-align: center; font-family: sans-serif">Opening the session. If this text stays, JavaScript is blocked or the file is cut short.</p></div>
`;
  yield block(blockTypes.about, about);
  for (let from = 0; from < events.length; from += blockEvents)
    yield block(blockTypes.events, toColumns(events.slice(from, from + blockEvents)));
  yield block(blockTypes.viewer, viewer);
  yield `<script>${loader}</script>\n`;
  yield `<template id="licences">\n${licences.split(/\r?\n/).map(markupOf).join("\n")}</template>\n</html>\n`;
}

export const isPage = ({ text }: InputFile): boolean =>
  /^\s*<(!doctype html|html|!--)/i.test(text.slice(0, 200));

/** Reads only the data of a page, and runs none of its scripts. Of a damaged page, the beginning is kept. */
export function readPage(file: InputFile): Recording {
  let room = unpackedBytesMax;
  const blocksOf = (type: string) =>
    file.text.matchAll(new RegExp(`<script type="${type}">([^<]*)`, "g")).map(({ 1: packed, index }) => ({
      place: { file, offset: index },
      /** Returns undefined when the block is damaged or too large. */
      read<Value>(convert: (json: unknown) => Value): Value | undefined {
        try {
          const bytes = gunzipSync(Buffer.from(packed!, "base64"), { maxOutputLength: room });
          room -= bytes.length;
          return convert(JSON.parse(bytes.toString()));
        } catch {
          return undefined;
        }
      },
    }));

  const [first] = blocksOf(blockTypes.about);
  if (first === undefined)
    throw new LabError("bad_input", `${file.name} is not a page that Lightcone exported.`);
  const version = first.read((json) => (json as PageAbout).version) ?? pageVersion;
  if (version > pageVersion)
    throw new LabError(
      "newer_version",
      `${file.name} was exported by a newer Lightcone (format ${version}, this one reads ${pageVersion}): import it with that one, or open it in a browser.`,
    );
  const about = first.read((json) => aboutSchema.parse(json));
  if (about === undefined) throw refusal(first.place, "the description of the session is damaged");
  const { name, createdAt, recordedBy, events: promised } = about;

  function* values(problems: Problems): Generator<readonly [unknown, Place]> {
    let count = 0;
    for (const each of blocksOf(blockTypes.events)) {
      const events = each.read((json) =>
        count + (json as Columns).kind.length > pageEventsMax
          ? undefined
          : fromColumns(json as Columns, count + 1),
      );
      if (events === undefined)
        return problems.add(
          each.place,
          "the events from here on are damaged or too large, and were left out",
        );
      for (const event of events) yield [event, each.place];
      count += events.length;
    }
    if (count < promised) problems.add({ file, offset: file.text.length }, "the page is cut short");
  }
  const { events, notes } = executionOf("", (problems) => ownDrafts(values(problems), problems));
  if (events.length === 0) throw new LabError("bad_input", notes[0] ?? `${file.name} has no events.`);
  const note = [about.note ?? [], notes].flat().join(" ");
  return {
    meta: { name, createdAt, recordedBy, ...(note !== "" && { note }) },
    events,
    annotations: parseAnnotations(about.annotations),
    source: events.length === promised ? parseSource(about.source) : null,
  };
}
