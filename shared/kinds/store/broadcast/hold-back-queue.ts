/**
 * The hold-back queue: broadcasts that were received but cannot be delivered yet. Each waits for other deliveries:
 *
 * - FIFO: for all earlier broadcasts of its origin.
 * - causal: for these, and for all that its origin had delivered when it sent it (Birman, Schiper, Stephenson 1991,
 *   §5.1).
 * - total: for its position, and for the delivery of all earlier positions.
 */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Delivered } from "./delivered.ts";
import type { BroadcastMessage } from "./types.ts";

export type Broadcasted = Extract<BroadcastMessage, { kind: "BROADCAST" }>;
type Name = Pick<Broadcasted, "origin" | "number">;

/** Most broadcasts that are held at once. Further ones are dropped, as if they had been lost. */
const heldMax = 10_000;

const nameOf = ({ origin, number }: Name) => `${origin} ${number}`;

/** For each origin, the number up to which its broadcasts must be delivered before this FIFO or causal one. */
export const neededBy = ({ order, origin, number, after }: Broadcasted): VectorClock => ({
  ...(order === "causal" ? after : {}),
  [origin]: number - 1,
});

export class HoldBackQueue {
  readonly #delivered: Delivered;
  /** The held broadcasts in the order of their arrival. */
  readonly #messages = new Map<string, Broadcasted>();
  /** Positions that were assigned but not delivered yet, by broadcast and by position. */
  readonly #positions = new Map<string, number>();
  readonly #named = new Map<number, Name>();
  /** The last delivered position. All positions before it were delivered too. */
  position: number;
  /** The highest position that any node has assigned. */
  ordered: number;

  constructor(delivered: Delivered, position: number, ordered: number) {
    this.#delivered = delivered;
    this.position = position;
    this.ordered = ordered;
  }

  has(name: Name): boolean {
    return this.#messages.has(nameOf(name));
  }

  /** Returns false when there is no room. */
  add(message: Broadcasted): boolean {
    if (this.#messages.size >= heldMax) return false;
    this.#messages.set(nameOf(message), message);
    return true;
  }

  /** Records the position of a broadcast. Returns false when the position is already taken or delivered. */
  order({ origin, number }: Name, position: number): boolean {
    if (position <= this.position || this.#named.has(position)) return false;
    const text = nameOf({ origin, number });
    this.#positions.set(text, Math.min(position, this.#positions.get(text) ?? position));
    this.#named.set(position, { origin, number });
    this.ordered = Math.max(this.ordered, position);
    return true;
  }

  /** Held broadcasts of a total order that do not have a position yet. */
  unordered(): Broadcasted[] {
    return [...this.#messages.values()].filter(
      (message) => message.order === "total" && !this.#positions.has(nameOf(message)),
    );
  }

  /** Removes and returns the next broadcast that can be delivered. */
  takeReady(): Broadcasted | undefined {
    this.#passDelivered();
    for (const [text, message] of this.#messages) {
      if (this.#isWaiting(message)) continue;
      this.#messages.delete(text);
      if (message.order === "total") this.#pass(message);
      return message;
    }
    return undefined;
  }

  /** Describes what the broadcast waits for; "" when it can be delivered. */
  waitsFor(message: Broadcasted): string {
    const { order } = message;
    if (order === "unordered") return "";
    if (order === "total") {
      const position = this.#positions.get(nameOf(message));
      if (position === undefined) return "its position in the total order";
      return position === this.position + 1 ? "" : range("position", this.position + 1, position - 1);
    }
    return Object.entries(neededBy(message))
      .filter(([node, through]) => through > (this.#delivered.through[node] ?? 0))
      .map(([node, through]) => {
        const first = (this.#delivered.through[node] ?? 0) + 1;
        return `${range("broadcast", first, through)} of ${node}`;
      })
      .join(" and ");
  }

  #isWaiting(message: Broadcasted): boolean {
    const { order, origin, number, after } = message;
    if (order === "unordered") return false;
    if (order === "total") return this.#positions.get(nameOf(message)) !== this.position + 1;
    const { through } = this.#delivered;
    if ((through[origin] ?? 0) < number - 1) return true;
    if (order === "fifo") return false;
    for (const node in after) {
      if (node !== origin && (through[node] ?? 0) < after[node]!) return true;
    }
    return false;
  }

  /**
   * Skips positions whose broadcast was already delivered. That happens when two sequencers ordered the same broadcast:
   * then its second position stays empty.
   */
  #passDelivered(): void {
    for (;;) {
      const name = this.#named.get(this.position + 1);
      if (name === undefined || !this.#delivered.has(name.origin, name.number)) return;
      this.#pass(name);
    }
  }

  #pass(name: Name): void {
    this.position += 1;
    this.#named.delete(this.position);
    this.#positions.delete(nameOf(name));
  }
}

const range = (what: string, first: number, last: number) =>
  first === last ? `${what} ${first}` : `${what}s ${first} to ${last}`;
