/**
 * The lab's connection to one node that it did not start (main/worker/labs/protocol.ts).
 *
 * Guarantees, whatever the node sends: each message has its schema; events are of the node and life of the hello; each
 * seq after the one given to `listen` comes once and in order, as an event or in a gap; `onClose` is called at most
 * once, and nothing comes after it. The faults of a connection end with it, so a new one begins without any.
 */
import type { Socket } from "node:net";
import { isDeepStrictEqual } from "node:util";
import type { WebSocket } from "ws";
import { LabError } from "../../../shared/contract/errors.ts";
import { withoutAbsent } from "../../../shared/fields.ts";
import { type KindSettings, kindSettingsSchema, labKindOf } from "../../../shared/kinds/labs.ts";
import { kinds } from "../../../shared/kinds/cores.ts";
import { CallError, type NodeClient } from "../../http/node-client.ts";
import { now } from "../../time.ts";
import type { LabToNode } from "../../worker/control.ts";
import {
  type FromLab,
  type FromNode,
  type Hello,
  ProtocolError,
  readFromNode,
  type Standing,
} from "../../worker/labs/protocol.ts";
import {
  beatMs,
  labPath,
  labProtocol,
  nodeMessageBytesMax,
  nodeSilentBeatsMax,
} from "../../worker/labs/terms.ts";
import { type ClockOffset, OffsetEstimate } from "./clock-offset.ts";

export type JoinedMessage = Exclude<FromNode, { readonly kind: "hello" | "pong" | "goodbye" }>;

/** Stopping and evicting cannot be taken back, so a joined lab cannot ask for them. */
export type JoinedOrder = Exclude<LabToNode, { readonly kind: "stop" | "evict" | "hand" }>;

export interface Closing {
  /**
   * "ended": the node's process ends in good order. "silent": nothing has arrived for some seconds. "invalid": the node
   * broke the protocol. "broken": any other end.
   */
  readonly reason: "ended" | "silent" | "invalid" | "broken";
  readonly message: string;
}

export interface ConnectionListener {
  /** Times in events are the node's: subtract `clockOffset.ms`. */
  readonly onMessage: (message: JoinedMessage) => void;
  /** Not called after `close`. */
  readonly onClose: (closing: Closing) => void;
}

/** This many pings follow each other at once, so that the first events already get a good offset. */
const firstPings = 5;
const greetingMsMax = 10_000;
/** How long a node has to confirm the end of the connection. */
const closingMsMax = 1_000;

export class NodeConnection {
  readonly #address: string;
  readonly #socket: WebSocket;
  readonly #offset = new OffsetEstimate();
  readonly #greeting = Promise.withResolvers<void>();
  readonly #beat: NodeJS.Timeout;
  #greeted: { readonly hello: Hello; readonly settings: KindSettings } | null = null;
  #standing: Standing | null = null;
  #listener: ConnectionListener | null = null;
  /** The last seq that was passed on, as an event or in a gap. */
  #seq = 0;
  #closing: Closing | null = null;

  /**
   * Resolves when the node has said hello and its clock offset is known. The node traces nothing until `listen`. Rejects
   * with LabError: "unreachable" when a later attempt may succeed, and otherwise "refused".
   */
  static async open(client: NodeClient): Promise<NodeConnection> {
    const address = client.url;
    const { socket, transport } = await client
      .webSocket(`${labPath}?protocol=${labProtocol}`, nodeMessageBytesMax)
      .catch((error: unknown) => Promise.reject(explained(error)));
    const connection = new NodeConnection(address, socket, transport);
    const message = `The node at ${address} did not say hello within ${greetingMsMax / 1_000} s.`;
    const timer = setTimeout(() => connection.#end({ reason: "silent", message }), greetingMsMax);
    await connection.#greeting.promise.finally(() => clearTimeout(timer));
    return connection;
  }

  private constructor(address: string, socket: WebSocket, transport: Socket) {
    this.#address = address;
    this.#socket = socket;
    socket.on("message", (data: Buffer) => this.#received(data.toString()));
    socket.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code?.startsWith("WS_ERR_")) this.#endInvalid(`a wrong frame (${error.message})`);
    });
    socket.on("close", () =>
      this.#end({ reason: "broken", message: `The connection to ${this.#name} broke.` }),
    );
    let [read, silentBeats] = [0, 0];
    this.#beat = setInterval(() => {
      // A large message may take longer than that on a slow network, so bytes count.
      [read, silentBeats] = [transport.bytesRead, transport.bytesRead === read ? silentBeats + 1 : 0];
      if (silentBeats < nodeSilentBeatsMax) return this.#ping();
      const seconds = (nodeSilentBeatsMax * beatMs) / 1_000;
      this.#end({ reason: "silent", message: `Nothing has come from ${this.#name} for ${seconds} s.` });
    }, beatMs);
    socket.resume();
  }

  get hello(): Hello {
    return this.#greeted!.hello;
  }

  /** The node's kind with its settings, for `labKindOf`. */
  get settings(): KindSettings {
    return this.#greeted!.settings;
  }

  /** Members, rights and the refusal of faults as they are now. The message "standing" tells of each change. */
  get standing(): Standing {
    return this.#standing!;
  }

  get clockOffset(): ClockOffset {
    return this.#offset.best;
  }

  /** Asks for the events above the seq `after` of the hello's life: 0 at first, later the last one that came. Call it once. */
  listen(after: number, listener: ConnectionListener): void {
    const closing = this.#closing;
    if (closing !== null) return queueMicrotask(() => listener.onClose(closing));
    this.#listener = listener;
    this.#seq = after;
    this.#send({ kind: "listen", after });
  }

  /** Does nothing once the connection has ended. A fault that the node does not allow is answered with "refused". */
  send(order: JoinedOrder): void {
    if (order.kind !== "retime") return this.#send(order as FromLab);
    // The node has a clock of its own, so an algorithm's anchor would mean nothing to it.
    const periods = withoutAbsent({ ...order, anchor: undefined });
    const isSlow = isDeepStrictEqual(periods, labKindOf(this.settings).timers?.slow);
    this.#send({ kind: "timers", pace: isSlow ? "slow" : "real" });
  }

  /** Tells the node that this lab will not return, so that it ends its faults and drops its trace at once. */
  close(): void {
    if (this.#closing !== null) return;
    this.#closing = { reason: "broken", message: `The lab has closed its connection to ${this.#name}.` };
    clearInterval(this.#beat);
    this.#socket.close(1000);
    setTimeout(() => this.#socket.terminate(), closingMsMax).unref();
  }

  get #name(): string {
    return this.#greeted?.hello.node ?? this.#address;
  }

  #received(text: string): void {
    if (this.#closing !== null) return;
    try {
      const message = readFromNode(text);
      if (message !== null) this.#take(message);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#endInvalid(error.message);
    }
  }

  /** Throws ProtocolError. */
  #take(message: FromNode): void {
    if ((message.kind === "hello") !== (this.#greeted === null))
      throw new ProtocolError(`a message "${message.kind}" out of turn`);
    switch (message.kind) {
      case "hello":
        return this.#greet(message);
      case "pong":
        return this.#ponged(message.at, message.nodeAt);
      case "goodbye":
        return this.#end({ reason: message.isEnding ? "ended" : "broken", message: message.message });
      case "standing":
        this.#standing = message;
        break;
      case "events":
        for (const { node, life, seq } of message.events) {
          if (node !== this.hello.node || life !== this.hello.life)
            throw new ProtocolError("an event of another node or life");
          this.#advance(seq, seq);
        }
        break;
      case "gap":
        this.#advance(message.from, message.to);
        break;
      default:
    }
    this.#listener?.onMessage(message);
  }

  #greet(hello: Hello): void {
    const settings = kindSettingsSchema.safeParse(hello.settings).data;
    const isKnown =
      kinds.some(({ name }) => name === hello.nodeKind) ||
      (settings?.kind !== undefined && "algorithm" in settings && settings.algorithm !== undefined);
    if (settings === undefined || !isKnown || (settings.kind ?? "store") !== hello.nodeKind) {
      const message = `${hello.node} is a ${hello.nodeKind} of version ${hello.version}, whose settings this lab cannot read. Use a lab of that version.`;
      return this.#end({ reason: "invalid", message });
    }
    this.#greeted = { hello, settings };
    this.#standing = hello;
    this.#ping();
  }

  #ponged(sentAt: number, nodeAt: number): void {
    const receivedAt = now();
    if (sentAt < 0 || sentAt > receivedAt)
      throw new ProtocolError("a response to a ping that was never sent");
    this.#offset.add(sentAt, nodeAt, receivedAt);
    if (this.#offset.count < firstPings) this.#ping();
    else this.#greeting.resolve();
  }

  #advance(from: number, to: number): void {
    if (this.#listener === null) throw new ProtocolError("events that nobody asked for");
    if (from !== this.#seq + 1 || to < from)
      throw new ProtocolError(`the event ${from} after the event ${this.#seq}`);
    this.#seq = to;
  }

  #ping(): void {
    this.#send({ kind: "ping", at: now() });
  }

  #send(message: FromLab): void {
    if (this.#closing === null) this.#socket.send(JSON.stringify(message));
  }

  #endInvalid(what: string): void {
    const message = `The node at ${this.#address} sent ${what}. Check that it is a node of Lightcone, and use a lab of its version.`;
    this.#end({ reason: "invalid", message });
  }

  #end(closing: Closing): void {
    if (this.#closing !== null) return;
    this.#closing = closing;
    clearInterval(this.#beat);
    this.#socket.terminate();
    this.#greeting.reject(
      new LabError(closing.reason === "invalid" ? "refused" : "unreachable", closing.message),
    );
    this.#listener?.onClose(closing);
  }
}

/** 502 to 504 come from a node that is replaying its log or is busy, or from a proxy whose node is down. */
function explained(error: unknown): unknown {
  if (!(error instanceof CallError)) return error;
  const { kind, status, message } = error;
  const isPassing = ["unreachable", "broken", "timed_out"].includes(kind) || (status ?? 0) >= 502;
  return new LabError(isPassing ? "unreachable" : "refused", message);
}
