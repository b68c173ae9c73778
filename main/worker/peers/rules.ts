/**
 * Message rules and clogged receivers: what the lab does to single messages, between the core and the links.
 *
 * A rule sees a message once, before the faults of the link do. A message that a rule or a clog holds is neither lost
 * nor sent: it goes on when the lab ends the rule or the clog, and is lost with the process. Later messages can
 * overtake one that is delayed or held, which is the purpose of such rules.
 */
import { type ActiveRule, type RuledMessage, RuleSet } from "../../../shared/lab/network/rules.ts";

export interface RulesOwner<Item> {
  /** This node: the sender of everything that passes here. */
  readonly node: string;
  /** Calls `action` after about `ms`. Returns a function that cancels it. */
  after(ms: number, action: () => void): () => void;
  describe(item: Item): Pick<RuledMessage, "kind" | "key">;
  /** Passes the message on to the link. */
  pass(to: string, item: Item): void;
  /** The message was dropped by this rule; null when the rule has no name. */
  dropped(to: string, item: Item, rule: string | null): void;
  /** Counters of counting rules, by id: a later process of this node must continue from them. */
  counted(seen: Readonly<Record<number, number>>): void;
}

interface Held<Item> {
  readonly to: string;
  readonly item: Item;
}

export class OutgoingRules<Item> {
  readonly #owner: RulesOwner<Item>;
  readonly #rules = new RuleSet<Held<Item>>();
  /** Messages that wait for each clogged receiver. */
  readonly #clogged = new Map<string, Item[]>();
  readonly #delayed = new Set<() => void>();
  #reported = 0;

  constructor(owner: RulesOwner<Item>) {
    this.#owner = owner;
  }

  /** Replaces the rules and clogs in force. Messages held by those that are gone go on now. */
  apply(rules: readonly ActiveRule[], clogged: readonly string[]): void {
    for (const to of clogged) if (!this.#clogged.has(to)) this.#clogged.set(to, []);
    for (const { to, item } of this.#rules.replace(rules)) this.#enter(to, item);
    for (const [to, items] of this.#clogged) {
      if (clogged.includes(to)) continue;
      this.#clogged.delete(to);
      for (const item of items) this.#owner.pass(to, item);
    }
  }

  send(to: string, item: Item): void {
    if (this.#rules.isEmpty) {
      this.#enter(to, item);
      return;
    }
    const decision = this.#rules.decide(
      { ...this.#owner.describe(item), from: this.#owner.node, to },
      { to, item },
    );
    if (this.#rules.counted > this.#reported) {
      this.#reported = this.#rules.counted;
      this.#owner.counted(this.#rules.seenOf(this.#owner.node));
    }
    switch (decision.kind) {
      case "pass":
        return this.#enter(to, item);
      case "drop":
        return this.#owner.dropped(to, item, decision.rule);
      case "duplicate":
        this.#enter(to, item);
        return this.#enter(to, item);
      case "delay":
        return this.#delay(to, item, decision.ms);
      case "hold":
    }
  }

  /** Drops everything under way without reporting it, because the process ends. */
  close(): void {
    for (const cancel of this.#delayed) cancel();
    this.#delayed.clear();
  }

  #delay(to: string, item: Item, ms: number): void {
    const cancel = this.#owner.after(ms, () => {
      this.#delayed.delete(cancel);
      this.#enter(to, item);
    });
    this.#delayed.add(cancel);
  }

  #enter(to: string, item: Item): void {
    const clog = this.#clogged.get(to);
    if (clog === undefined) this.#owner.pass(to, item);
    else clog.push(item);
  }
}
