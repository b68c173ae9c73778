/** The words of the ring: in its middle, below it and above it. */
import { groupedCount, plural } from "../../../base/format.ts";
import { clipped } from "../../../cluster/labels.ts";
import { nodesLabel } from "../../../../shared/trace/fault-labels.ts";
import { ownersOn } from "../../../../shared/kinds/store/ring/arcs.ts";
import { previewOf } from "./preview.ts";
import type { ChangeTopic, KeyTopic, RingSubject } from "./subject.ts";

export const percent = (share: number): string =>
  share > 0 && share < 0.005 ? "< 1 %" : `${Math.round(share * 100)} %`;

export interface Line {
  readonly text: string;
  readonly isLoud: boolean;
}

const loud = (text: string): Line => ({ text, isLoud: true });
const plain = (text: string): Line => ({ text, isLoud: false });

/** `isCountable`: the dots of sample keys can be counted on their arcs, and a note says that they are samples. */
export function middleOf({ ring, topic, active, shares }: RingSubject, isCountable: boolean): Line[] {
  switch (topic.kind) {
    case "key":
      return [plain(`${clipped(topic.key, 14)} belongs to`), loud(nodesLabel(ownersOn(topic.steps)))];
    case "strong":
      return [plain(`${clipped(topic.key, 14)} is strong:`), loud("on every node")];
    case "change":
      return movedLines(topic, isCountable);
    case "nodes":
      return active === null
        ? [loud(plural(ring.nodes.length, "node")), plain(`${plural(ring.virtualNodes, "place")} each`)]
        : [plain(`${active} owns`), loud(`${percent(shares.get(active) ?? 0)} of the ring`)];
  }
}

function partiesOf({ moves }: ChangeTopic) {
  return {
    givers: [...new Set(moves.map(({ node }) => node))],
    receivers: [...new Set(moves.map(({ receiver }) => receiver))],
  };
}

/** Made-up keys are counted only where their dots can be counted too. */
function movedLines(topic: ChangeTopic, isCountable: boolean): Line[] {
  const { change, keys, before, after } = topic;
  const drawn = keys.isSample && isCountable ? previewOf(keys.drawn, before, after, 1) : null;
  const { ring, keys: all } = drawn !== null && drawn.ring.moved > 0 ? drawn : topic.preview;
  const isShare = keys.isSample && all !== keys.drawn.length;
  const count = isShare
    ? `${percent(ring.moved / all)} of the keys`
    : `${groupedCount(ring.moved)} of ${plural(all, "key")}`;
  const { givers, receivers } = partiesOf(topic);
  const verb = change.isPreview ? "would move" : ring.moved === 1 ? "moves" : "move";
  const from = givers.length === 1 ? ` from ${givers[0]}` : "";
  const to = receivers.length === 1 ? ` to ${receivers[0]}` : "";
  const whole = verb + from + to;
  if (whole.length <= 20) return [loud(count), plain(whole)];
  return [loud(count), ...(to === "" ? [verb, from] : [verb + from, to]).map((text) => plain(text.trim()))];
}

/** "E joins, and takes keys from C only." */
function changeSentence(topic: ChangeTopic): string {
  const { kind, node, isPreview } = topic.change;
  const { givers, receivers } = partiesOf(topic);
  const others = kind === "join" ? givers : receivers;
  const isAll =
    others.length > 1 && others.length === Math.min(topic.before.nodes.length, topic.after.nodes.length);
  const whom = isAll ? "all others" : `${nodesLabel(others)} only`;
  if (kind === "join")
    return isPreview ? `${node} would take keys from ${whom}` : `${node} joins, and takes keys from ${whom}`;
  return isPreview ? `The keys of ${node} would go to ${whom}` : `${node} leaves, and its keys go to ${whom}`;
}

/** Which owners do not run, and who stands in. Null when there is nothing to say. */
function troubleOf({ steps }: KeyTopic, down: RingSubject["down"]): string | null {
  const absent = ownersOn(steps).filter((node) => down.has(node));
  const fallbacks = steps.filter(({ role }) => role === "stand-in").map(({ node }) => node);
  const parts = [
    absent.length === 1 && `Owner ${absent[0]} is ${down.get(absent[0]!)!.replace(/.*failed/, "down")}`,
    absent.length > 1 && `Owners down: ${nodesLabel(absent)}`,
    fallbacks.length > 0 &&
      `${nodesLabel(fallbacks)} ${fallbacks.length === 1 ? "stands" : "stand"} in${absent.length > 0 ? "" : " for an owner out of reach"}`,
  ].filter((part) => part !== false);
  return parts.length === 0 ? null : parts.join("; ");
}

function sharesSentence({ shares }: RingSubject): string {
  if (shares.size === 1) return "One node owns the whole ring";
  const [least, most] = [Math.min(...shares.values()), Math.max(...shares.values())].map(percent);
  return `Each node owns ${least === most ? least : `${least!.replace(" %", "")} to ${most}`} of the ring`;
}

/** The one line below the small ring. */
export function captionOf(subject: RingSubject, isMagnified: boolean): string {
  const { topic, active, shares, down } = subject;
  if (topic.kind === "change") return changeSentence(topic);
  if (topic.kind === "nodes")
    return isMagnified ? "A piece of the ring, magnified" : "A key belongs to the next nodes clockwise";
  if (active !== null) return `${active} owns ${percent(shares.get(active) ?? 0)} of the ring`;
  if (topic.kind === "strong") return "The crown is the leader of a Raft group";
  return troubleOf(topic, down) ?? `The walk from the key, ${isMagnified ? "magnified" : "clockwise"}`;
}

/** The two sentences above the large ring, which screen readers get for the small one too. */
export function headlineOf(subject: RingSubject): readonly [string, string] {
  const { topic, ring, down } = subject;
  switch (topic.kind) {
    case "change":
      return [
        `${changeSentence(topic)}.`,
        `All other keys ${topic.change.isPreview ? "would " : ""}stay where they are.`,
      ];
    case "strong":
      return [
        `${topic.key} is a strong key, so every node has it.`,
        "Its owners on the ring serve only eventual requests.",
      ];
    case "key": {
      const owners = ownersOn(topic.steps);
      const rule =
        owners.length === 1 ? "That is the next node" : `They are the next ${owners.length} different nodes`;
      return [
        `${topic.key} belongs to ${nodesLabel(owners)}.`,
        `${troubleOf(topic, down) ?? `${rule} clockwise`}.`,
      ];
    }
    case "nodes":
      return [
        `${sharesSentence(subject)}.`,
        `A node has ${plural(ring.virtualNodes, "place")}, and owns the arc that ends at ${ring.virtualNodes === 1 ? "it" : "each"}.`,
      ];
  }
}
