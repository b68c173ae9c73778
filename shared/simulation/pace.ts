/** The action `pace` in the simulator: the lab's slow motion (../lab/pacer.ts), changed in the same order. */
import { type PaceTimers, travelFrom, travelMsMax } from "../lab/pacer.ts";
import type { Action } from "../scenario/schema.ts";
import type { WorldParts } from "./parts.ts";
import type { VirtualTime } from "./virtual-time.ts";

type Pace = Action<"pace">["value"];

export class SimulatedPace {
  readonly #world: WorldParts;
  readonly #time: VirtualTime;
  readonly #timers: PaceTimers;
  #wanted: Pace = "real";
  #hasSlowTimers = false;
  #hasSlowLinks = false;

  constructor(world: WorldParts, time: VirtualTime, timers: PaceTimers) {
    this.#world = world;
    this.#time = time;
    this.#timers = timers;
  }

  /** Calls `done` when every node follows the pace. Links are never slower than the time-outs allow. */
  set(pace: Pace, done: () => void): void {
    const isSlow = pace !== "real";
    this.#world.lab("pace", { pace: isSlow ? "slow" : "real" });
    if (pace === this.#wanted) return done();
    this.#wanted = pace;
    this.#world.network.waitsInSender = pace === "slow";
    this.#hasSlowTimers = true;
    this.#hasSlowLinks &&= isSlow;
    this.sendToAll();
    this.#time.after(1_000 * (isSlow ? this.#timers.settleMs : travelMsMax), () => {
      if (pace !== this.#wanted) return done();
      this.#hasSlowTimers = isSlow;
      this.#hasSlowLinks = isSlow;
      this.sendToAll();
      done();
    });
  }

  /** Call it when a node has started. */
  sendToAll(): void {
    const { machines, network } = this.#world;
    const nodes = machines.all().map(({ node }) => node);
    for (const from of nodes) {
      machines.running(from)?.command(this.#timers[this.#hasSlowTimers ? "slow" : "real"]);
      const travel = travelFrom(from, nodes);
      for (const to of nodes)
        if (to !== from) network.link(from, to).travelMs = this.#hasSlowLinks ? travel.to[to]! : 0;
    }
  }
}
