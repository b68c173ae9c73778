/** A directed graph of what must come before what. It finds a short cycle. */
import type { Effort } from "./effort.ts";

/** Any cycle is a proof, but a short one is easier to read. The search for one ends after visiting so many edges. */
const visitsMax = 1_000_000;

/** The length of a cycle is its number of labels. Edges without a label only connect others. */
export class Graph<Label> {
  /** The edges of a node are a linked list, which ends with -1. */
  readonly #first: number[];
  readonly #next: number[] = [];
  readonly #from: number[] = [];
  readonly #to: number[] = [];
  readonly #labels: (Label | null)[] = [];
  readonly #effort: Effort;
  #visits = 0;

  constructor(nodes: number, effort: Effort) {
    this.#effort = effort;
    this.#first = Array.from({ length: nodes }, () => -1);
  }

  addNode(): number {
    return this.#first.push(-1) - 1;
  }

  add(from: number, to: number, label: Label | null = null): void {
    this.#effort.step();
    this.#next.push(this.#first[from]!);
    this.#first[from] = this.#to.push(to) - 1;
    this.#from.push(from);
    this.#labels.push(label);
  }

  /** The nodes that lie on a cycle. */
  cyclicNodes(components = this.#components()): number[] {
    const sizes = new Int32Array(components.length + 1);
    for (const component of components) sizes[component]! += 1;
    return components
      .keys()
      .filter((node) => sizes[components[node]!]! > 1)
      .toArray();
  }

  /** The labels along the shortest cycle that was found. Null when there is no cycle. */
  shortCycle(): readonly Label[] | null {
    const components = this.#components();
    let shortest: readonly Label[] | null = null;
    let bound = Infinity;
    for (const start of this.cyclicNodes(components)) {
      if (bound <= 2) break;
      if (shortest !== null && this.#visits > visitsMax + this.#to.length) break;
      shortest = this.#cycleThrough(start, components, bound) ?? shortest;
      bound = shortest?.length ?? bound;
    }
    return shortest;
  }

  /** The number of each node's strongly connected component. Source: Tarjan 1972, here without recursion. */
  #components(): Int32Array {
    const size = this.#first.length;
    const [found, low, components] = [new Int32Array(size), new Int32Array(size), new Int32Array(size)];
    const edges = Int32Array.from(this.#first);
    const open: number[] = [];
    let count = 0;
    for (let root = 0; root < size; root++) {
      const path = found[root] === 0 ? [root] : [];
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
    const came = new Map<number, number>();
    let edges: number[] = [];
    let further: number[] = [];
    const leave = (node: number) => {
      for (let edge = this.#first[node]!; edge !== -1; edge = this.#next[edge]!) {
        this.#visits += 1;
        this.#effort.step();
        if (components[this.#to[edge]!] === components[start])
          (this.#labels[edge] === null ? edges : further).push(edge);
      }
    };
    leave(start);
    for (let length = 0; length < bound && edges.length + further.length > 0; length++) {
      for (const edge of edges) {
        const to = this.#to[edge]!;
        if (came.has(to)) continue;
        came.set(to, edge);
        if (to === start) return this.#labelsBack(start, came);
        leave(to);
      }
      [edges, further] = [further, []];
    }
    return null;
  }

  #labelsBack(start: number, came: ReadonlyMap<number, number>): Label[] {
    const labels: Label[] = [];
    let node = start;
    do {
      const edge = came.get(node)!;
      if (this.#labels[edge] !== null) labels.push(this.#labels[edge]!);
      node = this.#from[edge]!;
    } while (node !== start);
    return labels.toReversed();
  }
}
