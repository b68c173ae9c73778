/** The data that all expectations share: the record with its indexes, and the labelled events. */
import type { EventRef, Limits } from "../../checks/types.ts";
import type { NodeId } from "../../ids.ts";
import { membershipWith } from "../../store/membership/settings.ts";
import type { MembershipConfig } from "../../store/membership/types.ts";
import { Causality } from "../../trace/causality.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { History } from "../../trace/history.ts";
import { candidates } from "../match.ts";
import type { ExpectationResult, RunRecord, StoreView } from "../run.types.ts";
import type { Expectation, Scenario } from "../schema.ts";
import { Application } from "../store/expectations/application.ts";

type KeysOf<One> = One extends unknown ? keyof One : never;
export type ExpectationName = KeysOf<Expectation>;
type ValueOf<Name extends ExpectationName> = Extract<Expectation, Record<Name, unknown>>[Name];
export type Judge<Name extends ExpectationName> = (
  value: ValueOf<Name>,
  subject: Subject,
) => ExpectationResult;

/** A label that matches no event, or too few. */
interface Unmatched {
  readonly verdict: "violated" | "unknown";
  readonly found: string;
}

export class Subject {
  readonly scenario: Scenario;
  readonly record: RunRecord;
  readonly limits: Limits;
  #history: History | null = null;
  #causality: Causality | null = null;
  #application: Application | null = null;
  #inTime: readonly RecordedEvent[] | null = null;

  constructor(scenario: Scenario, record: RunRecord, limits: Limits) {
    this.scenario = scenario;
    this.record = record;
    this.limits = limits;
  }

  get history(): History {
    if (this.#history !== null) return this.#history;
    this.#history = new History();
    this.#history.append(this.record.events);
    return this.#history;
  }

  /** The causal order of the whole trace, including gossip. */
  get causality(): Causality {
    return (this.#causality ??= new Causality(this.history));
  }

  get application(): Application {
    return (this.#application ??= new Application(this.history));
  }

  /**
   * Every event in the order of time. Events with equal times are in the order of recording, which is the program order
   * within a lane.
   */
  get inTime(): readonly RecordedEvent[] {
    return (this.#inTime ??= [...this.record.events].sort(byTime));
  }

  get membership(): MembershipConfig {
    const { preset, membership } = this.scenario.cluster;
    return membershipWith(preset, membership);
  }

  /** The states of the running nodes at the end. */
  get running(): readonly StoreView[] {
    return this.record.final.filter((view) => view.running) as StoreView[];
  }

  /** The id of an event that a checker names by its place; null when the record does not contain it. */
  idOf({ node, life, seq }: EventRef): number | null {
    const found = this.history.lane(node as NodeId).find((event) => event.life === life && event.seq === seq);
    return found?.id ?? null;
  }

  /** The event with this label. */
  labelled(name: string): RecordedEvent | Unmatched {
    const wanted = this.scenario.label[name];
    if (wanted === undefined) {
      return { verdict: "unknown", found: `The scenario has no label "${name}": add it under "label".` };
    }
    const nth = wanted.nth ?? 1;
    const all = candidates(this.inTime, this.scenario.label, name);
    const seen = all.length;
    if (nth <= seen) return all[nth - 1]!;
    const found =
      seen === 0
        ? `Label "${name}" matched nothing.`
        : `Label "${name}" means the ${nth}th of its kind, and there were ${seen}.`;
    return { verdict: "violated", found };
  }

  /** All labelled events, or the first label without an event. */
  allLabelled(names: readonly string[]): readonly RecordedEvent[] | Unmatched {
    const events: RecordedEvent[] = [];
    for (const name of names) {
      const event = this.labelled(name);
      if (!("id" in event)) return event;
      events.push(event);
    }
    return events;
  }
}

/** Sorts by time. Equal times are frequent in virtual time; then the event that was recorded first comes first. */
export const byTime = (a: RecordedEvent, b: RecordedEvent) => a.at - b.at || a.id - b.id;

/** A result without events, for the many cases without a proof. */
export const result = (
  words: string,
  verdict: ExpectationResult["verdict"],
  found: string,
  proof: readonly (number | RecordedEvent)[] = [],
): ExpectationResult => ({
  words,
  verdict,
  found,
  proof: proof.map((event) => (typeof event === "number" ? event : event.id)),
});
