/**
 * Steps a core in the nodes' time (./node-time). A core has one `now` for its timers, its events and its wall clock.
 * Only the timers may lag. So the events get the host's time, and the wall clock is corrected by the lag.
 */
import type { TimeMs } from "../ids.ts";
import type { NodeTime } from "./node-time.ts";
import type { NodeCore, NodeInput, NodeOutput } from "./types.ts";

export class Stepper {
  readonly #core: NodeCore;
  readonly #time: NodeTime;
  #correction: TimeMs = 0;

  constructor(core: NodeCore, time: NodeTime) {
    this.#core = core;
    this.#time = time;
  }

  /** `wallCorrection`: how far the machine's wall clock is ahead of the host's time. */
  step(input: NodeInput, wallCorrection: TimeMs = 0): NodeOutput {
    const at = this.#time.host.now();
    const now = this.#time.now(at);
    const correction = wallCorrection + (at - now);
    const before =
      correction === this.#correction ? null : this.#core.step({ kind: "wall-set", correction }, now);
    this.#correction = correction;
    const own = this.#core.step(corrected(input, wallCorrection), now);
    const output = before === null ? own : joined(before, own);
    return at === now ? output : { ...output, events: output.events.map((event) => ({ ...event, at })) };
  }
}

/** The lab stops a wall clock at a time of the host. */
const corrected = (input: NodeInput, wallCorrection: TimeMs): NodeInput =>
  input.kind === "wall-stop" && input.at !== null
    ? { ...input, at: input.at + Math.round(wallCorrection) }
    : input;

const joined = (a: NodeOutput, b: NodeOutput): NodeOutput => ({
  mutations: [...a.mutations, ...b.mutations],
  isClaimed: a.isClaimed || b.isClaimed,
  ...((a.needsFlush ?? b.needsFlush) && { needsFlush: true }),
  messages: [...a.messages, ...b.messages],
  replies: [...a.replies, ...b.replies],
  events: [...a.events, ...b.events],
  operations: [...a.operations, ...b.operations],
});
