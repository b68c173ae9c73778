/**
 * Joins spans to trees. Spans with one id are copies, the two sides of a call as Zipkin writes them, or a mistake. A
 * mistake is reported, and nothing is concluded from such an id.
 */
import { oncePer } from "../../../memoise.ts";
import { describesPoll } from "../../../trace/imported/imported.ts";
import type { Problems } from "../problems.ts";
import { type Identity, identitiesOf, mayBeSame } from "./processes.ts";
import { none, type Span, type SpanId } from "./span.ts";

export interface SpanNode {
  span: Span;
  readonly identity: Identity;
  /** That of its span, with a number behind it if another span has it by mistake. */
  id: string;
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

export const isPoll = ({ span }: SpanNode): boolean => describesPoll(span.attributes);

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
    const nodes = nodesOf(spans.filter(isValid)).filter((node) => ids.add(node, problems));
    for (const [index, node] of nodes.entries()) join(node, index, ids, problems);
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
    id: spans[index]!.id,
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

/** Formats round times differently. */
const sameTimeMs = 0.002;

/** Zipkin writes names in lower case. */
const isCopy = ({ span: a, identity }: SpanNode, { span: b, identity: other }: SpanNode) =>
  a.kind === b.kind &&
  Math.abs(a.start - b.start) < sameTimeMs &&
  a.shared === b.shared &&
  a.name.toLowerCase() === b.name.toLowerCase() &&
  mayBeSame(identity, other);

/** A span may be sent while it runs, and again when it has ended. */
const sizeOf = ({ end, error, attributes, events, links }: Span) =>
  Number(!Number.isNaN(end)) +
  Number(error !== null) +
  Object.keys(attributes).length +
  events.length +
  links.length;

class SpanIds {
  readonly #traces = new Map<string, Map<string, SpanNode[]>>();

  /** Returns false for a copy. */
  add(node: SpanNode, problems: Problems): boolean {
    const { span } = node;
    if (!this.#traces.has(span.trace)) this.#traces.set(span.trace, new Map());
    const namesakes = this.#traces.get(span.trace)!.get(span.id);
    const original = namesakes?.find((other) => isCopy(other, node));
    if (namesakes === undefined) this.#traces.get(span.trace)!.set(span.id, [node]);
    else if (original === undefined && namesakes.length < namesakesMax) namesakes.push(node);
    if (original === undefined) return true;
    const [more, laterMs] = [sizeOf(span) - sizeOf(original.span), span.end - original.span.end];
    const differs = more !== 0 || Math.abs(laterMs) >= sameTimeMs || span.parent !== original.span.parent;
    problems.add(
      span.place,
      differs
        ? "the span is in the file twice with different contents, and the fuller one was kept"
        : "the span is in the file twice and was kept once",
    );
    if (more > 0 || (more === 0 && laterMs >= sameTimeMs)) original.span = span;
    return false;
  }

  get({ trace, id }: SpanId): readonly SpanNode[] {
    return this.#traces.get(trace)?.get(id) ?? none;
  }
}

/** Without Zipkin's mark, kinds, parents and times must all show that two spans with one id are the sides of a call. */
function isOtherSide(caller: SpanNode, { span }: SpanNode): boolean {
  const { kind, parent, start, end } = caller.span;
  if (span.shared) return !isReceiving(caller);
  if (span.parent !== parent && span.parent !== span.id && isId(span.parent)) return false;
  if (kind === "producer") return span.kind === "consumer" && !(span.end < start);
  return kind === "client" && span.kind === "server" && !(span.end < start) && !(span.start > end);
}

const isId = (id: string) => /[^0]/.test(id);

/** Of spans with one id, those that are not the server's side of a call. More than one are a mistake. */
const ownersAmong = oncePer((namesakes: readonly SpanNode[]) =>
  namesakes.filter((node) => !node.span.shared && !namesakes.some((other) => isOtherSide(other, node))),
);

const isDoubled = (namesakes: readonly SpanNode[]) =>
  namesakes.length > 1 && ownersAmong(namesakes).length > 1;

function join(node: SpanNode, index: number, ids: SpanIds, problems: Problems): void {
  const { trace, parent, links, place } = node.span;
  const namesakes = ids.get(node.span);
  const callers = namesakes.filter((other) => isOtherSide(other, node));
  if (callers.length !== 1 && isDoubled(namesakes) && node !== ownersAmong(namesakes)[0]) {
    problems.add(place, "another span of the trace has the same id; both were kept, as separate spans");
    node.id += `-${namesakes.indexOf(node) + 1 || namesakesMax + index}`;
  }
  const named = isId(parent) ? ids.get({ trace, id: parent }) : none;
  const candidates =
    named.length > 1 && named.includes(node) ? named.filter((other) => other !== node) : named;
  if (callers.length === 1) node.parent = callers[0]!;
  else if (candidates.length === 1) node.parent = candidates[0]!;
  else if (isDoubled(named)) chooseAmongDoubled(node, candidates, problems);
  else if (candidates.length > 1) chooseParent(node, candidates);
  else if (isId(parent)) problems.add(place, "the parent of the span is missing");
  if (links.length === 0) return;
  const linked = new Set(links.flatMap((link) => linkedAmong(ids.get(link), node, problems)));
  node.links = [...linked].filter((other) => other !== node && other !== node.parent);
}

function linkedAmong(
  namesakes: readonly SpanNode[],
  { span }: SpanNode,
  problems: Problems,
): readonly SpanNode[] {
  if (namesakes.length === 1) return namesakes;
  if (namesakes.length > 1 && !isDoubled(namesakes)) return [ownersAmong(namesakes)[0] ?? namesakes[0]!];
  const which = namesakes.length === 0 ? "a span that is missing" : "an id that several spans have";
  problems.add(span.place, `the span links to ${which}, so the link is not drawn`);
  return none;
}

/** Only work inside of one process tells its parent: the one span there that was running. Any other would invent a call. */
function chooseAmongDoubled(node: SpanNode, namesakes: readonly SpanNode[], problems: Problems): void {
  const { start, place } = node.span;
  const running = namesakes.filter(
    ({ span, identity }) => identity === node.identity && span.start <= start && !(span.end < start),
  );
  if (running.length === 1 && !isReceiving(node)) node.parent = running[0]!;
  else problems.add(place, "several spans have the id of the span's parent, so it is shown without one");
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
