/**
 * The client of the workload kafka. It polls its keys from its own positions, and commits what it has received.
 *
 * Its positions move only when the whole operation succeeds. Otherwise the history would lack messages that the client
 * has passed, and its next poll would seem to skip them. Offsets are big integers, since a node may use any.
 */
import { exactNumber, isList, type Numeral, type Value } from "../../../checks/value.ts";
import type { Client, ClientLine, Completion, ProgramRequest } from "../types.ts";
import { call, type Rpcs } from "./rpc.ts";
import { anything, integer, itemsOf, listOf, mapOf, text, tuple } from "./shapes.ts";

const entry = tuple("a pair [offset, message]", () => [integer, anything]);

export const kafkaRpcs: Rpcs = {
  send: { request: { key: text, msg: anything }, reply: ["offset", integer] },
  poll: { request: { offsets: mapOf(integer) }, reply: ["msgs", mapOf(listOf(entry))] },
  commit_offsets: { request: { offsets: mapOf(integer) } },
  list_committed_offsets: { request: { keys: listOf(text) }, reply: ["offsets", mapOf(integer)] },
};

/** The final polls give up when they have received nothing new for this long. */
const finalPatienceMs = 10_000;
const finalPauseMs = 100;
/** A node may need one call of a service for each message, so a poll of all keys at once could time out. */
const finalKeysAtOnce = 8;

/** An offset for each key. */
type Offsets = Map<string, bigint>;

const offsetOf = (value: Value): bigint =>
  BigInt(typeof value === "number" ? value : (value as Numeral).text);

const fieldsOf = (map: Value | undefined) => Object.entries(map as Readonly<Record<string, Value>>);

const asField = (offsets: Iterable<readonly [string, bigint]>): Value =>
  Object.fromEntries(Array.from(offsets, ([key, offset]) => [key, exactNumber(String(offset))]));

function raise(offsets: Offsets, key: string, offset: bigint): void {
  if (offset > (offsets.get(key) ?? offset - 1n)) offsets.set(key, offset);
}

/** The highest offset of each key in the answer to a poll. */
function lastOffsetsIn(msgs: Value): Offsets {
  const last: Offsets = new Map();
  for (const [key, entries] of fieldsOf(msgs)) {
    for (const pair of itemsOf(entries)) raise(last, key, offsetOf(itemsOf(pair)[0]!));
  }
  return last;
}

/** True for the request that picks no keys. It is not sent: the client only forgets its positions, like a new one. */
export const isReplacement = ({ kind, keys = null }: ProgramRequest): boolean =>
  kind === "list_committed_offsets" && isList(keys) && keys.length === 0;

/** What all clients of a cluster know together. */
interface Known {
  /** The highest offsets that any client has seen. The final polls read up to here. */
  readonly highest: Offsets;
  hasCommitted: boolean;
}

export function kafkaClients(): (line: ClientLine) => Client {
  const known: Known = { highest: new Map(), hasCommitted: false };
  return (line) => new KafkaClient(line, known);
}

class KafkaClient implements Client {
  readonly #line: ClientLine;
  readonly #known: Known;
  /** The next offset to ask for, for each assigned key. */
  #positions: Offsets = new Map();

  constructor(line: ClientLine, known: Known) {
    this.#line = line;
    this.#known = known;
  }

  invoke(request: ProgramRequest): Promise<Completion> {
    const { kind, offsets, final } = request;
    if (kind === "send") return this.#send(request);
    if (kind === "list_committed_offsets") return this.#assign(request);
    if (kind === "poll" && offsets === undefined) return final === true ? this.#pollFinally() : this.#poll();
    return call(this.#line, kafkaRpcs, request);
  }

  async #send(request: ProgramRequest): Promise<Completion> {
    const sent = await call(this.#line, kafkaRpcs, request);
    if (sent.ok) raise(this.#known.highest, request["key"] as string, offsetOf(sent.result));
    return sent;
  }

  /** A new key starts at 0, whatever the node lists. Maelstrom does the same, so programs with wrong offsets pass. */
  async #assign(request: ProgramRequest): Promise<Completion> {
    if (isReplacement(request)) {
      this.#positions = new Map();
      return { ok: true, result: {} };
    }
    const listed = await call(this.#line, kafkaRpcs, request);
    if (!listed.ok) return listed;
    const names = itemsOf(request["keys"]) as readonly string[];
    this.#positions = new Map(names.map((key) => [key, this.#positions.get(key) ?? 0n]));
    return listed;
  }

  /** Sends one poll. Its result has a list for each key, also where the node wrote null. */
  async #fetch(from: Iterable<readonly [string, bigint]>): Promise<Completion> {
    const polled = await call(this.#line, kafkaRpcs, { kind: "poll", offsets: asField(from) });
    if (!polled.ok) return polled;
    const lists = fieldsOf(polled.result).map(([key, entries]) => [key, itemsOf(entries)] as const);
    return { ...polled, result: Object.fromEntries(lists) };
  }

  async #commit(last: Iterable<readonly [string, bigint]>): Promise<Completion> {
    const committed = await call(this.#line, kafkaRpcs, { kind: "commit_offsets", offsets: asField(last) });
    this.#known.hasCommitted ||= committed.ok;
    return committed;
  }

  /** Maelstrom's final polls commit, so nodes that accept no commit fail there. One commit shows that. */
  async #pollFinally(): Promise<Completion> {
    const polled = await this.#pollAll();
    const [first] = polled.ok && !this.#known.hasCommitted ? lastOffsetsIn(polled.result) : [];
    const committed = first && (await this.#commit([first]));
    return committed?.ok === false ? committed : polled;
  }

  async #poll(): Promise<Completion> {
    const polled = await this.#fetch(this.#positions);
    if (!polled.ok) return polled;
    const last = lastOffsetsIn(polled.result);
    if (last.size === 0) return polled;
    const committed = await this.#commit(last);
    if (!committed.ok) return committed;
    for (const [key, offset] of last) {
      raise(this.#positions, key, offset + 1n);
      raise(this.#known.highest, key, offset);
    }
    return polled;
  }

  /** Reads each log from 0 to its highest known offset. The result has the messages of all these polls. */
  async #pollAll(): Promise<Completion> {
    const ends = new Map(this.#known.highest);
    /** The keys that are not yet read to their end. A key goes to the back after its turn. */
    const open: Offsets = new Map(ends.keys().map((key) => [key, 0n]));
    const logs = new Map<string, readonly Value[]>();
    let latest: Completion;
    let progressAt = this.#line.now();
    do {
      const batch = [...open.entries().take(finalKeysAtOnce)];
      latest = await this.#fetch(batch);
      const lists = new Map(latest.ok ? fieldsOf(latest.result) : []);
      const last = lastOffsetsIn(latest.ok ? latest.result : {});
      let hasProgress = false;
      for (const [key, from] of batch) {
        logs.set(key, [...(logs.get(key) ?? []), ...itemsOf(lists.get(key))]);
        const next = (last.get(key) ?? -1n) + 1n;
        hasProgress ||= next > from;
        open.delete(key);
        if (next <= ends.get(key)!) open.set(key, next > from ? next : from);
      }
      if (hasProgress) progressAt = this.#line.now();
      else if (open.size > 0) await this.#line.wait(finalPauseMs);
    } while (open.size > 0 && this.#line.now() - progressAt < finalPatienceMs);
    // A node that has fallen silent has not shown that the rest of its logs is gone.
    return latest.ok ? { ...latest, result: Object.fromEntries(logs) } : latest;
  }
}
