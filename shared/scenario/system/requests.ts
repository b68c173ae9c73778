/** The requests of a load on real servers. Every value is written only once, so a read shows which write it found. */
import type { Key } from "../../ids.ts";
import type { Draw } from "../../draw.ts";
import type { CallAnswer, ClientCall } from "../run.types.ts";
import type { Scenario } from "../schema.ts";
import { operationOf, outputOf } from "./history.ts";

type Load = NonNullable<Scenario["load"]>;
export type Request = ClientCall["request"];

const call = (request: { kind: string; key?: string; value?: unknown }): Request => ({
  kind: "call",
  request,
});
const get = (key: string): Request => ({ kind: "data", op: "get", key: key as Key });

export class LoadRequests {
  readonly #load: Load;
  readonly #draw: Draw;
  /** For each key that was used, the value that a client has last seen or written. A cas expects it. */
  readonly #latest = new Map<string, string | null>();
  #written = 0;
  #added = 0;

  constructor(load: Load, draw: Draw) {
    this.#load = load;
    this.#draw = draw;
  }

  next(): Request {
    const { mix, prefixes, keys } = this.#load;
    const f = this.#draw.weighted(mix as Record<keyof Load["mix"], number>);
    if (f === "add") return call({ kind: f, value: ++this.#added });
    if (f === "read") return call({ kind: f });
    const key = `${this.#draw.one(prefixes)}${this.#draw.below(keys) + 1}` as Key;
    const latest = this.#latest.get(key) ?? null;
    this.#latest.set(key, latest);
    if (f === "get" || f === "delete") return { kind: "data", op: f, key };
    const value = String(++this.#written);
    // A driver need not compare with a key that has no value.
    if (f === "cas" && latest !== null) return call({ kind: f, key, value: [latest, value] });
    return { kind: "data", op: "put", key, value };
  }

  answered(request: Request, answer: CallAnswer | undefined): void {
    const { f, key, value } = operationOf({ request });
    if (key === undefined || answer?.ok !== true) return;
    const output = outputOf({ answer });
    if (f === "cas" && output === false) return;
    const latest = f === "get" ? output : Array.isArray(value) ? value[1] : value;
    this.#latest.set(key, typeof latest === "string" ? latest : null);
  }

  /** The reads that show what became of the writes: of the set, and of the keys, as far as the driver has them. */
  finalReads(operations: readonly string[]): Request[] {
    return [
      ...(this.#added > 0 && operations.includes("read") ? [call({ kind: "read" })] : []),
      ...(operations.includes("get") ? [...this.#latest.keys()].slice(0, finalKeysMax).map(get) : []),
    ];
  }
}

const finalKeysMax = 100;
