/** The lab's real connection to a real node, with everything that came over it. */
import { connect, createServer, type Socket } from "node:net";
import type { Credentials } from "../../../../main/http/credentials.ts";
import { NodeClient } from "../../../../main/http/node-client.ts";
import {
  type Closing,
  type JoinedMessage,
  type JoinedOrder,
  NodeConnection,
} from "../../../../main/lab/joined/connection.ts";
import { restingLink } from "../../../../shared/contract/state.ts";
import type { TraceEvent } from "../../../../shared/events/event.ts";
import { eventually } from "../cluster.ts";

export const cutTo = (node: string): JoinedOrder => ({
  kind: "links",
  links: { [node]: { ...restingLink, blocked: true } },
});

const opened: { close(): void }[] = [];

export function closeLabs(): void {
  for (const each of opened.splice(0)) each.close();
}

export class TestLab {
  readonly connection: NodeConnection;
  readonly received: JoinedMessage[] = [];
  readonly closed: Promise<Closing>;
  #fences = 0;

  static async join(address: string, after = 0, credentials: Credentials = {}): Promise<TestLab> {
    return new TestLab(await NodeConnection.open(new NodeClient(address, credentials)), after);
  }

  constructor(connection: NodeConnection, after: number) {
    this.connection = connection;
    opened.push(connection);
    this.closed = new Promise((onClose) =>
      connection.listen(after, { onMessage: (message) => this.received.push(message), onClose }),
    );
  }

  get events(): TraceEvent[] {
    return this.all("events").flatMap(({ events }) => events);
  }

  get seq(): number {
    return this.events.at(-1)!.seq;
  }

  all<Kind extends JoinedMessage["kind"]>(kind: Kind): Extract<JoinedMessage, { kind: Kind }>[] {
    return this.received.filter((message): message is never => message.kind === kind);
  }

  /** Resolves when the orders are carried out or refused, and all earlier events have come. */
  async tell(...orders: JoinedOrder[]): Promise<this> {
    const number = ++this.#fences;
    for (const order of [...orders, { kind: "fence", number } as const]) this.connection.send(order);
    await eventually("the answer to a fence", () =>
      this.all("fence").some((fence) => fence.number === number),
    );
    return this;
  }

  async pause(): Promise<void> {
    const before = this.all("frozen").length;
    this.connection.send({ kind: "freeze" });
    await eventually("the node to pause", () => this.all("frozen").length > before);
  }
}

/** A network between a lab and a node that can fail. */
export async function relayTo(port: number) {
  const pairs: (readonly [lab: Socket, node: Socket])[] = [];
  const server = createServer((lab) => {
    const node = connect(port, "127.0.0.1");
    for (const socket of [lab, node]) socket.on("error", () => socket.destroy());
    lab.pipe(node).pipe(lab);
    pairs.push([lab, node]);
  });
  await new Promise<void>((done) => server.listen(0, "127.0.0.1", done));
  const relay = {
    address: `127.0.0.1:${(server.address() as { port: number }).port}`,
    breakAll: () => pairs.flat().forEach((socket) => socket.destroy()),
    /** Nothing passes any more, and neither side is told. */
    cut: () => pairs.flat().forEach((socket) => socket.unpipe().pause()),
    /** The lab gets this many bytes a second at most, until the returned function is called. */
    throttle(bytes: number) {
      const [lab, node] = pairs.at(-1)!;
      node.unpipe(lab).pause();
      const timer = setInterval(() => lab.write((node.read(bytes / 10) as Buffer | null) ?? ""), 100);
      return () => {
        clearInterval(timer);
        node.pipe(lab);
      };
    },
    close() {
      relay.breakAll();
      server.close();
    },
  };
  opened.push(relay);
  return relay;
}
