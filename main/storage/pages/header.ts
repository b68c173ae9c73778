/**
 * The first 100 bytes of node.db. They have no checksum, but nearly all of them are the same in every node's database.
 *
 * SQLite refuses only some wrong values as damage. With others it takes the file for read-only, or writes over pages
 * that are in use. So a start checks the header itself.
 *
 * Source: "Database File Format", sqlite.org/fileformat.html, §1.3.
 */
import { applicationId, firstFormatWithLog, nodeFormatVersion } from "../node-database.ts";

export const headerBytes = 100;
const magic = Buffer.from("SQLite format 3\0", "latin1");
const defaultPageBytes = 4_096;

const at = {
  pageBytes: 16,
  writeVersion: 18,
  readVersion: 19,
  reserved: 20,
  fractions: 21,
  pageCount: 28,
  schemaFormat: 44,
  autoVacuum: 52,
  encoding: 56,
  format: 60,
  applicationId: 68,
} as const;
const fractions = Buffer.from([64, 32, 32]);

const isOneBit = (bits: number): boolean => bits !== 0 && (bits & (bits - 1)) === 0;

/** Whether the first page names a node's database, by its application id or by its schema. */
export function isNodePage(page: Buffer): boolean {
  if (page.length < headerBytes) return false;
  const difference = page.readUInt32BE(at.applicationId) ^ applicationId;
  return difference === 0 || isOneBit(difference) || page.includes("CREATE TABLE trace (\n  id INTEGER");
}

const statedPageBytes = (header: Buffer): number => {
  const stated = header.length < headerBytes ? 0 : header.readUInt16BE(at.pageBytes);
  return stated === 1 ? 65_536 : stated;
};

export function pageBytesOf(header: Buffer): number {
  const stated = statedPageBytes(header);
  const isTrusted = header.subarray(0, magic.length).equals(magic) && stated >= 512 && isOneBit(stated);
  return isTrusted ? stated : defaultPageBytes;
}

/** The unused bytes at the end of each page. 0 if the first page has content there. */
export function reservedBytesOf(page: Buffer): number {
  const stated = page[at.reserved]!;
  return page.subarray(page.length - stated).every((byte) => byte === 0) ? stated : 0;
}

/** A higher number that differs from a known format in one bit is damage, so no release may use it: 7, 12, 13, 14, … */
function isFormatFlipped(format: number): boolean {
  if (format <= nodeFormatVersion) return false;
  for (let known = firstFormatWithLog; known <= nodeFormatVersion; known++)
    if (isOneBit(format ^ known)) return true;
  return false;
}

/** Names the first wrong field; null when there is none. `second` is the page after it. */
export function wrongField(page: Buffer, second: Buffer, pageCount: number): string | null {
  const word = (offset: number): number => page.readUInt32BE(offset);
  const isVersion = (offset: number): boolean => page[offset] === 1 || page[offset] === 2;
  const isRight = {
    signature: page.subarray(0, magic.length).equals(magic),
    "page size": statedPageBytes(page) === page.length,
    "file format version": isVersion(at.writeVersion) && isVersion(at.readVersion),
    "reserved space": page[at.reserved] === reservedBytesOf(page),
    "payload fraction": page.subarray(at.fractions, at.fractions + fractions.length).equals(fractions),
    "page count": !isOneBit(word(at.pageCount) ^ pageCount),
    "schema format": word(at.schemaFormat) <= 4,
    // With auto-vacuum, the second page is a pointer map, whose first entry is that of a root.
    "auto-vacuum setting": word(at.autoVacuum) === 0 || second[0] === 1,
    "text encoding": word(at.encoding) === 1,
    "format number": !isFormatFlipped(word(at.format)),
    "application id": word(at.applicationId) === applicationId,
  };
  return Object.entries(isRight).find(([, right]) => !right)?.[0] ?? null;
}

/** The header for a copy that has no write-ahead log, and no free pages. Only the format number is taken over. */
export function soundHeader(page: Buffer, pageCount: number): Buffer {
  const header = Buffer.alloc(headerBytes);
  const format = page.readUInt32BE(at.format);
  magic.copy(header);
  header.writeUInt16BE(page.length === 65_536 ? 1 : page.length, at.pageBytes);
  header.set([1, 1, reservedBytesOf(page), ...fractions], at.writeVersion);
  header.writeUInt32BE(pageCount, at.pageCount);
  header.writeUInt32BE(4, at.schemaFormat);
  header.writeUInt32BE(1, at.encoding);
  header.writeUInt32BE(format > 255 || isFormatFlipped(format) ? nodeFormatVersion : format, at.format);
  header.writeUInt32BE(applicationId, at.applicationId);
  return header;
}
