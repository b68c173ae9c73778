/** Makes the PNG of a sheet. One that has a size on paper says so, and other programs place it in that size. */
import type { Press } from "./press.ts";
import type { Sheet } from "./sheet.ts";

/** Pixels of a PNG for each one of a slide. */
const slideScale = 2;
/** Publishers ask for this in drawings with text. */
const paperDpi = 600;

/** A browser's canvas holds little more. */
const pixelsMax = { high: 32_000, inAll: 40e6 };

/** A very tall picture gets a lower resolution. */
function dpiOf({ width, height }: Sheet, pointsPerPixel: number): number {
  const scaleMax = Math.min(pixelsMax.high / height, Math.sqrt(pixelsMax.inAll / (width * height)));
  return Math.min(paperDpi, Math.floor((scaleMax * 72) / pointsPerPixel));
}

export function resolutionNotes(sheets: readonly Sheet[]): string[] {
  const dpi = Math.min(
    ...sheets.map((sheet) =>
      sheet.pointsPerPixel === undefined ? paperDpi : dpiOf(sheet, sheet.pointsPerPixel),
    ),
  );
  return dpi < paperDpi
    ? [`The picture is so large that it has only ${dpi} dpi: for print, choose PDF or a shorter part.`]
    : [];
}

/** `svgOf` gets the sheet without its size on paper, so that one pixel of the SVG is one of the sheet. */
export async function pngOf(
  { pointsPerPixel, ...sheet }: Sheet,
  svgOf: (sheet: Sheet) => string,
  press: Pick<Press, "rasterise">,
): Promise<Uint8Array> {
  if (pointsPerPixel === undefined) return press.rasterise(svgOf(sheet), slideScale);
  const dpi = dpiOf(sheet, pointsPerPixel);
  return withResolution(await press.rasterise(svgOf(sheet), (pointsPerPixel * dpi) / 72), dpi);
}

/** The signature and the header, which is the first chunk of every PNG. */
const headBytes = 33;
const inchesPerMetre = 1 / 0.0254;

function crc32(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

/** Neither resvg nor a browser's canvas writes a chunk pHYs of its own. */
function withResolution(png: Uint8Array, dpi: number): Uint8Array {
  const chunk = new Uint8Array(21);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, 9);
  chunk.set(
    Uint8Array.from("pHYs", (letter) => letter.charCodeAt(0)),
    4,
  );
  for (const offset of [8, 12]) view.setUint32(offset, Math.round(dpi * inchesPerMetre));
  // The unit is the metre.
  chunk[16] = 1;
  view.setUint32(17, crc32(chunk.subarray(4, 17)));
  const whole = new Uint8Array(png.length + chunk.length);
  whole.set(png.subarray(0, headBytes));
  whole.set(chunk, headBytes);
  whole.set(png.subarray(headBytes), headBytes + chunk.length);
  return whole;
}
