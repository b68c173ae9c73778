/**
 * The blame for a false property: the steps and outputs without which it would hold, and the fields that it reads.
 * A property is only a function, so all of this is found by calling it with other arguments.
 */
import type { RecordedEvent } from "../../events/event.ts";
import type { ObservedNode } from "./define.ts";

export type Observed = ObservedNode<object, object>;

/** A node after one of its steps, or after its crash. */
export interface Moment {
  readonly node: Observed;
  readonly label: string;
  /** The event that shows the step's change of state best. Null before the first step. */
  readonly event: RecordedEvent | null;
  /** The events of `node.outputs`. */
  readonly outputs: readonly RecordedEvent[];
}

type Property = (nodes: readonly Observed[]) => boolean;
/** Whether the property holds if one node is replaced. */
type HoldsWith = (node: Observed) => boolean;

/** Maximum number of a node's outputs that are tried. Each costs a call of the property. */
const outputsMax = 50;

function holdsSafely(property: Property, nodes: readonly Observed[]): boolean {
  try {
    return property(nodes);
  } catch {
    // These states were never together, so the property need not cope with them.
    return false;
  }
}

/**
 * The events without which the property would hold. `lanes` has the moments of each node, the newest last.
 *
 * Where B and C have both committed and A aborts, neither commit is needed by itself. So such nodes are set back to their
 * beginning, the latest first, until one is needed.
 */
export function findNeeded(lanes: readonly (readonly Moment[])[], property: Property): RecordedEvent[] {
  let nodes = lanes.map((moments) => moments.at(-1)!.node);
  const neededAt = (at: number) =>
    neededInLane(lanes[at]!, (node) => holdsSafely(property, nodes.with(at, node)));
  const needed = lanes.map((_, at) => neededAt(at));
  // With no needed step to hold on to, setting nodes back would lead to another failure, and blame that one.
  if (needed.every((events) => events === null)) return [];
  const latest = (at: number) => lanes[at]!.at(-1)!.event?.id ?? 0;
  for (const at of [...lanes.keys()].sort((a, b) => latest(b) - latest(a))) {
    needed[at] ??= neededAt(at);
    if (needed[at] === null) nodes = nodes.with(at, lanes[at]![0]!.node);
  }
  return needed.flatMap((events) => events ?? []);
}

/** The node's latest step before which the property holds. Where an output of that step decides, it stands for the step. */
function neededInLane(moments: readonly Moment[], holdsWith: HoldsWith): RecordedEvent[] | null {
  const before = moments.slice(0, -1).findLastIndex(({ node }) => holdsWith(node));
  if (before === -1) return null;
  const { node, outputs, event } = moments[before + 1]!;
  const upTo = (count: number): Observed => ({ ...node, outputs: node.outputs.slice(0, count) });
  const first = Math.max(moments[before]!.outputs.length, outputs.length - outputsMax);
  const deciding = outputs.findLastIndex((_, index) => index >= first && holdsWith(upTo(index)));
  if (deciding === -1) return [event!];
  return [...contradicted(upTo(deciding + 1), holdsWith), deciding].map((index) => outputs[index]!);
}

/** The indexes of the node's earlier outputs without which its last one would be right. Equal outputs count as one. */
function contradicted(node: Observed, holdsWith: HoldsWith): number[] {
  const earlier = node.outputs.slice(0, -1).map((output) => JSON.stringify(output));
  return [...new Set(earlier)]
    .slice(-outputsMax)
    .filter((text) =>
      holdsWith({ ...node, outputs: node.outputs.filter((_, index) => earlier[index] !== text) }),
    )
    .map((text) => earlier.indexOf(text));
}

/** What a property has read of each node, such as "state.mode", "disk.log" or "outputs". */
export type Reads = ReadonlyMap<string, ReadonlySet<string>>;

export function findReads(nodes: readonly Observed[], property: Property): Reads {
  const reads = new Map(nodes.map(({ id }) => [id, new Set<string>()]));
  const watchedNodes = nodes.map((node) => {
    const paths = reads.get(node.id)!;
    const state = watched(node.state, (name) => paths.add(`state.${name}`));
    const disk = watched(node.disk, (name) => paths.add(`disk.${name}`));
    return watched({ ...node, state, disk }, (name) => paths.add(name));
  });
  holdsSafely(property, watchedNodes);
  return reads;
}

function watched<Fields extends object>(fields: Fields, onRead: (name: string) => unknown): Fields {
  const copy = {};
  for (const [name, value] of Object.entries(fields)) {
    const get = (): unknown => {
      onRead(name);
      return value;
    };
    Object.defineProperty(copy, name, { get, enumerable: true });
  }
  return Object.freeze(copy) as Fields;
}
