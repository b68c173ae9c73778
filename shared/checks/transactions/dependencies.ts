/**
 * Turns transactions and their dependencies into the nodes and edges of a graph, in which each cycle is forbidden.
 *
 * Under snapshot isolation a transaction is two nodes, its start and its commit. A miss leads from the start of the
 * reader to the commit of the writer, and every other edge from a commit to a start. So two misses in a row, as in
 * write skew, make no cycle.
 */
import type { Rules } from "./consistency.ts";
import type { Edge, Transaction } from "./transaction.ts";

/** The label of an edge of the graph. One that follows from the times does not know where it ends. */
export type Link = Omit<Edge, "to">;

/** What must agree with the order of the transactions. "writes": real time, but only among the commits of writers. */
export type Timing = Rules["order"] | "writes";

interface Growing {
  addNode(): number;
  add(from: number, to: number, label?: Link): void;
}

/** The edges of a cycle with these labels. */
export const closed = (cycle: readonly Link[]): Edge[] =>
  cycle.map((link, at) => ({ ...link, to: cycle[(at + 1) % cycle.length]!.from }));

/** The node of a transaction's start is its index. */
export class Nodes {
  readonly count: number;
  readonly #transactions: readonly Transaction[];
  readonly #commitShift: number;

  constructor(transactions: readonly Transaction[], { misses }: Rules) {
    this.#transactions = transactions;
    this.#commitShift = misses === "apart" ? transactions.length : 0;
    this.count = transactions.length + this.#commitShift;
  }

  commitOf({ index }: Transaction): number {
    return index + this.#commitShift;
  }

  /** The index of the node's transaction. For a moment, it is beyond the last. */
  indexAt(node: number): number {
    return node < this.#commitShift ? node : node - this.#commitShift;
  }

  endsOf({ from, to, why }: Edge): [from: number, to: number] {
    return why === "missed" ? [from.index, this.commitOf(to)] : [this.commitOf(from), to.index];
  }

  /** Adds the edges to a graph that has `count` nodes, and those that follow from the sessions or times of `among`. */
  connect(graph: Growing, edges: readonly Edge[], timing: Timing, among = this.#transactions): void {
    for (let start = 0; start < this.#commitShift; start++) graph.add(start, start + this.#commitShift);
    // A graph tries the edges of a node from the last to the first.
    for (const edge of edges.toReversed()) graph.add(...this.endsOf(edge), edge);
    if (timing === undefined) return;
    const timed = among.filter(
      ({ isCommitted, writes }) => isCommitted && (timing !== "writes" || writes.length > 0),
    );
    const sessions =
      timing === "session" ? Map.groupBy(timed, ({ operation }) => operation.process) : [timed];
    for (const session of sessions.values()) this.#addTimes(graph, session, timing);
  }

  /**
   * The edges go through a chain of moments, one for each return, so that their number grows with the number of
   * transactions and not with its square.
   */
  #addTimes(graph: Growing, transactions: readonly Transaction[], timing: NonNullable<Timing>): void {
    const why = timing === "session" ? timing : "time";
    const returns = transactions
      .filter(({ operation }) => operation.outcome === "ok")
      .sort((a, b) => a.operation.returned - b.operation.returned);
    const moments = returns.map((from) => {
      const moment = graph.addNode();
      graph.add(this.commitOf(from), moment, { from, why });
      return moment;
    });
    for (let at = 1; at < moments.length; at++) graph.add(moments[at - 1]!, moments[at]!);
    let returned = 0;
    for (const { index, operation } of transactions.toSorted(
      (a, b) => a.operation.invoked - b.operation.invoked,
    )) {
      while (returned < returns.length && returns[returned]!.operation.returned < operation.invoked)
        returned += 1;
      if (returned > 0)
        graph.add(moments[returned - 1]!, index + (timing === "writes" ? this.#commitShift : 0));
    }
  }
}
