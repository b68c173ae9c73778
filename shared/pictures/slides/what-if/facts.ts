/** Facts: sentences about what has come of one run. Two runs have the same outcome when they have the same facts. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { RunRecord, RunVerdict } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";

export interface Statement {
  readonly sentence: string;
  /** What the sentence names, and a diagram should show. Either end stands for a message. */
  readonly events?: readonly RecordedEvent[];
  /** It speaks of the answer or of the whole run, and not of one moment. So it may stand over the final state. */
  readonly isOfWhole?: boolean;
  /** It points at the lesson's own figure, so it stands over no diagram. */
  readonly isOfFigure?: boolean;
}

export interface Fact extends Statement {
  /** Pairs the facts of two runs. */
  readonly topic: string;
  /** The topic of a fact that tells this too. */
  readonly partOf?: string;
  /** What is said of a run that has no fact of this topic. */
  readonly otherwise?: string;
  /** Why a run does not have this fact. */
  readonly preventedIn?: (run: SettledRun) => Statement[];
  /** The fact answers a lesson that asks about one of these. By default, they are its `events`. */
  readonly subjects?: readonly RecordedEvent[];
  /** Why it is so. */
  readonly reasons?: (lesson: SettledRun) => Statement[];
  /** Words for its single events, for a later slide that would otherwise repeat it. */
  readonly steps?: readonly Statement[];
  /** It describes the end of the run, so its events alone do not settle it. */
  readonly isOfEnd?: boolean;
  /** When a client asked. Of several requests that end otherwise, the earliest is told first. */
  readonly askedAt?: TimeMs;
  /**
   * - "violation": it opens every headline.
   * - "answer": it answers any lesson that has it.
   * - "alarm": it is in the headline when its topic is new.
   * - "wait": it says who waits for whom.
   * - "untold": it is only compared, unless the lesson asks about it.
   */
  readonly role?: "violation" | "answer" | "alarm" | "wait" | "untold";
}

export interface SettledRun {
  readonly scenario: Scenario;
  /** Ends when the run has settled. The record goes on beyond that. */
  readonly eventLog: EventLog;
  readonly record: RunRecord;
  readonly verdict: RunVerdict;
  /** What comes before this event only sets the scene. */
  readonly start: RecordedEvent;
  /** The id of the last event before the change. */
  readonly lastShared: number;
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
  /** What the protocol assumes and the what-if breaks, as a clause: "no node crashes". */
  brokenAssumption?(run: SettledRun, whatIf: WhatIf): string | null;
  /** How the protocol copes with a lost or late message, if the events show it. */
  copingWith(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[];
  /** Explains the final state, where nothing else is said of it. */
  remarkOnEnd?(eventLog: EventLog): string | null;
  /** Explains a step that a diagram with these arrivals and losses leaves out, or cannot show. */
  remarkOnDiagram?(eventLog: EventLog, ends: readonly RecordedEvent[]): string | null;
  /** The nodes whose messages only crowd a diagram of the `needed` events. */
  bystandersOf?(eventLog: EventLog, needed: readonly RecordedEvent[]): NodeId[];
  /** How the others do without a crashed node. */
  remarkOnCrash?(run: SettledRun, node: NodeId, kill: RecordedEvent, lesson: SettledRun): Statement[];
}

export const stating = (sentence: string, ...events: (RecordedEvent | undefined)[]): Statement[] => [
  { sentence, events: events.filter((event) => event !== undefined) },
];

export const statingOfWhole = (sentence: string): Statement[] => [{ sentence, isOfWhole: true }];

/** The first that says anything. */
export const firstOf = (...choices: Statement[][]): Statement[] =>
  choices.find(({ length }) => length > 0) ?? [];

/** True if all that it names has happened before the change. */
export const isOver = ({ lastShared }: SettledRun, { events = [] }: Statement): boolean =>
  events.length > 0 && events.every(({ id }) => id <= lastShared);

export const withRole = (facts: readonly Fact[], role: Fact["role"]): Fact[] =>
  facts.filter((fact) => fact.role === role);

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
