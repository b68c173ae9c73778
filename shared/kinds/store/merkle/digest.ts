/**
 * The digest of a key: 16 bytes that are equal on two nodes exactly when both hold the same state of that key.
 *
 * To hash the output of a serialiser is the classic mistake: the order of properties, or an absent field instead of an
 * empty one, may differ between two nodes that agree, and anti-entropy then finds the same differences for ever
 * (riak_kv #1189). So the encoding is defined here: lists have a fixed order, properties are sorted by name, and absent
 * equals empty. The key is included, so a set of digests also shows which keys exist.
 *
 * The hash is SHA-256, of which the first 16 bytes are kept: two different states have the same digest by accident only
 * once in about 2^64 keys.
 */
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import type { KeyState, IdempotencyRecord, Version } from "../../../clock/dotted.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Key } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { canonicalText } from "../../../text/canonical.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import { utf8Length } from "../../../text/utf8.ts";

export const digestBytes = 16;
/** A node with more keys reports no digests to a lab. */
export const reportedKeysMax = 20_000;

export interface Digest {
  /** The first {@link digestBytes} bytes of the hash. */
  readonly hash: Uint8Array;
  /** Size of the encoding in bytes: about what sending the key and its state takes. */
  readonly size: number;
}

/**
 * Trees, their verification and the tombstone purge all ask for the digest of the same state. Keys may share a state.
 */
const lastOf = memoise<KeyState, { key: Key | null; digest: Digest | null }>(() => ({
  key: null,
  digest: null,
}));

export function digestOf(key: Key, state: KeyState): Digest {
  const last = lastOf(state);
  if (last.digest !== null && last.key === key) return last.digest;
  const text = encode(key, state);
  last.key = key;
  return (last.digest = { hash: hexToBytes(sha256Hex(text)), size: utf8Length(text) });
}

/** The digest in hex, as messages carry it. */
export const digestText = (key: Key, state: KeyState): string =>
  bytesToHex(digestOf(key, state).hash.subarray(0, digestBytes));

/**
 * Encodes as JSON, so that no two states have the same text. Strings are quoted, so their contents cannot be mistaken
 * for structure.
 */
function encode(key: Key, { context, versions, marks = [] }: KeyState): string {
  const kept = versions.map(encodeVersion).sort().join();
  const done = marks.map(encodeMark).sort().join();
  return `[${JSON.stringify(key)},${encodeClock(context)},[${kept}],[${done}]]`;
}

function encodeVersion(version: Version): string {
  const { dot, value, at, tick = 0, facts, after } = version;
  const written = `${encodeDot(dot)},${JSON.stringify(value)},${at},${tick}`;
  if (facts === undefined && after === undefined) return `[${written}]`;
  return `[${written},${encodeParts(version)}]`;
}

/** A sibling is part of many states, and its parts can be far longer than its value. */
const encodeParts = memoise(({ facts, after }: Version) => `${encodeAny(facts)},${encodeAny(after)}`);

const encodeMark = ({ token, dot, at, tick }: IdempotencyRecord) =>
  `[${JSON.stringify(token)},${encodeDot(dot)},${at}${tick === undefined ? "" : `,${tick}`}]`;
const encodeDot = ({ node, counter }: Version["dot"]) => `${JSON.stringify(node)},${counter}`;

function encodeClock(clock: VectorClock): string {
  const nodes = Object.keys(clock);
  if (nodes.length > 1) nodes.sort();
  return `{${nodes.map((node) => `${JSON.stringify(node)}:${clock[node]}`).join()}}`;
}

/** `undefined` is not a JSON value, so it has its own sign. */
const encodeAny = (value: unknown) => (value === undefined ? "-" : canonicalText(value));
