/** Joins spans to trees. Leaves out duplicates, and separates the two sides of a call that have one span id. */
import type { Problems } from "../problems.ts";
import { type Identity, identitiesOf, mayBeSame } from "./processes.ts";
import { none, type Span, type SpanId } from "./span.ts";

export interface SpanNode {
  readonly span: Span;
  readonly identity: Identity;
  parent: SpanNode | null;
  /** True if several spans have the id of its parent, and its process does not tell which is meant. */
  isParentGuessed: boolean;
  /** In the order of their starts. */
  children: readonly SpanNode[];
  links: readonly SpanNode[];
  /** The name of its lane, once lanes are known. */
  lane: string;
  /** What is added to all its times, once clocks are aligned. */
  shiftMs: number;
  /** The part of `shiftMs` by which its request was moved apart from the rest of its lane. */
  apartMs: number;
}

/** The most that an SDK cuts off a time. */
export const roundingMs = 1;

export const lengthOf = ({ span }: SpanNode): number => Math.max(0, span.end - span.start || 0);
export const startOf = ({ span, shiftMs }: SpanNode): number => span.start + shiftMs;
export const endOf = ({ span, shiftMs }: SpanNode): number => Math.max(span.start, span.end || 0) + shiftMs;

export const hasEnd = ({ span }: SpanNode): boolean => !Number.isNaN(span.end);

export const causesOf = ({ parent, links }: SpanNode): readonly SpanNode[] =>
  parent === null ? links : [parent, ...links];

/** A link may be added to a running span, and so lead to a later one. Only those of a consumer or a root are its causes. */
export const isCause = (other: SpanNode, node: SpanNode): boolean =>
  other === node.parent || node.parent === null || node.span.kind === "consumer" || isPoll(node);

/** The span of a poll may start before its message is sent. */
export const isPoll = ({ span }: SpanNode): boolean =>
  ["messaging.operation.type", "messaging.operation.name", "messaging.operation"].some(
    (name) => span.attributes[name] === "receive" || span.attributes[name] === "poll",
  );

/** The latest time at which a span can have got the message that caused it. */
export const arrivalOf = (node: SpanNode): number =>
  !isPoll(node) ? startOf(node) : hasEnd(node) ? endOf(node) : Infinity;

export const isSending = ({ span }: SpanNode): boolean => span.kind === "client" || span.kind === "producer";
export const isReceiving = ({ span }: SpanNode): boolean =>
  span.kind === "server" || span.kind === "consumer" || span.shared;

const isValid = ({ id, start }: Span) => id !== "" && !Number.isNaN(start);

export class Forest {
  readonly #roots: SpanNode[] = [];
  /** Parents come before their children. */
  readonly nodes: SpanNode[] = [];

  constructor(spans: readonly Span[], problems: Problems) {
    for (const { place } of spans.filter((span) => !isValid(span)))
      problems.add(place, "a span has no valid id or start time and was left out");
    const ids = new SpanIds();
    const nodes = nodesOf(spans.filter(isValid)).filter((node) => {
      const isNew = ids.add(node);
      if (!isNew) problems.add(node.span.place, "the span is in the file twice and was kept once");
      return isNew;
    });
    for (const node of nodes) join(node, ids, problems);
    cutCycles(nodes, problems);
    for (const node of nodes.sort((a, b) => a.span.start - b.span.start || lengthOf(a) - lengthOf(b))) {
      if (node.parent === null) this.#roots.push(node);
      else if (node.parent.children === none) node.parent.children = [node];
      else (node.parent.children as SpanNode[]).push(node);
    }
    this.walk((node, edge) => void (edge === "start" && this.nodes.push(node)));
  }

  /** Visits starts and ends in the order that they would have if every span waited for its children, one by one. */
  walk(visit: (node: SpanNode, edge: "start" | "end") => void): void {
    const path: SpanNode[] = [];
    const positions = [0];
    while (positions.length > 0) {
      const next = (path.at(-1)?.children ?? this.#roots)[positions[path.length]!++];
      if (next !== undefined) {
        visit(next, "start");
        path.push(next);
        positions.push(0);
      } else {
        positions.pop();
        if (path.length > 0) visit(path.pop()!, "end");
      }
    }
  }
}

const nodesOf = (spans: readonly Span[]): SpanNode[] =>
  identitiesOf(spans).map((identity, index) => ({
    span: spans[index]!,
    identity,
    parent: null,
    isParentGuessed: false,
    children: none,
    links: none,
    lane: "",
    shiftMs: 0,
    apartMs: 0,
  }));

/** A call and its retries are far fewer. Without a limit, a file with one id for all spans would take quadratic time. */
const namesakesMax = 64;

class SpanIds {
  readonly #traces = new Map<string, Map<string, SpanNode[]>>();

  /** Returns false for a duplicate. */
  add(node: SpanNode): boolean {
    const { trace, id, kind, start, shared } = node.span;
    if (!this.#traces.has(trace)) this.#traces.set(trace, new Map());
    const namesakes = this.#traces.get(trace)!.get(id);
    const isTwin = ({ span, identity }: SpanNode) =>
      span.kind === kind &&
      span.start === start &&
      span.shared === shared &&
      mayBeSame(identity, node.identity);
    if (namesakes?.some(isTwin) === true) return false;
    if (namesakes === undefined) this.#traces.get(trace)!.set(id, [node]);
    else if (namesakes.length < namesakesMax) namesakes.push(node);
    return true;
  }

  get({ trace, id }: SpanId): readonly SpanNode[] {
    return this.#traces.get(trace)?.get(id) ?? none;
  }
}

/** Of spans with one id, the one that made the call. Without kinds, that is the longest. */
function callerAmong(namesakes: readonly SpanNode[]): SpanNode | undefined {
  const others = namesakes.filter((node) => !isReceiving(node));
  return others.find(isSending) ?? others.sort((a, b) => lengthOf(b) - lengthOf(a))[0];
}

function join(node: SpanNode, ids: SpanIds, problems: Problems): void {
  const { trace, parent, links, place } = node.span;
  const caller = callerAmong(ids.get(node.span));
  const candidates = ids.get({ trace, id: parent });
  if (caller !== undefined && (isReceiving(node) || !mayBeSame(caller.identity, node.identity)))
    node.parent = caller;
  else if (candidates.length > 1) chooseParent(node, candidates);
  else if (candidates.length === 1) node.parent = candidates[0]!;
  else if (/[^0]/.test(parent)) problems.add(place, "the parent of the span is missing");
  if (links.length === 0) return;
  const linked = new Set(links.flatMap((link) => callerAmong(ids.get(link)) ?? ids.get(link).slice(0, 1)));
  node.links = [...linked].filter((other) => other !== node && other !== node.parent);
}

/** A child belongs to the side in its own process. If both sides or none are, it belongs to the server, as in Zipkin. */
function chooseParent(node: SpanNode, namesakes: readonly SpanNode[]): void {
  const own = namesakes.filter(({ identity }) => mayBeSame(identity, node.identity));
  const prefer = (some: readonly SpanNode[], test: (other: SpanNode) => boolean) =>
    some.some(test) ? some.filter(test) : some;
  const servers = prefer(own.length > 0 ? own : namesakes, isReceiving);
  const begun = prefer(servers, ({ span }) => span.start <= node.span.start);
  node.parent = begun.reduce((a, b) => (b.span.start > a.span.start ? b : a));
  node.isParentGuessed = own.length === 0 || (own.length > 1 && !node.identity.isSure);
}

function cutCycles(nodes: readonly SpanNode[], problems: Problems): void {
  const reachedFrom = new Map<SpanNode, SpanNode>();
  for (const first of nodes) {
    let node: SpanNode | null = first;
    for (; node !== null && !reachedFrom.has(node); node = node.parent) reachedFrom.set(node, first);
    if (node === null || reachedFrom.get(node) !== first) continue;
    problems.add(node.span.place, "the span would be its own ancestor, so its parent was left out");
    node.parent = null;
  }
}
