/** What stands around the data of a self-contained page. Its policy allows no access to any network. */
import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { blockTypes } from "../../shared/formats/html-page/blocks.ts";
import { markupOf } from "../../shared/text/escape.ts";
import { loader, type Viewer } from "./viewer.ts";

export const block = (type: string, text: string, attributes = ""): string =>
  `<script type="${type}"${attributes}>${gzipSync(text).toString("base64")}</script>\n`;

export const openingNote = (subject: string): string =>
  `<p style="padding: 40vh 2em 0; text-align: center; font-family: sans-serif">Opening the ${subject}. If this text stays, JavaScript is blocked or the file is cut short.</p>`;

/** `waiting` is the markup that is seen until the viewer runs. `mark` is a line by which the file can be known. */
export function headOf(title: string, waiting: string, mark = ""): string {
  const hash = createHash("sha256").update(loader).digest("base64");
  const policy = `default-src 'none'; script-src 'sha256-${hash}' blob:; style-src 'unsafe-inline'; font-src data:; img-src data: blob:; base-uri 'none'; form-action 'none'`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
${mark}<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${markupOf(title)} · Lightcone</title>
<div id="lab">${waiting}</div>
`;
}

export function* tailOf({ parts, licences }: Viewer): Generator<string> {
  for (const { name, text, imports } of parts)
    yield block(blockTypes.viewer, text, ` id="${name}" data-imports="${imports.join(" ")}"`);
  yield `<script>${loader}</script>\n`;
  // Line ends and tabs stay as they are.
  yield `<template id="licences">\n${licences.replaceAll(/[^\r\n\t]+/g, markupOf)}</template>\n</html>\n`;
}
