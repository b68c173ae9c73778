/** Finds transactions of which each must come before the next, and the last before the first, and says why. */
import { asSentence, plural } from "../../text/phrases.ts";
import { blamed, keyName, withAlternatives } from "../describe.ts";
import type { Anomaly, Blame, Dependency, Refutation } from "../types.ts";
import { inShort } from "../value.ts";
import type { Rules } from "./consistency.ts";
import { closed, type Link, Nodes } from "./dependencies.ts";
import { LimitReached } from "./effort.ts";
import { Graph } from "./graph.ts";
import {
  type Basis,
  type Edge,
  named,
  operationsOf,
  positionOf,
  type Question,
  type Transaction,
  type Versions,
  type Write,
} from "./transaction.ts";

/** Shortcuts grow with the square of a list's length, so only so many are tried. */
const shortcutsMax = 200_000;
/** Finding a basis takes a pass over the history, so it is done only for cycles up to this length. */
const explainedMax = 20;

/** Makes the edges anew at each call. */
type EdgeSource = (visit: (edge: Edge) => void) => void;

/** The transactions that lie on a cycle. They are usually few, so the graph of all keeps no labels, to save memory. */
function onCycles(
  transactions: readonly Transaction[],
  forEachEdge: EdgeSource,
  { rules, effort }: Question,
): Set<Transaction> {
  const nodes = new Nodes(transactions, rules);
  const graph = new Graph<never>(nodes.count, effort);
  forEachEdge((edge) => graph.add(...nodes.endsOf(edge)));
  nodes.connect({ addNode: () => graph.addNode(), add: (from, to) => graph.add(from, to) }, [], rules.order);
  return new Set(graph.cyclicNodes().flatMap((node) => transactions[nodes.indexAt(node)] ?? []));
}

/**
 * The shortest cycle that the rules forbid, as far as a bounded search finds it. Of equally short ones, it is the
 * easiest to understand. Null when there is none.
 */
export function forbiddenCycle(
  transactions: readonly Transaction[],
  forEachEdge: EdgeSource,
  versions: Versions,
  question: Question,
): readonly Edge[] | null {
  const { rules, kind, effort } = question;
  const members = onCycles(transactions, forEachEdge, question);
  if (members.size === 0) return null;
  const inner: Edge[] = [];
  forEachEdge((edge) => {
    if (members.has(edge.from) && members.has(edge.to)) inner.push(edge);
  });
  const timed = transactions.filter((each) => members.has(each));
  const nodes = new Nodes(transactions, rules);
  const graphOf = (some: readonly Edge[], order: Rules["order"]): Graph<Link> => {
    const graph = new Graph<Link>(nodes.count, effort);
    nodes.connect(graph, some, order, timed);
    return graph;
  };
  const cycleIn = (graph: Graph<Link>): readonly Edge[] | null => {
    const cycle = graph.shortCycle();
    return cycle && closed(kind === "lists" ? withoutDetours(cycle) : cycle);
  };
  const any = cycleIn(graphOf(inner, rules.order))!;
  try {
    const plain = inner.filter(({ depth }) => depth === undefined);
    const shallow = inner.filter(({ depth }) => depth !== 2);
    const shortcuts =
      any.length > 2 ? [...(versions.shortcuts?.([...members]).take(shortcutsMax) ?? [])] : [];
    const easiestFirst = [
      cycleIn(graphOf(plain, undefined)),
      plain.length < shallow.length ? cycleIn(graphOf(plain, rules.order)) : null,
      shallow.length < inner.length ? cycleIn(graphOf(shallow, rules.order)) : null,
      any,
      shortcuts.length > 0 ? cycleIn(graphOf([...inner, ...shortcuts], rules.order)) : null,
    ];
    return easiestFirst
      .filter((cycle) => cycle !== null)
      .reduce((best, cycle) => (cycle.length < best.length ? cycle : best));
  } catch (error) {
    if (error instanceof LimitReached) return any;
    throw error;
  }
}

/**
 * A list shows the order of any two of its elements, so those between them are not needed. But a transaction with
 * several appends may lead back to an earlier place in the list.
 */
function withoutDetours(cycle: readonly Link[]): readonly Link[] {
  const kept: Link[] = [];
  for (const [at, link] of cycle.entries()) {
    const last = kept.at(-1);
    const isOnward =
      last?.why === "overwrote" && link.why === "overwrote" && isAppendedBefore(last.write!, link.write!);
    if (isOnward && cycle[(at + 1) % cycle.length]!.from !== last.from)
      kept[kept.length - 1] = { ...link, from: last.from };
    else kept.push(link);
  }
  return kept;
}

const isAppendedBefore = (a: Write, b: Write): boolean => a.key === b.key && positionOf(a) < positionOf(b);

export const isOfOrder = ({ why }: Edge): boolean => why === "time" || why === "session";

const isMiss = ({ why }: Edge) => why === "missed";

/** The name of the cycle in Adya's thesis, or in Elle: snapshot isolation forbids G-nonadjacent, and allows G2-item. */
export function nameOf(cycle: readonly Edge[]): string {
  const misses = cycle.filter(isMiss).length;
  const areAdjacent = cycle.some((edge, at) => isMiss(edge) && isMiss(cycle.at(at - 1)!));
  const withoutMiss = cycle.some(({ why }) => why === "read") ? "G1c" : "G0";
  const name = [withoutMiss, "G-single"][misses] ?? (areAdjacent ? "G2-item" : "G-nonadjacent");
  const order = cycle.find(isOfOrder)?.why;
  return order === undefined ? name : `${name}-${order === "time" ? "realtime" : "process"}`;
}

/** Two readers each see one of two writers and miss the other. */
export const isLongFork = (cycle: readonly Pick<Edge, "why">[]): boolean =>
  /^(read,missed,read,missed|missed,read,missed,read)$/.test(cycle.map(({ why }) => why).join());

/** `count`: the transactions of the history. */
export function cycleRefutation(
  cycle: readonly Edge[],
  rules: Rules,
  versions: Pick<Versions, "verb" | "findBasis">,
  count: number,
  name = nameOf(cycle),
): Refutation {
  const { verb } = versions;
  const bases = cycle.map(
    (edge) => edge.basis?.() ?? (cycle.length <= explainedMax ? versions.findBasis?.(edge) : undefined),
  );
  const suspects = cycle.flatMap((edge, at) => suspectsAt(edge, bases[at]));
  const proof = [
    ...new Set([...cycle.map(({ from }) => from), ...bases.flatMap((basis) => basis?.proof ?? [])]),
  ];
  const those = `${operationsOf(...proof).length} of the ${plural(count, "transaction")}`;
  const called = isLongFork(cycle) ? `${name}, a long fork` : name;
  const isPlain = cycle.every(({ depth }) => depth === undefined);
  const order = cycle.find(isOfOrder)?.why === "time" ? "times" : "sessions";
  const centre = centreOf(cycle);
  return {
    summary: !cycle.some(isOfOrder)
      ? `Not ${(isPlain ? rules.untimedLabel : undefined) ?? rules.label}: no order explains the answers of ${those} (${called}).`
      : `Not ${rules.label}: no order explains both the answers and the ${order} of ${those} (${called}).`,
    proof: operationsOf(...proof),
    why: [
      ...cycle.flatMap((edge, at) => [
        ...(bases[at]?.sentence ? [bases[at].sentence] : []),
        asSentence(becauseOf(edge, verb)),
      ]),
      name === "lost update"
        ? "Both changed the same value, so one of the changes is lost."
        : "So each of them comes before itself, which no order allows.",
    ],
    anomaly: {
      ...anomalyAt(centre, cycle),
      name,
      cycle: cycle.map((edge, at) => dependencyOf(edge, bases[at]?.sentence)),
    },
    blame: withAlternatives(blameAt(centre, verb), operationsOf(...suspects)),
  };
}

/** The transactions whose answers make the edge. Times and sessions are facts, so their edges have none. */
function suspectsAt({ from, to, why }: Edge, basis: Basis | undefined): readonly Transaction[] {
  const readers = basis?.readers ?? [];
  if (why === "missed") return [from, ...readers];
  return why === "read" || (why === "overwrote" && basis === undefined) ? [to, ...readers] : readers;
}

/** The miss or the read that says most about the cycle. */
function centreOf(cycle: readonly Edge[]): Edge {
  const having = (wanted: Edge["why"]) => cycle.find(({ why }) => why === wanted);
  return having("missed") ?? having("read") ?? having("overwrote")!;
}

function blameAt({ from, to, why, write }: Edge, verb: Versions["verb"]): Blame {
  const [key, value] = [keyName(write!.key), inShort(write!.value)];
  if (why === "missed")
    return blamed(
      from.operation,
      `read ${key} without ${value}, which closes a cycle`,
      to.operation,
      write!.value,
    );
  const deed = why === "read" ? `read ${value} in ${key}` : `${verb} ${value} to ${key} after another write`;
  return blamed(to.operation, `${deed}, which closes a cycle`, from.operation, write!.value);
}

function anomalyAt({ from, to, why, write }: Edge, cycle: readonly Edge[]): Anomaly {
  const isStale = why === "missed" && cycle.length === 2 && cycle.some(isOfOrder);
  const saw = (why === "read" ? to : from).operation.id;
  return {
    kind: isStale ? "stale" : "cycle",
    key: write!.key,
    value: write!.value,
    wrote: write!.by.operation.id,
    saw,
  };
}

export const dependencyOf = ({ from, to, why, write }: Edge, basis?: string): Dependency => ({
  from: from.operation.id,
  to: to.operation.id,
  why,
  ...(write && { key: write.key, value: write.value }),
  ...(basis && { basis }),
});

export function becauseOf({ from, to, why, write }: Edge, verb: Versions["verb"]): string {
  if (write === undefined) return `${named(from)} had returned before ${named(to)} began`;
  const [key, value] = [keyName(write.key), inShort(write.value)];
  if (why === "read") return `${named(to)} read ${value} in ${key}, which ${named(from)} ${verb}`;
  if (why === "missed") return `${named(from)} read ${key} without ${value}, which ${named(to)} ${verb}`;
  return `${named(to)} ${verb} ${value} to ${key} after what ${named(from)} ${verb} there`;
}
