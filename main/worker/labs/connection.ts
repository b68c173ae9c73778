/** The node's end of the connection to one joined lab (./protocol.ts). Whatever the lab sends, only its connection ends. */
import type { WebSocket } from "ws";
import type { Grant } from "../access/rights.ts";
import { answerFence, type Answers } from "../control-handler.ts";
import type { JoinedNode } from "./joined-node.ts";
import type { Holder, Lease } from "./lease.ts";
import { Listener } from "./listener.ts";
import {
  type FromLab,
  type FromNode,
  type Hello,
  ProtocolError,
  readFromLab,
  type Standing,
} from "./protocol.ts";
import { beatMs, labSilentBeatsMax, nodeMessageBytesMax } from "./terms.ts";
import type { Trace } from "./trace.ts";
import { now } from "../../time.ts";

export interface Shared extends JoinedNode {
  readonly trace: Trace;
  readonly lease: Lease;
}

/** The code with which a lab closes its connection for good. */
const normalClosure = 1000;
/** How long the last messages have to reach the lab. */
const closingMsMax = 500;
const messagesPerBeatMax = 10_000;
/** Fences and pauses that are not answered yet. Each holds some memory. */
const unansweredMax = 10_000;

export class LabConnection implements Holder {
  readonly name: string;
  readonly closed: Promise<void>;
  readonly answers: Answers = {
    send: (message) => (message.kind === "links" ? this.send(message) : this.#answer(message)),
  };
  readonly #socket: WebSocket;
  readonly #grant: Grant;
  readonly #shared: Shared;
  #listener: Listener | null = null;
  /** As the lab was last told it, in JSON. */
  #standing: string;
  #silentBeats = 0;
  #messagesOfBeat = 0;
  #unanswered = 0;
  #isOver = false;

  constructor(
    socket: WebSocket,
    from: string,
    grant: Grant,
    shared: Shared,
    hello: Omit<Hello, keyof Standing>,
  ) {
    this.name = `the lab at ${from}${grant.name === "" ? "" : ` (token ${grant.name})`}`;
    this.#socket = socket;
    this.#grant = grant;
    this.#shared = shared;
    const unwatch = grant.watch(() => this.#rightsChanged());
    socket.on("message", (data: Buffer) => this.#received(data.toString()));
    socket.on("error", () => socket.terminate());
    this.closed = new Promise((resolve) => {
      socket.on("close", (code) => {
        unwatch();
        const isForGood = code === normalClosure;
        this.#end(isForGood ? "the lab has left" : "the connection to the lab broke", !isForGood);
        resolve();
      });
    });
    const standing = this.#standingNow();
    this.#standing = JSON.stringify(standing);
    this.send({ ...hello, ...standing });
  }

  get mayOperate(): boolean {
    return this.#grant.has("operate");
  }

  send(message: FromNode): void {
    if (this.#listener === null) this.#socket.send(JSON.stringify(message));
    else this.#listener.send(message);
  }

  /** Call it every `beatMs`. */
  beat(): void {
    if (this.#isOver) return;
    this.#messagesOfBeat = 0;
    this.#silentBeats += 1;
    if (this.#silentBeats > labSilentBeatsMax)
      return this.#dismiss(`the lab was silent for ${(labSilentBeatsMax * beatMs) / 1_000} s`, true);
    if (this.#socket.bufferedAmount > 2 * nodeMessageBytesMax)
      return this.#dismiss("the lab reads nothing", true);
    this.tellStanding();
    if (this.#listener !== null)
      this.send({ kind: "links", counts: this.#shared.running.peers.linkCounts() });
  }

  /** Sends the standing if it has changed. */
  tellStanding(): void {
    const standing = this.#standingNow();
    const text = JSON.stringify(standing);
    if (text === this.#standing) return;
    this.#standing = text;
    this.send({ kind: "standing", ...standing });
  }

  /** Sends the remaining events and the reason, and closes the connection. */
  finish(message: string, isEnding: boolean): void {
    this.#listener?.finish();
    this.#sayGoodbye(message, isEnding);
  }

  terminate(): void {
    this.#socket.terminate();
  }

  #standingNow(): Standing {
    const { view, lease } = this.#shared;
    return {
      members: view.members(),
      zone: view.zone,
      rights: this.#grant.rights,
      faultsRefusal: lease.refusalFor(this),
    };
  }

  #rightsChanged(): void {
    if (!this.#grant.has("read")) return this.#dismiss("the lab's token was removed", false);
    if (!this.mayOperate) this.#shared.lease.end(this, "the lab's token has lost the right operate");
    this.tellStanding();
  }

  #received(text: string): void {
    if (this.#isOver) return;
    this.#silentBeats = 0;
    try {
      if (++this.#messagesOfBeat > messagesPerBeatMax) throw new ProtocolError("too many messages");
      const message = readFromLab(text);
      if (message !== null) this.#take(message);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#dismiss(`the lab sent ${error.message}`, false);
    }
  }

  /** Throws ProtocolError. */
  #take(message: FromLab): void {
    const { running, trace, lease } = this.#shared;
    if (message.kind === "fence" || (message.kind === "freeze" && lease.refusalFor(this) === null)) {
      if (++this.#unanswered + (this.#listener?.waiting ?? 0) > unansweredMax)
        throw new ProtocolError("too many messages that wait for an answer");
    }
    switch (message.kind) {
      case "ping":
        return this.send({ kind: "pong", at: message.at, nodeAt: now() });
      case "listen":
        if (this.#listener !== null) throw new ProtocolError('a second message "listen"');
        if (message.after > running.host.seq)
          throw new ProtocolError("the seq of an event that has not happened");
        this.#listener = new Listener(this.#socket, trace, message.after);
        return;
      case "fence":
        return answerFence(message, running, this.answers);
      default:
        return lease.order(this, message);
    }
  }

  #answer(message: FromNode): void {
    this.#unanswered -= 1;
    if (this.#isOver) return;
    if (this.#listener === null) this.send(message);
    else this.#listener.sendAfterEvents(message);
  }

  /** `because` is the end of a sentence. */
  #dismiss(because: string, mayReturn: boolean): void {
    this.#end(because, mayReturn);
    this.#sayGoodbye(`${this.#shared.running.node} closed the connection, because ${because}.`, false);
  }

  #sayGoodbye(message: string, isEnding: boolean): void {
    this.send({ kind: "goodbye", message, isEnding });
    this.#socket.close(normalClosure);
    setTimeout(() => this.#socket.terminate(), closingMsMax).unref();
  }

  #end(because: string, mayReturn: boolean): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#shared.lease.end(this, because);
    this.#listener?.close(mayReturn);
  }
}
