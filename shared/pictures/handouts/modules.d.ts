/** The build turns a font file into a data: address. */
declare module "*.woff?inline" {
  const address: string;
  export default address;
}

/** The part of PDFKit that is used. Its published types would bring those of Node into shared/ and renderer/. */
declare module "pdfkit" {
  import type { Font } from "fontkit/core";

  export class PDFDocument {
    constructor(options: {
      autoFirstPage: false;
      font: null;
      displayTitle: true;
      info: Record<string, string>;
    });
    readonly outline: { addItem(title: string): void };
    addPage(options: { size: [number, number]; margin: number }): this;
    save(): this;
    restore(): this;
    scale(factor: number): this;
    opacity(share: number): this;
    lineWidth(width: number): this;
    lineCap(cap: "round" | "butt"): this;
    lineJoin(join: "round"): this;
    dash(lengths: readonly number[]): this;
    path(data: string): this;
    fill(colour: string): this;
    stroke(colour: string): this;
    fillAndStroke(fill: string, stroke: string): this;
    fillColor(colour: string): this;
    font(font: Font): this;
    fontSize(size: number): this;
    text(
      text: string,
      x: number,
      y: number,
      options: { lineBreak: false; baseline: "alphabetic"; features: [] },
    ): this;
    image(png: Uint8Array, x: number, y: number, options: { width: number; height: number }): this;
    markContent(tag: "Span", options: { actual: string }): this;
    endMarkedContent(): this;
    end(): void;
  }
}

declare module "pdfkit/output" {
  import type { PDFDocument } from "pdfkit";

  export function toBytes(document: PDFDocument): Promise<Uint8Array>;
}
