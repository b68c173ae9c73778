/**
 * Clients that write, delete and read, and record each answer for ./judge.ts.
 *
 * A key is always written through the same node, so a node that has forgotten its own writes gets the chance to cover
 * them with new ones. The keys are at different steps of their cycles, so each kind of request is the first to touch
 * some key after a procedure.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { eventually, type TestNode } from "../cluster.ts";
import type { Entry, Write } from "./judge.ts";

/** The strategies that the nodes need. */
export const conflicts = { "counter:": "counter" };

/** `blind` writes with an empty context. `update` and `delete` read first, and send that context. */
type Step = "blind" | "update" | "delete" | "read";

const cycles = {
  siblings: ["blind", "blind", "update", "blind", "read", "delete", "read"],
  counter: ["blind", "update"],
  strong: ["update", "update", "delete"],
} as const satisfies Record<string, readonly Step[]>;

interface Key {
  readonly name: string;
  readonly type: keyof typeof cycles;
  /** Chooses the node that gets its writes. */
  readonly number: number;
  step: number;
  writes: number;
}

/** Each amount that is added to a counter is another power of this, so the sum tells how often each has counted. */
const base = 4;
/** With more, the sum would not be a safe integer. */
const additionsMax = 25;
const counterKeys = 12;
const requestsAtOnce = 16;
/** Between two steps of a client in the background. It leaves the processor to the nodes that start. */
const pauseMs = 40;

export function amountsIn(sum: string): string[] {
  if (!/^\d+$/.test(sum)) return [sum];
  const digits = Number(sum).toString(base).split("").toReversed();
  return digits.flatMap((digit, power) => Array<string>(Number(digit)).fill(String(base ** power)));
}

const pathOf = ({ name, type }: Key, query = ""): string =>
  `/api/v1/data/${name}${type === "strong" ? "?consistency=strong" : query}`;

async function forEach(keys: readonly Key[], work: (key: Key) => Promise<unknown>): Promise<void> {
  const left = keys.values();
  const client = async () => {
    for (const key of left) await eventually(`an answer for ${key.name}`, () => work(key).then(() => true));
  };
  await Promise.all(Array.from({ length: requestsAtOnce }, client));
}

/** All that clients know. It can be stored as JSON. */
export interface ClientsState {
  readonly record: readonly Entry[];
  readonly keys: readonly Key[];
}

export class Clients {
  readonly record: Entry[] = [];
  readonly #nodes: () => readonly TestNode[];
  readonly #keys: Key[] = [];
  /** The keys that go through their cycles. */
  #active: readonly Key[];
  #reads = 0;

  /** `nodes` gives the members, also those that are down. */
  constructor(nodes: () => readonly TestNode[], hasStrongKeys: boolean) {
    this.#nodes = nodes;
    this.#active = [
      ...this.#newKeys("siblings", 42),
      ...this.#newKeys("counter", counterKeys),
      ...this.#newKeys("strong", hasStrongKeys ? 3 : 0),
    ];
  }

  /** Clients that continue where others have stopped. All keys go through their cycles. */
  static resume(nodes: () => readonly TestNode[], { record, keys }: ClientsState): Clients {
    const clients = new Clients(nodes, false);
    clients.record.push(...record);
    clients.#keys.splice(0, Infinity, ...keys);
    clients.#active = keys;
    return clients;
  }

  get state(): ClientsState {
    return { record: this.record, keys: this.#keys };
  }

  /** Takes the next step of each key, and repeats it until it is acknowledged. */
  round(): Promise<void> {
    return forEach(this.#active, (key) => this.#advance(key, this.#running(key.number)));
  }

  /** A counter takes only so many additions. This puts new ones in the place of the old, and takes two steps of each. */
  async renewCounters(): Promise<void> {
    const counters = this.#newKeys("counter", counterKeys);
    this.#active = [...this.#active.filter(({ type }) => type !== "counter"), ...counters];
    for (let step = 0; step < 2; step++)
      await forEach(counters, (key) => this.#advance(key, this.#running(key.number)));
  }

  /** Uses some of the keys while `action` runs, also through nodes that are not ready. Then does a round. */
  async during(action: () => Promise<unknown>): Promise<void> {
    const keys = this.#active.filter(({ type, number }) => type !== "strong" && number % 5 < 2);
    const ended = new AbortController();
    const client = async () => {
      while (!ended.signal.aborted) {
        const [key, nodes] = [keys.shift()!, this.#nodes()];
        // The record has what a failed request may have done.
        await this.#advance(key, nodes[key.number % nodes.length]!).catch(() => undefined);
        keys.push(key);
        await sleep(pauseMs);
      }
    };
    await Promise.all([action().finally(() => ended.abort()), client(), client()]);
    await this.round();
  }

  /** Writes new keys to all their owners, and returns their names. Rounds leave them alone. */
  async create(count: number): Promise<string[]> {
    const keys = this.#newKeys("siblings", count);
    await forEach(keys, (key) => this.#take("blind", key, this.#running(key.number), "?w=all"));
    return keys.map(({ name }) => name);
  }

  delete(names: readonly string[]): Promise<void> {
    const keys = this.#keys.filter(({ name }) => names.includes(name));
    return forEach(keys, (key) => this.#take("delete", key, this.#running(key.number), "?r=all&w=all"));
  }

  readAll(query = ""): Promise<void> {
    return forEach(this.#keys, (key) => this.#read(key, this.#running(this.#reads++), query));
  }

  /** Records that the manual declares the writes between these indexes of the record lost. */
  lose(from: number, to = this.record.length): void {
    this.record.push({ kind: "loss", from, to });
  }

  #newKeys(type: Key["type"], count: number): Key[] {
    const numbers = Array.from({ length: count }, (_, index) => this.#keys.length + index);
    const keys = numbers.map((number) => ({
      name: `${type}:${1000 + number}`,
      type,
      number,
      step: number,
      writes: 0,
    }));
    this.#keys.push(...keys);
    return keys;
  }

  /** The node with this number, or the next one that runs. */
  #running(number: number): TestNode {
    const nodes = this.#nodes();
    return [...nodes.slice(number % nodes.length), ...nodes].find(
      ({ process }) => (process.exitCode ?? process.signalCode) === null,
    )!;
  }

  async #advance(key: Key, node: TestNode): Promise<void> {
    const cycle = cycles[key.type];
    const isFull = key.type === "counter" && key.writes >= additionsMax;
    await this.#take(isFull ? "read" : cycle[key.step % cycle.length]!, key, node);
    key.step++;
  }

  /** Throws unless the step was acknowledged. */
  async #take(step: Step, key: Key, node: TestNode, query = ""): Promise<void> {
    const { values, context } =
      step === "blind" ? { values: [], context: {} } : await this.#read(key, node, query);
    if (step === "read" || (step === "delete" && values.length === 0)) return;
    if (key.type === "counter") {
      const amount = base ** key.writes;
      const body = { value: String(Number(values[0] ?? 0) + amount), context };
      return this.#write(key, node, query, body, { value: String(amount), replaces: [] });
    }
    const value = step === "delete" ? null : `v${key.writes}`;
    // With the comparison, a late strong write cannot replace a value that it has not seen.
    const seen = key.type === "strong" ? { if: { value: values[0] ?? null } } : { context };
    return this.#write(
      key,
      node,
      query,
      { ...seen, ...(value !== null && { value }) },
      { value, replaces: values },
    );
  }

  async #read(key: Key, node: TestNode, query: string): Promise<{ values: string[]; context: unknown }> {
    const { status, body } = await node.request("GET", pathOf(key, query));
    if (status !== 200 && status !== 404) throw new Error(`${node.id}: ${status} ${JSON.stringify(body)}`);
    const values = (body["values"] ?? []) as string[];
    const judged = key.type === "counter" ? values.flatMap(amountsIn) : values;
    this.record.push({ kind: "read", key: key.name, values: judged, node: node.id });
    return { values, context: body["context"] ?? {} };
  }

  async #write(
    key: Key,
    node: TestNode,
    query: string,
    request: object,
    effect: Pick<Write, "value" | "replaces">,
  ): Promise<void> {
    const { status, body } = await node
      .request(effect.value === null ? "DELETE" : "PUT", pathOf(key, query), request)
      .catch(({ message, cause }: { message: string; cause?: { code?: string } }) => ({
        status: 0,
        body: { error: { message, definite: cause?.code === "ECONNREFUSED" } },
      }));
    if ((body["error"] as { definite: boolean } | undefined)?.definite !== true) {
      key.writes++;
      this.record.push({ kind: "write", key: key.name, ...effect, isAcknowledged: status === 200 });
    }
    if (status !== 200) throw new Error(`${node.id}: ${status} ${JSON.stringify(body)}`);
  }
}
