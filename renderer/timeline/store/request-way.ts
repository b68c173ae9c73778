/** Describes how a request went. */
import { listed } from "../../../shared/text/listed.ts";
import type { Flow, FlowStep } from "../../../shared/trace/requests.ts";
import type { Leg, RequestFlow } from "../../../shared/trace/store/flow.ts";
import { duration } from "../../base/format.ts";
import { text } from "../../../shared/trace/detail.ts";
import type { History } from "../../../shared/trace/history.ts";
import type { StrongFlow } from "../../../shared/trace/store/raft/flow.ts";
import { formatIndex } from "../../../shared/trace/store/raft/state.ts";

/** One sentence with the result of the request and the nodes whose answers decided it. */
export function describeFlow(flow: RequestFlow): string {
  const { reply, began } = flow;
  if (reply === null) return "It has not been answered yet.";
  const after = duration(reply.at - began.at);
  if (reply.repeated) return `Answered after ${after}: it had been carried out before and was not again.`;
  const who = answeredBy(flow);
  if (reply.ok)
    return who.length === 0
      ? `Done after ${after}.`
      : `Done after ${after}, when ${listed(who)} had answered.`;
  const why = (reply.error ?? "failed").replaceAll("_", " ");
  return `Failed after ${after}: ${why}. ${who.length === 0 ? "No owner" : `Only ${listed(who)}`} had answered.`;
}

/** The nodes whose answers counted. Stand-ins are marked as such. */
function answeredBy({ legs, own, coordinator }: RequestFlow): string[] {
  const others = legs
    .filter(({ counted }) => counted)
    .map(({ to, hintFor }) => (hintFor === null ? to : `${to} for ${hintFor}`));
  return [...new Set([...(own?.counted === true ? [coordinator] : []), ...others])];
}

export function describeLeg({ kind, from, to, hintFor }: Leg): string {
  switch (kind) {
    case "forward":
      return `${from} forwards to ${to}`;
    case "copy":
      return `copy to ${to}`;
    case "read":
      return `read from ${to}`;
    case "repair":
      return `repair of ${to}`;
    case "hint":
      return `hint to ${to} for ${hintFor ?? "an owner"}`;
  }
}

export type Fate = "counted" | "late" | "lost" | "refused" | "waiting";

export function fateOf(leg: Leg): Fate {
  if (leg.answered !== null) return leg.inTime || leg.kind === "forward" ? "counted" : "late";
  if (leg.lost !== null) return "lost";
  return leg.refused === null ? "waiting" : "refused";
}

export function describeFate(leg: Leg): string {
  const fate = fateOf(leg);
  switch (fate) {
    case "counted":
    case "late": {
      const took = duration(leg.answeredAt! - leg.sentAt);
      if (fate === "counted") return `✓ ${took}`;
      return leg.kind === "repair" ? `✓ ${took}, afterwards` : `✓ ${took}, after the reply`;
    }
    case "lost":
      return `✕ lost${leg.lostReason === null ? "" : `: ${leg.lostReason}`}`;
    case "refused":
      return "↺ the ring had moved";
    case "waiting":
      return leg.arrived === null ? "… not arrived" : "… no answer came";
  }
}

export function describeOutcome({ began, reply }: Flow): string {
  if (reply === undefined) return "It has not been answered yet.";
  const [after, error] = [duration(reply.at - began.at), text(reply.detail?.["error"])];
  return error === null ? `Done after ${after}.` : `Failed after ${after}: ${error.replaceAll("_", " ")}.`;
}

export function describeStrongFlow(flow: StrongFlow): string {
  const { began, reply, decided, index, steps } = flow;
  const commit =
    decided === undefined || index === null
      ? ""
      : ` ${decided.node} committed it as entry ${formatIndex(index)}.`;
  if (began.op !== "get" || reply?.detail?.["ok"] !== true) return describeOutcome(flow) + commit;
  const isConfirmed = steps.some(({ last }) => last?.name === "HEARTBEAT_ACK");
  return `Done after ${duration(reply.at - began.at)}, ${isConfirmed ? "when a majority had confirmed the leader" : "without a round of heartbeats"}.`;
}

export function stepFate(history: History, { first, last, isLate }: FlowStep): { fate: Fate; said: string } {
  if (last !== undefined) {
    const said = last === first ? "✓" : `✓ ${duration(last.at - first.at)}`;
    return isLate === true ? { fate: "late", said: `${said}, not needed` } : { fate: "counted", said };
  }
  const lost = first.message === undefined ? undefined : history.lost(first.message);
  if (lost === undefined) return { fate: "waiting", said: "… no answer came" };
  return { fate: "lost", said: `✕ lost: ${text(lost.detail?.["reason"]) ?? "no reason given"}` };
}
