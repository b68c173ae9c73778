/**
 * The journal of transfers. A proxy forwards first, and only notes here what it has done. The journal decodes the notes
 * in batches, and tells the listener.
 *
 * Busy servers make more transfers than a recording can take. Then the last transfer of each name, link and port stands
 * for the others of its batch. So every arrow is still a real transfer, with its own times.
 * But it may hide an earlier one, so the event `limited` marks where merging begins and ends. A proof needs each
 * statement to a database, so these are merged only in a long flood.
 */
import type { Decoded, Decoder, StatementPart } from "../../../../../shared/kinds/system/types.ts";
import { now } from "../../../../time.ts";
import type { TrafficListener } from "./types.ts";

const batchMs = 20;
/** A batch keeps its chunks in memory, so a flood ends it early. */
const batchBytesMax = 4 * 1024 * 1024;
/** Merging begins above this many transfers in a second, and ends after a second with less than half of them. */
const transfersPerSecondMax = 1_000;
/** Maximum number of transfers with statements or answers that are exempt from merging. */
const exemptTransfersMax = 50_000;
/** How much of a chunk without a decoder is compared with the pattern of heartbeats. */
const patternBytes = 200;

/** One direction of a connection, or of the datagrams between two ports. */
export interface Stream {
  /** Null for an unknown sender. */
  readonly from: string | null;
  readonly to: string;
  readonly port: string;
  /** The same for all streams that are merged with each other. */
  readonly route: string;
  readonly direction: "out" | "back";
  readonly decoder: Decoder | null;
  readonly heartbeats: RegExp | null;
}

/** Bytes that have not been delivered yet. `number` is the listener's, once it has recorded them. */
export interface Transfer {
  number: number | null;
}

export type Fate = "delivered" | Parameters<TrafficListener["lost"]>[2];

interface Send {
  readonly at: number;
  readonly stream: Stream;
  readonly chunk: Buffer;
  /** Null when it was delivered at once. */
  readonly transfer: Transfer | null;
  readonly isHeld: boolean;
  summary: Summary | null;
}

interface End {
  readonly at: number;
  readonly stream: null;
  readonly transfer: Transfer;
  readonly fate: Fate;
}

interface Summary {
  readonly name: string;
  readonly text: string | undefined;
  readonly isHeartbeat: boolean;
  isWrite: boolean;
  readonly statements: readonly StatementPart[];
  readonly answers: readonly StatementPart[];
  readonly endsDecoding: boolean;
  bytes: number;
  messages: number;
  chunks: number;
}

export class Journal {
  readonly #listener: TrafficListener;
  #notes: (Send | End)[] = [];
  #bytes = 0;
  #timer: NodeJS.Timeout | null = null;
  #second = { since: 0, transfers: 0 };
  #isMerging = false;
  #isClosed = false;
  #exemptionsLeft: number;
  /** Each connection has its own decoder. */
  readonly #connections = new WeakMap<Decoder, number>();
  #connectionCount = 0;

  constructor(listener: TrafficListener, exemptions = exemptTransfersMax) {
    this.#exemptionsLeft = exemptions;
    this.#listener = listener;
  }

  /** The chunk was read and delivered in one go. */
  passed(stream: Stream, chunk: Buffer): void {
    this.#noteSend({ at: now(), stream, chunk, transfer: null, isHeld: false, summary: null });
  }

  sent(stream: Stream, chunk: Buffer, isHeld: boolean): Transfer {
    const transfer = { number: null };
    this.#noteSend({ at: now(), stream, chunk, transfer, isHeld, summary: null });
    return transfer;
  }

  ended(transfer: Transfer | null, fate: Fate): void {
    if (transfer === null) return;
    this.#notes.push({ at: now(), stream: null, transfer, fate });
    this.#arm();
  }

  flush(): void {
    const notes = this.#notes;
    this.#notes = [];
    this.#bytes = 0;
    if (this.#isClosed) return;
    const latest = new Map<string, Send>();
    this.#watchRate(notes[0]?.at ?? now());
    for (const note of notes) {
      if (note.stream === null) continue;
      note.summary = summaryOf(note);
      if (!this.#isMerging) continue;
      if (hasStatements(note.summary) && this.#exemptionsLeft > 0) this.#exemptionsLeft -= 1;
      else merge(note, latest);
    }
    for (const note of notes) {
      if (note.stream === null) this.#tellEnd(note);
      else this.#tellSend(note);
    }
  }

  close(): void {
    this.#isClosed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  #noteSend(send: Send): void {
    this.#notes.push(send);
    this.#second.transfers += 1;
    this.#bytes += send.chunk.length;
    if (this.#bytes > batchBytesMax) this.flush();
    this.#arm();
  }

  #arm(): void {
    if (this.#timer !== null || this.#isClosed) return;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.flush();
      if (this.#isMerging) this.#arm();
    }, batchMs);
  }

  /** `at`: the time of the batch's first note. */
  #watchRate(at: number): void {
    const { since, transfers } = this.#second;
    const isOver = at - since >= 1_000;
    const isMerging =
      transfers > transfersPerSecondMax ||
      (this.#isMerging && (!isOver || transfers > transfersPerSecondMax / 2));
    if (isOver) this.#second = { since: at, transfers: 0 };
    if (isMerging !== this.#isMerging) this.#listener.merging(at, isMerging);
    this.#isMerging = isMerging;
  }

  #tellSend({ at, stream, transfer, isHeld, summary }: Send): void {
    if (summary === null) return;
    const { name, text, bytes, messages, chunks, isHeartbeat, statements, answers } = summary;
    const detail = {
      port: stream.port,
      bytes,
      ...(text !== undefined && { text }),
      ...(messages > 1 && { messages }),
      ...(chunks > 1 && { chunks }),
      ...(isHeartbeat && { heartbeat: true as const }),
      ...(isHeld && { held: true as const }),
      ...(summary.isWrite && { write: true as const }),
      ...(hasStatements(summary) && { connection: this.#connectionNumber(stream.decoder!) }),
      ...(summary.endsDecoding &&
        this.#connections.has(stream.decoder!) && { undecoded: this.#connectionNumber(stream.decoder!) }),
      ...(statements.length > 0 && { statements }),
      ...(answers.length > 0 && { answers }),
    };
    if (stream.from === null) return this.#listener.sentByUnknown(at, stream.to, name, detail);
    const number = this.#listener.sent(at, stream.from, stream.to, name, detail);
    if (transfer !== null) transfer.number = number;
    else if (number !== null) this.#listener.delivered(at, number);
  }

  #connectionNumber(decoder: Decoder): number {
    if (!this.#connections.has(decoder)) this.#connections.set(decoder, (this.#connectionCount += 1));
    return this.#connections.get(decoder)!;
  }

  /** The second copy of a duplicated datagram is only counted. */
  #tellEnd({ at, transfer, fate }: End): void {
    const { number } = transfer;
    transfer.number = null;
    if (number === null) return;
    if (fate === "delivered") this.#listener.delivered(at, number);
    else this.#listener.lost(at, number, fate);
  }
}

const hasStatements = ({ statements, answers }: Summary): boolean => statements.length + answers.length > 0;

function summaryOf({ stream: { decoder, direction, heartbeats }, chunk }: Send): Summary {
  const wasDecoding = decoder?.hasStopped === false;
  const messages = decoder?.read(direction, chunk) ?? [];
  const isFolded = ({ isHeartbeat, name, text }: Decoded) =>
    isHeartbeat === true || (heartbeats !== null && (heartbeats.test(name) || heartbeats.test(text ?? name)));
  const unfolded = messages.filter((message) => !isFolded(message));
  const notable = unfolded.find(({ isPreamble }) => isPreamble !== true) ?? unfolded[0];
  const shown = notable ?? messages[0];
  const isHeartbeat =
    decoder === null
      ? heartbeats?.test(chunk.toString("latin1", 0, patternBytes)) === true
      : shown !== undefined && notable === undefined;
  return {
    name: shown?.name ?? "DATA",
    text: shown?.text,
    isHeartbeat,
    isWrite: unfolded.some(({ isWrite }) => isWrite),
    statements: unfolded.flatMap(({ statement }) => statement ?? []),
    answers: unfolded.flatMap(({ answer, consequences }) => answer ?? consequences ?? []),
    endsDecoding: wasDecoding && decoder.hasStopped,
    bytes: chunk.length,
    messages: messages.length,
    chunks: 1,
  };
}

/** Makes the send stand for the one before it of the same sort. */
function merge(send: Send, latest: Map<string, Send>): void {
  const summary = send.summary!;
  const sort = `${send.stream.route}${send.isHeld ? 1 : 0}${summary.isHeartbeat ? 1 : 0}${summary.name}`;
  const before = latest.get(sort);
  latest.set(sort, send);
  if (before === undefined) return;
  summary.bytes += before.summary!.bytes;
  summary.messages += before.summary!.messages;
  summary.chunks += before.summary!.chunks;
  summary.isWrite ||= before.summary!.isWrite;
  before.summary = null;
}
