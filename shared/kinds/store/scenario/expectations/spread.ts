/**
 * Measures how a rumour spreads: the time in rounds of gossip, and the generations of its hearers.
 *
 * Nodes that know the rumour themselves are the first generation, those that they tell are the second, and so on. The
 * generations are read from messages, not from times. At first, few nodes know it and tell a few others, then many tell
 * many, and at the end nearly all nodes have heard it already. That is the S curve of an epidemic (Demers et al. 1987,
 * "Epidemic Algorithms", §1.3), and a slow machine does not change it.
 */
import type { NodeId } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { tellerOf } from "../../trace/beliefs.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import { type Judge, membershipOf, type Subject } from "./subject.ts";
import { isBelief, statusOf } from "./views.ts";

export const judgeSpread: Judge<"spread"> = (value, subject) => {
  const { about, status, rounds, "s-curve": wantsCurve, after } = value;
  const text =
    `that ${about} is ${status} reaches every node within ${rounds} rounds of gossip` +
    (wantsCurve ? ", slowly, then fast, then slowly" : "");
  const since = after === undefined ? null : subject.labelled(after);
  if (since !== null && "found" in since) return result(text, since.verdict, since.found);
  const first = new Map<NodeId, RecordedEvent>();
  for (const event of subject.inTime) {
    if (!isBelief(event, about) || statusOf(event) !== status || first.has(event.node)) continue;
    if (since === null || timeOrder(event, since) > 0) first.set(event.node, event);
  }
  const [begin] = first.values();
  if (begin === undefined) return result(text, "violated", `Nobody ever saw ${about} as ${status}.`);
  const listeners = listenersTo(begin, about, subject);
  if (listeners.length === 0) return result(text, "unknown", "No node ran from then to the end.");
  const deaf = listeners.filter((node) => !first.has(node));
  const arrivals = [...first.values()].filter(({ node }) => node === about || listeners.includes(node));
  if (deaf.length > 0) return result(text, "violated", `It never reached ${listed(deaf)}.`, arrivals);
  const interval = membershipOf(subject).gossipInterval;
  const took = (arrivals.at(-1)!.at - begin.at) / interval;
  const sizes = generations(arrivals, subject);
  const found = `It reached ${plural(listeners.length, "node")} in ${took.toFixed(1)} rounds of ${interval} ms, generation by generation ${sizes.join(", ")}.`;
  const isHeld = took <= rounds && (!wantsCurve || isCurved(sizes));
  const curve = arrivals.map((event) => Math.round(((event.at - begin.at) / interval) * 100) / 100);
  return {
    ...result(text, isHeld ? "holds" : "violated", found, arrivals),
    detail: { rounds: curve, generations: sizes },
  };
};

/** The nodes that had started before the rumour and run at the end, without the node that it is about. */
function listenersTo(begin: RecordedEvent, about: string, { running, inTime }: Subject): readonly NodeId[] {
  const late = new Set<NodeId>();
  const early = new Set<NodeId>();
  for (const event of inTime) {
    if (event.type !== "local" || event.name !== "start" || early.has(event.node)) continue;
    (timeOrder(event, begin) < 0 ? early : late).add(event.node);
  }
  return running.map(({ node }) => node).filter((node) => node !== about && !late.has(node));
}

/** The sizes of the generations: how many nodes knew the rumour themselves, how many heard it from those, and so on. */
function generations(arrivals: readonly RecordedEvent[], subject: Subject): readonly number[] {
  const generation = new Map<NodeId, number>();
  const sizes: number[] = [];
  for (const event of arrivals) {
    const teller = tellerOf(subject.eventLog, event);
    const known = teller === null ? undefined : generation.get(teller);
    const own = known === undefined ? 0 : known + 1;
    generation.set(event.node, own);
    while (sizes.length <= own) sizes.push(0);
    sizes[own]! += 1;
  }
  return sizes;
}

/**
 * True for an S curve: the rumour spreads, but less at the end. In the last but one generation, each node told fewer
 * others than each node of some earlier generation. The position of the largest generation would say less, because
 * sometimes the last one is the largest by chance.
 */
function isCurved(sizes: readonly number[]): boolean {
  const growth = sizes.slice(1).map((size, index) => size / sizes[index]!);
  const fastest = Math.max(...growth);
  return fastest > 1 && growth.at(-1)! < fastest;
}
