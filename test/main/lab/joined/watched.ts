/** A lab that joins nodes which a test has started, and port forwards between the two. */
import { mkdtempSync, rmSync } from "node:fs";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { openLab } from "../../../../main/lab/lab.ts";
import { sharedTime } from "../../../../main/time.ts";
import type {
  CommandName,
  CommandParams,
  CommandResults,
  LabState,
} from "../../../../shared/contract/contract.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { workerEntry } from "../../../entries.ts";
import { eventually } from "../../../eventually.ts";
import { receiptsBeforeSends } from "../../../shared/lab/joined/order.ts";
import { freePort } from "../../worker/cluster.ts";

/** The variables of a node whose host's clock is this far ahead. */
export const clockAhead = (ms: number): Record<string, string> =>
  Object.fromEntries(Object.entries(sharedTime).map(([name, origin]) => [name, String(Number(origin) + ms)]));

/** It begins without a cluster. */
export class Watcher {
  readonly dataDir = mkdtempSync(join(tmpdir(), "lightcone-lab-"));
  readonly lab = openLab({ dataDir: this.dataDir, nodes: 1, workerEntry, version: "0.0.0", pace: "slow" });
  readonly notices: string[] = [];
  /** Of the newest session. */
  events: RecordedEvent[] = [];

  constructor() {
    this.lab.on("notice", ({ text }) => this.notices.push(text));
    this.lab.on("events", ({ events }) => {
      if (events[0]?.id === 1) this.events = [];
      this.events.push(...events);
    });
  }

  call<Name extends CommandName>(name: Name, params: CommandParams<Name>): Promise<CommandResults[Name]> {
    return this.lab.dispatch(name, params) as Promise<CommandResults[Name]>;
  }

  /** The sentence with which the command is refused. */
  refusal<Name extends CommandName>(name: Name, params: CommandParams<Name>): Promise<string> {
    return this.call(name, params).then(
      () => `${name} was not refused`,
      (error: Error) => error.message,
    );
  }

  state(): Promise<LabState> {
    return this.call("lab.state", {});
  }

  /** Waits until the lab has exactly these nodes, with these statuses. */
  async until(statuses: Readonly<Record<string, string>>): Promise<void> {
    await eventually(async () => {
      const { nodes } = await this.state();
      expect(Object.fromEntries(nodes.map(({ id, status }) => [id, status]))).toEqual(statuses);
    });
  }

  /** The names of the lab's own events about a node, oldest first. Requests are left out: they end at any time. */
  actsOn(node: string): string[] {
    return this.events
      .filter((event) => event.node === "lab" && event.detail?.["node"] === node)
      .map(({ name }) => name)
      .filter((name) => !name.startsWith("request-"));
  }

  /** Waits for this many receipts with their sends, and checks the order of all that is recorded. */
  async expectOrder(receipts: number): Promise<void> {
    await eventually(() => {
      const sent = new Set(this.events.flatMap(({ type, message }) => (type === "send" ? message : [])));
      const linked = this.events.filter(({ type, message }) => type === "receive" && sent.has(message));
      expect(linked.length).toBeGreaterThanOrEqual(receipts);
    });
    expect(receiptsBeforeSends(this.events)).toEqual([]);
    for (const lane of Map.groupBy(this.events, ({ node }) => node).values()) {
      const sorted = lane
        .toSorted((a, b) => a.life - b.life || a.seq - b.seq)
        .toSorted((a, b) => a.at - b.at);
      expect(sorted.map(({ id }) => id)).toEqual(lane.map(({ id }) => id));
      expect(lane[0]!.at).toBeGreaterThanOrEqual(this.events[0]!.at);
    }
  }

  async close(): Promise<void> {
    await this.lab.close();
    rmSync(this.dataDir, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Forwards a free port to `port`, like `kubectl port-forward`. */
export async function forward(port: number) {
  const sockets = new Set<Socket>();
  let isOpen = true;
  const server = createServer((near) => {
    if (!isOpen) return void near.destroy();
    const far = connect(port, "127.0.0.1");
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.on("error", () => undefined).on("close", () => to.destroy());
      from.pipe(to);
    }
  });
  const own = await freePort();
  await new Promise<void>((resolve) => server.listen(own, "127.0.0.1", resolve));
  const cut = () => {
    isOpen = false;
    for (const socket of sockets) socket.destroy();
  };
  const close = () => {
    cut();
    server.close();
  };
  return { address: `127.0.0.1:${own}`, cut, mend: () => void (isOpen = true), close };
}
