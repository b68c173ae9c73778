/** Writes a report as one HTML file. Where scripts may not run, as in some CI servers, it shows the report's text. */
import { lstatSync, readSync, writeFileSync } from "node:fs";
import { againLines, reportLines } from "../../shared/report/lines.ts";
import { reportBlock, type ReportPage } from "../../shared/report/types.ts";
import { markupOf } from "../../shared/text/escape.ts";
import { mapStrings } from "../../shared/trace/event-texts.ts";
import { withFile } from "../files/with-file.ts";
import { redactionOf } from "../sessions/redacted.ts";
import { block, headOf, openingNote, tailOf } from "./page-frame.ts";
import { viewerIn } from "./viewer.ts";

const mark = '<meta name="generator" content="Lightcone report">\n';

/** `redaction` is that of the run. A history file has none, because it holds only clients' operations. */
export function writeReportFile(
  path: string,
  original: ReportPage,
  rendererDir: string,
  redaction = redactionOf([], null),
): void {
  const again = mapStrings(original.again, (text) => redaction.text(text));
  const page = { ...redaction.prose(original), again };
  const { caveat } = page.again;
  const lines = [...reportLines(page, againLines(page.again)), ...(caveat ? [caveat] : [])].map(markupOf);
  const text = `<noscript><pre style="white-space: pre-wrap">${lines.join("\n")}</pre></noscript>`;
  const parts = [
    headOf(`${page.word}: ${page.title}`, text + openingNote("report"), mark),
    block(reportBlock, JSON.stringify(page)),
    ...tailOf(viewerIn(rendererDir, [], "report.html")),
  ];
  writeFileSync(path, parts.join(""));
}

/** Whether this is an earlier report, which may be replaced or deleted. */
export function isReportFile(path: string): boolean {
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile() !== true) return false;
  const head = Buffer.alloc(200);
  withFile(path, "r", (file) => readSync(file, head));
  return head.includes(mark);
}

/** Whether a report would take the place of something else. */
export const isTaken = (path: string): boolean =>
  lstatSync(path, { throwIfNoEntry: false }) !== undefined && !isReportFile(path);
