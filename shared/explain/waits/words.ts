/** The words for the parts of a wait: a label for the waterfall, and a clause for a cause. */
import { isLab } from "../../events/typed.ts";
import { listed } from "../../text/listed.ts";
import { duration } from "../../text/time.ts";
import { type EventLog, naturalOrder } from "../../trace/event-log.ts";
import { zonesOf } from "../../trace/zones.ts";
import type { Delay } from "../claims/sentence.ts";
import type { Share } from "./largest.ts";
import { msOf, type Span } from "./spans.ts";
import type { AttemptTime, PartKind } from "./types.ts";

export function labelOf(
  eventLog: EventLog,
  { kind, node, peer = "another node", fault, send }: Span,
): string {
  const [way, zones] = [`${node} to ${peer}`, zonesOf(eventLog)];
  const isRule = fault !== undefined && isLab(fault, "rule");
  switch (kind) {
    case "link":
      if (send === undefined) return `connection to ${node}`;
      return `${isRule ? "delay rule" : "link"} ${way}`;
    case "zone":
      return `zone ${zones.get(node) ?? `of ${node}`} to ${zones.get(peer) ?? `that of ${peer}`}`;
    case "disk":
      return `disk of ${node}`;
    case "pause":
      return `${node} was paused`;
    case "queue":
      return `queue of ${node}`;
    case "missing":
      if (fault !== undefined) return `${node} was down`;
      return send === undefined ? `no response from ${node}` : `message from ${way} never arrived`;
    case "slow-motion":
      return `slow motion ${way}`;
    case "held":
      return isRule
        ? `held by a rule, ${way}`
        : fault?.name === "link"
          ? `clogged link ${way}`
          : "held by hand";
    case "timer":
      return `timer of ${node}`;
    case "round-trip":
      return `round trip to ${peer}`;
    case "leader":
      return "waiting for a leader";
    case "stalled-lab":
      return "the lab stood still";
    case "late-lab":
      return "the lab ran late";
    case "backoff":
    case "other":
      return kind;
  }
}

const places: Readonly<Record<PartKind, string>> = {
  link: "in transit",
  zone: "between zones",
  disk: "on disks",
  pause: "at a paused node",
  queue: "in a request queue",
  backoff: "in backoff",
  leader: "waiting for a leader",
  missing: "waiting for a response that never came",
  "slow-motion": "in slow motion",
  held: "while messages were held",
  "stalled-lab": "while the lab stood still",
  "late-lab": "while the lab ran late",
  timer: "waiting for a timer",
  "round-trip": "in round trips to other nodes",
  other: "that the recording cannot attribute",
};

/** A part below this share of the whole is left to the waterfall. */
const shareMin = 0.1;

/** `spans`: those within the client's wait. */
export function summaryOf(spans: readonly Span[], ms: number, outcome: AttemptTime["outcome"]): string {
  const largest = [...Map.groupBy(spans, ({ kind }) => kind)]
    .map(([kind, same]) => ({ kind, ms: msOf(same) }))
    .filter((part) => part.ms >= shareMin * ms)
    .sort((a, b) => b.ms - a.ms)
    .map((part) => `${duration(part.ms)} ${places[part.kind]}`);
  const verb = { pending: "has taken", timeout: "timed out after", ok: "took", failed: "failed after" }[
    outcome
  ];
  const until = outcome === "timeout" ? ". Until then, it had spent" : ", including";
  return `The request ${verb} ${duration(ms)}${largest.length > 0 ? `${until} ${listed(largest)}` : ""}.`;
}

export function delayOf(share: Share): Delay {
  const [{ kind, node, peer, send }, second] = share;
  const messages = new Set(share.map((span) => span.send)).size;
  const isRoundTrip = messages === 2 && second?.node === peer;
  return { kind, node, peer: send && peer, messages, isRoundTrip, ms: msOf(share) };
}

/** Delays with the same key stand in one clause. */
export const clauseKeyOf = ({ kind, node, messages, isRoundTrip }: Delay): string =>
  kind === "link" ? `${kind} ${node} ${messages} ${isRoundTrip}` : kind;

const namesOf = (names: readonly (string | undefined)[]): string[] =>
  [...new Set(names)].filter((name) => name !== undefined).sort(naturalOrder);

/** Each delay is that of one replica's path. The clause has the smallest figure. */
export function describeDelays(all: readonly Delay[]): string {
  // A path that another one contains may have met only a part of the same delay.
  const same = [...Map.groupBy(all, ({ node, peer }) => `${node} ${peer}`).values()].map((some) =>
    some.reduce((a, b) => (b.ms > a.ms ? b : a)),
  );
  const { kind, node, messages, isRoundTrip, ms } = same.toSorted((a, b) => a.ms - b.ms)[0]!;
  const time = `${same.every((each) => duration(each.ms) === duration(ms)) ? "" : "at least "}${duration(ms)}`;
  const [nodes, peers] = [namesOf(same.map((each) => each.node)), namesOf(same.map((each) => each.peer))];
  const [who, isOne, s] = [listed(nodes), nodes.length === 1, peers.length === 1 ? "" : "s"];
  const trips =
    messages === 1 ? "the message" : isRoundTrip ? "the round trip" : `${messages} messages in a row`;
  if (kind === "zone" && isRoundTrip) return `the round trip between the zones took ${time}`;
  if (kind === "zone") return `${trips} took ${time} between the zones`;
  if (kind === "slow-motion") return `${trips} took ${time} in slow motion`;
  if (kind === "link" && messages === 1) return `the link${s} from ${node} to ${listed(peers)} took ${time}`;
  if (kind === "link")
    return `${trips}${isRoundTrip ? s : ` on the link${s}`} from ${node} to ${listed(peers)} took ${time}`;
  if (kind === "disk") return `${who} waited ${time} for ${isOne ? "its disk" : "their disks"}`;
  if (kind === "pause") return `${who} ${isOne ? "was" : "were"} paused, which cost ${time}`;
  if (kind === "queue") return `the request waited ${time} in the queue of ${who}`;
  if (kind === "stalled-lab") return `the lab stood still for ${time}`;
  if (kind === "late-lab") return `the lab ran late, which cost ${time}`;
  return `${listed(namesOf([...nodes, ...peers]), "or")} was slow by ${time} for an unknown reason, such as a busy machine`;
}
