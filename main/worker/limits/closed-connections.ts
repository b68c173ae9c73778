/**
 * The memory of connections that have closed while their request is still waiting or running. The request refers to its
 * socket and its response, so they stay in the heap until it ends. When many clients give up at once, this is as much
 * as their open connections took.
 */
import type { Socket } from "node:net";

export class ClosedConnections {
  bytes = 0;
  readonly #bytesOf: (socket: Socket) => number;

  constructor(bytesOf: (socket: Socket) => number) {
    this.#bytesOf = bytesOf;
  }

  /** Counts the socket from its close until the returned function is called. Later calls do nothing. */
  retain(socket: Socket): () => void {
    let counted = 0;
    const count = (): void => {
      counted = this.#bytesOf(socket);
      this.bytes += counted;
    };
    if (socket.destroyed) count();
    else socket.on("close", count);
    return () => {
      socket.off("close", count);
      this.bytes -= counted;
      counted = 0;
    };
  }
}
