/**
 * A topic of a what-if: one question that both runs are asked, such as what a read returns.
 *
 * The results are values, and are compared whole. Words are made from them afterwards, and decide nothing.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { CallOrigin, RunRecord } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { canonicalText } from "../../../text/canonical.ts";
import { type Both, sides } from "../../../trace/compare/comparison.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { clauseAbout, sentenceAbout, withPronoun } from "./words.ts";

export interface SettledRun {
  readonly scenario: Scenario;
  /** Ends when the run has settled. The record goes on beyond that. */
  readonly eventLog: EventLog;
  readonly record: RunRecord;
  /** What comes before this event only sets the scene. */
  readonly start: RecordedEvent;
  /** The nodes that run at the end. */
  readonly up: readonly NodeId[];
}

export interface Runs extends Both<SettledRun> {
  /** The sends and kills of the changed run that the what-ifs have hit. */
  readonly hits: readonly RecordedEvent[];
  /** Shortens a long key or value so that no two look the same. */
  readonly short: (whole: string) => string;
  /** The same in quotes. */
  readonly quoted: (whole: string) => string;
}

export interface Result<Value = unknown> {
  readonly value: Value;
  /** The nodes whose answers have decided it. */
  readonly quorum?: readonly string[] | undefined;
  /** How long a client has waited for it. */
  readonly waitedMs?: TimeMs | undefined;
  /** Those that a diagram of it must show. */
  readonly events?: readonly (RecordedEvent | undefined)[];
}

/** The tests have an independent reader for each kind, and do not compile without it. */
export type TopicKind =
  | ("request" | "property" | "down" | "copies")
  | ("hint" | "read repair" | "handover" | "exchange" | "bootstrap")
  | ("verdicts" | "belief" | "spread" | "hearing")
  | ("leaders" | "commit")
  | ("clock" | "order" | "timestamps" | "snapshot" | "crossing" | "ids" | "shows" | "holds back" | "receives")
  | ("result" | "outputs" | "label");

/** What a topic is about, for programs. */
interface About {
  readonly kind: TopicKind;
  readonly nodes?: readonly NodeId[];
  readonly key?: string;
  /** The value of the write that it is about. */
  readonly value?: string;
  readonly origin?: CallOrigin | undefined;
}

export interface Topic<Value = unknown> {
  readonly about: About;
  /** The first cell of its row. */
  readonly name: string;
  read(run: SettledRun): Result<Value>;
  cell(value: Value): string;
  /** A sentence without its full stop. */
  sentence(value: Value): string;
  /** The short clause behind "In the lesson, ". It follows the sentence about `now`, so it may say "it" or "they". */
  instead(value: Value, now: Value): string;
  /** For a topic that asks some nodes what other topics ask others. With it, their rows can share a headline. */
  readonly ofNodes?: {
    sentence(nodes: readonly NodeId[], value: Value): string;
    /** What one node does: "outputs “commit”". */
    predicate(value: Value): string;
  };
  /** A sentence for one of its events alone, where its own tells of several. */
  sentenceAt?(event: RecordedEvent): string;
  /** True for a failure, or a broken property. */
  isBad?(value: Value): boolean;
  /** A sentence without which its row would mislead. It holds in every run. */
  readonly caveat?: string | undefined;
  /** The words before its quorum. */
  readonly quorumWords?: string;
  /** The words for one of its events in a diagram, where the usual ones do not tell it. */
  label?(event: RecordedEvent): string | undefined;
  /** Whether it answers a lesson that asks about this event. By default, those of its result count. */
  answers?(event: RecordedEvent): boolean;
  /** True when it answers every lesson that has it. */
  readonly isMain?: boolean;
}

/** What a what-if must know of a kind of node. */
export interface KindOutcome {
  /** How long a run is simulated after its last step. */
  settlesWithin(scenario: Scenario): TimeMs;
  /** The time of the last news. After `from`, nothing has come from outside. `end` is that of the simulation. */
  settledAt(events: readonly RecordedEvent[], from: TimeMs, end: TimeMs): TimeMs;
  /** The most important first. */
  topics(runs: Runs): Topic[];
  /** What the protocol assumes and the what-if breaks, as a clause: "no node crashes". */
  brokenAssumption?(run: SettledRun, whatIf: WhatIf): string | null;
}

/** Lets TypeScript infer the type of the value. */
export const topic = <Value>(typed: Topic<Value>): Topic => typed;

export const localsOf = ({ eventLog }: SettledRun, name: string, node?: NodeId): RecordedEvent[] =>
  (node === undefined ? eventLog.all : eventLog.lane(node)).filter(
    (event) => event.type === "local" && event.name === name,
  );

/** What either run has, each once. */
export const inEither = <Item>(
  { left, right }: Runs,
  itemsOf: (run: SettledRun) => readonly Item[],
): Item[] => [...new Set([...itemsOf(left), ...itemsOf(right)])];

/** Only these have a final state in both runs. */
export const upInBoth = ({ left, right }: Runs): NodeId[] =>
  left.up.filter((node) => right.up.includes(node));

/** The words of a topic that says what some nodes do. `opening` stands before them: "In the end". */
export function nodeWords<Value>(
  { left: { record } }: Runs,
  nodes: readonly NodeId[],
  predicate: (value: Value) => string,
  opening?: string,
): Pick<Topic<Value>, "sentence" | "instead" | "ofNodes"> {
  const sentence = (some: readonly NodeId[], value: Value): string =>
    opening === undefined
      ? sentenceAbout(some, record.nodes, predicate(value))
      : `${opening}, ${clauseAbout(some, record.nodes, predicate(value))}`;
  return {
    sentence: (value) => sentence(nodes, value),
    instead: (value) => withPronoun(nodes, predicate(value)),
    ofNodes: { sentence, predicate },
  };
}

/** Asks each node. Those with the same two results share a topic. */
export function byNode<Value>(
  runs: Runs,
  nodes: readonly NodeId[],
  read: (run: SettledRun, node: NodeId) => Result<Value>,
  topicOf: (alike: readonly NodeId[]) => Omit<Topic<Value>, "read">,
): Topic[] {
  const groups = Map.groupBy(nodes, (node) =>
    canonicalText(sides.map((side) => read(runs[side], node).value)),
  );
  return [...groups.values()].map((alike) =>
    topic({
      ...topicOf(alike),
      read: (run) => ({
        value: read(run, alike[0]!).value,
        events: alike.flatMap((node) => read(run, node).events ?? []),
      }),
    }),
  );
}
