import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync, zstdCompressSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { readText, textOf } from "../../../main/files/text.ts";
import { decodeBeginning, decodeText, TextDecoding } from "../../../shared/text/decode.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-text-"));
afterAll(() => rmSync(dir, { recursive: true, force: true, maxRetries: 5 }));

const text = "name: thè\r\nvalue: 🦄\n";
const bigEndian = Buffer.from(`\uFEFF${text}`, "utf16le").swap16();

const readable: [string, Buffer][] = [
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with its mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16 with its mark", Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["UTF-16, the other way round", bigEndian],
];

const notText = "x.txt is not UTF-8 text: convert it to UTF-8, or decompress it if it is compressed.";

const refused: [string, Buffer][] = [
  ["Latin-1", Buffer.from(text, "latin1")],
  ["Latin-1 behind the first piece", Buffer.from(`${"a\n".repeat(40_000)}thè\n`, "latin1")],
  ["UTF-8 that was cut", Buffer.from(text).subarray(0, -2)],
  ["UTF-16 without its mark", Buffer.from("name: tea\nvalue: 1", "utf16le")],
  ["big-endian UTF-16 without its mark", Buffer.from("name: tea\nvalue: 1", "utf16le").swap16()],
  ["UTF-16 that was cut", Buffer.from(`\uFEFF${text}`, "utf16le").subarray(0, 21)],
  ["UTF-32", Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
  ["gzip", gzipSync(text)],
  ["Zstandard", zstdCompressSync(text)],
  ["a spreadsheet", Buffer.from("504b03041400", "hex")],
  ["zeros", Buffer.from("a long enough text\nwith one\0zero byte")],
];

/** The first piece holds the byte order mark of UTF-16, and each other piece one byte. */
function inPieces(bytes: Buffer): string {
  const decoding = new TextDecoding("x.txt");
  const pieces = [bytes.subarray(0, 2), ...[...bytes.subarray(2)].map((byte) => Buffer.of(byte))];
  return pieces.map((piece) => decoding.push(piece)).join("") + decoding.end();
}

const file = (bytes: Buffer) => {
  const path = join(dir, "x.txt");
  writeFileSync(path, bytes);
  return path;
};

async function streamed(bytes: Buffer) {
  let whole = "";
  for await (const piece of textOf(file(bytes), "x.txt")) whole += piece;
  return whole;
}

describe("the one reader of texts", () => {
  it.each(readable)("reads %s", async (_, bytes) => {
    expect(decodeText(bytes, "x.txt")).toBe(text);
    expect(readText(file(bytes), { bytesMax: 1000 })).toBe(text);
    expect(await streamed(bytes)).toBe(text);
    expect(inPieces(bytes)).toBe(text);
    expect(decodeBeginning(bytes.subarray(0, -3))).toBe("name: thè\r\nvalue: ");
  });

  it.each(refused)("refuses %s", async (kind, bytes) => {
    expect(() => decodeText(bytes, "x.txt")).toThrow(notText);
    expect(() => readText(file(bytes), { bytesMax: 100_000 })).toThrow(notText);
    if (kind === "gzip" || kind === "Zstandard") expect(await streamed(bytes)).toBe(text);
    else await expect(streamed(bytes)).rejects.toThrow(notText);
  });

  it("hands a large file on in pieces", async () => {
    const whole = text.repeat(20_000);
    for (const encoding of ["utf8", "utf16le"] as const) {
      const pieces = await Array.fromAsync(textOf(file(Buffer.from(`\uFEFF${whole}`, encoding)), "x.txt"));
      expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThanOrEqual(2 ** 16);
      expect(pieces.join("")).toBe(whole);
    }
  });

  it("reads what gzip has packed where large files are usual", async () => {
    expect(readText(file(gzipSync(text)), { bytesMax: 1000, gzip: true })).toBe(text);
    expect(await streamed(gzipSync(Buffer.from(`\uFEFF${text}`, "utf16le")))).toBe(text);
    const cut = gzipSync(text.repeat(50)).subarray(0, 40);
    expect(() => readText(file(cut), { bytesMax: 9_999, gzip: true })).toThrow(
      /packed with gzip, and cut short/,
    );
    await expect(streamed(cut)).rejects.toThrow(/packed with gzip, and cut short/);
  });

  it.each(["# a\rb: c\r", "\r\r# a\rb\n"])("refuses lines that end with CR alone: %j", async (lines) => {
    const sentence = "x.txt ends its lines with CR alone: save it with LF or CRLF line ends.";
    const bytes = Buffer.from(lines);
    expect(() => decodeText(bytes, "x.txt")).toThrow(sentence);
    expect(() => inPieces(bytes)).toThrow(sentence);
    await expect(streamed(bytes)).rejects.toThrow(sentence);
    expect(decodeText(bytes, "x.txt", { ignoresLines: true })).toBe(lines);
  });

  it.each(["# a\r\r\nb\r\r\n", "a log\n10%\r20%\n", "a secret\r"])("keeps the CRs of %j", (lines) => {
    expect(decodeText(Buffer.from(lines), "x.txt")).toBe(lines);
    expect(inPieces(Buffer.from(lines))).toBe(lines);
  });

  it("does not unpack more than was allowed", () => {
    const bomb = gzipSync(Buffer.alloc(10_000_000, 97));
    expect(() => readText(file(bomb), { bytesMax: 100_000, gzip: true })).toThrow("is larger than 97 KiB");
  });

  it("names what is not there", async () => {
    expect(() => readText(join(dir, "none"), { bytesMax: 1 })).toThrow(
      "none cannot be read: there is no such file.",
    );
    expect(() => readText(dir, { bytesMax: 1 })).toThrow("it is a folder");
  });
});
