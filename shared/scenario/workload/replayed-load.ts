/** A load that repeats some operations of an earlier run on real processes, with their clients and times. */
import { drawFrom } from "../../draw.ts";
import type { DataType } from "../../workloads/types.ts";
import type { Acts } from "../run/acts.ts";
import type { Scenario } from "../schema.ts";
import type { Replayed } from "../schema/replay.ts";
import type { Client } from "./client.ts";
import { workloadOf } from "./generator.ts";
import { LoadClients } from "./load-clients.ts";

const waitsFor = ({ client, uses = [], after = [] }: Replayed, earlier: Replayed): boolean =>
  client === earlier.client || uses.includes(earlier.id) || after.includes(earlier.id);

export class ReplayedLoad {
  readonly clients: LoadClients;
  readonly #load: NonNullable<Scenario["load"]>;
  readonly #type: DataType;
  readonly #clock: Acts["planClock"];
  /** Their time has come, and they have not returned. Each waits only for earlier ones, so none waits for ever. */
  readonly #due: Replayed[] = [];
  readonly #unsent: Set<Replayed>;
  #isStopped = false;

  constructor(scenario: Scenario, seed: number, client: Client, acts: Acts) {
    this.clients = new LoadClients(scenario, drawFrom(seed), client, acts);
    this.#load = scenario.load!;
    this.#type = workloadOf(scenario, client)!.type;
    this.#clock = acts.planClock;
    this.#unsent = new Set(this.#load.replay);
  }

  /** True when no new request will begin. */
  get isOver(): boolean {
    return this.#isStopped || (this.#unsent.size === 0 && this.#clock.hasReached(this.#load.for));
  }

  start(): void {
    // The run looks at `isOver` only when something happens.
    this.#clock.set(this.#load.for, () => {});
    for (const [time, operations] of Map.groupBy(this.#unsent, ({ at }) => at))
      this.#clock.set(time, () => {
        this.#due.push(...operations);
        this.#sendDue();
      });
  }

  /** Ends the load before its time. */
  stop(): void {
    this.#isStopped = true;
  }

  #sendDue(): void {
    const isReady = (each: Replayed, index: number) =>
      this.#unsent.has(each) && !this.#due.slice(0, index).some((earlier) => waitsFor(each, earlier));
    for (let next = this.#due.find(isReady); next && !this.#isStopped; next = this.#due.find(isReady))
      this.#send(next);
  }

  #send(operation: Replayed): void {
    const { id, client, f, key, value, draws, uses, picks } = operation;
    const { generator } = this.clients;
    const done = () => {
      this.#due.splice(this.#due.indexOf(operation), 1);
      this.#sendDue();
    };
    this.#unsent.delete(operation);
    const invocation = generator.again
      ? generator.again(f, { draws, uses, picks })
      : { type: this.#type, f, ...(key !== undefined && { key }), ...(value !== undefined && { value }) };
    if (invocation === undefined) done();
    else this.clients.send(invocation, { id, client, ...generator.origin?.() }, done);
  }
}
