/** A directed graph of what must come before what. It finds a short cycle. */
import type { Effort } from "./effort.ts";

/** Any cycle is a proof, but a short one is easier to read. The search for one ends after visiting so many edges. */
const visitsMax = 1_000_000;

/** An edge that a search follows, and the node that it leaves. */
interface Hop {
  readonly from: number;
  readonly edge: number;
}

/** The same array if it has this index, and otherwise a longer copy. */
function withRoom(array: Int32Array, index: number): Int32Array {
  if (index < array.length) return array;
  const longer = new Int32Array(2 * index + 1);
  longer.set(array);
  return longer;
}

/** The length of a cycle is its number of labels. Edges without a label only connect others. */
export class Graph<Label> {
  /** The edges of a node are a linked list, which ends with -1. */
  #first: Int32Array;
  #next: Int32Array = new Int32Array();
  #to: Int32Array = new Int32Array();
  #nodeCount: number;
  #edgeCount = 0;
  /** By the number of the edge. */
  readonly #labels = new Map<number, Label>();
  readonly #effort: Effort;
  #visits = 0;

  constructor(nodes: number, effort: Effort) {
    this.#effort = effort;
    this.#first = new Int32Array(nodes).fill(-1);
    this.#nodeCount = nodes;
  }

  addNode(): number {
    this.#first = withRoom(this.#first, this.#nodeCount);
    this.#first[this.#nodeCount] = -1;
    return this.#nodeCount++;
  }

  add(from: number, to: number, label: Label | null = null): void {
    this.#effort.step();
    const edge = this.#edgeCount++;
    this.#next = withRoom(this.#next, edge);
    this.#to = withRoom(this.#to, edge);
    this.#next[edge] = this.#first[from]!;
    this.#to[edge] = to;
    this.#first[from] = edge;
    if (label !== null) this.#labels.set(edge, label);
  }

  /** The nodes that lie on a cycle. */
  cyclicNodes(components = this.#components()): number[] {
    const sizes = new Int32Array(components.length + 1);
    for (const component of components) sizes[component]! += 1;
    const nodes: number[] = [];
    for (let node = 0; node < components.length; node++) if (sizes[components[node]!]! > 1) nodes.push(node);
    return nodes;
  }

  /** The labels along the shortest cycle that was found. Null when there is no cycle. */
  shortCycle(): readonly Label[] | null {
    const components = this.#components();
    let shortest: readonly Label[] | null = null;
    let bound = Infinity;
    for (const start of this.cyclicNodes(components)) {
      if (bound <= 2) break;
      if (shortest !== null && this.#visits > visitsMax + this.#edgeCount) break;
      shortest = this.#cycleThrough(start, components, bound) ?? shortest;
      bound = shortest?.length ?? bound;
    }
    return shortest;
  }

  /** The number of each node's strongly connected component. Source: Tarjan 1972, here without recursion. */
  #components(): Int32Array {
    const size = this.#nodeCount;
    const [found, low, components] = [new Int32Array(size), new Int32Array(size), new Int32Array(size)];
    const edges = this.#first.slice(0, size);
    const open: number[] = [];
    const path: number[] = [];
    let count = 0;
    for (let root = 0; root < size; root++) {
      // A node without edges is a component of its own.
      if (found[root] === 0 && edges[root] === -1) found[root] = components[root] = ++count;
      if (found[root] === 0) path.push(root);
      while (path.length > 0) {
        this.#effort.step();
        const node = path.at(-1)!;
        if (found[node] === 0) {
          found[node] = low[node] = ++count;
          open.push(node);
        }
        const edge = edges[node]!;
        if (edge === -1) {
          path.pop();
          if (low[node] === found[node])
            while (components[node] === 0) components[open.pop()!] = found[node]!;
          continue;
        }
        const to = this.#to[edge]!;
        if (found[to] === 0) path.push(to);
        else {
          if (components[to] === 0) low[node] = Math.min(low[node]!, low[to]!);
          edges[node] = this.#next[edge]!;
        }
      }
    }
    return components;
  }

  /** Searches by breadth for a cycle with fewer than `bound` labels. */
  #cycleThrough(start: number, components: Int32Array, bound: number): Label[] | null {
    const came = new Map<number, Hop>();
    let edges: Hop[] = [];
    let further: Hop[] = [];
    const leave = (node: number) => {
      for (let edge = this.#first[node]!; edge !== -1; edge = this.#next[edge]!) {
        this.#visits += 1;
        this.#effort.step();
        if (components[this.#to[edge]!] === components[start])
          (this.#labels.has(edge) ? further : edges).push({ from: node, edge });
      }
    };
    leave(start);
    for (let length = 0; length < bound && edges.length + further.length > 0; length++) {
      for (const hop of edges) {
        const to = this.#to[hop.edge]!;
        if (came.has(to)) continue;
        came.set(to, hop);
        if (to === start) return this.#labelsBack(start, came);
        leave(to);
      }
      [edges, further] = [further, []];
    }
    return null;
  }

  #labelsBack(start: number, came: ReadonlyMap<number, Hop>): Label[] {
    const labels: Label[] = [];
    let node = start;
    do {
      const { from, edge } = came.get(node)!;
      if (this.#labels.has(edge)) labels.push(this.#labels.get(edge)!);
      node = from;
    } while (node !== start);
    return labels.toReversed();
  }
}
