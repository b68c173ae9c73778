/**
 * The decoder of etcd's traffic between peers, which is Raft in protocol buffers over HTTP. A node receives most
 * messages as the endless response to a request of its own. Before that stream stands, they are posted one by one.
 */
import { plural } from "../../../text/phrases.ts";
import { bytesText } from "../../../text/size.ts";
import type { Decoded, Decoder } from "../types.ts";
import { type Head, httpDecoder, type Reading } from "./http.ts";
import { decoded, demand, type Found, type Input, type Parser } from "./input.ts";
import { latin1, readable, textLettersMax } from "./text.ts";

/** By the number of raftpb.MessageType. */
const names = `HUP BEAT PROP APP APP_RESP VOTE VOTE_RESP SNAP HEARTBEAT HEARTBEAT_RESP UNREACHABLE SNAP_STATUS
  CHECK_QUORUM TRANSFER_LEADER TIMEOUT_NOW READ_INDEX READ_INDEX_RESP PRE_VOTE PRE_VOTE_RESP`
  .split(/\s+/u)
  .map((name) => `MSG_${name}`);

/** The numbers of the fields that are read: of raftpb.Message, of an entry, and of the request in an entry. */
const field = { type: 1, term: 4, index: 6, entry: 7, commit: 8, reject: 10, context: 12, data: 4, put: 4 };
const messageBytesMax = 65_536;
const linkHeartbeat = decoded("LINK_HEARTBEAT", "keeps the stream alive", true);
/** Requests that a node repeats for as long as it runs, or for as long as it misses a peer. */
const routine = /^\/(?:raft\/(?:probing|stream\/)|version|downgrade\/enabled)/u;

export const etcdRaftDecoder = (): Decoder => httpDecoder(readingOf);

function readingOf({ request, status, length, message }: Head): Reading {
  const target = request?.target ?? "";
  const isPosted = target === "/raft" || target === "/raft/snapshot";
  if (status === undefined && target === "/raft/snapshot") return { body: snapshot };
  if (status === undefined && isPosted && typeof length === "number") {
    return { body: (input, found) => posted(input, found, length) };
  }
  // The 204 after a posted message tells Raft nothing.
  if (!routine.test(target) && !(isPosted && status === 204)) return { message };
  const folded = { ...message, isHeartbeat: true } as const;
  if (status !== 200 || !target.startsWith("/raft/stream/")) return { message: folded };
  return { message: folded, body: target.startsWith("/raft/stream/msgapp") ? appendStream : messageStream };
}

function* posted(input: Input, found: Found, length: number): Parser {
  found(described(yield* raftMessage(input, length), ""));
}

/** The database follows the message. */
function* snapshot(input: Input, found: Found): Parser {
  yield* posted(input, found, yield* input.number(8));
}

function* messageStream(input: Input, found: Found): Parser {
  let lastRead = "";
  for (;;) {
    const message = yield* raftMessage(input, yield* input.number(8));
    found(described(message, lastRead));
    if (message.name.startsWith("MSG_HEARTBEAT") && message.context !== "") lastRead = message.context;
  }
}

/** The stream of MSG_APP. Entries that continue the last message come without one, so the term is remembered. */
function* appendStream(input: Input, found: Found): Parser {
  let term = 0;
  for (;;) {
    const kind = yield* input.number(1);
    demand(kind <= 2);
    if (kind === 0) found(linkHeartbeat);
    if (kind === 1) {
      const count = yield* input.number(8);
      let write = "";
      for (let index = 0; index < count; index += 1) {
        const entry = yield* input.take(yield* input.number(8), index === 0 ? 1024 : 0);
        if (index === 0) write = writeOf(entry);
      }
      const commit = yield* input.number(8);
      found(
        decoded("MSG_APP", `term ${term}, ${count === 0 ? `commit ${commit}` : entriesText(count, write)}`),
      );
    }
    if (kind === 2) {
      const message = yield* raftMessage(input, yield* input.number(8));
      term = message.term;
      found(described(message, ""));
    }
  }
}

interface RaftMessage {
  readonly name: string;
  readonly term: number;
  readonly context: string;
  /** What its text says after the term. */
  readonly detail: string;
}

function* raftMessage(input: Input, length: number): Parser<RaftMessage> {
  const fields = fieldsOf(yield* input.take(length, messageBytesMax));
  const number = (key: number) => Number(fields.get(key)?.[0] ?? 0);
  demand(fields.has(field.type));
  const name = names[number(field.type)] ?? "MSG";
  const entries = fields.get(field.entry) ?? [];
  const isRefused = number(field.reject) === 1;
  let detail = "";
  if (length > messageBytesMax) detail = bytesText(length);
  else if (name === "MSG_APP" && entries.length === 0) detail = `commit ${number(field.commit)}`;
  else if (name === "MSG_APP" || name === "MSG_PROP")
    detail = entriesText(entries.length, writeOf(entries[0]));
  else if (name === "MSG_APP_RESP") detail = `${isRefused ? "refuses" : "has"} index ${number(field.index)}`;
  else if (name.endsWith("VOTE_RESP")) detail = isRefused ? "refused" : "granted";
  return { name, term: number(field.term), context: textOf(fields.get(field.context)?.[0]), detail };
}

/** A leader confirms a linearizable read with a heartbeat that has a context. That one is shown, and its repeats are not. */
function described({ name, term, context, detail }: RaftMessage, lastRead: string): Decoded {
  if (name === "MSG_HEARTBEAT" && term === 0) return linkHeartbeat;
  const isBeat = name.startsWith("MSG_HEARTBEAT");
  const isForRead = isBeat && context !== "" && context !== lastRead;
  const parts = [term === 0 ? "" : `term ${term}`, isForRead ? "for a read" : detail].filter(Boolean);
  return parts.length === 0 ? { name } : decoded(name, parts.join(", "), isBeat && !isForRead);
}

const entriesText = (count: number, write: string): string =>
  `${plural(count, "entry", "entries")}${count === 1 && write !== "" ? `: ${write}` : ""}`;

/** "put k 3", when the entry is a put. */
function writeOf(entry: Field | undefined): string {
  const put = fieldsOf(fieldsOf(fieldsOf(entry).get(field.data)?.[0]).get(field.put)?.[0]);
  return put.has(1) ? readable(`put ${textOf(put.get(1)?.[0])} ${textOf(put.get(2)?.[0])}`) : "";
}

type Field = number | Uint8Array;

const textOf = (value: Field | undefined): string =>
  typeof value === "object" ? latin1(value.subarray(0, textLettersMax)) : "";

/** The fields of a protocol buffer by their numbers, as far as they are there: `bytes` may be its beginning. */
function fieldsOf(bytes: Field | undefined): Map<number, Field[]> {
  const fields = new Map<number, Field[]>();
  if (typeof bytes !== "object") return fields;
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let weight = 1, byte = 128; byte >= 128 && weight < 2 ** 70; weight *= 128) {
      byte = bytes[at++] ?? 0;
      value += (byte & 127) * weight;
    }
    return value;
  };
  while (at < bytes.length) {
    const tag = varint();
    // Raft has only numbers (0) and fields with a length (2).
    if (tag % 8 !== 0 && tag % 8 !== 2) break;
    const number = varint();
    const value = tag % 8 === 0 ? number : bytes.subarray(at, (at += number));
    const key = Math.floor(tag / 8);
    if (fields.get(key)?.push(value) === undefined) fields.set(key, [value]);
  }
  return fields;
}
