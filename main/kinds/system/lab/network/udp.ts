/**
 * The UDP proxy. A datagram passes its link like a message of any other kind of node, so it can be lost, duplicated and
 * overtaken.
 *
 * The receiver answers to the port from which a datagram came, so that must be one of the lab's. A datagram from a
 * server's own port leaves from the advertised twin of that port. Every other sender gets a stand-in socket.
 */
import { createSocket, type RemoteInfo, type Socket } from "node:dgram";
import { once } from "node:events";
import { pass } from "../../../../../shared/lab/network/rules.ts";
import { now } from "../../../../time.ts";
import { loopback } from "../../../../lab/processes/ports.ts";
import { Delays } from "../../../../lab/hosting/delays.ts";
import { costOf, keepable, queueBytesMax } from "./budget.ts";
import type { Stream } from "./journal.ts";
import type { Held, Party, SystemLink } from "./links.ts";
import type { PipeParts } from "./pipe.ts";
import { streamsOf, type Target } from "./target.ts";
import type { Identify } from "./tcp.ts";

const standInsMax = 512;
/** After this much silence, another process may have got the sender's port. */
const ownerKeptMs = 1_000;
/** So many datagrams of one sender wait while it is looked up. */
const unidentifiedMax = 256;
/** A slow link drops a datagram that would wait longer, as a router does. */
const backlogMsMax = 1_000;

interface Way {
  readonly from: Party;
  readonly to: Party;
  readonly stream: Stream | null;
  readonly socket: Socket;
  readonly address: string;
  readonly port: number;
}

interface StandIn {
  readonly socket: Socket;
  ways: { readonly out: Way; readonly back: Way } | null;
  /** Not null during a look-up. */
  unidentified: Buffer[] | null;
  usedAt: number;
}

interface Entrance {
  readonly socket: Socket;
  readonly target: Target;
  readonly identify: Identify;
}

export class UdpProxy {
  readonly #parts: PipeParts;
  readonly #sockets = new Set<Socket>();
  /** By the number of the server's own port. */
  #advertised = new Map<number, Entrance>();
  /** The one that was used last is the last. */
  readonly #standIns = new Map<string, StandIn>();
  readonly #delays = new Delays();
  readonly #costs = new Map<SystemLink, number>();
  /** The arrivals at paused nodes. */
  #paused: (Held & { readonly arrive: () => void })[] = [];

  constructor(parts: PipeParts) {
    this.#parts = parts;
  }

  async listen(port: number, target: Target, identify: Identify, kind: "advertised" | "door"): Promise<void> {
    const socket = this.#newSocket();
    const entrance = { socket, target, identify };
    socket.on("message", (chunk, sender) => this.#take(entrance, chunk, sender));
    await once(socket.bind({ port, address: loopback, exclusive: true }), "listening");
    if (kind === "advertised") this.#advertised.set(target.listen, entrance);
  }

  /** Follows a change of a server's own ports. */
  followPorts(): void {
    this.#advertised = new Map(
      this.#advertised.values().map((entrance) => [entrance.target.listen, entrance]),
    );
  }

  /** Follows a change of a node's status. */
  refresh(): void {
    const arrivals = this.#paused;
    this.#paused = [];
    for (const { arrive } of arrivals) arrive();
  }

  held(): readonly Held[] {
    return this.#paused;
  }

  close(): void {
    this.#delays.clear();
    this.#paused = [];
    for (const socket of this.#sockets) this.#closeSocket(socket);
  }

  #take(entrance: Entrance, chunk: Buffer, sender: RemoteInfo): void {
    const { target } = entrance;
    const twin = this.#advertised.get(sender.port);
    if (twin !== undefined) return this.#send(wayTo(target, twin.target.server, twin.socket), chunk);
    const standIn = this.#standInFor(entrance, sender);
    if (standIn.unidentified === null) return this.#send(standIn.ways!.out, chunk);
    if (standIn.unidentified.length >= unidentifiedMax || this.#parts.budget.isFull) return;
    standIn.unidentified.push(chunk);
    this.#parts.budget.add(costOf(chunk));
  }

  #standInFor(entrance: Entrance, sender: RemoteInfo): StandIn {
    const key = `${sender.address} ${sender.port} ${entrance.socket.address().port}`;
    const standIn = this.#standIns.get(key) ?? this.#newStandIn();
    this.#standIns.delete(key);
    this.#standIns.set(key, standIn);
    const isStale = now() - standIn.usedAt > ownerKeptMs;
    standIn.usedAt = now();
    if (isStale && standIn.unidentified === null) void this.#identify(standIn, entrance, sender);
    return standIn;
  }

  #newStandIn(): StandIn {
    for (const [key, { socket }] of this.#standIns) {
      if (this.#standIns.size < standInsMax) break;
      this.#standIns.delete(key);
      this.#closeSocket(socket);
    }
    const standIn: StandIn = { socket: this.#newSocket(), ways: null, unidentified: null, usedAt: 0 };
    standIn.socket.on("message", (chunk) => standIn.ways && this.#send(standIn.ways.back, chunk));
    standIn.socket.bind({ port: 0, address: loopback, exclusive: true });
    return standIn;
  }

  async #identify(standIn: StandIn, entrance: Entrance, { address, port }: RemoteInfo): Promise<void> {
    const { socket, target, identify } = entrance;
    const waiting: Buffer[] = (standIn.unidentified = []);
    const sender = await identify(port);
    const { back: stream } = streamsOf(sender, target, null);
    const out = wayTo(target, sender, standIn.socket);
    standIn.ways = { out, back: { from: target.server, to: sender, stream, socket, address, port } };
    standIn.unidentified = null;
    for (const chunk of waiting) {
      this.#parts.budget.add(-costOf(chunk));
      if (this.#sockets.has(socket)) this.#send(out, chunk);
    }
  }

  #send(way: Way, read: Buffer): void {
    const { links, journal, budget } = this.#parts;
    const link = links.between(way.from, way.to);
    const isHeld = link.settings.clogged === true || links.statusOf(way.to) === "paused";
    const chunk = keepable(read);
    const transfer = way.stream && journal.sent(way.stream, chunk, isHeld && !link.settings.blocked);
    const isFull = budget.isFull || (this.#costs.get(link) ?? 0) >= queueBytesMax;
    let cost = costOf(chunk);
    this.#charge(link, cost);
    const end = (fate: Parameters<typeof journal.ended>[1]) => {
      this.#charge(link, -cost);
      // A duplicate ends twice.
      cost = 0;
      journal.ended(transfer, fate);
    };
    const arrive = (): void => {
      const status = links.statusOf(way.to);
      if (status === "paused")
        return void this.#paused.push({ link, to: way.to, bytes: chunk.length, connections: 0, arrive });
      if (status === "down" || !this.#sockets.has(way.socket)) return end("unreachable");
      way.socket.send(chunk, way.port, way.address);
      end("delivered");
    };
    const parcel = {
      lose: end,
      travel: (arrivalMs: number) => {
        const turnMs = link.settings.bandwidth ? link.occupy(chunk.length, now()) - now() : 0;
        if (arrivalMs + turnMs <= performance.now()) return arrive();
        this.#delays.at(arrivalMs + turnMs, () =>
          link.settings.blocked ? link.drop(parcel, "blocked") : arrive(),
        );
      },
    };
    const overflows = (isFull && (isHeld || !link.isClear)) || link.backlogMs > backlogMsMax;
    if (!overflows || link.settings.blocked) return link.send(parcel, pass);
    link.counts.sent += 1;
    link.drop(parcel, "loss");
  }

  #charge(link: SystemLink, bytes: number): void {
    this.#costs.set(link, (this.#costs.get(link) ?? 0) + bytes);
    this.#parts.budget.add(bytes);
  }

  #newSocket(): Socket {
    const socket = createSocket("udp4");
    // Windows reports a datagram that nobody has taken as an error. It is simply lost.
    socket.on("error", () => undefined);
    this.#sockets.add(socket);
    return socket;
  }

  #closeSocket(socket: Socket): void {
    if (this.#sockets.delete(socket)) socket.close();
  }
}

const wayTo = (target: Target, from: Party, socket: Socket): Way => ({
  from,
  to: target.server,
  stream: streamsOf(from, target, null).out,
  socket,
  address: loopback,
  port: target.listen,
});
