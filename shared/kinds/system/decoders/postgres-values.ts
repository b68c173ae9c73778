/** The fields of PostgreSQL's messages, and its values in the binary format. Texts have a letter for each byte. */
import { bytesText } from "../../../text/size.ts";
import { demand, type Input, type Parser } from "./input.ts";
import { latin1 } from "./text.ts";

const nullLength = 0xffff_ffff;
/** In place of a length: the value was left out, and only its length follows. */
const omittedMark = "\xff\xff\xff\xfe";
const valueBytesMax = 1_000;

/** Reads the body of a long BIND without its long values, so that those behind them are kept. */
export function* shortenedBind(input: Input, length: number, keptBytes: number): Parser<string> {
  let body = "";
  let left = length;
  function* read(count: number, most = count): Parser<string> {
    demand((left -= count) >= 0);
    return latin1(yield* input.take(count, most));
  }
  function* keepNumber(bytes: number): Parser<number> {
    const field = yield* read(bytes);
    body += field;
    return new FieldReader(field).number(bytes);
  }
  // The names of the portal and of the statement, and then the formats.
  for (let names = 2; names > 0; demand(body.length < keptBytes))
    if ((yield* keepNumber(1)) === 0) names -= 1;
  for (let formats = yield* keepNumber(2); formats > 0; formats -= 1) yield* keepNumber(2);
  for (let values = yield* keepNumber(2); values > 0 && body.length < keptBytes; values -= 1) {
    const field = yield* read(4);
    const size = new FieldReader(field).number(4);
    if (size === nullLength) body += field;
    else if (size > valueBytesMax) body += omittedMark + field + (yield* read(size, 0));
    else body += field + (yield* read(size));
  }
  return body + (yield* read(left, Math.max(0, keptBytes - body.length)));
}

/** Reads a message from left to right. The end of a long message may be missing. */
export class FieldReader {
  readonly #body: string;
  #at = 0;

  constructor(body: string) {
    this.#body = body;
  }

  get isPastEnd(): boolean {
    return this.#at > this.#body.length;
  }

  bytes(count: number): string {
    return this.#body.slice(this.#at, (this.#at += count));
  }

  number(bytes: number): number {
    return Array.from(this.bytes(bytes)).reduce((value, byte) => value * 256 + byte.charCodeAt(0), 0);
  }

  string(): string {
    const end = this.#body.indexOf("\0", this.#at);
    const text = this.bytes(Math.max(0, (end < 0 ? this.#body.length : end) - this.#at));
    this.#at += 1;
    return text;
  }

  /** A count, and then the items. Those that are not whole are left out. */
  list<Item>(read: (index: number) => Item): Item[] {
    const items: Item[] = [];
    for (const count = this.number(2); items.length < count;) {
      const item = read(items.length);
      if (this.isPastEnd) break;
      items.push(item);
    }
    return items;
  }

  /** Whether each value is binary. A single format stands for all values. */
  formats(): (index: number) => boolean {
    const formats = this.list(() => this.number(2));
    return (index) => (formats[index] ?? formats[0]) === 1;
  }

  /** `type` is the OID of its type, if that is known. */
  value(isBinary: boolean, type: number | undefined): string | null {
    const isOmitted = this.#body.startsWith(omittedMark, this.#at);
    const length = this.number(4);
    if (isOmitted) return `a value of ${bytesText(this.number(4))}`;
    if (length === nullLength) return null;
    const bytes = this.bytes(length);
    return isBinary && bytes !== "" ? decodeBinary(bytes, type) : bytes;
  }
}

/** From PostgreSQL's catalog pg_type. */
const oids = {
  bool: 16,
  int8: 20,
  int2: 21,
  int4: 23,
  float4: 700,
  float8: 701,
  numeric: 1700,
  uuid: 2950,
  jsonb: 3802,
};
/** The arrays of these types, of text and of varchar. */
const arrayTypes = new Set([1000, 1005, 1007, 1009, 1015, 1016, 1021, 1022, 1231, 2951, 3807]);
const integerTypes = new Set([oids.int2, oids.int4, oids.int8]);

const toHex = (bytes: string): string =>
  Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0")).join("");

const toView = (bytes: string): DataView =>
  new DataView(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)).buffer);

/** Short values of other types are given in hexadecimal. Long ones stay bytes, in which texts can still be read. */
function decodeBinary(bytes: string, type = 0): string {
  const { length } = bytes;
  if (type === oids.bool) return bytes === "\0" ? "f" : "t";
  if (integerTypes.has(type) && length <= 8)
    return String(BigInt.asIntN(8 * length, BigInt(`0x${toHex(bytes)}`)));
  if (type === oids.float4 && length === 4) return String(Number(toView(bytes).getFloat32(0).toPrecision(7)));
  if (type === oids.float8 && length === 8) return String(toView(bytes).getFloat64(0));
  if (type === oids.numeric && length >= 8) return decodeNumeric(bytes);
  if (type === oids.uuid) return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/u, "$1-$2-$3-$4-");
  if (arrayTypes.has(type) && new FieldReader(bytes).number(4) <= 1) return decodeArray(bytes);
  if (type === oids.jsonb) return bytes.slice(1);
  return length <= 16 && /[^ -\xff\s]/u.test(bytes) ? `\\x${toHex(bytes)}` : bytes;
}

/** The header has the number of dimensions, flags, the type of the items, their count and the first index. */
function decodeArray(bytes: string): string {
  const fields = new FieldReader(bytes.slice(8));
  const [type, count] = [fields.number(4), fields.number(4), fields.number(4)];
  const items: string[] = [];
  while (items.length < count && !fields.isPastEnd) items.push(fields.value(true, type) ?? "NULL");
  return `{${items.join(",")}}`;
}

/** The header has the number of digits, the weight of the first, the sign and the scale. A digit is 0 to 9999. */
function decodeNumeric(bytes: string): string {
  const header = toView(bytes);
  const weight = header.getInt16(2);
  const sign = header.getUint16(4);
  const scale = header.getUint16(6);
  const negative = 0x4000;
  if (sign > negative) return `\\x${toHex(bytes)}`;
  const fields = new FieldReader(bytes.slice(0, 2) + bytes.slice(8));
  const stored = fields.list(() => String(fields.number(2)).padStart(4, "0")).join("");
  const point = 4 * Math.max(0, weight + 1);
  const digits = ("0000".repeat(Math.max(0, -weight - 1)) + stored).padEnd(point + scale, "0");
  const whole = digits.slice(0, point).replace(/^0+/u, "") || "0";
  return `${sign === negative ? "-" : ""}${whole}${scale > 0 ? "." : ""}${digits.slice(point, point + scale)}`;
}
