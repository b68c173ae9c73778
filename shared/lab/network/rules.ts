/**
 * Message rules such as "drop the second REPLICATE for key k from A". The simulated network uses one set of rules for
 * all nodes. In the real cluster, each node has one for the messages that it sends.
 *
 * A real node only sees its own messages, so the nth message is counted separately for each sender, in both cases.
 * Every rule counts every message that it matches, even if another rule acts on it. If several rules act, the oldest
 * one decides. A rule that has acted `times` times stays but does nothing more.
 */
import type { MessageRule } from "../../faults/network.ts";

/** The fields of a message that rules can match. `kind` is in capitals, as on the timeline. */
export interface RuledMessage {
  readonly kind: string;
  readonly from: string;
  readonly to: string;
  readonly key?: string | undefined;
}

/** `rule`: the name of the rule that decided; null when it has no name. */
export type Decision =
  | { readonly kind: "pass" }
  | { readonly kind: "drop"; readonly rule: string | null }
  | { readonly kind: "delay"; readonly rule: string | null; readonly ms: number }
  | { readonly kind: "duplicate"; readonly rule: string | null }
  /** The set keeps the message until the rule ends. */
  | { readonly kind: "hold"; readonly rule: string | null };

/** A rule that is active. */
export interface ActiveRule {
  readonly id: number;
  readonly rule: MessageRule;
  /** By sender: the number of messages that the rule has matched. */
  readonly seen: Readonly<Record<string, number>>;
}

interface Entry<Item> {
  readonly id: number;
  readonly rule: MessageRule;
  readonly seen: Map<string, number>;
  readonly held: Item[];
}

export const pass: Decision = { kind: "pass" };

/** `Item`: the data that the caller passes with a message. It is returned when a rule that held the message ends. */
export class RuleSet<Item> {
  /** Grows with each message that a rule with `nth` or `times` matches. */
  counted = 0;
  #entries: readonly Entry<Item>[] = [];

  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  /**
   * Replaces the active rules. A rule that was already active keeps its count. Returns the messages that the ended rules
   * held: rule by rule, each in the order of sending.
   */
  replace(rules: readonly ActiveRule[]): Item[] {
    const before = this.#entries;
    this.#entries = rules.map(
      ({ id, rule, seen }) =>
        before.find((entry) => entry.id === id) ?? {
          id,
          rule,
          seen: new Map(Object.entries(seen)),
          held: [],
        },
    );
    return before.filter((entry) => !this.#entries.includes(entry)).flatMap(({ held }) => held);
  }

  /** Must be called once for each message when it is sent. */
  decide(message: RuledMessage, item: Item): Decision {
    let decision = pass;
    for (const { rule, seen, held } of this.#entries) {
      if (!matches(rule, message)) continue;
      const number = (seen.get(message.from) ?? 0) + 1;
      seen.set(message.from, number);
      if (isCounted(rule)) this.counted += 1;
      if (decision !== pass || !actsOn(rule, number)) continue;
      decision = decisionOf(rule);
      if (decision.kind === "hold") held.push(item);
    }
    return decision;
  }

  /**
   * For rules with `nth` or `times`: the number of matches for a sender, by rule id. If it is passed in `seen`, the
   * sender's next process continues counting.
   */
  seenOf(from: string): Record<number, number> {
    const counted = this.#entries.filter(({ rule }) => isCounted(rule));
    return Object.fromEntries(counted.map(({ id, seen }) => [id, seen.get(from) ?? 0]));
  }
}

/** True when the number of matches has an effect. */
const isCounted = ({ nth, times }: MessageRule) => nth !== undefined || times !== undefined;

function matches(rule: MessageRule, { kind, from, to, key }: RuledMessage): boolean {
  return (
    (rule.message === undefined || rule.message === kind) &&
    (rule.from === undefined || rule.from === from) &&
    (rule.to === undefined || rule.to === to) &&
    (rule.key === undefined || rule.key === key)
  );
}

/** `times` alone means the first `times` messages, and `nth` alone means only that message. */
function actsOn({ nth, times }: MessageRule, number: number): boolean {
  const first = nth ?? 1;
  const count = times ?? (nth === undefined ? Number.POSITIVE_INFINITY : 1);
  return number >= first && number < first + count;
}

function decisionOf(rule: MessageRule): Decision {
  const { name = null } = rule;
  return rule.do === "delay"
    ? { kind: "delay", rule: name, ms: rule.by ?? 0 }
    : { kind: rule.do, rule: name };
}
