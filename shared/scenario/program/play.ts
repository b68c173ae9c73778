/**
 * The clients of a run of programs, from the load to the end. When load, storm and steps are over, a workload with a
 * final request gets a cluster without faults, time to catch up, and then that request from every client.
 */
import type { ProgramRequest } from "../../program/types.ts";
import { workloadNamed } from "../../program/protocols/all.ts";
import { createRandom } from "../../random.ts";
import type { KindPlay, PlayParts } from "../dialect.ts";
import { formatDuration } from "../phrases.ts";
import { clientsOf, type LoadClient, programSettingsOf } from "./cluster.ts";
import { FreeLoad } from "../run/free-load.ts";

const usualCalmMs = 10_000;

export class ProgramPlay implements KindPlay {
  doing = "the clients send requests";
  readonly #parts: PlayParts;
  readonly #clients: readonly LoadClient[];
  readonly #finalRequest: ProgramRequest | null;
  readonly #load: FreeLoad<ProgramRequest> | undefined;
  #phase: "load" | "repair" | "calm" | "final" | "over" = "load";
  #repair: ReturnType<PlayParts["repair"]> | undefined;

  constructor(parts: PlayParts) {
    const { scenario, timers, seed } = parts;
    const { cluster, load } = scenario;
    const settings = programSettingsOf(cluster);
    const workload = workloadNamed(settings.workload);
    const random = createRandom(seed);
    // The requests have their own source, so that their order does not depend on the turns that were given up.
    const forRequests = createRandom(Math.floor(random() * 2 ** 32));
    this.#parts = parts;
    this.#clients = clientsOf(scenario);
    this.#finalRequest = workload.finalRequest;
    this.#load =
      load &&
      new FreeLoad({
        ...load,
        timers,
        random,
        requestOf: workload.requests({ settings, nodes: cluster.nodes }, load.clients, forRequests),
        send: (client, request, returned) => this.#send(this.#clients[client]!, request, returned),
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
    this.#phase = this.#finalRequest === null ? "over" : "repair";
    // A storm repairs its own faults.
    if (this.#phase === "over" || (scenario.steps.length === 0 && scenario.planned === undefined)) return;
    this.#repair = repair(true);
  }

  #beginCalm(): void {
    const { scenario, timers } = this.#parts;
    const { calm = usualCalmMs } = scenario;
    this.#phase = "calm";
    this.doing = `the nodes have ${formatDuration(calm)} to catch up`;
    timers.set(timers.now + calm, () => this.#askFinally());
  }

  #askFinally(): void {
    this.#phase = "final";
    this.doing = "the clients send their final requests";
    let open = this.#clients.length;
    for (const client of this.#clients)
      this.#send(client, this.#finalRequest!, () => {
        if (--open === 0) this.#phase = "over";
      });
  }

  #send(client: LoadClient, request: ProgramRequest, returned: () => void): void {
    this.#parts.acts.ask(client, returned, () => ({ request: { kind: "call", request } }));
  }
}
