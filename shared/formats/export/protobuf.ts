/** The three kinds of protobuf fields that a Perfetto trace needs. A message is the bytes of its fields in a row. */
import { utf8ToBytes } from "@noble/hashes/utils.js";

export type Bytes = readonly number[];

/** Uses division, because JavaScript shifts only 32 bits. */
function varint(value: number): number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push(128 + (rest % 128));
  bytes.push(rest);
  return bytes;
}

export const integer = (field: number, value: number): Bytes => varint(field * 8).concat(varint(value));

export const fixed64 = (field: number, value: number): Bytes =>
  varint(field * 8 + 1).concat(
    Array.from({ length: 8 }, (_, place) => Math.floor(value / 256 ** place) % 256),
  );

export const nested = (field: number, ...parts: readonly Bytes[]): Bytes =>
  varint(field * 8 + 2).concat(varint(parts.reduce((sum, { length }) => sum + length, 0)), ...parts);

export const string = (field: number, text: string): Bytes => nested(field, Array.from(utf8ToBytes(text)));
