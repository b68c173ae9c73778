/**
 * The clients of a run of real servers, from the load to the end. When load, storm and steps are over, the links are
 * healed and the calm begins. Then the run waits until the cluster is ready again, and reads at every node.
 *
 * A fixed calm would not do: Sentinel demotes an old master only 10 s after a heal, and an earlier read finds the
 * writes that it is about to lose.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { createRandom } from "../../random.ts";
import { listed } from "../../text/listed.ts";
import type { KindPlay, PlayParts } from "../dialect.ts";
import { formatDuration } from "../phrases.ts";
import { drawFrom } from "../../draw.ts";
import type { NodeView } from "../run.types.ts";
import { FreeLoad } from "../run/free-load.ts";
import { finalClientAt } from "./history.ts";
import { LoadRequests, type Request } from "./requests.ts";
import type { SystemWatch } from "./watch.ts";

const usualCalmMs = 2_000;
const readyWithinMs = 30_000;
const askEveryMs = 250;
const readTries = 3;

/** The note on the lab's lane begins with it. */
export const notReadyAgain = `The cluster was not ready again ${formatDuration(readyWithinMs)} after the calm`;

export class SystemPlay implements KindPlay {
  doing: string | undefined;
  readonly #parts: PlayParts;
  readonly #requests: LoadRequests | undefined;
  readonly #load: FreeLoad<Request> | undefined;
  #phase: "load" | "repair" | "calm" | "over" = "load";
  #repair: ReturnType<PlayParts["repair"]> | undefined;

  constructor(parts: PlayParts) {
    const { scenario, timers, seed, acts } = parts;
    const { load, storm, cluster } = scenario;
    this.#parts = parts;
    const parallel = [
      load ? `a load for ${formatDuration(load.for)}` : [],
      storm ? `a storm for ${formatDuration(storm.for)}` : [],
    ].flat();
    if (parallel.length > 0 && scenario.steps.length === 0) this.doing = listed(parallel);
    if (load === undefined) return;
    const random = createRandom(seed);
    // The requests have their own source, so that their order does not depend on the turns that were given up.
    const requests = new LoadRequests(load, drawFrom(Math.floor(random() * 2 ** 32)));
    this.#requests = requests;
    this.#load = new FreeLoad({
      ...load,
      timers,
      random,
      requestOf: () => requests.next(),
      send(client, request, returned) {
        const caller = { client: `c${client + 1}`, node: cluster.nodes[client % cluster.nodes.length]! };
        const answered: Parameters<typeof acts.ask>[1] = (_, answer) => {
          requests.answered(request, answer);
          returned();
        };
        acts.ask(caller, answered, () => ({ request }));
      },
    });
  }

  start(): void {
    this.#load?.start();
  }

  finish(): boolean {
    if (this.#phase === "load" && this.#load?.isOver !== false) this.#endLoad();
    if (this.#phase === "repair" && this.#repair?.isDone !== false) this.#beginCalm();
    return this.#phase === "over";
  }

  #endLoad(): void {
    const { scenario, repair } = this.#parts;
    this.#phase = "repair";
    // A storm repairs its own faults. A node that a step has killed stays down, because it may have been replaced.
    if (this.#load !== undefined && (scenario.steps.length > 0 || scenario.planned !== undefined))
      this.#repair = repair(false);
  }

  #beginCalm(): void {
    const { scenario, timers } = this.#parts;
    const { calm = this.#load === undefined ? 0 : usualCalmMs } = scenario;
    this.#phase = "calm";
    if (calm > 0) this.doing = `the servers have ${formatDuration(calm)} to recover`;
    timers.set(timers.now + calm, () => {
      const reads = this.#requests?.finalReads(scenario.cluster.system?.info.operations ?? []) ?? [];
      if (reads.length === 0) this.#phase = "over";
      else this.#whenReady(timers.now + readyWithinMs, () => this.#readFinally(reads));
    });
  }

  #whenReady(latest: TimeMs, ready: () => void): void {
    const { acts, timers, watch, scenario } = this.#parts;
    acts.observe("ready again", (views) => {
      // A driver's `ready` may count the other nodes.
      const isWhole = acts.running.length === scenario.cluster.nodes.length;
      const missing = (watch as SystemWatch).unsettled(acts.running) ?? (isWhole ? unready(views) : null);
      if (missing === null) return ready();
      if (timers.now >= latest)
        return acts.perform({ name: "note", value: `${notReadyAgain}: ${missing}.`.slice(0, 1_000) }, ready);
      this.doing = `waiting until the cluster is ready again: ${missing}`;
      return void timers.set(timers.now + askEveryMs, () => this.#whenReady(latest, ready));
    });
  }

  #readFinally(reads: readonly Request[]): void {
    const { running } = this.#parts.acts;
    this.doing = "the clients read at every node";
    let open = running.length;
    if (open === 0) this.#phase = "over";
    for (const node of running)
      this.#read(node, reads, 1, () => {
        if (--open === 0) this.#phase = "over";
      });
  }

  /** A node that does not answer one read is not asked for the others. */
  #read(node: NodeId, [request, ...rest]: readonly Request[], tries: number, done: () => void): void {
    const { acts, timers } = this.#parts;
    if (request === undefined) return done();
    const again = () => this.#read(node, [request, ...rest], tries + 1, done);
    acts.ask(
      { node, client: finalClientAt(node) },
      (_, answer) => {
        if (answer?.ok === true) this.#read(node, rest, 1, done);
        else if (tries === readTries) done();
        else timers.set(timers.now + askEveryMs, again);
      },
      () => ({ request }),
    );
  }
}

function unready(views: readonly NodeView[]): string | null {
  const view = views.find(({ unready: why }) => why !== undefined);
  return view === undefined ? null : `${view.node} is not ready (${view.unready})`;
}
