/** Names a fault in a few words, and tells which nodes and links it is about. */
import { duration } from "../../text/time.ts";
import { describeDiskFailure, type DiskDetail } from "../../faults/describe-disk.ts";
import type { Fault } from "./in-force.ts";
import { naturalOrder } from "../event-log.ts";
import { type ModelPartition, smallerSide } from "./network.ts";

/** More nodes than this are counted instead of named. */
const namedMax = 5;

/** "node-4", "nodes 4, 5", "A, B" or "8 nodes". */
export function nodesLabel(nodes: readonly string[]): string {
  return nodes.length > namedMax ? `${nodes.length} nodes` : allNodesLabel(nodes);
}

const allNodesLabel = (nodes: readonly string[]): string => nodesInOrder(nodes.toSorted(naturalOrder));

/** For nodes whose order matters: "nodes 10, 6, 9". */
export function nodesInOrder(nodes: readonly string[]): string {
  if (nodes.length < 2 || !nodes.every((node) => /^node-\d+$/.test(node))) return nodes.join(", ");
  return `nodes ${nodes.map((node) => node.slice("node-".length)).join(", ")}`;
}

/** A request fails, and a process crashes. */
export const statusLabel = (status: string): string => (status === "failed" ? "crashed" : status);

/** "nodes 4, 5 cut off", "node-2 killed", "node-2 → node-4 blocked". */
export function faultLabel(fault: Fault): string {
  switch (fault.kind) {
    case "partition":
      return partitionLabel(fault.partition);
    case "blocked":
      return `${linksLabel(fault.links)} blocked`;
    case "impaired":
      return `${linksLabel(fault.links)}: ${fault.how}`;
    case "process":
      return `${fault.node} ${statusLabel(fault.status)}`;
    case "disk":
      return `${fault.node}: ${diskLabel(fault.setting)}`;
    case "rule":
      return `rule: ${fault.how}`;
    default:
      return `${fault.node}: ${fault.part} ${fault.how}`;
  }
}

export const endsOf = (link: string): { readonly from: string; readonly to: string } => {
  const [from = "", to = ""] = link.split(">");
  return { from, to };
};

/** The ordered pairs that a fault acts on; none for a fault of a node. */
export function linksOf(fault: Fault): readonly string[] {
  if (fault.kind === "partition") return fault.partition.cut;
  return "links" in fault ? fault.links : [];
}

/** Whether the fault is one of this node or of one of its links. */
export const concerns = (fault: Fault, node: string): boolean =>
  "node" in fault ? fault.node === node : linksOf(fault).some((link) => link.split(">").includes(node));

export function partitionLabel({ kind, groups, cut, zone }: ModelPartition): string {
  if (zone !== undefined) {
    const isWhole = cut.length >= 2 * (groups[0]?.length ?? 0) * (groups[1]?.length ?? 0);
    return `zone ${zone} ${isWhole ? "" : "partly "}cut off`;
  }
  if (kind === "majorities-ring") return "overlapping majorities";
  const sides = groups.filter((side) => side.length > 0);
  const [first = [], ...rest] = sides;
  if (rest.length === 0) return `${linksLabel(cut)} blocked`;
  if (kind === "one-way") return `${nodesLabel(first)} cannot send`;
  const all = sides.flat();
  if (all.length === 2) return `${linksLabel(cut)} blocked`;
  const bridges = [...new Set(all.filter((node, place) => all.indexOf(node) !== place))];
  if (bridges.length > 0) return `partition, bridged by ${nodesLabel(bridges)}`;
  const apart = smallerSide(sides);
  if (apart === null) return `${sides.length}-way partition`;
  const isWhole = cut.length >= 2 * apart.length * (all.length - apart.length);
  return `${nodesLabel(apart)} ${isWhole ? "" : "partly "}cut off`;
}

/** Names the sides of a partition in full, for a picture in which the lanes do not show them. */
export function sidesLabel(partition: ModelPartition): string {
  const { kind, groups, zone } = partition;
  if (zone !== undefined) return `zone ${zone} (${allNodesLabel(groups[0] ?? [])}) cut off`;
  if (kind === "majorities-ring" || kind === "one-way" || groups.length < 2) return partitionLabel(partition);
  const apart = smallerSide(groups);
  if (apart !== null) return `${allNodesLabel(apart)} cut off`;
  const bridges = [...new Set(groups.flat().filter((node, place, all) => all.indexOf(node) !== place))];
  const sides = groups
    .map((side) => side.filter((node) => !bridges.includes(node)))
    .filter(({ length }) => length > 0)
    .map((side) => allNodesLabel(side));
  return sides.join(" | ") + (bridges.length === 0 ? "" : `, bridged by ${nodesLabel(bridges)}`);
}

export function linksLabel(links: readonly string[]): string {
  const { from, to } = endsOf(links.toSorted(naturalOrder)[0] ?? "");
  if (links.length === 1) return `${from} → ${to}`;
  return links.length === 2 && links.includes(`${to}>${from}`) ? `${from} ↔ ${to}` : `${links.length} links`;
}

export function diskLabel({ slow, fail }: DiskDetail): string {
  if (fail !== undefined) return describeDiskFailure(fail);
  return slow === undefined ? "disk full" : `disk slow by ${duration(slow)}`;
}
