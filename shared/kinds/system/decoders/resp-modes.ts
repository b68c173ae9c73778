/** The modes of a connection to Redis in which a command does not get exactly one reply. */

/** Follows CLIENT REPLY. */
export class ReplyMode {
  #mode: "ON" | "OFF" | "SKIP" = "ON";

  /** Takes the next command, and tells whether the server answers it. */
  isAnswered(words: readonly string[]): boolean {
    const command = words.length <= 3 ? words.join(" ").toUpperCase() : "";
    const before = this.#mode;
    if (command === "CLIENT REPLY ON" || (command === "RESET" && before !== "SKIP")) {
      this.#mode = "ON";
      return true;
    }
    if (before === "OFF" || command === "CLIENT REPLY OFF") this.#mode = "OFF";
    else this.#mode = command === "CLIENT REPLY SKIP" ? "SKIP" : "ON";
    return before === "ON" && this.#mode === "ON";
  }
}

/** The first letter tells channels, patterns and the channels of a shard apart. */
export const subscription = /^([PS]?)(?:UN)?SUBSCRIBE$/u;

/** Counts subscriptions. In RESP 2, a pushed message looks like a reply, and can come only while there are some. */
export class Subscriptions {
  readonly #counts = { "": 0, P: 0, S: 0 };
  #confirmed = 0;

  get isEmpty(): boolean {
    return Object.values(this.#counts).every((count) => count === 0);
  }

  /**
   * Takes a confirmation, whose `total` counts channels and patterns together. True if it is the last one of the oldest
   * command, which gets one for each argument. Without arguments, that ends all subscriptions of its kind.
   */
  confirm(name: string, total: number, oldest?: { readonly name: string; readonly arity: number }): boolean {
    const kind = subscription.exec(name)?.[1] as "" | "P" | "S" | undefined;
    if (kind === undefined) return false;
    this.#counts[kind] = total - { "": this.#counts.P, P: this.#counts[""], S: 0 }[kind];
    if (oldest?.name !== name) return false;
    this.#confirmed += 1;
    const isLast = oldest.arity === 0 ? this.#counts[kind] === 0 : this.#confirmed === oldest.arity;
    if (isLast) this.#confirmed = 0;
    return isLast;
  }
}
