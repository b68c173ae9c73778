/**
 * Unread answers: those that a socket could not take whole, and that stay in memory until the client reads them.
 *
 * A connection has at most one, because its next request waits for it. Two limits hold for all connections together.
 * Both close the connection, since no sentence can reach a client that does not read.
 */
import type { Socket } from "node:net";

interface Limits {
  /** A connection is closed when its client has read nothing for this long. */
  readonly stalledMs: number;
  /** Above this, the connections with the oldest answers are closed. */
  readonly bytesMax: number;
  /** A younger answer is spared: many clients may ask for large values at once, and read them at once. */
  readonly graceMs: number;
}

export class UnreadAnswers {
  readonly #limits: Limits;
  /** Oldest first. */
  readonly #answers = new Set<{ readonly since: number; readonly close: () => void }>();
  #bytes = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  /** Counts what the socket has not sent yet. Call the returned function when it has. */
  add(socket: Socket): () => void {
    const { stalledMs, bytesMax, graceMs } = this.#limits;
    const bytes = socket.writableLength;
    const remove = () => {
      if (!this.#answers.delete(answer)) return;
      this.#bytes -= bytes;
      socket.setTimeout(0).off("timeout", close).off("close", remove);
    };
    const close = () => {
      remove();
      socket.destroy();
    };
    const answer = { since: performance.now(), close };
    this.#bytes += bytes;
    for (const oldest of this.#answers) {
      if (this.#bytes <= bytesMax || answer.since - oldest.since < graceMs) break;
      oldest.close();
    }
    this.#answers.add(answer);
    socket.setTimeout(stalledMs).on("timeout", close).on("close", remove);
    return remove;
  }
}

/** One for the process, whose memory it protects. */
export const unreadAnswers = new UnreadAnswers({
  stalledMs: 60_000,
  bytesMax: 128 * 2 ** 20,
  graceMs: 1_000,
});
