/**
 * Turns the lab's events about the network into steps.
 *
 * The lab records states of links, and one click may change many. So each burst of events becomes the few actions that
 * take the scenario's network to the same state.
 */
import type { NodeId } from "../../ids.ts";
import type { Action } from "../../scenario/schema.ts";
import { typed } from "../../events/typed.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import {
  foldNetwork,
  isOfNetwork,
  type ModelPartition,
  type NetworkState,
} from "../../trace/faults/network.ts";
import type { TimedStep } from "./types.ts";

type Link = Omit<Extract<Action, { readonly name: "link" }>["value"], "from" | "to">;
type Pair = readonly [from: NodeId, to: NodeId];

const resting: Link = { latency: null, loss: 0, duplicate: 0, reorder: 0, blocked: false };
/** Events of one command follow each other faster than this, and clicks do not. */
const burstMs = 100;

export function networkSteps(events: readonly RecordedEvent[]): TimedStep[] {
  const recorded: NetworkState = { partition: null, links: new Map() };
  const played = new PlayedNetwork();
  const steps: TimedStep[] = [];
  let burst: RecordedEvent[] = [];
  const endBurst = () => {
    const actions = burst.length === 0 ? [] : played.follow(recorded, burst);
    if (actions.length > 0) steps.push({ at: burst[0]!.at, actions });
    burst = [];
  };
  for (const event of events) {
    const isOfLab = event.node === labLane;
    if (!isOfLab && event.name !== "request") continue;
    if (!isOfLab || !continues(burst, event)) endBurst();
    if (!isOfLab) continue;
    played.see(event);
    if (isOfNetwork(event)) foldNetwork(recorded, event);
    if (isOfNetwork(event) && event.name !== "node-removed") burst.push(event);
  }
  endBurst();
  return steps;
}

/** A burst is a heal, a partition and links, in this order. Each of them may be missing. */
function continues(burst: readonly RecordedEvent[], { name, at }: RecordedEvent): boolean {
  const last = burst.at(-1);
  if (last === undefined || at - last.at > burstMs) return false;
  return name === "link" || (name === "partition" && last.name === "heal");
}

/** The network as the actions so far leave it. */
class PlayedNetwork {
  #nodes: NodeId[] = [];
  /** By "a>b"; a link that is missing is at rest. */
  readonly #links = new Map<string, Link>();
  /** The links that the partition in force has cut. */
  #cut: readonly string[] = [];

  see(event: RecordedEvent): void {
    const { name, detail } = typed(event);
    if (name === "cluster") this.#nodes = [...(detail.nodes ?? [])] as NodeId[];
    if (name !== "node-added" && name !== "node-removed") return;
    const node = detail.node as NodeId;
    if (name === "node-added" && !this.#nodes.includes(node)) this.#nodes.push(node);
    if (name !== "node-removed") return;
    for (const pair of this.#pairs) if (pair.includes(node)) this.#links.delete(nameOf(pair));
    this.#nodes = this.#nodes.filter((other) => other !== node);
  }

  follow(recorded: NetworkState, burst: readonly RecordedEvent[]): Action[] {
    const has = (name: string) => burst.some((event) => event.name === name);
    const partition = has("partition") && recorded.partition !== null && this.#partition(recorded.partition);
    const wanted = new Map(this.#pairs.map(nameOf).map((link) => [link, settingsOf(recorded, link)]));
    const first = partition || (has("heal") ? this.#heal([...wanted.values()]) : []);
    return [...first, ...this.#differences(wanted)];
  }

  get #pairs(): Pair[] {
    const nodes = this.#nodes;
    return nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to): Pair => [from, to]));
  }

  #change(link: string, change: Link): void {
    this.#links.set(link, { ...(this.#links.get(link) ?? resting), ...change });
  }

  /** False when groups cannot describe the cut, as with a one-way partition. */
  #partition({ kind, groups: sides, cut, zone }: ModelPartition): Action[] | false {
    const groups = sides.map((side) => side.filter((node) => this.#nodes.includes(node)));
    const apart = this.#pairs.filter(
      (pair) => !groups.some((side) => pair.every((node) => side.includes(node))),
    );
    const isSame = apart.length === cut.length && apart.every((pair) => cut.includes(nameOf(pair)));
    if (!isSame || groups.some((side) => side.length === 0)) return false;
    for (const link of this.#cut) this.#change(link, { blocked: false });
    for (const link of cut) this.#change(link, { blocked: true });
    this.#cut = cut;
    if (zone !== undefined) return [{ name: "isolate-zone", value: zone }];
    const [alone, ...others] = groups[0]!;
    const partial = groups.flat().length > this.#nodes.length;
    if (kind === "isolate" && others.length === 0 && groups.length === 2 && !partial)
      return [{ name: "isolate", value: alone! }];
    return [{ name: "partition", value: { groups, ...(partial && { partial }) } }];
  }

  #heal(wanted: readonly Link[]): Action[] {
    const played = [...this.#links.values()];
    const isImpaired = (link: Link) => Object.keys(changeOf(resting, { ...link, blocked: false })).length > 0;
    const isAll = played.some(isImpaired) && !wanted.some(isImpaired);
    if (!isAll && !played.some(({ blocked }) => blocked)) return [];
    for (const link of this.#links.keys()) this.#change(link, isAll ? resting : { blocked: false });
    this.#cut = [];
    return [{ name: "heal", value: isAll ? "all" : "cuts" }];
  }

  #differences(wanted: ReadonlyMap<string, Link>): Action[] {
    const changes = this.#pairs.map((pair) => {
      const link = nameOf(pair);
      const change = changeOf(this.#links.get(link) ?? resting, wanted.get(link)!);
      this.#change(link, change);
      return { pair, change };
    });
    const alike = Map.groupBy(changes, ({ change }) => JSON.stringify(change));
    alike.delete("{}");
    return [...alike.values()].flatMap((group) =>
      this.#scopes(group.map(({ pair }) => pair)).map((scope) => linkAction(scope, group[0]!.change)),
    );
  }

  /** Names these links briefly: all links, all from or to a node, or one by one. */
  #scopes(pairs: readonly Pair[]): Scope[] {
    const others = this.#nodes.length - 1;
    if (pairs.length === this.#pairs.length) return [{}];
    const whole = (end: 0 | 1) =>
      this.#nodes.filter(
        (node) => others > 1 && pairs.filter((pair) => pair[end] === node).length === others,
      );
    const [senders, receivers] = [whole(0), whole(1)];
    const rest = pairs.filter(([from, to]) => !senders.includes(from) && !receivers.includes(to));
    return [
      ...senders.map((from) => ({ from })),
      ...receivers.map((to) => ({ to })),
      ...rest.map(([from, to]) => ({ from, to })),
    ];
  }
}

interface Scope {
  readonly from?: NodeId;
  readonly to?: NodeId;
}

function linkAction(scope: Scope, change: Link): Action {
  const { from, to } = scope;
  const isCut = change.blocked === true && Object.keys(change).length === 1;
  if (isCut && from !== undefined && to !== undefined) return { name: "cut", value: { from, to } };
  return { name: "link", value: { ...scope, ...change } };
}

const nameOf = (pair: Pair) => pair.join(">");

function settingsOf({ links, partition }: NetworkState, link: string): Link {
  return { ...resting, ...links.get(link), ...(partition?.cut.includes(link) === true && { blocked: true }) };
}

const changeOf = (before: Link, after: Link): Link =>
  Object.fromEntries(
    (Object.keys(resting) as (keyof Link)[])
      .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]))
      .map((name) => [name, after[name]]),
  );
