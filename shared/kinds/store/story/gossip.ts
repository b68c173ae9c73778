/**
 * The gossip in a story: only the messages that changed a suspicion or caused a refutation. Without them, a changed
 * belief would look concurrent with its cause.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import type { Chosen } from "../../../pictures/story/chosen.ts";
import { sendOf } from "../../../pictures/story/marks.ts";
import type { Mark, Meaning } from "../../../pictures/story/types.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { stepOf } from "../../../trace/steps.ts";
import { causeOfBelief, changesSuspicion, hasClaimFor, memberOf } from "../trace/belief-causes.ts";

/** A node that had left is "alive again" too. The first belief about a member changes nothing. */
const changesBelief = (event: RecordedEvent): boolean =>
  changesSuspicion(event) || detailOf(event, "member").previous != null;

/** The changes that the message of this receive has caused. */
const changesBy = (eventLog: EventLog, receive: RecordedEvent): RecordedEvent[] =>
  stepOf(eventLog, receive).filter(
    (event) => changesBelief(event) && causeOfBelief(eventLog, event)?.receive === receive,
  );

/**
 * Both ends of each message that caused one of these changes. Where the sender has changed its belief about the same
 * member in that step, this change and its cause are among them too.
 */
export function gossipCauses(eventLog: EventLog, events: readonly RecordedEvent[]): RecordedEvent[] {
  const found = new Set<RecordedEvent>();
  const changes = new Set(events.filter(({ op }) => op === "membership").filter(changesBelief));
  for (const change of changes) {
    const receive = causeOfBelief(eventLog, change)?.receive;
    const send = receive && sendOf(eventLog, receive);
    if (send === undefined) continue;
    found.add(send).add(receive!);
    for (const event of stepOf(eventLog, send)) {
      const isRelayed = changesBelief(event) && memberOf(event) === memberOf(change);
      if (isRelayed) changes.add(event);
      if (isRelayed || event.name === "start") found.add(event);
    }
  }
  return [...found];
}

/** The changes in the step of a selected event, and all that the messages of this step have led to. */
export function gossipEffects(eventLog: EventLog, selected: RecordedEvent | undefined): RecordedEvent[] {
  if (selected?.op !== "membership") return [];
  const found = new Set(selected.type === "receive" ? changesBy(eventLog, selected) : [selected]);
  for (const event of found)
    for (const { type, op, message } of stepOf(eventLog, event))
      if (type === "send" && op === "membership" && message !== undefined)
        for (const change of eventLog.receives(message).flatMap((end) => changesBy(eventLog, end)))
          if (event === selected || memberOf(change) === memberOf(event)) found.add(change);
  return [...found].filter(changesBelief);
}

const reasons = { probe: "no response to a probe", timeout: "no refutation in time" };

/** Under the label of a change: why, unless a rumour says it, and under "versions" the member's incarnation. */
export function withBeliefNote(eventLog: EventLog, meaning: Meaning, { clocks }: Chosen): Meaning {
  const { lead } = meaning;
  if (lead.op !== "membership" || !changesBelief(lead)) return meaning;
  const { kind = "rumour" } = causeOfBelief(eventLog, lead) ?? {};
  const { incarnation } = detailOf(lead, "member", "refute");
  const lines = [
    ...(kind === "rumour" ? [] : [reasons[kind === "nack" ? "probe" : kind]]),
    ...(clocks === "versions" && incarnation !== undefined ? [`incarnation ${incarnation}`] : []),
  ];
  return lines.length === 0 ? meaning : { ...meaning, note: lines.join("\n") };
}

const claimWords = { alive: "alive", suspect: "suspected", dead: "dead", left: "left" };

/** The words along a gossip message that ends at this mark. */
export function gossipLabel({ lead, events: [receive] }: Mark): string {
  if (!changesBelief(lead)) return "gossip";
  if (!hasClaimFor(receive, lead)) return receive!.name === "NACK" ? "indirect probe failed" : "gossip";
  const claim = detailOf(lead, "refute").was ?? detailOf(lead, "member").status!;
  return `gossip: ${claimWords[claim]}`;
}
