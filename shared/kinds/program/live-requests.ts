/**
 * The requests of a live lab: those of its load, and those that a person sends by hand.
 *
 * Both take their values from one sequence, and the load skips a value that was typed. So a value on the timeline
 * belongs to one request, unless somebody repeats it on purpose.
 */
import type { Random } from "../../random.ts";
import { canonicalText } from "../../text/canonical.ts";
import type { Json } from "../../events/event.ts";
import type { ProgramRequest, WorkloadContext } from "./types.ts";
import { drawOf } from "../../draw.ts";
import { type WorkloadName, workloads } from "../../workloads/all.ts";
import { protocols } from "./protocols/all.ts";

/** The load of lin-kv moves from key to key and repeats its values, so a person gets a key apart from it. */
const keyByHand = 1_000;
/** A poll by hand reads the logs of the latest sends. */
const polledKeysMax = 4;
/** A script may send any number of values. Only the newest are remembered. */
const typedMax = 10_000;

export class LiveRequests {
  readonly #workload: WorkloadName;
  readonly #draw: (client: number) => ProgramRequest;
  readonly #typed = new Set<string>();
  #written = 0;
  #sentKeys: readonly string[] = [];

  constructor(context: WorkloadContext, random: Random) {
    const { workload: name, ...settings } = context.settings;
    const workload = workloads[name];
    const nodes = context.nodes.length;
    const clients = (workload.clientsPerNode ?? 1) * nodes;
    const generator = workload.generator({ ...settings, nodes, clients, draw: drawOf(random) });
    this.#workload = name;
    this.#draw = (client) => protocols[name].requestOf(generator.next(client));
  }

  /** The next request of the load's client with this number. */
  next(client: number): ProgramRequest {
    for (;;) {
      const request = this.#draw(client);
      if (this.#typed.size === 0 || !valuesOf(request).some((value) => this.#typed.has(value)))
        return request;
    }
  }

  /** A request with nothing but a kind that has a button gets its fields. Any other is returned as it is. */
  byHand(given: ProgramRequest): ProgramRequest {
    const isBare = Object.keys(given).length === 1 && protocols[this.#workload].byHand.includes(given.kind);
    if (!isBare) for (const value of valuesOf(given)) this.#remember(value);
    const request = (isBare ? this.#filled(given.kind) : null) ?? given;
    const { kind, key } = request;
    if (kind === "send" && typeof key === "string")
      this.#sentKeys = [...this.#sentKeys.filter((each) => each !== key), key].slice(-polledKeysMax);
    return request;
  }

  /** Null for a kind without fields. */
  #filled(kind: string): ProgramRequest | null {
    const { type } = workloads[this.#workload];
    if (type === "keys") return this.#ofRegister(kind);
    if (kind === "read" || kind === "generate") return null;
    if (kind === "add" && type === "counter") return { kind, delta: 1 };
    if (kind === "poll") {
      const keys = this.#sentKeys.length > 0 ? this.#sentKeys : ["0"];
      return { kind, offsets: Object.fromEntries(keys.map((key) => [key, 0])) };
    }
    // No client of the load has this number. What is left out on the way writes nothing.
    for (;;) {
      const request = this.next(-1);
      if (request.kind === kind) return request;
    }
  }

  #ofRegister(kind: string): ProgramRequest {
    const key = keyByHand;
    if (kind === "read") return { kind, key };
    const from = this.#written;
    this.#written += 1;
    return kind === "write" ? { kind, key, value: this.#written } : { kind, key, from, to: this.#written };
  }

  #remember(value: string): void {
    this.#typed.add(value);
    if (this.#typed.size > typedMax) this.#typed.delete(this.#typed.values().next().value!);
  }
}

/** What the request writes that the load never writes twice. */
function valuesOf({ kind, message, element, key, msg, txn }: ProgramRequest): string[] {
  if (kind === "txn" && Array.isArray(txn))
    return txn.filter((step: Json) => Array.isArray(step) && step[0] !== "r").map(canonicalText);
  const value = kind === "send" ? [key ?? null, msg ?? null] : (message ?? element);
  return value === undefined ? [] : [canonicalText(value)];
}
