/** Finds the unique strings that a test has planted, such as SALARYMARK, in a file and in all that is packed into it. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { readPdf } from "../../shared/pictures/handouts/pdf.ts";

/** A page holds its recording, or its report, in such blocks. */
const blocks = /<script type="application\/x-lightcone-(?:session|events|report)">([^<]*)/g;

export async function unpacked(path: string): Promise<string> {
  const bytes = readFileSync(path);
  let text = bytes.toString("latin1");
  if (text.startsWith("%PDF")) text = JSON.stringify(await readPdf(bytes));
  else if (/^<!doctype html/i.test(text)) {
    const texts = Array.from(text.matchAll(blocks), ([, packed]) =>
      gunzipSync(Buffer.from(packed!, "base64")),
    );
    text = [text.replaceAll(/(?<=<script[^>]*>)[^<]*/g, ""), ...texts].join("\n");
  }
  return text;
}

export async function marksIn(path: string): Promise<string[]> {
  const text = await unpacked(path);
  // A font may spell anything in base64, and so does its licence.
  const found = text.replaceAll(/base64,[\w+/=]+|TRADEMARK/g, "").matchAll(/(?:[A-Z]{2,})MARK\d?/g);
  return [...new Set(Array.from(found, ([mark]) => mark))].sort();
}
