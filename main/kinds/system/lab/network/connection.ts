/**
 * A connection through the lab: the caller's socket, the socket to the server, and a pipe for each direction.
 *
 * The server is dialled only when the link to it is open. Whatever a side learns of the other comes through a pipe, so a
 * cut also hides that the other side has closed, has died, or does not listen.
 *
 * After a lost answer the caller gets no further byte, because a gap in its stream would be a fault that TCP never has.
 */
import type { Socket } from "node:net";
import type { Exchange } from "../../../../../shared/kinds/system/decoders/effects.ts";
import { Exchanges } from "../../../../../shared/kinds/system/exchange.ts";
import type { LossInForce } from "./answer-losses.ts";
import type { Party, SystemLink } from "./links.ts";
import { Pipe, type PipeParts } from "./pipe.ts";
import { adopt, close, dial, reset } from "./sockets.ts";
import { streamsOf, type Target } from "./target.ts";

export class Connection {
  /** The loss that has taken one of its answers. */
  loss: LossInForce | undefined;
  readonly out: Pipe;
  readonly back: Pipe;
  readonly #parts: PipeParts;
  readonly #caller: Party;
  readonly #target: Target;
  readonly #onClosed: () => void;
  readonly #callerSocket: Socket;
  #serverSocket: Socket | null = null;
  #isDialled = false;
  #openSockets = 0;
  readonly #exchanges: Exchanges;

  /** Does nothing before the first `refresh`. */
  constructor(parts: PipeParts, accepted: Socket, caller: Party, target: Target, onClosed: () => void) {
    this.#parts = parts;
    this.#caller = caller;
    this.#target = target;
    this.#onClosed = onClosed;
    this.#exchanges = new Exchanges(target.protocol);
    const { server } = target;
    const streams = streamsOf(caller, target, target.newDecoder());
    this.out = new Pipe(parts, caller, server, streams.out, () => this.#closeIfDone());
    this.back = new Pipe(parts, server, caller, streams.back, () => this.#closeIfDone());
    this.#callerSocket = adopt(accepted, this.#takeRequest);
    this.#watch(this.#callerSocket, this.out, this.back);
    this.back.writeTo(this.#callerSocket);
  }

  /** True while the server knows nothing of it. */
  get isWaiting(): boolean {
    return !this.#isDialled;
  }

  /** The links on which it carries bytes. Dialling counts as sending. */
  get links(): readonly SystemLink[] {
    return this.back.isUsed ? [this.out.link, this.back.link] : [this.out.link];
  }

  get hasEnded(): boolean {
    return this.out.isDone && this.back.isDone;
  }

  /** Follows a change of the links, of a node's status, or of the budget. */
  refresh(): void {
    const { links } = this.#parts;
    const isServerDown = links.statusOf(this.#target.server) === "down";
    if (isServerDown && this.#isDialled) this.out.abandon();
    if (links.statusOf(this.#caller) === "down") this.back.abandon();
    this.out.refresh();
    this.back.refresh();
    if (this.#isDialled || this.out.isDone) return;
    if (this.out.link.isClosed && this.out.countAsHeld()) this.out.link.counts.blocked += 1;
    if (this.out.isHeld) return;
    this.#isDialled = true;
    if (isServerDown) this.#fail(this.back, this.out);
    else this.#dial();
  }

  /** Both sides get a reset at once, and what waits is lost. */
  reset(): void {
    reset(this.#callerSocket);
    if (this.#serverSocket !== null) reset(this.#serverSocket);
    this.out.abandon();
    this.back.abandon();
  }

  readonly #takeRequest = (bytes: Buffer, size: number): void => {
    this.out.take(bytes, size);
    this.#exchanges.takeRequest(bytes, size, this.#parts.losses.isActive);
  };

  readonly #takeAnswer = (bytes: Buffer, size: number): void => {
    const { losses } = this.#parts;
    // Bytes that cannot be lost do not wait for the decoder.
    const isSafe = !losses.isActive && this.loss === undefined;
    if (isSafe) this.back.take(bytes, size);
    const exchange = this.#exchanges.takeAnswer(bytes, size, losses.isActive);
    if (isSafe) return;
    const isLater = this.loss !== undefined;
    if (exchange !== null && !isLater) this.#offerToLosses(exchange);
    if (this.loss === undefined) return this.back.take(bytes, size);
    this.back.discard(bytes, size, "answer");
    if (exchange !== null) losses.report(this.loss, this.#caller, this.#target, exchange, isLater);
  };

  #offerToLosses(exchange: Exchange): void {
    this.loss = this.#parts.losses.take(this.#caller, this.#target, exchange);
    if (this.loss === undefined) return;
    if (this.loss.as === "timeout" && !this.out.hasSenderClosed) {
      this.back.isSilenced = true;
      this.#callerSocket.once("end", () => this.back.abandon());
    } else {
      this.back.close("reset");
      this.out.close("end");
    }
  }

  #dial(): void {
    const socket = dial(this.#target.listen, this.#takeAnswer);
    this.#serverSocket = socket;
    this.#watch(socket, this.back, this.out);
    socket.once("connect", () => {
      this.out.writeTo(socket);
      this.refresh();
    });
  }

  #watch(socket: Socket, from: Pipe, into: Pipe): void {
    this.#openSockets += 1;
    from.readFrom(socket);
    socket.on("error", () => this.#fail(from, into));
    socket.on("close", () => {
      this.#openSockets -= 1;
      this.#closeIfDone();
    });
  }

  /** One side has reset the connection, or has refused it. */
  #fail(from: Pipe, into: Pipe): void {
    from.close("reset");
    into.abandon();
  }

  /** A pipe delivers its close only after the system has taken all its bytes, so closing here loses none. */
  #closeIfDone(): void {
    if (!this.hasEnded) return;
    close(this.#callerSocket);
    if (this.#serverSocket !== null) close(this.#serverSocket);
    if (this.#openSockets === 0) this.#onClosed();
  }
}
