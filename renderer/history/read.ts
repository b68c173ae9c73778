/** Reads the two files of a check: the beginning of a history, and its report. It is loaded on demand. */
import { isHistory } from "../../shared/checks/reading/read-history.ts";
import { reportBlock, type ReportPage } from "../../shared/report/types.ts";
import { decodeBeginning } from "../../shared/text/decode.ts";
import { fromBase64 } from "../base/bytes.ts";

const headBytes = 2 ** 17;

const unpacked = (packed: Blob) => packed.stream().pipeThrough(new DecompressionStream("gzip"));

/** The first bytes, unpacked. Of a damaged archive or a folder, those that can be read: the lab names the fault. */
async function headOf(file: File): Promise<Uint8Array> {
  const mark = await file
    .slice(0, 2)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  const reader = (new Uint8Array(mark).join() === "31,139" ? unpacked(file) : file.stream()).getReader();
  let head = new Blob();
  while (head.size < headBytes) {
    const piece = await reader.read().catch(() => null);
    if (piece === null || piece.done) break;
    head = new Blob([head, piece.value]);
  }
  reader.cancel().catch(() => undefined);
  return new Uint8Array(await head.slice(0, headBytes).arrayBuffer());
}

export async function firstHistory(files: readonly File[]): Promise<File | undefined> {
  for (const file of files) {
    const head = await headOf(file);
    if (isHistory(decodeBeginning(head))) return file;
  }
  return undefined;
}

/** The window draws the data of the very file that it offers to save, so the two cannot differ. */
export async function pageIn(report: Blob): Promise<ReportPage> {
  const [text, opening] = [await report.text(), `<script type="${reportBlock}">`];
  const start = text.indexOf(opening) + opening.length;
  const packed = new Blob([fromBase64(text.slice(start, text.indexOf("<", start)))]);
  return (await new Response(unpacked(packed)).json()) as ReportPage;
}
