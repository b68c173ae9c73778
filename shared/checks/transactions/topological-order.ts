/**
 * An order of the nodes of a graph in which every edge leads forward, kept while edges are added and taken back.
 *
 * An edge that leads backward is repaired by moving either the ancestors of its source or the descendants of its
 * target, whichever are fewer, and only those between the two. All other nodes keep their order, so a good first guess
 * survives.
 *
 * Source: Marchetti-Spaccamela, Nanni and Rohnert 1996, "Maintaining a topological order under edge insertions";
 * Haeupler and others 2012, "Incremental Cycle Detection, Topological Ordering, and Strong Component Maintenance".
 */
import type { Effort } from "./effort.ts";

/** Places are fractions. They are numbered anew when two come closer than this. */
const gapMin = 2 ** -24;

/** The edges of each node in one direction, as linked lists that end with -1. */
class Side {
  readonly first: number[] = [];
  readonly next: number[] = [];
  /** The node to which each edge leads in this direction. */
  readonly far: number[] = [];

  push(near: number, far: number): void {
    this.next.push(this.first[near]!);
    this.first[near] = this.far.push(far) - 1;
  }

  pop(near: number): void {
    this.first[near] = this.next.pop()!;
    this.far.pop();
  }
}

/** A search by breadth along one side, among the nodes whose places lie between two others. */
class Walk {
  /** The edge by which each node was reached. */
  readonly came: Map<number, number>;
  readonly #side: Side;
  readonly #nodes: MapIterator<number>;
  #edge = -1;

  constructor(side: Side, start: number) {
    this.#side = side;
    this.came = new Map([[start, -1]]);
    this.#nodes = this.came.keys();
  }

  /** Follows one edge. Returns false when none is left. */
  advance(places: Float64Array, low: number, high: number): boolean {
    const { first, next, far } = this.#side;
    while (this.#edge === -1) {
      const node = this.#nodes.next().value;
      if (node === undefined) return false;
      this.#edge = first[node]!;
    }
    const node = far[this.#edge]!;
    if (places[node]! >= low && places[node]! <= high && !this.came.has(node))
      this.came.set(node, this.#edge);
    this.#edge = next[this.#edge]!;
    return true;
  }
}

export class TopologicalOrder<Label> {
  /** Called for each node that an edge has moved. */
  onMove: (node: number) => void = () => {};
  readonly #effort: Effort;
  readonly #out = new Side();
  readonly #in = new Side();
  readonly #labels: (Label | null)[] = [];
  #places = new Float64Array();
  /** The nodes in their order, as a ring through one further node, which stands for both ends. */
  #before = new Int32Array();
  #after = new Int32Array();

  constructor(nodes: number, effort: Effort) {
    this.#effort = effort;
    for (let node = 0; node < nodes; node++) this.addNode();
  }

  get edgeCount(): number {
    return this.#labels.length;
  }

  /** Only before {@link sort}. */
  addNode(): number {
    this.#in.first.push(-1);
    return this.#out.first.push(-1) - 1;
  }

  /** Only before {@link sort}. */
  add(from: number, to: number, label: Label | null = null): void {
    this.#effort.step();
    this.#out.push(from, to);
    this.#in.push(to, from);
    this.#labels.push(label);
  }

  /**
   * Makes the first order: that of `wished`, but with each node's ancestors moved before it. Returns the labels along a
   * cycle if there is no order.
   */
  sort(wished: Iterable<number>): Label[] | null {
    const end = this.#out.first.length;
    this.#places = new Float64Array(end + 1);
    [this.#before, this.#after] = [new Int32Array(end + 1).fill(end), new Int32Array(end + 1).fill(end)];
    const edges = Int32Array.from(this.#in.first);
    const [open, done] = [1, 2];
    const states = new Uint8Array(end);
    for (const root of [...wished, ...states.keys()]) {
      const path = states[root] === done ? [] : [root];
      while (path.length > 0) {
        this.#effort.step();
        const node = path.at(-1)!;
        states[node] = open;
        const from = this.#in.far[edges[node]!];
        if (from === undefined) {
          states[path.pop()!] = done;
          this.#link(node, this.#before[end]!);
        } else if (states[from] === done) edges[node] = this.#in.next[edges[node]!]!;
        else if (states[from] !== open) path.push(from);
        else return this.#labelsOf(path.slice(path.indexOf(from)).map((each) => edges[each]!)).toReversed();
      }
    }
    this.#renumber();
    return null;
  }

  /** A number that grows along the order. */
  placeOf(node: number): number {
    return this.#places[node]!;
  }

  /** Adds an edge and repairs the order. If the edge would close a cycle, returns its labels and changes nothing. */
  insert(from: number, to: number, label: Label): Label[] | null {
    const [low, high] = [this.#places[to]!, this.#places[from]!];
    if (low <= high) {
      const [ancestors, descendants] = [new Walk(this.#in, from), new Walk(this.#out, to)];
      for (;;) {
        this.#effort.step(2);
        if (ancestors.came.has(to)) return [label, ...this.#pathOf(ancestors, to, this.#out)];
        if (descendants.came.has(from))
          return [label, ...this.#pathOf(descendants, from, this.#in).toReversed()];
        if (!ancestors.advance(this.#places, low, high)) this.#move(ancestors, this.#before[to]!);
        else if (!descendants.advance(this.#places, low, high)) this.#move(descendants, from);
        else continue;
        break;
      }
    }
    this.add(from, to, label);
    return null;
  }

  /** Takes back the newest edges, so that `count` are left. The order stays as it is. */
  truncate(count: number): void {
    while (this.#labels.length > count) {
      const [from, to] = [this.#in.far.at(-1)!, this.#out.far.at(-1)!];
      this.#out.pop(from);
      this.#in.pop(to);
      this.#labels.pop();
    }
  }

  #labelsOf(edges: readonly number[]): Label[] {
    return edges.map((edge) => this.#labels[edge]!).filter((label) => label !== null);
  }

  /** The labels from a node that the walk has reached back to its start. */
  #pathOf({ came }: Walk, reached: number, back: Side): Label[] {
    const edges: number[] = [];
    for (let edge = came.get(reached)!; edge !== -1; edge = came.get(back.far[edge]!)!) edges.push(edge);
    return this.#labelsOf(edges);
  }

  /** Puts the nodes of the walk directly behind `anchor`, in their present order. */
  #move({ came }: Walk, anchor: number): void {
    const places = this.#places;
    const nodes = [...came.keys()].sort((a, b) => places[a]! - places[b]!);
    for (const node of nodes) {
      this.#after[this.#before[node]!] = this.#after[node]!;
      this.#before[this.#after[node]!] = this.#before[node]!;
    }
    const low = places[anchor]!;
    const next = this.#after[anchor]!;
    const gap = next === places.length - 1 ? 1 : (places[next]! - low) / (nodes.length + 1);
    for (const [at, node] of nodes.entries()) {
      this.#link(node, nodes[at - 1] ?? anchor);
      places[node] = low + (at + 1) * gap;
      this.onMove(node);
    }
    if (gap < gapMin) this.#renumber();
  }

  #link(node: number, anchor: number): void {
    const next = this.#after[anchor]!;
    this.#before[node] = anchor;
    this.#after[node] = next;
    this.#after[anchor] = this.#before[next] = node;
  }

  /** The node for both ends keeps the place 0. */
  #renumber(): void {
    const end = this.#places.length - 1;
    let place = 0;
    for (let node = this.#after[end]!; node !== end; node = this.#after[node]!) this.#places[node] = ++place;
    this.#effort.step(end >> 4);
  }
}
