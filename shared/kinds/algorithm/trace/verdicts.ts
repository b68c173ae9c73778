/** What a session says about its algorithm's properties, and about mistakes in its file. */
import type { TimeMs } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { detailOf, isLab, isLocal } from "../../../events/typed.ts";
import { algorithmIn } from "./session.ts";
import type { PropertyFinding } from "../../../events/finding.ts";

const isVerdict = (event: RecordedEvent): boolean => isLab(event, "property-broken", "property-held");

/** A broken property. */
export interface Violation extends PropertyFinding {
  readonly name: string;
  /** Ids of the steps without which it would hold. */
  readonly proof: readonly number[];
  /** True for a property of the end of a run. The others are broken by one step: the first of the proof. */
  readonly isAtEnd: boolean;
  /** From this time on it is broken. */
  readonly at: TimeMs;
  /** The lab's event that reports it. */
  readonly event: RecordedEvent;
}

const listsIn = memoise((eventLog: EventLog) => ({
  verdicts: listOf(eventLog, isVerdict),
  mistakes: listOf(eventLog, (event) => isLocal(event, "error")),
}));

const verdictsIn = (eventLog: EventLog, name: string): RecordedEvent[] =>
  [...eventLog.lasting.filter(isVerdict), ...listsIn(eventLog).verdicts()].filter(
    (event) => event.name === name,
  );

/** For a damaged event. */
const noFinding: PropertyFinding = { isFalse: false, isFalseAtEnd: false, blamesNoStep: false, reason: "" };

/** The earliest first, and each property once. */
export function violationsIn(eventLog: EventLog): Violation[] {
  const info = algorithmIn(eventLog);
  if (info === null) return [];
  const all = verdictsIn(eventLog, "property-broken").map((event): Violation => {
    const { name = "a property", proof = [], finding = noFinding } = detailOf(event, "property-broken");
    const isAtEnd = !info.always.includes(name);
    const at = (isAtEnd ? undefined : eventLog.event(proof[0] ?? 0)?.at) ?? event.at;
    return { ...finding, name, proof, isAtEnd, at, event };
  });
  return [...Map.groupBy(all, ({ name }) => name).values()]
    .map(([first]) => first!)
    .sort((a, b) => a.at - b.at);
}

/** The names of the properties that were judged at the end of a run, and held. */
export const heldIn = (eventLog: EventLog): string[] =>
  verdictsIn(eventLog, "property-held").flatMap((each) => detailOf(each, "property-held").name ?? []);

/** The events "error", with which mistakes in handlers have crashed their nodes. */
export const mistakesIn = (eventLog: EventLog): readonly RecordedEvent[] =>
  algorithmIn(eventLog) === null ? [] : listsIn(eventLog).mistakes();
