/** Facts: sentences about what has come of one run. Two runs have the same outcome when they have the same facts. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { RunRecord, RunVerdict } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";

export interface Fact {
  /** Pairs the facts of two runs. */
  readonly topic: string;
  readonly sentence: string;
  /** What is said of a run that has no fact of this topic. */
  readonly otherwise?: string;
  /** The fact answers a lesson that asks about one of these. */
  readonly events?: readonly RecordedEvent[];
  /** When a client asked. Of several requests that end otherwise, the earliest is told first. */
  readonly askedAt?: TimeMs;
  /**
   * - "violation": it opens every headline.
   * - "answer": it answers any lesson that has it.
   * - "alarm": it is in the headline when its topic is new.
   * - "wait": it says who waits for whom.
   * - "aside": it is told below the headline.
   * - "detail": it is told only when nothing else differs.
   * - "untold": it is only compared.
   */
  readonly role?: "violation" | "answer" | "alarm" | "wait" | "aside" | "detail" | "untold";
}

export interface SettledRun {
  readonly scenario: Scenario;
  /** Ends when the run has settled. The record goes on beyond that. */
  readonly eventLog: EventLog;
  readonly record: RunRecord;
  readonly verdict: RunVerdict;
  /** What comes before this event only sets the scene. */
  readonly start: RecordedEvent;
  /** The nodes that run at the end. */
  readonly up: readonly NodeId[];
}

/** What a what-if must know of a kind of node. */
export interface KindOutcome {
  /** How long a run is simulated after its last step. */
  settlesWithin(scenario: Scenario): TimeMs;
  /** The time of the last news. After `from`, nothing has come from outside. `end` is that of the simulation. */
  settledAt(events: readonly RecordedEvent[], from: TimeMs, end: TimeMs): TimeMs;
  /** The most important first. */
  facts(run: SettledRun): Fact[];
  /** A sentence, if the what-if breaks an assumption of the protocol. */
  brokenAssumption?(run: SettledRun, whatIf: WhatIf): string | null;
  /** How the protocol copes with a lost or late message, if the events show it. */
  copingWith(run: SettledRun, send: RecordedEvent): string | null;
  /** What a crashed node had done by then, or how the others do without it. */
  remarkOnCrash?(run: SettledRun, node: NodeId, kill: RecordedEvent): string | null;
}

export const localsOf = ({ eventLog }: SettledRun, name: string): RecordedEvent[] =>
  eventLog.all.filter((event) => event.type === "local" && event.name === name);

/** "A holds", or "A and B hold". */
export const withVerb = (nodes: readonly string[], one: string, many = one.replace(/s\b/, "")): string =>
  `${listed(nodes)} ${nodes.length === 1 ? one : many}`;

/** "A and B hold v1, and C holds v0". `predicateOf` begins with a regular verb, or "never" and one. */
export function byPredicate(nodes: readonly NodeId[], predicateOf: (node: NodeId) => string): string {
  const clauses = [...Map.groupBy(nodes, predicateOf)].map(([predicate, alike]) =>
    withVerb(alike, predicate),
  );
  const last = clauses.pop() ?? "No node runs";
  return clauses.length === 0 ? last : `${clauses.join(", ")}, and ${last}`;
}

export const withoutRepeats = (texts: readonly string[]): string[] =>
  texts.filter((text, index) => text !== texts[index - 1]);
