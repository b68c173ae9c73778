/** Says in a title and a sentence how two events are related. */
import { lacksMessages } from "../../trace/imported/highlights.ts";
import type { TimeMs } from "../../ids.ts";
import type { Causality, Relation } from "../../trace/order/causality.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { describeGaps, gapsBetween } from "../../trace/gaps.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isWritten } from "../../trace/imported/imported.ts";
import { blindnessOf, coneCaveat, isObservation } from "../../trace/outside.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { whyApart } from "./apart.ts";
import { describeVersions } from "./pair-versions.ts";
import { guessesAmong, surestWay } from "./guesses.ts";
import { readerOf } from "../../kinds/readers.ts";

export interface Named {
  readonly event: RecordedEvent;
  /** What the picture calls it. */
  readonly name: string;
}

export interface PairDescription {
  readonly title: string;
  readonly sentence: string;
  /** Says that messages which are not drawn order the two; null when none do. */
  readonly caveat: string | null;
}

const isWrite = ({ name, op }: RecordedEvent): boolean => name === "request" && op !== "get";

/** What becomes of the versions, if both events are writes. Each sentence begins with a space. */
export const describeWrites = (
  eventLog: EventLog,
  [a, b]: readonly [Named, Named],
  areOrdered: boolean,
  at: TimeMs | null,
): string =>
  isWrite(a.event) && isWrite(b.event) ? describeVersions(eventLog, [a.event, b.event], areOrdered, at) : "";

/**
 * `shown`: how the first stands to the second by the messages that are drawn. `causality` knows all messages. `at` is
 * the moment that is looked at.
 */
export function describePair(
  eventLog: EventLog,
  causality: Causality,
  [a, b]: readonly [Named, Named],
  shown: Relation,
  at: TimeMs | null,
): PairDescription {
  if (shown === "same")
    return {
      title: "One step",
      sentence: `${laneName(eventLog, a.event.node)} did both in one step.`,
      caveat: null,
    };
  if (!readerOf(eventLog).seesInside)
    return describeServers(eventLog, shown === "after" ? [b, a] : [a, b], shown);
  const areWrites = isWrite(a.event) && isWrite(b.event);
  const versions = (areOrdered: boolean) => describeWrites(eventLog, [a, b], areOrdered, at);
  if (shown !== "concurrent") {
    const order = describeOrder(eventLog, causality, shown === "before" ? [a, b] : [b, a]);
    return { ...order, sentence: order.sentence + versions(true) };
  }
  const gaps = gapsBetween(eventLog, a.event, b.event);
  if (gaps.length > 0)
    return {
      title: "The order is not known",
      sentence: `No arrows lead from one to the other, but ${describeGaps(gaps)} may hide some.`,
      caveat: "The clocks count only what is recorded.",
    };
  if (lacksMessages(eventLog))
    return {
      title: "The order is not known",
      sentence: "No request leads from one to the other, but the log has no messages.",
      caveat: null,
    };
  if (causality.relation(a.event.id, b.event.id) !== "concurrent")
    return {
      title: "Ordered by messages that are left out",
      sentence: `Other messages, such as ${isWritten(a.event) ? "those of other traces" : "gossip"}, lead from one to the other.${versions(true)}`,
      caveat: "These clocks do not count the messages that are left out.",
    };
  const reason = whyApart(eventLog, a.event, b.event) ?? "No arrows lead from one to the other";
  return {
    title: areWrites ? "Two concurrent writes" : "Two concurrent events",
    sentence: `${reason}, so neither knew of the other.${versions(false)}`,
    caveat: null,
  };
}

/** Real servers are seen from outside, so an order says only what they could have known. */
function describeServers(
  eventLog: EventLog,
  [first, last]: readonly [Named, Named],
  shown: Relation,
): PairDescription {
  const [one, other] = [first, last].map(({ name, event }) => `“${name}” at ${event.node}`);
  const late = [first, last].some(({ event }) => isObservation(event))
    ? " Log lines and roles reach the lab late, so the true order may differ."
    : "";
  const caveat = `${coneCaveat(eventLog)}${late}`;
  if (shown !== "concurrent") {
    const sentence =
      first.event.node === last.event.node
        ? `The lab saw ${one} first, and then ${other}.`
        : `Delivered bytes lead from ${one} to ${other}. The diagram may not show these bytes as arrows.`;
    return { title: "One could have known of the other", sentence, caveat };
  }
  const times = [first.event.at, last.event.at];
  const blindness = blindnessOf(eventLog, Math.min(...times), Math.max(...times));
  const reason =
    whyApart(eventLog, first.event, last.event) ?? "No delivered bytes lead from one to the other";
  return blindness === null
    ? { title: "Neither could have known of the other", sentence: `${reason}.`, caveat }
    : { title: "The order is not known", sentence: `${reason}, but ${blindness}.`, caveat };
}

function describeOrder(
  eventLog: EventLog,
  causality: Causality,
  [first, last]: readonly [Named, Named],
): PairDescription {
  const [from, to] = [laneName(eventLog, first.event.node), laneName(eventLog, last.event.node)];
  const [guess, ...more] = guessesAmong(
    eventLog,
    surestWay(eventLog, causality, first.event, last.event) ?? [],
  );
  if (guess !== undefined)
    return {
      title: "Ordered only by a guess",
      sentence: `The file does not prove that “${first.name}” at ${from} happened before “${last.name}” at ${to}. ${guess.words}`,
      caveat: more.length === 0 ? null : `The path needs ${more.length + 1} guesses in all.`,
    };
  const sentence =
    first.event.node === last.event.node
      ? `${from} did both: first “${first.name}”, then “${last.name}”.`
      : `Messages lead from “${first.name}” at ${from} to “${last.name}” at ${to}, so the second could know of the first.`;
  return { title: "One happened before the other", sentence, caveat: null };
}
