/**
 * One connection to one peer's address. It is dialled when there is something to send, goes through the handshake, and
 * is dialled again when it breaks.
 *
 * A message handed to a connection leaves at once, waits for the handshake, or fails; it never waits for ever. When a
 * peer refuses, is gone, turns out to be another node, or stops reading, its messages fail, and the owner hears
 * `unreachable` once per turn, with the messages that never left. Messages that were written before a peer died may
 * have arrived or not, as on any network. Those that the operating system had accepted are lost without notice.
 *
 * A machine that vanishes resets no connection, and the operating system keeps trying for a quarter of an hour. So a
 * connection is dropped when the peer confirms nothing, when another node answers under its name, and when the owner
 * knows better. Each dial looks the name up again.
 */
import { connect, type Socket } from "node:net";
import type { MessageId, NodeId } from "../../../shared/ids.ts";
import { parseAddress } from "./address.ts";
import { ItemWriter } from "./compact/items.ts";
import { type Recode, recoded } from "./deltas.ts";
import type { Envelope, OutgoingMessage } from "../../../shared/node/types.ts";
import { encodeFrame, encodeJsonFrame, FrameDecoder, FrameError, shortFrame } from "./frames.ts";
import {
  checkProof,
  HandshakeError,
  handshakeFrameBytesMax,
  handshakeTimeoutMs,
  type Identity,
  introduce,
  type Introduction,
  peerPath,
  peerUpgrade,
  proofOf,
  readIntroduction,
} from "./handshake.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { Unflushed } from "./unflushed.ts";
import type { Tls } from "../tls/tls.ts";

export interface OutgoingOwner {
  readonly identity: Identity;
  readonly secret: string;
  readonly tls?: Tls | undefined;
  /** True when the peer may take any time, because it may be paused. The owner then decides when to dial again. */
  readonly isPatient?: boolean;
  /** The peer has proved its identity, as `node`. */
  connected(connection: Outgoing, node: NodeId): void;
  /**
   * These messages, and those that wait elsewhere for the handshake, will not arrive. `unreachable` follows, except for
   * a message that is too large for a frame.
   */
  failed(connection: Outgoing, messages: readonly OutgoingMessage[]): void;
  /**
   * Called at most once per turn and node, even when nothing was waiting. `undelivered` messages were certainly not
   * sent. `node` is their receiver: another node, which is well, may have taken over the address.
   */
  unreachable(connection: Outgoing, node: NodeId | null, undelivered: readonly MessageId[]): void;
  /** The handshake failed with this error; a HandshakeError gives the reason. */
  refused(connection: Outgoing, error: unknown): void;
  wrote(bytes: number): void;
}

/** Number of bytes that may wait for a peer that does not read. */
const queuedBytesMax = 16 * 1024 * 1024;
/** Beyond that, only control messages are written, up to this many. Without a limit, they too could fill the memory. */
const controlMessagesMax = 100_000;
/** Number of messages that may wait for a handshake. */
const queuedMessagesMax = 10_000;
/** After a failed dial, messages fail at once for this long, so that a busy node does not dial thousands of times. */
const redialPauseMs = 50;
/** How long messages wait for a machine to answer a dial. After that, their requests need the time for other nodes. */
const connectPatienceMs = 500;
/** How long a peer may take to confirm that something has arrived. */
const confirmTimeoutMs = 5_000;
const responseHeadBytesMax = 4096;
/** The size that is assumed for a compact message, whose values are short. */
const compactBytes = 1_024;

const notANode = "what answers there is not a Lightcone node";

const troubles: Readonly<Record<string, string>> = {
  ECONNREFUSED: "nothing listens there",
  ENOTFOUND: "there is no host of that name",
  EAI_AGAIN: "the name of the host cannot be looked up",
  EHOSTUNREACH: "there is no route to that host",
  ENETUNREACH: "there is no route to that host",
  ETIMEDOUT: "it does not answer",
  ECONNRESET: "it closed the connection",
};

type State = "idle" | "dialling" | "ready";

export class Outgoing {
  readonly address: string;
  /** The node that last answered here; null when unknown. */
  node: NodeId | null = null;
  /** Why the last attempt to reach the address failed. */
  trouble = "it does not answer";
  /** Whether that attempt was refused, by either side. */
  wasRefused = false;
  /** Whether that attempt has shown that no process listens at the address. */
  isNobodyThere = false;
  readonly #owner: OutgoingOwner;
  /** The process at the other end; null unless the connection is ready. */
  #peer: Introduction | null = null;
  /** Runs while something that was written is not confirmed. */
  #unconfirmed: NodeJS.Timeout | undefined;
  #state: State = "idle";
  #socket: Socket | null = null;
  #queue: OutgoingMessage[] = [];
  #unflushed = new Unflushed();
  /** Control messages that were written since too many bytes wait. */
  #controlMessages = 0;
  /** Frames that this turn will send. */
  #frames: Buffer[] = [];
  /** Compact messages that follow those frames. Each connection begins without known names. */
  #items = new ItemWriter();
  /** How many forms of compact messages the peer can read. */
  #forms = 0;
  /** Undefined when the peer reads no deltas. */
  #shorten: Recode | undefined;
  #redialAt = 0;
  /** True from a dial that no machine has answered in time, until one answers. No message waits meanwhile. */
  #isOutOfReach = false;
  /** Messages that never left, by receiver, reported at the end of the turn; null when there is nothing to report. */
  #undelivered: Map<NodeId | null, MessageId[]> | null = null;

  constructor(address: string, owner: OutgoingOwner) {
    this.address = address;
    this.#owner = owner;
  }

  send(message: OutgoingMessage): void {
    if (this.#state === "ready") {
      this.#write(message);
    } else if (this.#isOutOfReach || this.#queue.length >= queuedMessagesMax) {
      this.#fail([message]);
      this.dial();
    } else {
      this.#queue.push(message);
      this.dial();
    }
  }

  /** Sends everything of this turn in one system call. */
  flush(): void {
    this.#frameItems();
    const frames = this.#frames;
    if (frames.length === 0 || this.#socket === null) return;
    this.#frames = [];
    const bytes = frames.length === 1 ? frames[0]! : Buffer.concat(frames);
    // TLS reports every write as done only later, and without "drain".
    this.#socket.write(bytes, this.#owner.tls && this.#afterWrite());
    if (this.#socket.writableLength === 0) this.#unflushed.clear();
    if (this.#unconfirmed === undefined && this.#peer !== null && !this.#owner.isPatient)
      this.#awaitConfirmation(this.#socket);
  }

  get isDialling(): boolean {
    return this.#state === "dialling";
  }

  /** True when the operating system has taken everything that was flushed. */
  get isFlushed(): boolean {
    return (this.#socket?.writableLength ?? 0) === 0;
  }

  /** The process at the other end; undefined unless the connection is open. */
  get instance(): string | undefined {
    return this.#peer?.instance;
  }

  /** Ends an open connection, so that the next message dials again. That says nothing about the peer. */
  drop(): void {
    if (this.#state !== "ready") return;
    this.#socket!.destroy();
    this.#owner.failed(this, this.#reset());
  }

  /** Does nothing when the connection is open or being opened. When it may not be opened now, waiting messages fail. */
  dial(): void {
    if (this.#state !== "idle") return;
    const target = parseAddress(this.address);
    if (target === null || performance.now() < this.#redialAt) {
      this.#fail(this.#queue.splice(0));
      return;
    }
    this.#state = "dialling";
    const { tls } = this.#owner;
    const socket = tls?.connect(target) ?? connect({ ...target, noDelay: true });
    this.#socket = socket;
    const timeout = this.#owner.isPatient
      ? undefined
      : setTimeout(() => socket.destroy(), handshakeTimeoutMs);
    this.trouble = "it does not answer";
    this.wasRefused = this.isNobodyThere = false;
    this.#awaitMachine(socket);
    socket.on("error", (error: NodeJS.ErrnoException) => {
      const reason = tls?.reasonOf(error) ?? null;
      this.trouble = reason ?? troubles[error.code ?? ""] ?? error.message.trim();
      this.wasRefused = reason !== null;
      this.isNobodyThere = error.code === "ECONNREFUSED";
      if (reason !== null) this.#owner.refused(this, new HandshakeError(reason));
      socket.destroy();
    });
    socket.on("close", () => {
      clearTimeout(timeout);
      if (this.#socket === socket) this.#end();
    });
    socket.on("drain", () => this.#unflushed.clear());
    socket.once(tls === undefined ? "connect" : "secureConnect", () => {
      socket.write(
        `GET ${peerPath} HTTP/1.1\r\nHost: ${this.address}\r\nConnection: Upgrade\r\nUpgrade: ${peerUpgrade}\r\n\r\n`,
      );
      this.#shakeHands(socket, () => clearTimeout(timeout));
    });
  }

  /** Drops the connection and the messages that wait. */
  close(): void {
    const socket = this.#socket;
    this.#reset();
    // Data that was written still leaves, because a graceful leave ends with messages.
    socket?.destroySoon();
  }

  /** Makes the callback of a write that holds all messages so far. */
  #afterWrite(): (error?: Error | null) => void {
    const last = this.#unflushed.messages.at(-1)!;
    return (error) => {
      if (!error) this.#unflushed.clearUpTo(last);
    };
  }

  /** A name that is out of date may lead to an address that no machine has any more. The dial itself goes on. */
  #awaitMachine(socket: Socket): void {
    const giveUp = () => {
      if (this.#socket !== socket || !socket.connecting) return;
      this.#isOutOfReach = true;
      this.#fail(this.#queue.splice(0));
    };
    const timer = setTimeout(() => setImmediate(giveUp), connectPatienceMs).unref();
    socket.once("close", () => clearTimeout(timer)).once("connect", () => (this.#isOutOfReach = false));
  }

  #awaitConfirmation(socket: Socket): void {
    const giveUp = () => {
      if (this.#unconfirmed === timer) socket.destroy();
    };
    // This process may have stood still itself, so it first reads what has arrived.
    const timer = setTimeout(() => setImmediate(giveUp), confirmTimeoutMs).unref();
    this.#unconfirmed = timer;
  }

  #stopWaiting(): void {
    clearTimeout(this.#unconfirmed);
    this.#unconfirmed = undefined;
  }

  #shakeHands(socket: Socket, done: () => void): void {
    const me = this.#owner.identity;
    const hello = introduce(me);
    const decoder = new FrameDecoder(handshakeFrameBytesMax);
    let head: Buffer | null = Buffer.alloc(0);
    let challenge: Introduction | null = null;
    const onFrame = (frame: unknown) => {
      if (challenge === null) {
        challenge = readIntroduction(frame, me);
        socket.write(encodeFrame(proofOf(this.#owner.secret, "dialer", hello, challenge)));
        return;
      }
      checkProof(frame, proofOf(this.#owner.secret, "acceptor", hello, challenge));
      socket.removeListener("data", onData);
      // From now on, the peer sends only confirmations.
      socket.on("data", () => this.#stopWaiting());
      done();
      // A peer that hangs up still reads what was written. Later messages must count as never sent.
      socket.once("end", () => this.#socket === socket && this.#end());
      this.#items = new ItemWriter();
      this.#forms = challenge.jsonForms;
      this.#peer = challenge;
      this.#beginDeltas();
      this.#ready(challenge.node);
    };
    const onData = (chunk: Buffer) => {
      try {
        let rest = chunk;
        if (head !== null) {
          const answer = readResponseHead((head = Buffer.concat([head, chunk])));
          if (answer === null) return;
          head = null;
          socket.write(encodeFrame(hello));
          rest = answer;
        }
        for (const frame of decoder.push(rest)) onFrame(frame);
      } catch (error) {
        this.trouble = messageOf(error);
        this.wasRefused = error instanceof HandshakeError && error.kind !== "not-a-node";
        this.#owner.refused(this, error);
        socket.destroy();
      }
    };
    socket.on("data", onData);
  }

  #ready(node: NodeId): void {
    this.#state = "ready";
    this.node = node;
    this.#owner.connected(this, node);
    for (const message of this.#queue.splice(0)) this.#write(message);
    this.flush();
  }

  #write(message: OutgoingMessage): void {
    const socket = this.#socket!;
    const { node } = message.to;
    if (node !== null && node !== this.node) return this.#misdirected(message, socket);
    if (socket.writableLength <= queuedBytesMax) this.#controlMessages = 0;
    else if (!this.#passesBacklog(message)) {
      this.trouble = "it does not read";
      this.#fail([message]);
      return;
    }
    if (this.#items.isFull) this.#frameItems();
    let plainBytes = compactBytes;
    if (!this.#owner.identity.forms?.write(this.#items, message.envelope, this.#forms)) {
      const frame = frameOf(recoded(message.envelope, this.#shorten));
      if (frame === null) this.#beginDeltas();
      // The message is at fault and not the peer, so the peer must not be suspected for it.
      if (frame === null) return this.#owner.failed(this, [message]);
      this.#frameItems();
      plainBytes = frame.length;
      this.#add(shortFrame(frame));
    }
    this.#unflushed.add(message, plainBytes);
  }

  #passesBacklog({ envelope }: OutgoingMessage): boolean {
    const isControl = this.#owner.identity.controlKinds?.has(envelope.body.kind) === true;
    return isControl && ++this.#controlMessages <= controlMessagesMax;
  }

  /** Later messages refer to none before them. */
  #beginDeltas(): void {
    const { deltas } = this.#owner.identity;
    this.#shorten = deltas?.format === this.#peer!.deltas ? deltas.writer() : undefined;
  }

  /** Another node answers here. Unless this is its own address, the name may soon lead to the right one. */
  #misdirected(message: OutgoingMessage, socket: Socket): void {
    this.trouble = `${this.node} answers there`;
    this.#fail([message]);
    if (this.#peer!.address === this.address) return;
    this.#redialAt = performance.now() + redialPauseMs;
    setImmediate(() => {
      if (this.#socket === socket) this.drop();
    });
  }

  #frameItems(): void {
    if (this.#items.items.length > 0) this.#add(encodeJsonFrame(this.#items.take()));
  }

  #add(frame: Buffer): void {
    this.#frames.push(frame);
    this.#owner.wrote(frame.length);
  }

  #end(): void {
    const never = this.#queue;
    if (this.#state === "dialling" && !this.#owner.isPatient)
      this.#redialAt = performance.now() + redialPauseMs;
    this.#owner.failed(this, this.#reset());
    this.#fail(never);
  }

  /** Returns the messages that were written, and may have left or not. */
  #reset(): readonly OutgoingMessage[] {
    const perhaps = this.#unflushed.messages;
    this.#stopWaiting();
    this.#peer = null;
    this.#state = "idle";
    this.#socket = null;
    this.#frames = [];
    this.#items.take();
    this.#shorten = undefined;
    this.#queue = [];
    this.#unflushed = new Unflushed();
    return perhaps;
  }

  /** Reports messages that will never leave. */
  #fail(messages: readonly OutgoingMessage[]): void {
    this.#owner.failed(this, messages);
    const isFirst = this.#undelivered === null;
    const undelivered = (this.#undelivered ??= new Map<NodeId | null, MessageId[]>());
    if (messages.length === 0 && isFirst) undelivered.set(this.node, []);
    for (const { to, envelope } of messages) {
      const node = to.node ?? this.node;
      const ids = undelivered.get(node);
      if (ids === undefined) undelivered.set(node, [envelope.id]);
      else ids.push(envelope.id);
    }
    if (!isFirst) return;
    setImmediate(() => {
      this.#undelivered = null;
      for (const [node, ids] of undelivered) this.#owner.unreachable(this, node, ids);
    });
  }
}

/** Returns null for a message that is too large for a frame: many large siblings of one key, for example. */
function frameOf(envelope: Envelope): Buffer | null {
  try {
    return encodeFrame(envelope);
  } catch (error) {
    if (error instanceof FrameError) return null;
    throw error;
  }
}

/**
 * Returns what follows the head of an upgrade response; null while the head is incomplete. Throws when it is not an
 * upgrade.
 */
function readResponseHead(bytes: Buffer): Buffer | null {
  const end = bytes.indexOf("\r\n\r\n");
  if (end === -1 && bytes.length < responseHeadBytesMax) return null;
  if (!bytes.toString("latin1", 0, 12).startsWith("HTTP/1.1 101")) {
    throw new HandshakeError(notANode, false, undefined, "not-a-node");
  }
  return bytes.subarray(end + 4);
}
