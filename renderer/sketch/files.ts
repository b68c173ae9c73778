/** Opens and saves a sketch as a text file. */
import { parseSketch } from "../../shared/pictures/sketch/parse.ts";
import { plainFileName } from "../../shared/text/session-file-name.ts";
import { textOf } from "../base/bytes.ts";
import { saveFile } from "../base/host/save.ts";
import { showToast } from "../base/toasts.ts";
import { importFiles, pickFiles } from "../transfer/import.ts";
import { type KeptSketch, setSketchText } from "./store.ts";

const endings = [".sketch", ".mmd", ".mermaid", ".md", ".txt"];
const bytesMax = 1_000_000;

/** A name for the files that are made of a sketch, without an ending. */
export function baseNameOf(text: string, file: string | null): string {
  return plainFileName(file?.replace(/\.\w+$/, "") ?? parseSketch(text).sketch.title ?? "sketch");
}

async function openFile(file: File): Promise<void> {
  const refuse = (why: string) => showToast({ level: "error", text: `${file.name} ${why}` });
  if (file.size > bytesMax) return refuse("is too large for a sketch, which can have up to 1 MB.");
  const bytes = await file.arrayBuffer().catch(() => null);
  if (bytes === null) return refuse("cannot be read. Choose the file again.");
  const text = textOf(new Uint8Array(bytes));
  if (text === null) return refuse("is not plain text. Save it as UTF-8, and open it again.");
  setSketchText(text, file.name);
}

export async function openSketch(): Promise<void> {
  for (const file of await pickFiles(endings.join())) await openFile(file);
}

const isSketch = ({ name }: File) => endings.some((ending) => name.toLowerCase().endsWith(ending));

/** Files that are not sketches are imported, as in every other place. */
export async function openDropped(files: readonly File[]): Promise<void> {
  for (const file of files.filter(isSketch)) await openFile(file);
  await importFiles(files.filter((file) => !isSketch(file)));
}

export function saveSketch({ text, file }: KeptSketch): void {
  void saveFile(new Blob([text], { type: "application/octet-stream" }), `${baseNameOf(text, file)}.sketch`);
}
