import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync, zstdCompressSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { decodeText, readText, TextDecoding, textOf } from "../../../main/files/text.ts";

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

const refused: [string, Buffer, RegExp][] = [
  ["Latin-1", Buffer.from(text, "latin1"), /not valid UTF-8: line 1 .* Save it as UTF-8/],
  ["Latin-1 further down", Buffer.from(`a\nb\n${text}`, "latin1"), /line 3/],
  [
    "UTF-16 without its mark",
    Buffer.from("name: tea\nvalue: 1", "utf16le"),
    /looks like UTF-16 without a byte order mark/,
  ],
  ["UTF-16 that was cut", Buffer.from(`\uFEFF${text}`, "utf16le").subarray(0, 21), /damaged or cut short/],
  ["UTF-32", Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), /UTF-32/],
  ["gzip", gzipSync(text), /packed with gzip: unpack it first/],
  ["Zstandard", zstdCompressSync(text), /packed with Zstandard/],
  ["a spreadsheet", Buffer.from("PK\u0003\u0004…"), /zip archive or an office document/],
  ["zeros", Buffer.from("a long enough text\nwith one\0zero byte"), /line 2 holds a zero byte/],
];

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
    const byByte = new TextDecoding("x.txt");
    expect([...bytes].map((byte) => byByte.push(Buffer.from([byte]))).join("") + byByte.end()).toBe(text);
  });

  it.each(refused)("refuses %s by name", async (kind, bytes, sentence) => {
    expect(() => decodeText(bytes, "x.txt")).toThrow(sentence);
    expect(() => readText(file(bytes), { bytesMax: 1000 })).toThrow(sentence);
    if (kind === "gzip" || kind === "Zstandard") expect(await streamed(bytes)).toBe(text);
    else await expect(streamed(bytes)).rejects.toThrow(sentence);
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

  it("takes carriage returns alone for the ends of lines where the first line ends so", async () => {
    for (const [ends, lines] of [
      ["# a\rb: c\r\rd\r", "# a\nb: c\n\nd\n"],
      ["# a\r\nb\rc\r\n", "# a\r\nb\rc\r\n"],
      ["# a\r\r\nb\r\r\n", "# a\r\r\nb\r\r\n"],
      ["# a\nb\rc", "# a\nb\rc"],
      ["a long first line, and nothing behind it\r", "a long first line, and nothing behind it\n"],
    ] as const) {
      const bytes = Buffer.from(ends);
      expect(decodeText(bytes, "x.txt")).toBe(lines);
      expect(await streamed(bytes)).toBe(lines);
      const byByte = new TextDecoding("x.txt");
      expect([...bytes].map((byte) => byByte.push(Buffer.from([byte]))).join("") + byByte.end()).toBe(lines);
    }
    expect(() => decodeText(Buffer.from("a\rb\rth\u00e9", "latin1"), "x.txt")).toThrow(
      /line 3 has an invalid byte/,
    );
  });

  it("names a recorded session that was packed", async () => {
    const packed = gzipSync(Buffer.from("SQLite format 3\0 and more"));
    await expect(streamed(packed)).rejects.toThrow("x.txt is a database packed with gzip: unpack it first.");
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
