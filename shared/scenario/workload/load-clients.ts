/** The clients of a load on real processes. They send its operations, and keep each so that it can be replayed. */
import type { Draw } from "../../draw.ts";
import type { Generator, Invocation, Origin } from "../../workloads/types.ts";
import type { Acts } from "../run/acts.ts";
import type { CallRecord, SentOperation } from "../run.types.ts";
import type { Scenario } from "../schema.ts";
import type { Replayed } from "../schema/replay.ts";
import type { Client } from "./client.ts";
import { generatorOf } from "./generator.ts";

export class LoadClients {
  readonly generator: Generator;
  readonly sent: SentOperation[] = [];
  readonly #scenario: Scenario;
  readonly #client: Client;
  readonly #acts: Acts;

  constructor(scenario: Scenario, draw: Draw, client: Client, acts: Acts) {
    [this.#scenario, this.#client, this.#acts] = [scenario, client, acts];
    let written = 0;
    this.generator = generatorOf(scenario, client, draw, () => String(++written));
  }

  /** `client` counts from 1, and must be free. */
  send(
    invocation: Invocation,
    { id, client, ...origin }: Origin & { readonly id: number; readonly client: number },
    done: (call: CallRecord) => void,
  ): void {
    const { calls, timers } = this.#acts;
    const all = this.#scenario.cluster.nodes;
    const nodes = this.#client.locations?.(all) ?? all;
    const name = `c${client}`;
    const { type, ...asked } = invocation;
    const returned = () => {
      const call = calls.lastOf(name);
      const meaning = this.generator.completed && this.#client.decode(call, type);
      if (meaning) this.generator.completed!({ ...meaning, id });
      done(call);
    };
    const operation = { id, at: Math.round(timers.now), client, ...asked, ...origin } as Replayed;
    this.sent.push({ operation, call: calls.records.length });
    this.#acts.perform(this.#client.encode(invocation, nodes[(client - 1) % nodes.length]!), returned, name);
  }
}
