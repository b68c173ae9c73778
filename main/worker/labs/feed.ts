/** `GET /lab`: lets labs join this node (./protocol.ts). The first one loads the code: most nodes never have any. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { Notice } from "../../terminal/notices.ts";
import type { Grant } from "../access/rights.ts";
import type { RunningNode } from "../adapter.ts";
import { HttpError } from "../http/http.ts";
import { gauge, type Metric } from "../http/metrics.ts";
import { targetOf } from "../http/router.ts";
import type { NodeOptions } from "../options.ts";
import type { Labs } from "./labs.ts";
import { labProtocol } from "./terms.ts";

export class LabFeed {
  readonly right = "read";
  readonly #options: NodeOptions;
  readonly #notice: Notice;
  readonly #running: () => RunningNode;
  #loading: Promise<Labs> | undefined;
  #labs: Labs | undefined;
  #isEnding = false;

  /** `running` is called from the first connection on. */
  constructor(options: NodeOptions, notice: Notice, running: () => RunningNode) {
    this.#options = options;
    this.#notice = notice;
    this.#running = running;
    if (!options.allowFaults) return;
    const who = options.tokensFile === undefined ? "every client" : "a client with the right operate";
    notice(
      `This node allows faults (--allow-faults): ${who} can block its links, pause it and slow it down.`,
      {
        event: "faults-allowed",
      },
    );
  }

  /** Whether the node must create its events just now. */
  get isTracing(): boolean {
    return this.#labs !== undefined && this.#labs.isTracing;
  }

  async accept(request: IncomingMessage, socket: Duplex, head: Buffer, grant: Grant): Promise<void> {
    const { nodeId, trace } = this.#options;
    if (new URLSearchParams(targetOf(request).query).get("protocol") !== String(labProtocol)) {
      const message = `${nodeId} speaks protocol ${labProtocol} with labs; use a lab of the node's version.`;
      throw new HttpError("refused", message);
    }
    if (!trace) {
      const message = `${nodeId} runs with --no-trace, so it has no events for a lab; start it without that flag.`;
      throw new HttpError("refused", message);
    }
    (await (this.#loading ??= this.#load())).accept(request, socket, head, grant);
  }

  metrics(): Metric[] {
    const hasFaults = (this.#labs?.lease.holder ?? null) !== null;
    return [
      gauge("lightcone_labs_joined", "Labs that have joined this node.", this.#labs?.count ?? 0),
      gauge(
        "lightcone_lab_faults",
        "1 while a lab that has joined has faults on this node, else 0.",
        Number(hasFaults),
      ),
    ];
  }

  /** Passes on how many messages have matched each counting rule. */
  counted(seen: Readonly<Record<number, number>>): void {
    this.#labs?.lease.holder?.send({ kind: "seen", seen });
  }

  /** Ends all faults and allows no more, so that no lab can hold up the end of the process. */
  forbidFaults(): void {
    this.#isEnding = true;
    this.#labs?.lease.forbid();
  }

  /** Sends the last events and tells each lab why its connection ends. `failure` is null for an end in good order. */
  async end(failure: string | null): Promise<void> {
    await this.#labs?.end(failure);
  }

  close(): void {
    this.#labs?.close();
  }

  async #load(): Promise<Labs> {
    const running = this.#running();
    const [{ Labs }, view] = await Promise.all([import("./labs.ts"), running.extension.labView()]);
    this.#labs = new Labs({ running, view, options: this.#options, notice: this.#notice });
    if (this.#isEnding) this.#labs.lease.forbid();
    return this.#labs;
  }
}
