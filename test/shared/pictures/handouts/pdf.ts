/** Reads a PDF with pdf.js, the reader of Firefox. */
import { extractText, getDocumentProxy, getResolvedPDFJS } from "unpdf";

export interface ReadPdf {
  /** The text of each page, with single spaces. */
  readonly pages: readonly string[];
  readonly bookmarks: readonly string[];
  /** Of the first page: its size in points, and the number of pictures on it. */
  readonly size: readonly number[];
  readonly pictures: number;
}

export async function readPdf(bytes: string | Uint8Array): Promise<ReadPdf> {
  const pdf = await getDocumentProxy(new Uint8Array(bytes as Uint8Array), {
    stopAtErrors: true,
    verbosity: 0,
  });
  const [{ text }, outline, first, { OPS }] = await Promise.all([
    extractText(pdf),
    pdf.getOutline(),
    pdf.getPage(1),
    getResolvedPDFJS(),
  ]);
  const { fnArray } = await first.getOperatorList();
  return {
    pages: text.map((page) => page.replaceAll(/\s+/g, " ")),
    bookmarks: outline.map(({ title }) => title),
    size: first.view.slice(2).map(Math.round),
    pictures: fnArray.filter((operator) => operator === OPS.paintImageXObject).length,
  };
}
