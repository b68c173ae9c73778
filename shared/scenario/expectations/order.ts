/** Expectations about single events, and about which event happened before another. */
import type { Relation } from "../../trace/order/causality.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { timeOrder } from "../../trace/event-log.ts";
import { matches } from "../match.ts";
import { listed } from "../../text/listed.ts";
import { plural } from "../../text/phrases.ts";
import { amountOf, rangeOf, verdictOn } from "./ranges.ts";
import { result, type Judge, type Subject } from "./subject.ts";
import { describeMatch } from "./describe-match.ts";

/** Most events in a proof. */
const proofMax = 100;

export const judgeEvent: Judge<"event"> = (value, subject) => {
  const { count, "at-least": least, "at-most": most, nth, ...match } = value;
  const range = rangeOf({ count, "at-least": least, "at-most": most }, nth ?? 1);
  const text = `${amountOf(range, "event")}: ${describeMatch(match)}`;
  const events = subject.inTime.filter((event) => matches(event, match));
  const found = events.length === 1 ? "There was 1." : `There were ${events.length}.`;
  return result(text, verdictOn(range, events.length), found, events.slice(0, proofMax));
};

export const judgeOrder: Judge<"order"> = (names, subject) => {
  const text = names.join(", then ");
  const events = subject.allLabelled(names);
  if ("found" in events) return result(text, events.verdict, events.found);
  let verdict: "holds" | "unknown" = "holds";
  let found = "They happened in this order.";
  for (let index = 1; index < events.length; index++) {
    const [a, b] = [events[index - 1]!, events[index]!];
    const ms = b.at - a.at;
    const relation = subject.causality.relation(a.id, b.id);
    // No message connects the lab with a node, but the lab records its actions before it carries them out.
    const isLab = a.node === labLane || b.node === labLane;
    if (relation === "before" || (relation === "concurrent" && (ms > 0 || (isLab && timeOrder(a, b) < 0))))
      continue;
    const [one, other] = [names[index - 1]!, names[index]!];
    if (relation === "concurrent" && ms === 0 && !isLab) {
      verdict = "unknown";
      found = `${one} and ${other} have the same time and neither caused the other.`;
      continue;
    }
    return result(text, "violated", `${other} came ${describeLead(ms)} ${one}.`, [b, a]);
  }
  return result(text, verdict, found, events);
};

const describeLead = (ms: number) => (ms < 0 ? `${(-ms).toFixed(1)} ms before` : "before");

export const judgeBefore: Judge<"before"> = (names, subject) => {
  const text = names.join(" → ");
  const events = subject.allLabelled(names);
  if ("found" in events) return result(text, events.verdict, events.found);
  for (let index = 1; index < events.length; index++) {
    const [a, b] = [events[index - 1]!, events[index]!];
    const { relation, hole } = related(subject, a, b);
    if (relation === "before") continue;
    const pair = `${names[index - 1]} and ${names[index]}`;
    if (relation === "concurrent" && hole !== null) return result(text, "unknown", hole, [a, b]);
    return result(
      text,
      "violated",
      `${pair}: ${describeRelation(relation, names[index - 1]!, names[index]!)}`,
      [a, b],
    );
  }
  return result(text, "holds", "A chain of messages leads from each to the next.", events);
};

export const judgeConcurrent: Judge<"concurrent"> = (names, subject) => {
  const text = names.join(" ∥ ");
  const events = subject.allLabelled(names);
  if ("found" in events) return result(text, events.verdict, events.found);
  let hole: string | null = null;
  for (const [index, a] of events.entries()) {
    for (const [offset, b] of events.slice(index + 1).entries()) {
      const other = names[index + 1 + offset]!;
      const relation = related(subject, a, b);
      if (relation.relation === "concurrent") hole ??= relation.hole;
      else return result(text, "violated", describeRelation(relation.relation, names[index]!, other), [a, b]);
    }
  }
  if (hole !== null) return result(text, "unknown", hole, events);
  return result(text, "holds", "No chain of messages leads from one to another.", events);
};

export const judgePast: Judge<"past"> = ({ of, is }, subject) => {
  const text = `among the labelled events the past of ${of} is ${listed(is)}`;
  const names = [of, ...Object.keys(subject.scenario.label).filter((name) => name !== of)];
  const events = subject.allLabelled([...new Set([...names, ...is])]);
  if ("found" in events) return result(text, events.verdict, events.found);
  const target = events[0]!;
  const past: string[] = [];
  const proof: RecordedEvent[] = [target];
  let hole: string | null = null;
  for (const [index, name] of names.entries()) {
    if (index === 0) continue;
    const relation = related(subject, events[index]!, target);
    if (relation.relation === "before") {
      past.push(name);
      proof.push(events[index]!);
    } else if (relation.relation === "concurrent") hole ??= relation.hole;
  }
  const found = `Its past is ${listed(past.sort())}.`;
  const surplus = past.filter((name) => !is.includes(name));
  const isWhole = is.every((name) => past.includes(name));
  if (surplus.length > 0) return result(text, "violated", found, proof);
  if (hole !== null) return result(text, "unknown", hole, proof);
  return result(text, isWhole ? "holds" : "violated", found, proof);
};

interface Related {
  readonly relation: Relation;
  /** Missing data that may be the reason for the result "concurrent"; null when nothing is missing. */
  readonly hole: string | null;
}

function related(subject: Subject, a: RecordedEvent, b: RecordedEvent): Related {
  const causality = subject.dialect.causalityOf?.(subject, a, b) ?? subject.causality;
  const relation = causality.relation(a.id, b.id);
  const hole = relation === "concurrent" ? (holeBefore(subject, a) ?? holeBefore(subject, b)) : null;
  return { relation, hole };
}

/** Describes the missing part of an event's recorded past; null when it is complete. */
function holeBefore({ causality, eventLog }: Subject, event: RecordedEvent): string | null {
  const past = causality.past(event.id);
  for (const id of [...past, event.id]) {
    const one = eventLog.event(id)!;
    if (one.type === "receive" && one.message !== undefined && eventLog.send(one.message) === undefined) {
      return `The record lacks the send of a ${one.name} that ${one.node} received, so the happened-before order cannot be determined.`;
    }
  }
  for (const node of eventLog.lanes) {
    const missing = missingFrom(eventLog.lane(node), (id) => past.has(id) || id === event.id);
    if (missing > 0)
      return `The record lacks ${plural(missing, "event")} of ${node}, so the happened-before order cannot be determined.`;
  }
  return null;
}

function missingFrom(lane: readonly RecordedEvent[], isMeant: (id: number) => boolean): number {
  let missing = 0;
  let [life, seq] = [NaN, 0];
  for (const event of lane) {
    if (event.type !== "lost" && !isMeant(event.id)) break;
    if (event.life !== life) [life, seq] = [event.life, 0];
    missing += event.seq - seq - 1;
    seq = event.seq;
  }
  return missing;
}

function describeRelation(relation: Relation, a: string, b: string): string {
  if (relation === "before") return `${a} → ${b}: a chain of messages leads from ${a} to ${b}.`;
  if (relation === "after") return `${b} → ${a}: a chain of messages leads from ${b} to ${a}.`;
  return relation === "same"
    ? `${a} and ${b} are one event.`
    : `${a} ∥ ${b}: no chain of messages joins them.`;
}
