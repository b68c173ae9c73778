/**
 * Reads OTLP in protobuf: bodies of requests, one or several in a row, also with the length before each, as the file
 * exporter of a Collector and gRPC write them. Each span becomes a document of OTLP JSON, so one reader serves both.
 *
 * Spans are decoded one at a time. So a file that is cut off or damaged keeps its whole spans, and the reading can stop
 * when the memory is full. The numbers of fields are those of opentelemetry/proto/trace/v1/trace.proto.
 */
import { base64Encode, BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { bytesToHex } from "@noble/hashes/utils.js";
import type { Detail, Json } from "../../../events/event.ts";
import { type Found, valueTooLarge } from "../json-values.ts";
import type { InputFile } from "../problems.ts";
import { otherSignals } from "./omissions.ts";

type Type = readonly [wire: WireType, read: (reader: BinaryReader, depth: number) => Json];
type Schema = Readonly<Record<number, readonly [name: string, type: Type, repeated?: "list"]>>;

const { Varint, Bit64, LengthDelimited } = WireType;
const string: Type = [LengthDelimited, (reader) => reader.string()];
const id: Type = [LengthDelimited, (reader) => bytesToHex(reader.bytes())];
const count: Type = [Varint, (reader) => reader.uint32()];
const time: Type = [Bit64, (reader) => String(reader.fixed64())];
const message = (schema: () => Schema): Type => [
  LengthDelimited,
  (reader, depth) => decoded(reader.bytes(), schema(), depth + 1),
];

/** JSON has no number for NaN and Infinity. */
const finite = (value: number) => (Number.isFinite(value) ? value : String(value));

const anyValue: Schema = {
  1: ["stringValue", string],
  2: ["boolValue", [Varint, (reader) => reader.bool()]],
  3: ["intValue", [Varint, (reader) => String(reader.int64())]],
  4: ["doubleValue", [Bit64, (reader) => finite(reader.double())]],
  5: ["arrayValue", message(() => arrayValue)],
  6: ["kvlistValue", message(() => keyValueList)],
  7: ["bytesValue", [LengthDelimited, (reader) => base64Encode(reader.bytes())]],
};
const arrayValue: Schema = { 1: ["values", message(() => anyValue), "list"] };
const keyValue: Schema = { 1: ["key", string], 2: ["value", message(() => anyValue)] };
const keyValueList: Schema = { 1: ["values", message(() => keyValue), "list"] };
const attributes = ["attributes", message(() => keyValue), "list"] as const;
const droppedAttributes = ["droppedAttributesCount", count] as const;

const resource: Schema = { 1: attributes, 2: droppedAttributes };
const scope: Schema = { 1: ["name", string], 2: ["version", string], 3: attributes };
const status: Schema = { 2: ["message", string], 3: ["code", count] };
const event: Schema = { 1: ["timeUnixNano", time], 2: ["name", string], 3: attributes, 4: droppedAttributes };
const link: Schema = { 1: ["traceId", id], 2: ["spanId", id], 4: attributes, 5: droppedAttributes };
const span: Schema = {
  1: ["traceId", id],
  2: ["spanId", id],
  3: ["traceState", string],
  4: ["parentSpanId", id],
  5: ["name", string],
  6: ["kind", count],
  7: ["startTimeUnixNano", time],
  8: ["endTimeUnixNano", time],
  9: attributes,
  10: droppedAttributes,
  11: ["events", message(() => event), "list"],
  12: ["droppedEventsCount", count],
  13: ["links", message(() => link), "list"],
  14: ["droppedLinksCount", count],
  15: ["status", message(() => status)],
};

/** A group has a resource and scopes, and a scope has its description and spans. Old SDKs write scopes as field 1000. */
const [headField, listFields, schemaUrlField] = [1, new Set([2, 1_000]), 3];

/** The limit of protobuf's own libraries. */
const depthMax = 100;

/** Throws if the bytes are not such a message. Unknown fields are skipped, as protobuf demands. */
function decoded(bytes: Uint8Array, schema: Schema, depth = 0): Detail {
  if (depth > depthMax) throw new RangeError("The message is too deep.");
  const fields: Record<string, Json> = {};
  for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
    const [number, wire] = reader.tag();
    const known = schema[number];
    if (known === undefined) {
      reader.skip(wire, number);
      continue;
    }
    const [name, [expected, read], repeated] = known;
    if (wire !== expected) throw new TypeError(`The field ${name} has the wrong type.`);
    if (repeated === undefined) fields[name] = read(reader, depth);
    else ((fields[name] ??= []) as Json[]).push(read(reader, depth));
  }
  return fields;
}

/** A stretch of the file. Its end lies behind that of a file that is cut off. */
interface Stretch {
  readonly start: number;
  readonly end: number;
}

interface Field extends Stretch {
  readonly number: number;
  readonly wire: WireType;
}

/** The fields of a message, without reading their contents. `onDamage` gets the offset of bytes that are not a field. */
function* fieldsIn(bytes: Uint8Array, within: Stretch, onDamage: (offset: number) => void): Generator<Field> {
  const reader = new BinaryReader(bytes);
  for (let at = within.start; at < Math.min(within.end, bytes.length);) {
    const field = fieldAt(reader, at);
    if (field === null || field.end > within.end) return onDamage(at);
    yield field;
    at = field.end;
  }
}

function fieldAt(reader: BinaryReader, offset: number): Field | null {
  try {
    reader.pos = offset;
    const [number, wire] = reader.tag();
    if (wire !== LengthDelimited) {
      reader.skip(wire, number);
      return { number, wire, start: offset, end: reader.pos };
    }
    const length = reader.uint32();
    return { number, wire, start: reader.pos, end: reader.pos + length };
  } catch {
    return null;
  }
}

const firstTag = 0x0a;
/** Nothing, the Collector's length, or gRPC's flag and length. */
const prefixLengths = [0, 4, 5];
const lengthBytes = 4;

const isOfGroup = ({ number, wire }: Field) =>
  wire === LengthDelimited && (number <= schemaUrlField || listFields.has(number));

/** The number of bytes before each request, or undefined if the file is not OTLP. */
function prefixLengthOf(bytes: Uint8Array): number | undefined {
  return prefixLengths.find((start) => {
    if (bytes[start] !== firstTag || (start > 0 && bytes[0]! > 0x07)) return false;
    const group = fieldAt(new BinaryReader(bytes), start);
    let isSound = true;
    const fields = group === null ? [] : [...fieldsIn(bytes, group, () => (isSound = false))];
    return fields.length > 0 && fields.every(isOfGroup) && (isSound || group!.end > bytes.length);
  });
}

/** The tag of a field 2. Every attribute and every list of spans has one, and texts do not have this byte. */
const secondTag = 0x12;

/** `head` is the beginning of a file. */
export const isOtlpProtobuf = (head: Uint8Array): boolean =>
  head.includes(secondTag) && prefixLengthOf(head) !== undefined;

function* requestsIn(bytes: Uint8Array): Generator<Stretch> {
  const prefix = prefixLengthOf(bytes) ?? 0;
  if (prefix === 0) return yield { start: 0, end: Infinity };
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let start = prefix; start - prefix < bytes.length;) {
    const end = start > bytes.length ? start : start + view.getUint32(start - lengthBytes);
    yield { start, end };
    start = end + prefix;
  }
}

/** A tag and a length. */
const fieldHeadBytesMax = 7;

const cutOff = "the protobuf is cut off here";
const damaged = "the protobuf is damaged here, so a part of it was left out";

/** Yields a document for each span. A longer span than `bytesMax` is left out. */
export function* documentsIn(
  file: InputFile,
  bytesMax: number,
  report: (offset: number, message: string) => void,
): Generator<Found> {
  const bytes = file.bytes!;
  let isCut = false;
  const partsOf = (within: Stretch): Field[] => {
    const onDamage = (offset: number) =>
      within.end > bytes.length && offset + fieldHeadBytesMax > bytes.length
        ? (isCut = true)
        : report(offset, damaged);
    return fieldsIn(bytes, within, onDamage).toArray();
  };
  const read = ({ start, end }: Stretch, schema: Schema): Detail | null => {
    if (end > bytes.length) return null;
    if (end - start > bytesMax) report(start, valueTooLarge);
    else
      try {
        return decoded(bytes.subarray(start, end), schema);
      } catch {
        report(start, damaged);
      }
    return null;
  };
  /** The resource of a group or the description of a scope, and the items of its list. */
  const opened = (within: Stretch, schema: Schema): [head: Detail, items: Field[]] => {
    const parts = partsOf(within);
    const head = parts.filter(isOfGroup).find(({ number }) => number === headField);
    const items = parts.filter(isOfGroup).filter(({ number }) => listFields.has(number));
    const other = parts.find((part) => !isOfGroup(part));
    if (other !== undefined) report(other.start, "the field is not one of OTLP and was left out");
    return [(head && read(head, schema)) ?? {}, items];
  };
  for (const request of requestsIn(bytes)) {
    isCut ||= request.end > bytes.length && request.end < Infinity;
    for (const group of partsOf(request)) {
      isCut ||= group.end > bytes.length;
      if (group.number !== headField || group.wire !== LengthDelimited) {
        report(group.start, damaged);
        break;
      }
      const [itsResource, scopes] = opened(group, resource);
      for (const [itsScope, records] of scopes.map((each) => opened(each, scope)))
        for (const record of records) {
          const isOther = record.end <= bytes.length && isOtherSignal(bytes, record);
          if (isOther) report(record.start, otherSignals);
          const fields = isOther ? null : read(record, span);
          if (fields === null) continue;
          const value = { resource: itsResource, scopeSpans: [{ scope: itsScope, spans: [fields] }] };
          yield { value, offset: record.start };
        }
    }
  }
  if (isCut && file.isCut !== true) report(bytes.length, cutOff);
}

/** Metrics and logs are packed exactly like spans, but only a span has a time as field 7 or 8. */
function isOtherSignal(bytes: Uint8Array, record: Stretch): boolean {
  let isSound = true;
  const fields = [...fieldsIn(bytes, record, () => (isSound = false))];
  return isSound && !fields.some(({ number, wire }) => (number === 7 || number === 8) && wire === Bit64);
}
