/** Unstaging: ends the holds and starts the stopped timers of a lesson, so that the protocol decides a what-if. */
import type { NodeId } from "../ids.ts";
import { microseconds } from "../lab/network/link.ts";
import type { Tagged } from "../node/types.ts";
import type { Action } from "../scenario/schema.ts";
import type { Unstaged } from "../scenario/schema/what-if.ts";
import type { WorldParts } from "./parts.ts";
import type { VirtualTime } from "./virtual-time.ts";

interface World extends WorldParts {
  readonly time: VirtualTime;
}

export class Unstaging {
  readonly #world: World;
  readonly #unstaged: Unstaged;
  readonly #ordinaryTimers: Tagged | undefined;
  #isChanged = false;

  constructor(world: World, unstaged: Unstaged, ordinaryTimers: Tagged | undefined) {
    this.#world = world;
    this.#unstaged = unstaged;
    this.#ordinaryTimers = ordinaryTimers;
  }

  ruleAdded(rule: Action<"rule">["value"]): void {
    const { time, networkFaults } = this.#world;
    const { holds } = this.#unstaged;
    const { name } = rule;
    if (name === undefined || !Object.hasOwn(holds, name)) return;
    time.after(microseconds(holds[name]!), () => {
      if (networkFaults.rulesNamed(name).includes(rule)) networkFaults.endRule(name);
    });
  }

  /** A what-if has hit. */
  changed(): void {
    if (this.#isChanged) return;
    this.#isChanged = true;
    for (const { node } of this.#world.machines.all()) this.started(node);
  }

  /** A new process has the lesson's timers again. */
  started(node: NodeId): void {
    const { time, machines } = this.#world;
    const command = this.#ordinaryTimers;
    if (!this.#isChanged || command === undefined) return;
    time.at(Math.max(time.us + 1, microseconds(this.#unstaged.timersAt)), () =>
      machines.running(node)?.command(command),
    );
  }
}
