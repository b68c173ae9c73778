/**
 * The ways in which a walk chooses its steps. Each finds bugs that the others miss, and none knows a protocol.
 *
 * Their rates were chosen on the bugs in test/published/tuning. Those in test/published/held-out only measure them.
 */
import type { Input } from "./reactions.ts";
import type { Walk } from "./walk.ts";

/** The number of newest messages among which one counts as new. */
const newest = (nodes: number): number => 2 * nodes;

/**
 * Rounds: only one group of nodes talks, mostly a majority. A timer or an action sets something off, and the round ends
 * when the group is quiet, or is cut short. A round without such a cause goes on with older messages. Protocols with ballots or terms go wrong between such rounds.
 *
 * Source: Drăgoi, Enea, Ozkan, Majumdar and Niksic 2020, "Testing Consensus Implementations Using Communication Closure".
 */
function rounds(walk: Walk): void {
  const { draw, swarm, model } = walk;
  const nodes = model.rules.nodes.map((_, node) => node);
  const cuts = draw.one([0, 0.2, 0.5]);
  const stays = draw.one([0.3, 0.6, 0.8]);
  const majority = Math.floor(nodes.length / 2) + 1;
  const newGroup = () => {
    const size = draw.chance(0.7) ? majority : draw.between(Math.min(2, nodes.length), nodes.length);
    const members = draw.shuffled(nodes).slice(0, size);
    return nodes.map((node) => members.includes(node));
  };
  for (let group = newGroup(); !walk.isOver; group = draw.chance(stays) ? group : newGroup()) {
    const before = walk.state;
    walk.disturb();
    const isTriggered = draw.chance(0.8);
    const old = isTriggered ? walk.state.messages : [];
    if (isTriggered) walk.trigger((node) => group[node]!);
    for (let left = draw.chance(cuts) ? draw.below(2 * nodes.length) : 30; left > 0 && !walk.isOver; left--) {
      const isStale = draw.chance(swarm.stale);
      const inside = walk.deliveries(
        (each) => group[each.from]! && group[each.node]! && (isStale || isFresh(walk, each, old)),
      );
      if (!walk.takeOneOf(inside) && !walk.takeOneOf(soon(walk, group))) break;
    }
    if (walk.state === before && draw.chance(0.1)) walk.goOn();
  }
}

/** On a link that keeps its order, an old message must arrive before any new one can. */
const isFresh = ({ model }: Walk, message: Input, old: readonly Input[]): boolean =>
  !old.includes(message) || model.rules.links === "fifo" || message.from === message.node;

/** A short timer belongs to the round that has set it. */
const soon = (walk: Walk, group: readonly boolean[]): Input[] =>
  walk.model.timers(walk.state).filter((timer) => group[timer.node]! && walk.isShort(timer));

const keyOf = ({ from, node, name }: Input): string => `${from} ${node} ${name}`;

/**
 * Priorities: each type of message on each link has one, and the highest always goes first. At a few change points, the
 * one that would go next gets the lowest instead. So a few messages are late by very much, and all others are in time.
 *
 * Source: Burckhardt, Kothari, Musuvathi and Nagarakatte 2010, "A Randomized Scheduler with Probabilistic Guarantees of
 * Finding Bugs" (PCT). Timers and actions never run out, so they are one more choice, which sinks after each use.
 */
function priorities(walk: Walk): void {
  const { draw, swarm } = walk;
  const changes = new Set(Array.from({ length: draw.between(1, 4) }, () => draw.below(swarm.steps)));
  const known = new Map<string, number>();
  const priorityOf = (key: string) => known.get(key) ?? known.set(key, draw.below(1_000)).get(key)!;
  let trigger = draw.below(600);
  for (let count = 0; !walk.isOver; count++) {
    walk.disturb();
    let [best, highest]: [Input | null, number] = [null, trigger];
    for (const message of walk.deliveries()) {
      const priority = priorityOf(keyOf(message));
      if (priority >= highest) [best, highest] = [message, priority];
    }
    if (best !== null && changes.has(count)) known.set(keyOf(best), -1);
    else if (best !== null) walk.take(best);
    else {
      if (!walk.trigger(() => true)) walk.goOn();
      trigger = draw.below(600);
    }
  }
}

/** Any step, but mostly one of the newest messages. */
function anyStep(walk: Walk): void {
  const { draw, swarm, model } = walk;
  const triggers = draw.one([0.05, 0.2, 0.5]);
  while (!walk.isOver) {
    walk.disturb();
    const all = walk.deliveries();
    const messages = draw.chance(swarm.stale) ? all : all.slice(-newest(model.rules.nodes.length));
    if (!draw.chance(triggers) && walk.takeOneOf(messages)) continue;
    if (!walk.trigger(() => true)) walk.goOn();
  }
}

export const strategies = { rounds, priorities, "any step": anyStep } as const;
/** Of the walks of a search. */
export const shares: Readonly<Record<keyof typeof strategies, number>> = {
  rounds: 55,
  priorities: 15,
  "any step": 30,
};
