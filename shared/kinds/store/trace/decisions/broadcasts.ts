/** What a node decides about a broadcast: it holds it back, delivers it, or ignores a second copy. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import type { Compared, Decision } from "../../../../trace/decisions/decision.ts";
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { firstOfLab } from "../../../../trace/cluster.ts";
import { type EventLog, naturalOrder, programOrder } from "../../../../trace/event-log.ts";
import { quoted } from "./words.ts";

type Verdict = Pick<Decision, "kind" | "action" | "reason">;

export function broadcastDecisions(eventLog: EventLog, step: readonly RecordedEvent[]): Decision[] {
  return step.flatMap((event) => {
    const verdict = verdictOf(eventLog, event, step);
    if (verdict === null) return [];
    const compared = tableOf(eventLog, event);
    const { text, origin, number } = detailOf(event, "held", "delivered", "BROADCAST");
    const { order } = detailOf(event, "delivered");
    const grounds = detailOf(event, "held").waitsFor ?? (order === "fifo" ? number === 1 : (order ?? number));
    const signature = JSON.stringify([verdict.kind, event.node, origin, text, grounds]);
    return { ...verdict, event, signature, ...(compared && { compared }) };
  });
}

function verdictOf(eventLog: EventLog, event: RecordedEvent, step: readonly RecordedEvent[]): Verdict | null {
  const { text, origin, number } = detailOf(event, "held", "delivered", "BROADCAST");
  if (text === undefined || origin === undefined || number === undefined) return null;
  if (event.type === "local") {
    const { waitsFor } = detailOf(event, "held");
    if (waitsFor)
      return {
        kind: "broadcast-held",
        action: `holds back ${quoted(text)}`,
        reason: `it waits for ${waitsFor}`,
      };
    const reason = whyDelivered(detailOf(event, "delivered").order, origin, number);
    return reason === null
      ? null
      : { kind: "broadcast-delivered", action: `delivers ${quoted(text)}`, reason };
  }
  const isAboutIt = (other: RecordedEvent): boolean => {
    const detail = isLocal(other, "held", "delivered") ? detailOf(other, "held", "delivered") : null;
    return detail?.origin === origin && detail.number === number;
  };
  if (event.type !== "receive" || step.some(isAboutIt)) return null;
  if (!eventLog.lane(event.node).some((other) => isAboutIt(other) && programOrder(other, event) < 0))
    return null;
  const reason = `it already has broadcast ${number} of ${origin}`;
  return { kind: "broadcast-ignored", action: `ignores ${quoted(text)}`, reason };
}

function whyDelivered(order: string | undefined, origin: string, number: number): string | null {
  switch (order) {
    case "unordered":
      return "an unordered broadcast waits for no other";
    case "fifo":
      return number === 1
        ? `it is the first broadcast of ${origin}`
        : `all earlier broadcasts of ${origin} are delivered`;
    case "causal":
      return `no broadcast that ${origin} had seen before it is missing`;
    case "total":
      return "it is next in the total order";
    default:
      return null;
  }
}

function tableOf(eventLog: EventLog, event: RecordedEvent): Compared | undefined {
  const { needs, deliveredBefore: has } = detailOf(event, "held", "delivered");
  if (needs === undefined || has === undefined) return undefined;
  const nodes = nodesAt(eventLog, event.at);
  const isMissing = (node: string): boolean => (needs[node] ?? 0) > (has[node] ?? 0);
  return {
    title: "broadcasts, by sender",
    columns: nodes.map((node) => ({ node })),
    rows: [
      {
        role: "delivered",
        cells: nodes.map((node) => ({ text: String(has[node] ?? 0), isDecisive: false })),
      },
      {
        role: "needs",
        cells: nodes.map((node) => ({ text: String(needs[node] ?? 0), isDecisive: isMissing(node) })),
      },
    ],
  };
}

/** The nodes that have started by then, in the order of their positions in a vector. */
function nodesAt(eventLog: EventLog, at: TimeMs): NodeId[] {
  const first = (detailOf(firstOfLab(eventLog), "cluster").nodes ?? []) as readonly NodeId[];
  const earlier = eventLog.lasting.filter((event) => isLocal(event, "start")).map(({ node }) => node);
  const started = eventLog.lanes.filter((node) => (eventLog.lane(node)[0]?.at ?? Infinity) <= at);
  return [...new Set([...first, ...earlier, ...started])].sort(naturalOrder);
}
