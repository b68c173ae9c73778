/**
 * The message rules and clogged links in force, and the part of them that each sender's process gets.
 *
 * Every sender gets all rules, and applies those that match its own messages. The counts of rules with `nth` or `times`
 * are also kept here, by sender, so that a restarted node continues to count.
 */
import type { ActiveRule } from "./rules.ts";
import type { MessageRule } from "../../scenario/schema.ts";

interface Rule {
  readonly id: number;
  readonly rule: MessageRule;
  readonly seen: Record<string, number>;
}

export class RuleTable {
  #rules: Rule[] = [];
  #clogged: { readonly from: string; readonly to: string }[] = [];
  #lastId = 0;

  get isEmpty(): boolean {
    return this.#rules.length === 0 && this.#clogged.length === 0;
  }

  get all(): readonly ActiveRule[] {
    return this.#rules;
  }

  add(rule: MessageRule): void {
    this.#lastId += 1;
    this.#rules.push({ id: this.#lastId, rule, seen: {} });
  }

  named(name: string): MessageRule[] {
    return this.#rules.map(({ rule }) => rule).filter((rule) => rule.name === name);
  }

  /** Ends the rules with this name. */
  end(name: string): void {
    this.#rules = this.#rules.filter(({ rule }) => rule.name !== name);
  }

  /** Holds messages from one node to the other from now on. */
  clog(from: string, to: string): void {
    if (!this.isClogged(from, to)) this.#clogged.push({ from, to });
  }

  isClogged(from: string, to: string): boolean {
    return this.#clogged.some((pair) => pair.from === from && pair.to === to);
  }

  /** Ends all rules and clogs. */
  clear(): void {
    this.#rules = [];
    this.#clogged = [];
  }

  /** The rules and clogs that a sender's process gets. */
  of(from: string): { rules: readonly ActiveRule[]; clogged: readonly string[] } {
    return {
      rules: this.#rules,
      clogged: this.#clogged.filter((pair) => pair.from === from).map(({ to }) => to),
    };
  }

  /** Keeps the counts that a sender reports. */
  count(from: string, seen: Readonly<Record<number, number>>): void {
    for (const rule of this.#rules) {
      const number = seen[rule.id];
      if (number !== undefined) rule.seen[from] = number;
    }
  }
}
