/** The words of the ring: in its middle, below it and above it. */
import { shortName } from "../../../../pictures/cluster/nodes.ts";
import { nodesInOrder, nodesLabel, statusLabel } from "../../../../trace/faults/labels.ts";
import { ownersOn } from "../../ring/arcs.ts";
import {
  describeReplicaChange,
  describeSetback,
  partiesOf,
  progressBars,
  progressLines,
  setbackLines,
} from "../../trace/ring/words.ts";
import { abbreviate } from "../../../../text/abbreviate.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { previewOf } from "./preview.ts";
import type { ChangeTopic, KeyTopic, RingSubject } from "./subject.ts";
import { counted, percent, withCommas } from "../../../../text/phrases.ts";
import { describeSkips, describeSpread, skipLines } from "./zone-words.ts";

export interface Line {
  readonly text: string;
  readonly isHighlighted: boolean;
}

const loud = (text: string): Line => ({ text, isHighlighted: true });
const plain = (text: string): Line => ({ text, isHighlighted: false });

/** `isCountable`: the dots of sample keys can be counted on their arcs, and a note says that they are samples. */
export function middleOf({ ring, topic, active, shares }: RingSubject, isCountable: boolean): Line[] {
  switch (topic.kind) {
    case "key": {
      const [replicas, skips] = [replicaLines(ownersOn(topic.steps)), skipLines(topic)];
      return skips.length > 0 ? [...replicas, ...skips.map(plain)] : [plain(hashLabel(topic)), ...replicas];
    }
    case "strong":
      return [...keyLines(topic.key, "is strong:"), loud("Raft keeps it")];
    case "change": {
      const lines = topic.progress === undefined ? setbackLines(topic.change) : progressLines(topic.progress);
      return (
        lines?.map((text, index) => (index === 0 ? loud(text) : plain(text))) ??
        movedLines(topic, isCountable)
      );
    }
    case "nodes":
      return active === null
        ? [
            loud(counted(ring.nodes.length, "node")),
            plain(`${ring.virtualNodes} virtual`),
            plain(`${ring.virtualNodes === 1 ? "node" : "nodes"} each`),
          ]
        : [
            plain(active),
            plain("is first owner of"),
            loud(`${percent(shares.get(active) ?? 0)} of the ring`),
          ];
  }
}

const ownersNamedMax = 7;

/** In the order of the walk. */
const ownersLabel = (owners: readonly string[]) =>
  owners.length > ownersNamedMax ? counted(owners.length, "node") : nodesInOrder(owners);

/** "hash(cart) = 4c1f…". A long key is named only beside its dot. */
const hashLabel = ({ key, position }: KeyTopic): string =>
  `${key.length <= 5 ? `hash(${key})` : "hash"} = ${position.toString(16).padStart(8, "0").slice(0, 4)}…`;

/** "replicas: 2, 5, 1", as the discs name them. */
function replicaLines(owners: readonly string[]): Line[] {
  if (owners.length > ownersNamedMax) return [loud(counted(owners.length, "replica"))];
  const [noun, names] = [owners.length === 1 ? "replica:" : "replicas:", owners.map(shortName).join(", ")];
  return names.length <= 9 ? [loud(`${noun} ${names}`)] : [loud(noun), loud(names)];
}

/** A long key gets a line of its own. */
const keyLines = (key: string, words: string): Line[] =>
  key.length <= 10 ? [plain(`${key} ${words}`)] : [plain(abbreviate(key, [], 16)), plain(words)];

/** With one copy of each key, a key moves with its first owner. With more, far more keys are copied. */
const hasOneCopy = ({ n }: ChangeTopic) => n === 1;

/** "It becomes the first owner of 17 % of the keys, and gets a replica of 50 %." */
function sharesOfChange(topic: ChangeTopic): string {
  const { change, preview } = topic;
  if (hasOneCopy(topic)) return `All other keys ${change.isPreview ? "would " : ""}stay where they are.`;
  const [first, any] = [preview.ring.moved, preview.changed].map((count) => percent(count / preview.keys));
  const verbs = {
    join: change.isPreview ? ["would be", "get"] : ["becomes", "gets"],
    leave: change.isPreview ? ["is", "has"] : ["was", "had"],
  }[change.kind];
  const whole = topic.keys.isSample ? "all possible keys" : "the keys";
  // The sentence before that of a leave names other nodes too.
  return `${change.kind === "leave" ? change.node : "It"} ${verbs[0]} the first owner of ${first} of ${whole}, and ${verbs[1]} a replica of ${any}.`;
}

/** Made-up keys are counted only where their dots can be counted too. */
function movedLines(topic: ChangeTopic, isCountable: boolean): Line[] {
  const { change, keys, before, after } = topic;
  const drawn = keys.isSample && isCountable ? previewOf(keys.drawn, before, after, 1) : null;
  const { ring, keys: all } = drawn !== null && drawn.ring.moved > 0 ? drawn : topic.preview;
  const isShare = keys.isSample && all !== keys.drawn.length;
  const count = isShare
    ? `${percent(ring.moved / all)} of the keys`
    : `${withCommas(ring.moved)} of ${counted(all, "key")}`;
  if (!hasOneCopy(topic)) {
    const copied = percent(topic.preview.copies.sent / topic.preview.keys);
    return [plain("new first owner:"), loud(count), plain(`new replica: ${copied}`)];
  }
  const { givers, receivers } = partiesOf(topic);
  const verb = change.isPreview ? "would move" : ring.moved === 1 ? "moves" : "move";
  const from = givers.length === 1 ? ` from ${givers[0]}` : "";
  const to = receivers.length === 1 ? ` to ${receivers[0]}` : "";
  const whole = verb + from + to;
  if (whole.length <= 20) return [loud(count), plain(whole)];
  return [loud(count), ...(to === "" ? [verb, from] : [verb + from, to]).map((text) => plain(text.trim()))];
}

const changeSentence = (topic: ChangeTopic) => describeReplicaChange(topic, topic.change.isPreview);

/** "node-4 holds a hint for node-1". The small ring names the targets of several holders beside their discs. */
function describeHints({ steps, hints }: KeyTopic, down: RingSubject["down"], isBrief: boolean): string {
  const held = [...Map.groupBy(hints, ({ holder }) => holder)].map(
    ([holder, own]) =>
      `${holder}${down.has(holder) ? ` (${statusLabel(down.get(holder)!)})` : ""} holds ${own.length === 1 ? "a hint" : "hints"} for ${nodesLabel(own.map(({ target }) => target))}`,
  );
  if (!isBrief || held.length === 1) return held.join("; ");
  const holders = [...new Set(hints.map(({ holder }) => holder))];
  const replicas = ownersOn(steps).filter((node) => holders.includes(node)).length;
  const noun = replicas === 0 ? "Fallback nodes" : replicas === holders.length ? "Replicas" : "Nodes";
  return holders.length > ownersNamedMax
    ? `${holders.length} ${noun.toLowerCase()} hold hints`
    : `${noun} ${holders.map(shortName).join(", ")} hold hints`;
}

/** Which owners do not run, and who holds hints. Null when there is nothing to say. */
function troubleOf(topic: KeyTopic, down: RingSubject["down"], isBrief = false): string | null {
  const absent = ownersOn(topic.steps).filter((node) => down.has(node));
  const status = down.get(absent[0] ?? "");
  const parts = [
    absent.length === 1 &&
      `Replica ${absent[0]} is ${status === "failed" || status === "leave failed" ? "down" : status}`,
    absent.length > 1 && `Replicas down: ${nodesLabel(absent)}`,
    topic.hints.length > 0 && describeHints(topic, down, isBrief),
  ].filter((part) => part !== false);
  return parts.length === 0 ? null : parts.slice(isBrief ? -1 : 0).join("; ");
}

function sharesSentence({ shares }: RingSubject): string {
  if (shares.size === 1) return "One node owns the whole ring";
  const [least, most] = [Math.min(...shares.values()), Math.max(...shares.values())].map(percent);
  return `Each node is first owner of ${least === most ? least : `${least!.replace(" %", "")} to ${most}`} of the ring`;
}

/** The one line below the small ring. */
export function captionOf(subject: RingSubject): string {
  const { topic, down, dots } = subject;
  if (topic.kind === "change") return changeSentence(topic);
  if (topic.kind === "nodes")
    return `${dots.length === 0 ? "Write" : "Choose"} a key to see its replicas here`;
  if (topic.kind === "strong") return "The crown is the leader of a Raft group";
  const count = ownersOn(topic.steps).length;
  // The line has room for one part, and the picture marks the owners that are down.
  return (
    troubleOf(topic, down, true) ??
    describeSpread(topic, 34) ??
    `The next ${count === 1 ? "node" : `${count} distinct nodes`} clockwise`
  );
}

/** The two sentences above the large ring. */
export function headlineOf(subject: RingSubject): readonly [string, string] {
  const { topic, ring, down } = subject;
  switch (topic.kind) {
    case "change":
      return [
        `${changeSentence(topic)}.`,
        topic.change.cause ?? describeSetback(topic.change)?.[1] ?? sharesOfChange(topic),
      ];
    case "strong":
      return [
        `${topic.key} is a strong key, so it has no owners on the ring.`,
        "Raft replicates it to every node.",
      ];
    case "key": {
      const owners = ownersOn(topic.steps);
      const rule =
        owners.length === 1 ? "That is the next node" : `They are the next ${owners.length} distinct nodes`;
      const spread = [describeSpread(topic), describeSkips(topic)].filter(Boolean).join("; ");
      const why = ring.zones
        ? spread
        : [`${rule} clockwise`, describeSpread(topic)?.replace(/^One/, "one")].filter(Boolean).join(": ");
      return [`${topic.key} belongs to ${ownersLabel(owners)}.`, `${troubleOf(topic, down) ?? why}.`];
    }
    case "nodes":
      return [
        `${sharesSentence(subject)}.`,
        `A node has ${counted(ring.virtualNodes, "virtual node")}, and owns the arc that ends at ${ring.virtualNodes === 1 ? "it" : "each"}.`,
      ];
  }
}

/** A slide has no slider, so its first sentence says when the virtual nodes are not the cluster's. */
export function slideHeadlineOf(
  subject: RingSubject,
  { replication }: SessionModel,
): readonly [string, string] {
  const [[fact, consequence], { virtualNodes }] = [headlineOf(subject), subject.ring];
  const isWhatIf = virtualNodes !== replication?.virtualNodes;
  return [isWhatIf ? `What if: ${counted(virtualNodes, "virtual node")} each. ${fact}` : fact, consequence];
}

/** The small ring for screen readers. */
export function spokenOf(subject: RingSubject): string {
  const { topic } = subject;
  const bars = topic.kind === "change" && topic.progress !== undefined ? progressBars(topic.progress) : [];
  return [...headlineOf(subject), ...bars.map(({ name, text }) => `${name}: ${text}.`)].join(" ");
}

export function describeDots({ topic, hasSampleDots }: RingSubject): string {
  const keys = hasSampleDots === true ? "sample keys" : topic.kind === "key" ? "other keys" : "keys";
  if (topic.kind !== "change") return keys;
  return topic.progress === undefined ? `${keys} that keep their first owner` : "keys that stay";
}

/** The number of keys that the dots stand for. The followed key has its own mark. */
export function dottedKeys({ topic, dots }: RingSubject): number {
  if (topic.kind === "key") return dots.filter((position) => position !== topic.position).length;
  const progress = topic.kind === "change" ? topic.progress : undefined;
  return progress === undefined ? dots.length : progress.moving.length + progress.staying.length;
}
