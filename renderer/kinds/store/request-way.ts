/** The way of a request to the store: the replicas that were asked, or its steps through Raft. */
import type { RequestId } from "../../../shared/ids.ts";
import { listed } from "../../../shared/text/listed.ts";
import { clusterIn, isStore } from "../../../shared/trace/cluster.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { flowOf, type Leg, type RequestFlow } from "../../../shared/kinds/store/trace/flow.ts";
import { type StrongFlow, strongFlowOf } from "../../../shared/kinds/store/trace/raft/flow.ts";
import { formatIndex } from "../../../shared/kinds/store/trace/raft/state.ts";
import { detailOf } from "../../../shared/events/typed.ts";
import { duration } from "../../base/format.ts";
import { describeOutcome, type Fate, type Way, type WayLine, wayOfSteps } from "../../base/request-way.ts";

export function storeWayOf(eventLog: EventLog, request: RequestId): Way | null | undefined {
  if (!isStore(clusterIn(eventLog))) return undefined;
  const flow = flowOf(eventLog, request);
  if (flow !== null) return wayOfLegs(eventLog, flow);
  const strong = strongFlowOf(eventLog, request);
  return strong && wayOfSteps(eventLog, strong, "Path through Raft", describeStrongFlow(strong));
}

function wayOfLegs(eventLog: EventLog, flow: RequestFlow): Way {
  const { began, reply, legs, own, coordinator, hints } = flow;
  const point = (label: string, id: number, fate: Fate["fate"], said = ""): WayLine => {
    const { at } = eventLog.event(id) ?? began;
    return { label, fate, said, from: at, to: at, events: [id] };
  };
  const lines = [
    { ...point(`client to ${flow.node}`, began.id, "counted"), to: reply?.at ?? null },
    ...legs.filter(({ kind }) => kind === "forward").map(lineOf),
    ...(own
      ? [point(`local replica on ${coordinator}`, own.event, own.counted ? "counted" : "late", "✓")]
      : []),
    ...legs.filter(({ kind }) => kind !== "forward").map(lineOf),
    ...hints.map(({ holder, target, event }) => point(`${holder} keeps a hint for ${target}`, event, "late")),
  ];
  const end = Math.max((reply ?? began).at, ...legs.map(endOf));
  return { label: "Replicas contacted", summary: describeFlow(flow), lines, end };
}

const endOf = (leg: Leg): number => leg.answeredAt ?? leg.arrivedAt ?? leg.sentAt;

function lineOf(leg: Leg): WayLine {
  const { answered, lost, refused, arrived, sent, stored } = leg;
  const events = [answered, lost, refused, arrived, sent, stored].filter((id) => id !== null);
  return { label: describeLeg(leg), ...fateOf(leg), from: leg.sentAt, to: endOf(leg), events };
}

/** One sentence with the result of the request and the nodes whose answers decided it. */
function describeFlow(flow: RequestFlow): string {
  const { reply, began } = flow;
  if (reply === null) return "There is no response yet.";
  const after = duration(reply.at - began.at);
  if (reply.repeated)
    return `Responded after ${after}: the request had already been applied, and was not repeated.`;
  const who = answeredBy(flow);
  if (reply.ok)
    return who.length === 0
      ? `Done after ${after}.`
      : `Done after ${after}, when ${listed(who)} had responded.`;
  const why = (reply.error ?? "failed").replaceAll("_", " ");
  return `Failed after ${after}: ${why}. ${who.length === 0 ? "No owner" : `Only ${listed(who)}`} had responded.`;
}

/** The nodes whose answers counted. Stand-ins are marked as such. */
function answeredBy({ legs, own, coordinator }: RequestFlow): string[] {
  const others = legs
    .filter(({ counted }) => counted)
    .map(({ to, hintFor }) => (hintFor === null ? to : `${to} for ${hintFor}`));
  return [...new Set([...(own?.counted === true ? [coordinator] : []), ...others])];
}

function describeLeg({ kind, from, to, hintFor }: Leg): string {
  switch (kind) {
    case "forward":
      return `${from} forwards to ${to}`;
    case "copy":
      return `write to ${to}`;
    case "read":
      return `read from ${to}`;
    case "repair":
      return `repair of ${to}`;
    case "hint":
      return `hint to ${to} for ${hintFor ?? "an owner"}`;
  }
}

function fateOf({ kind, answeredAt, sentAt, inTime, lost, lostReason, refused, arrived }: Leg): Fate {
  if (answeredAt !== null) {
    const said = `✓ ${duration(answeredAt - sentAt)}`;
    if (inTime || kind === "forward") return { fate: "counted", said };
    return { fate: "late", said: `${said}, ${kind === "repair" ? "afterwards" : "after the response"}` };
  }
  if (lost !== null) return { fate: "lost", said: lostReason === null ? "✕ lost" : `✕ lost: ${lostReason}` };
  if (refused !== null) return { fate: "refused", said: "↺ the ring had changed" };
  return { fate: "waiting", said: arrived === null ? "… not arrived" : "… no response" };
}

function describeStrongFlow(flow: StrongFlow): string {
  const { began, reply, decided, index, steps } = flow;
  const commit =
    decided === undefined || index === null
      ? ""
      : ` ${decided.node} committed it as entry ${formatIndex(index)}.`;
  if (began.op !== "get" || reply === undefined || detailOf(reply, "reply").ok !== true)
    return describeOutcome(flow) + commit;
  const isConfirmed = steps.some(({ last }) => last?.name === "HEARTBEAT_ACK");
  return `Done after ${duration(reply.at - began.at)}, ${isConfirmed ? "when a majority had confirmed the leader" : "without a round of heartbeats"}.`;
}
