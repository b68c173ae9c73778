/** The way of a rumour in a shot: which node heard it in which round of gossip, and from whom. */
import type { NodeId } from "../../../../ids.ts";
import { membershipWith } from "../../membership/settings.ts";
import { isBelief, statusOf } from "../../scenario/expectations/views.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { carries, tellerOf } from "../../trace/beliefs.ts";
import { stepOf } from "../../../../trace/steps.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";

const probes = new Set(["PING", "PING_REQ", "ACK", "NACK"]);

/** The news arrives at a node. */
export interface Telling {
  readonly event: RecordedEvent;
  readonly round: number;
  /** The indexes of the two nodes among the hearers. -1 is any other node, such as the one that the news is about. */
  readonly from: number;
  readonly to: number;
  /** True if it comes with a message of the failure detector, besides those of its round. */
  readonly isByProbe: boolean;
}

export interface Rumour {
  readonly about: NodeId;
  /** The event with which the node began to tell of itself. */
  readonly source: RecordedEvent | undefined;
  /** The number of nodes that could hear it. */
  readonly listeners: number;
  /** The number of others that a node tells in each round. */
  readonly fanout: number;
  /** How each node first heard it, in the order of time. */
  readonly hearers: readonly Telling[];
  /** The number of nodes that know after each round, from round 1 to that of the newest hearer. */
  readonly counts: readonly number[];
  /** The messages of those rounds that reached a node that knew already. */
  readonly repeats: readonly Telling[];
  /** The number of messages with the news so far, and of those that were lost. */
  readonly sent: number;
  readonly lost: number;
  /** True when it is drawn beside another run. */
  readonly isCompared: boolean;
  /** Only then: for each crashed node, the first round at whose end it is down. */
  readonly downFrom: ReadonlyMap<string, number> | null;
}

/** The news that `named` is alive, or else the node that was added last. */
export function rumourOf(
  { scenario, eventLog, whole, start, other }: Shot,
  named: NodeId | undefined,
): Rumour {
  const { nodes, preset, membership } = scenario.cluster;
  const { gossipInterval, gossipNodes } = membershipWith(preset, membership);
  const added = whole.lab.findLast(({ name }) => name === "node-added");
  const about = named ?? (added === undefined ? nodes[0]! : holderOf(added));
  const shown = eventLog.all.filter((event) => timeOrder(start, event) < 0).sort(timeOrder);
  const beliefs = shown.filter((event) => isBelief(event, about) && statusOf(event) === "alive");
  const firsts = [...Map.groupBy(beliefs, ({ node }) => node).values()].map(([first]) => first!);
  const heard = firsts.filter(({ node }) => node !== about && nodes.includes(node));
  const indexOf = (node: NodeId | null | undefined) => heard.findIndex((event) => event.node === node);
  // A node's turn may come at any time within a round.
  const roundOf = (event: RecordedEvent) =>
    Math.max(1, Math.floor((event.at - (firsts[0] ?? event).at) / gossipInterval));
  const telling = (event: RecordedEvent, from: NodeId | null | undefined): Telling => ({
    event,
    round: roundOf(event),
    from: indexOf(from),
    to: indexOf(event.node),
    isByProbe: probes.has(stepOf(eventLog, event)[0]!.name),
  });
  const hearers = heard.map((event) => telling(event, tellerOf(eventLog, event)));
  const rounds = hearers.at(-1)?.round ?? 0;
  const messages = shown.filter((event) => carries(event, about, "alive"));
  const sends = messages.filter(({ type }) => type === "send");
  const isRepeat = (event: RecordedEvent) =>
    event.type === "receive" && timeOrder(heard[indexOf(event.node)] ?? event, event) < 0;
  const crashes = shown
    .filter(({ name }) => name === "kill")
    .map((kill): [string, number] => [holderOf(kill), roundOf(kill)]);
  return {
    about,
    isCompared: other !== undefined,
    downFrom: other === undefined ? null : new Map(crashes),
    source: firsts.find(({ node }) => node === about),
    listeners: nodes.filter((node) => node !== about).length,
    fanout: gossipNodes,
    hearers,
    counts: Array.from(
      { length: rounds },
      (_, index) => hearers.filter(({ round }) => round <= index + 1).length,
    ),
    repeats: messages
      .filter(isRepeat)
      .map((event) => telling(event, event.peer))
      .filter(({ round }) => round <= rounds),
    sent: sends.length,
    lost: sends.filter(({ message }) => eventLog.lost(message!) !== undefined).length,
  };
}
