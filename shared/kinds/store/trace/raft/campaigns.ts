/** Reads why a member became a candidate: its timer ran out, it was told to, or the leader handed over to it. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { isRestated } from "../../../../trace/state/present.ts";
import { decidedIn } from "./decisions/decisions.ts";
import { numberIn, roleIn } from "./state.ts";

export interface Campaign {
  readonly cause: "timeout" | "ordered" | "handover";
  /** The change of role with which it began. */
  readonly began: RecordedEvent;
  /** The order, or the arrival of TIMEOUT_NOW. Scenarios do not record orders. */
  readonly trigger: RecordedEvent | undefined;
}

/**
 * `past`: the events of a member in its group, up to one of its candidacy or its election. A round that only repeats or
 * continues an ordered one has the cause of that one. Undefined if the recording begins after the campaign.
 */
export function campaignIn(eventLog: EventLog, past: readonly RecordedEvent[]): Campaign | undefined {
  const roles = past.filter((each) => each.name === "raft-role" && !isRestated(each));
  const rounds = roles
    .slice(roles.findLastIndex((each) => roleIn(each) === "follower") + 1)
    .filter((each) => roleIn(each) !== "leader")
    .map((began) => roundAt(eventLog, began));
  return (
    rounds.findLast(({ cause }) => cause !== "timeout") ??
    rounds.findLast(({ began }) => roleIn(began) === "pre-candidate") ??
    rounds.at(-1)
  );
}

/** Recordings before 0.9.0 have no decisions, so the other events of the step must tell. */
function roundAt(eventLog: EventLog, began: RecordedEvent): Campaign {
  const [{ node, at }, group, decided] = [began, numberIn(began, "group"), decidedIn(began)];
  const step = eventLog.lane(node).slice(...eventLog.span(node, at, at));
  const handover = step.find(
    (each) => each.type === "receive" && detailOf(each, "TIMEOUT_NOW").group === group,
  );
  const order = step.find((each) => {
    const { action, options } = detailOf(each, "ordered");
    return action === "campaign" && (options?.group ?? 0) === group;
  });
  const cause = decided?.kind === "campaign" ? decided.cause : handover ? "handover" : order && "ordered";
  if (cause === "handover") return { cause, began, trigger: handover };
  return cause === "ordered"
    ? { cause, began, trigger: order }
    : { cause: "timeout", began, trigger: undefined };
}
