/** Watches the properties under an algorithm's `always` while its cluster runs, and records each one that breaks. */
import { PropertyCheck } from "../../../../shared/kinds/algorithm/properties.ts";
import { shippedAlgorithm } from "../../../../shared/kinds/algorithm/shipped.ts";
import type { AlgorithmSource } from "../../../../shared/kinds/algorithm/types.ts";
import { brokenDetail } from "../../../../shared/kinds/algorithm/lab/settings.ts";
import type { LabCluster } from "../../../../shared/lab/cluster.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { LabEventDetails } from "../../../../shared/events/names.ts";
import { GuardedWorker, programAt } from "../guarded-worker.ts";
import type { Watched } from "../properties.ts";
import { now } from "../../../time.ts";
import { SettledEvents } from "./settled-events.ts";

interface Owner extends Pick<LabCluster, "recorder" | "notify"> {
  recordAll(): Promise<void>;
}

const roundMs = 100;

export class PropertyWatch {
  readonly #cluster: Owner;
  readonly #events = new SettledEvents();
  readonly #judge: (events: readonly RecordedEvent[]) => void;
  readonly #worker: GuardedWorker | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** `code` is the name of a shipped algorithm, or a user's text, which runs in a process of its own. */
  constructor(code: string | AlgorithmSource, nodes: readonly string[], cluster: Owner) {
    this.#cluster = cluster;
    const record = (detail: LabEventDetails["property-broken"]) =>
      cluster.recorder.lab("property-broken", detail);
    if (typeof code === "string") {
      const check = new PropertyCheck(shippedAlgorithm(code)!, nodes);
      this.#judge = (events) => {
        for (const broken of events.flatMap((event) => check.see(event))) record(brokenDetail(broken));
      };
      return;
    }
    const workerData: Watched = { source: code, nodes };
    const worker = (this.#worker = new GuardedWorker(programAt("properties"), { workerData }));
    worker.on("message", record).on("error", (error) => {
      void this.close();
      cluster.notify("warning", `The properties are not watched any more. ${messageOf(error)}`);
    });
    this.#judge = (events) => worker.postMessage(events);
  }

  observe(events: readonly RecordedEvent[]): void {
    if (this.#isClosed) return;
    this.#events.add(events);
    this.#schedule();
  }

  /** Call it before the nodes are ended, because that is not a crash. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    await this.#worker?.terminate();
  }

  #schedule(): void {
    if (!this.#events.isEmpty) this.#timer ??= setTimeout(() => void this.#round(), roundMs);
  }

  async #round(): Promise<void> {
    const askedAt = now();
    await this.#cluster.recordAll();
    if (this.#isClosed) return;
    this.#judge(this.#events.takeUntil(askedAt).filter(({ type }) => type === "local"));
    this.#timer = undefined;
    this.#schedule();
  }
}
