/**
 * Makes a screenshot about a third of its size, by a palette of colours. The manual's pictures are part of the npm
 * package, which has a limit. It also joins screenshots into an animation. The PNG format:
 * https://www.w3.org/TR/png-3/
 */
import { crc32, deflateSync, inflateSync } from "node:zlib";

const signature = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]);
const colourTypes = { rgb: 2, palette: 3, rgba: 6 };
const coloursMax = 96;

function chunksOf(png: Buffer, type: string): Buffer {
  const found: Buffer[] = [];
  for (let at = signature.length; at < png.length; at += 12 + png.readUInt32BE(at))
    if (png.toString("latin1", at + 4, at + 8) === type)
      found.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)));
  return Buffer.concat(found);
}

function chunk(type: string, data: Buffer): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), Buffer.from(type, "latin1"), data, Buffer.alloc(4)]);
  bytes.writeUInt32BE(data.length);
  bytes.writeUInt32BE(crc32(bytes.subarray(4, -4)), bytes.length - 4);
  return bytes;
}

/** The value to which a row's filter adds each byte. */
function predicted(filter: number, left: number, above: number, corner: number): number {
  if (filter < 4) return [0, left, above, (left + above) >> 1][filter]!;
  const error = (value: number): number => Math.abs(left + above - corner - value);
  return [above, corner].reduce((best, value) => (error(value) < error(best) ? value : best), left);
}

/** Each pixel as 0xRRGGBB. */
function pixelsOf(png: Buffer, header: Buffer): number[] {
  if (header[8] !== 8 || ![colourTypes.rgb, colourTypes.rgba].includes(header[9]!))
    throw new Error("A screenshot must have 8 bits for each of red, green and blue.");
  const size = header[9] === colourTypes.rgb ? 3 : 4;
  const rowBytes = header.readUInt32BE(0) * size;
  const data = inflateSync(chunksOf(png, "IDAT"));
  const pixels: number[] = [];
  let above: Buffer = Buffer.alloc(rowBytes);
  for (let start = 0; start < data.length; start += 1 + rowBytes) {
    const row = data.subarray(start + 1, start + 1 + rowBytes);
    for (let at = 0; at < rowBytes; at++)
      row[at]! += predicted(data[start]!, row[at - size] ?? 0, above[at]!, above[at - size] ?? 0);
    for (let at = 0; at < rowBytes; at += size) pixels.push(row.readUIntBE(at, 3));
    above = row;
  }
  return pixels;
}

const channelsOf = (colour: number): number[] => [colour >> 16, (colour >> 8) & 0xff, colour & 0xff];

const distance = (one: number, other: number): number =>
  ((one >> 16) - (other >> 16)) ** 2 +
  (((one >> 8) & 0xff) - ((other >> 8) & 0xff)) ** 2 +
  ((one & 0xff) - (other & 0xff)) ** 2;

/** Adds the colour whose pixels are most wrong, again and again. So the colours of large areas stay exact. */
function paletteFor(pixels: readonly number[]): { palette: number[]; indexes: Map<number, number> } {
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const colours = [...counts].map(([colour, count]) => ({ colour, count, error: 2 ** 18, index: 0 }));
  const palette: number[] = [];
  while (palette.length < Math.min(coloursMax, colours.length)) {
    const worst = colours.reduce((one, other) =>
      other.count * other.error > one.count * one.error ? other : one,
    );
    for (const each of colours) {
      const error = distance(each.colour, worst.colour);
      if (error < each.error) Object.assign(each, { error, index: palette.length });
    }
    palette.push(worst.colour);
  }
  return { palette, indexes: new Map(colours.map(({ colour, index }) => [colour, index])) };
}

/** Screenshots of one width, each below the one before. */
type Stack = readonly Buffer[];

/** The chunks before the pixels, and the compressed pixels of each picture. All have one size and share a palette. */
function encoded(pictures: readonly Stack[]): { head: Buffer[]; size: Buffer; data: Buffer[] } {
  const header = chunksOf(pictures[0]![0]!, "IHDR");
  const width = header.readUInt32BE(0);
  const all = pictures.map((stack) => stack.flatMap((png) => pixelsOf(png, chunksOf(png, "IHDR"))));
  const { palette, indexes } = paletteFor(all.flat());
  const data = all.map((pixels) => {
    // Each row begins with its filter, which stays 0.
    const rows = Buffer.alloc(pixels.length + pixels.length / width);
    for (const [at, pixel] of pixels.entries()) rows[at + Math.floor(at / width) + 1] = indexes.get(pixel)!;
    return deflateSync(rows, { level: 9 });
  });
  header.writeUInt32BE(all[0]!.length / width, 4);
  header[9] = colourTypes.palette;
  const head = [signature, chunk("IHDR", header), chunk("PLTE", Buffer.from(palette.flatMap(channelsOf)))];
  return { head, size: header.subarray(0, 8), data };
}

const end = (): Buffer => chunk("IEND", Buffer.alloc(0));

export function withPalette(...stack: Stack): Buffer {
  const { head, data } = encoded([stack]);
  return Buffer.concat([...head, chunk("IDAT", data[0]!), end()]);
}

export interface Frame {
  readonly stack: Stack;
  readonly seconds: number;
}

function words(...numbers: number[]): Buffer {
  const bytes = Buffer.alloc(4 * numbers.length);
  for (const [index, number] of numbers.entries()) bytes.writeUInt32BE(number, 4 * index);
  return bytes;
}

/** An animated PNG that repeats for ever. A viewer that cannot animate shows the frame with the index `still`. */
export function animated(frames: readonly Frame[], still: number): Buffer {
  const { head, size, data } = encoded(frames.map(({ stack }) => stack));
  const chunks = frames.flatMap(({ seconds }, index) => [
    // Sequence number, size, offset, the delay as a fraction, and two zeros: the frame replaces the one before.
    chunk(
      "fcTL",
      Buffer.concat([words(2 * index), size, words(0, 0), Buffer.from([0, seconds, 0, 1, 0, 0])]),
    ),
    chunk("fdAT", Buffer.concat([words(2 * index + 1), data[index]!])),
  ]);
  const control = chunk("acTL", words(frames.length, 0));
  return Buffer.concat([...head, control, chunk("IDAT", data[still]!), ...chunks, end()]);
}
