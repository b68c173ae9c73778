/**
 * The state of the network according to the lab's own events: the current partition, and every link with a fault.
 *
 * The map, the timeline and the explanation of conflicts all use this module. So a cut that was opened link by link, or
 * that ended with the last of its nodes, is over for all of them at the same time.
 */
import type { NodeId } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { naturalOrder } from "../event-log.ts";
import { type DetailOf, typed } from "../../events/typed.ts";

export interface NetworkState {
  partition: ModelPartition | null;
  /** By "a>b". The settings do not include what a partition does to its links. */
  readonly links: Map<string, Readonly<Record<string, unknown>>>;
}

const names: ReadonlySet<string> = new Set(["link", "partition", "heal", "node-removed"]);

/** Whether `foldNetwork` uses this event of the lab. */
export const isOfNetwork = ({ name }: RecordedEvent) => names.has(name);

/** The events of one act of the lab are recorded within this time. */
export const togetherMs = 250;

/** A partition that replaces another one is recorded as a heal and a partition, but nothing is healed in between. */
export const isReplacement = (heal: RecordedEvent, next: RecordedEvent | undefined): boolean =>
  heal.name === "heal" &&
  next?.name === "partition" &&
  next.id === heal.id + 1 &&
  next.at - heal.at < togetherMs;

export function foldNetwork(network: NetworkState, event: RecordedEvent): void {
  const { name, detail } = typed(event);
  if (name === "link") foldLink(network, detail);
  else if (name === "partition") network.partition = partitionOf(detail);
  else if (name === "heal") heal(network);
  else if (name === "node-removed") forgetNode(network, detail.node ?? "");
}

export const linkOf = ({ from = "", to = "" }: DetailOf<"link">) => `${from}>${to}`;

/**
 * The nodes that a partition into two separate sides has cut off from the rest. Of equal sides, that of the first
 * node is the rest. Null for any other partition, and for two nodes: neither of them is the rest.
 */
export function smallerSide(groups: readonly (readonly string[])[]): readonly string[] | null {
  const [first = ""] = groups.flat().sort(naturalOrder);
  const [one, other] = groups.toSorted(
    (a, b) => a.length - b.length || Number(a.includes(first)) - Number(b.includes(first)),
  );
  if (one === undefined || other === undefined || groups.length > 2 || other.length === 1) return null;
  return one.length === 0 || one.some((node) => other.includes(node)) ? null : one;
}

export function partitionOf({
  id = 0,
  kind = "custom",
  groups = [],
  cut = [],
  zone,
}: DetailOf<"partition">): ModelPartition {
  return { id, kind, groups: groups as ModelPartition["groups"], cut, ...(zone !== undefined && { zone }) };
}

/** A setting that is off, zero or null has no effect. A link without any other settings leaves the table. */
function foldLink(network: NetworkState, detail: DetailOf<"link">): void {
  const link = linkOf(detail);
  const { settings = {} } = detail;
  if (Object.values(settings).some((value) => value !== false && value !== 0 && value !== null))
    network.links.set(link, settings);
  else network.links.delete(link);
  // A link that was opened separately no longer belongs to the cut, but the partition goes on.
  if (settings["blocked"] !== true) keepCut(network, (pair) => pair !== link);
}

/** Opens all links of the cut, even those that were also blocked separately. Other faults of the links stay. */
function heal(network: NetworkState): void {
  for (const link of network.partition?.cut ?? []) {
    const { blocked, ...rest } = network.links.get(link) ?? {};
    if (blocked === undefined) continue;
    if (Object.keys(rest).length > 0) network.links.set(link, rest);
    else network.links.delete(link);
  }
  network.partition = null;
}

function forgetNode(network: NetworkState, node: string): void {
  const isOther = (link: string) => !link.split(">").includes(node);
  for (const link of network.links.keys()) if (!isOther(link)) network.links.delete(link);
  if (network.partition === null) return;
  const groups = network.partition.groups.map((group) => group.filter((other) => other !== node));
  network.partition = { ...network.partition, groups };
  keepCut(network, isOther);
}

/** A partition with no cut links left has ended. */
function keepCut(network: NetworkState, isKept: (link: string) => boolean): void {
  if (network.partition === null) return;
  const cut = network.partition.cut.filter(isKept);
  if (cut.length === network.partition.cut.length) return;
  network.partition = cut.length === 0 ? null : { ...network.partition, cut };
}

export interface ModelPartition {
  readonly id: number;
  readonly kind: string;
  readonly groups: readonly (readonly NodeId[])[];
  /** Ordered pairs "a>b". */
  readonly cut: readonly string[];
  /** Present when it cuts off this zone, which is the first group. */
  readonly zone?: string;
}
