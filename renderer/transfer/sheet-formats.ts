/** The formats in which a picture is saved, with their media types. */
import type { SheetFormat } from "../../shared/pictures/handouts/files.ts";

export const sheetFormats: Readonly<Record<SheetFormat, { readonly title: string; readonly type: string }>> =
  {
    png: { title: "PNG", type: "image/png" },
    svg: { title: "SVG", type: "image/svg+xml" },
    pdf: { title: "PDF", type: "application/pdf" },
    tikz: { title: "TikZ", type: "text/x-tex" },
  };
