/**
 * Explains a lost element of broadcast or g-set. It follows some of the lost elements through the messages, and tells
 * of the one whose proof is the clearest.
 */
import type { Anomaly, Operation } from "../../../checks/types.ts";
import { canonical } from "../../../checks/value.ts";
import type { Detail } from "../../../trace/event.ts";
import { claimsOf, isWholeBody, jsonOf, message } from "../../../explain/anomalies/clauses.ts";
import { type Evidence, least, sampleOf, type Traced } from "../../../explain/anomalies/evidence.ts";
import { type Carrier, follow, retriesOf } from "../../../explain/anomalies/follow.ts";
import type { Attempt, Holding, Spread } from "../../../explain/anomalies/spread.ts";
import {
  type Account,
  atLeast,
  inOrder,
  is,
  note,
  type Passage,
  show,
  told,
} from "../../../explain/anomalies/told.ts";
import { andMore, barOf, listIn, nodeList, shortened, shown } from "../../../explain/anomalies/words.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { atomsOf } from "../trace/atoms.ts";
import { Carriers, elementOf } from "../trace/carriers.ts";
import { bodyOf, contentOf } from "./bodies.ts";
import type { ProgramEvidence } from "./types.ts";

/** How many of a node's next reads are searched for an element. */
const readsMax = 20;

const isAnsweredRead = ({ f, outcome }: Operation) => f === "read" && outcome === "ok";

interface Loss {
  readonly add: Traced;
  /** The reads that lack the element, one for each node. */
  readonly reads: readonly Traced[];
}

/** The acknowledged elements that the last of these reads of a node lacks. */
function lossesIn(adds: readonly Traced[], reads: readonly Traced[]): Loss[] {
  const last = [...new Map(reads.map((read) => [read.reply.node, read])).values()].map((read) => ({
    read,
    elements: new Set(listIn(read.operation.output).map(canonical)),
  }));
  return adds.flatMap((add) => {
    const name = canonical(add.operation.input);
    const lacking = last.filter(
      ({ read, elements }) => read.operation.invoked > add.operation.returned && !elements.has(name),
    );
    return lacking.length === 0 ? [] : [{ add, reads: lacking.map(({ read }) => read) }];
  });
}

class Tracker {
  readonly #evidence: Evidence;
  readonly #carriers: Carriers;
  readonly #reads: ReadonlyMap<string, readonly Traced[]>;

  constructor(evidence: Evidence, reads: readonly Traced[]) {
    this.#evidence = evidence;
    this.#carriers = new Carriers(evidence.events);
    this.#reads = Map.groupBy(reads, ({ reply }) => reply.node);
  }

  /** An early read of each node that has the element. */
  #sightings({ operation: add }: Traced): Traced[] {
    return [...this.#reads.values()].flatMap((reads) => {
      const from = lowerBound(reads, ({ operation }) => operation.invoked < add.invoked);
      const some = [...reads.slice(from, from + readsMax), reads.at(-1)!];
      return some.find(({ operation }) => listIn(operation.output).includes(add.input)) ?? [];
    });
  }

  /**
   * The spread along the messages whose bodies have the element. Null when a node has shown the element without such a
   * message: then it travels in a form that cannot be read here.
   */
  #spreadOf(add: Traced, until?: number): Spread | null {
    const element = elementOf(add.request);
    if (element === null) return null;
    const sightings = this.#sightings(add).filter(({ reply }) =>
      this.#evidence.isWhole(add.request.at, reply.at),
    );
    const spread = this.#evidence.spread(add, {
      carries: (send) => this.#carriers.carries(send, element),
      until: Math.max(until ?? add.reply.at + 1_000, ...sightings.map(({ reply }) => reply.at)),
    });
    const isExplained = ({ reply }: Traced) =>
      spread.holdings.some(
        ({ node, since }) => node === reply.node && since.life === reply.life && since.at <= reply.at,
      ) ||
      spread.attempts.some(({ send, isSure }) => !isSure && send.peer === reply.node && send.at <= reply.at);
    return sightings.every(isExplained) ? spread : null;
  }

  /** Whether elements are found in messages, and these messages explain how every node got them. */
  canRead(adds: readonly Traced[]): boolean {
    const spreads = sampleOf(adds, this.#evidence.spreadsMax).map((add) => this.#spreadOf(add));
    return !spreads.includes(null) && spreads.some((spread) => spread!.attempts.some(({ isSure }) => isSure));
  }

  /** Null when the bodies do not show how this element travelled. */
  carrierOf({ add, reads }: Loss): Carrier | null {
    if (this.#spreadOf(add, Math.max(...reads.map(({ reply }) => reply.at))) === null) return null;
    const [{ input }, element] = [add.operation, elementOf(add.request)!];
    return {
      words: shown(input),
      json: jsonOf(input),
      carries: (send) => this.#carriers.carries(send, element),
      ignoring: this.#carriers.others,
    };
  }

  /** A node that had the element: its last read with it and the first without, and a message between them that lacks it. */
  tellForgotten({ add }: Loss, { node, since }: Holding, final: Traced, carrier: Carrier | null) {
    const [evidence, { input }] = [this.#evidence, add.operation];
    const value = shown(input);
    const later = this.#reads
      .get(node)!
      .filter(({ request }) => request.at > Math.max(since.at, add.reply.at));
    const sighting = later.findLast(({ operation }) => listIn(operation.output).includes(input));
    const read = later.find(({ request }) => request.at > (sighting?.reply.at ?? 0)) ?? final;
    const lacked =
      told`its read at ${evidence.time(read.reply)} lacked it${read === final ? "" : ", and so did all later ones"}`.with(
        ...sampleOf(
          later.filter(({ request }) => request.at >= read.request.at),
          readsMax,
        ).map((each) => lacks(each, add)),
        inOrder(since, read.reply),
      );
    if (sighting === undefined)
      return {
        read,
        passage: [told`Yet ${lacked}.`.with(note(read.reply, `had got ${value}, but leaves it out`))],
      };
    const had = told`Its read at ${evidence.time(sighting.reply)} had it, but ${lacked}.`.with(
      ...claimsOf(sighting),
      isWholeBody(sighting.reply) && is(sighting.reply, { mentions: [jsonOf(input)] }),
      show(sighting.reply, "context", shortened(`read: has ${value}`)),
    );
    const without = evidence
      .during(node, sighting.request.at, read.reply.at)
      .flatMap((event) => (event.type === "receive" && evidence.sendOf(event)) || [])
      .findLast((send) => carrier?.carries(send) === "no" && atomsOf(send).size > 0);
    if (without === undefined)
      return { read, passage: [had.with(note(read.reply, `has forgotten ${value}`))] };
    const between =
      told`In between, ${node} received ${message(without, without.node, node)} without it from ${without.node}.`.with(
        is(without, { lacks: [jsonOf(input)], ignoring: carrier!.ignoring }),
        inOrder(sighting.request, evidence.arrivalOf(without)!, read.reply),
        show(without, "wrong", shortened(`without ${value}`), `no ${value}`),
        note(without, `after this, ${value} is gone`),
      );
    return { read, passage: [had, between] };
  }
}

/** The history has the whole answer, where the recording may have only its beginning. */
const lacks = ({ node, reply }: Traced, { operation }: Traced) =>
  is(reply, { node, ...(isWholeBody(reply) && { lacks: [jsonOf(operation.input)] }) });

/** `cost` is low for a story that leaves no doubt, and then for one with a small picture. */
function tellLoss(evidence: ProgramEvidence, tracker: Tracker, loss: Loss, carrier: Carrier | null) {
  const { add, reads } = loss;
  const trail = follow(evidence, add, reads, carrier);
  const forgotten = trail.holding && tracker.tellForgotten(loss, trail.holding, trail.miss, carrier);
  const [value, nodes] = [shown(add.operation.input), reads.map(({ node }) => node)];
  const opening =
    add.operation.outcome === "ok"
      ? told`${add.node} acknowledged it at ${evidence.time(add.reply)}.`
      : told`${add.asked} got it from a client at ${evidence.time(add.request)}.`;
  const passages: Passage[] = [
    [opening.with(...claimsOf(add), show(add.reply, "write", barOf(add.operation), value))],
    ...(forgotten ? [[...trail.passages.flat(), ...forgotten.passage]] : trail.passages),
  ];
  const isAll = nodes.length > 2 && nodes.length === evidence.run.nodes.length;
  const headline =
    told`Value ${value} ${trail.unreached ? "never reached" : "is missing at"} ${isAll ? `all ${nodes.length} nodes` : nodeList(nodes)}`.with(
      ...(trail.unreached ?? []),
      ...reads.map((read) => lacks(read, add)),
      show((forgotten?.read ?? trail.miss).reply, "wrong", shortened(`read: no ${value}`)),
    );
  const steps = passages.flat().flatMap((each) => (typeof each === "string" ? [] : each.marks));
  // Retries that ended too early, and an element that a node has shown and then lost, say more about the mistake.
  const isTelling =
    retriesOf(trail.failed ?? []).length > 0 || steps.some(({ step }) => step?.label.startsWith("read: has"));
  const cost = 100 * trail.doubts + (isTelling ? 0 : 20) + new Set(steps.map(({ event }) => event)).size;
  return { headline, passages, value, nodes, cost, failed: trail.unreached && trail.failed };
}

/** A node that gave up on the value after one try, although it repeats other messages of that type. */
function tellOtherRetries(evidence: Evidence, value: string, failed: readonly Attempt[] = []): Passage {
  const send = failed[0]?.send;
  if (send === undefined || retriesOf(failed).length > 0) return [];
  const { node, name } = send;
  const dropped = evidence
    .during(node, -Infinity, Infinity)
    .filter((each) => each.type === "send" && each.name === name && evidence.isDropped(each));
  const copies = least(
    Map.groupBy(dropped, (each) => `${each.peer} ${contentOf(each)}`).values(),
    ({ length }) => -length,
  )!;
  const { msg_id: _, ...body } = bodyOf(copies[0]) ?? {};
  if (copies.length < 2 || !("type" in body)) return [];
  const { peer } = copies[0]!;
  return [
    told`${node} does retry other messages: it sent ${peer!} the same ${name} ${copies.length} times.`.with(
      atLeast(copies.length, { type: "send", node, peer, has: jsonOf(body) as Detail }),
    ),
    told`But it gave up on ${value} without a reply.`.with({ kind: "dropped", send: send.id }),
    "Check how it keeps track of the messages that are not acknowledged yet.",
  ];
}

/** Null when the recording lacks the operations, or when the element has arrived and was turned into a text. */
export function explainLostElement(
  evidence: ProgramEvidence,
  { wrote, saw, value = null }: Anomaly,
): Account | null {
  const { history } = evidence.run;
  if (listIn(history[saw ?? -1]?.output).includes(canonical(value))) return null;
  const adds = evidence.traceAll(history.filter(({ f, outcome }) => f !== "read" && outcome === "ok"));
  const reads = evidence.traceAll(history.filter(isAnsweredRead));
  const losses = lossesIn(
    adds,
    reads.filter(({ operation }) => operation.isFinal),
  );
  if (losses.length === 0) {
    // Without final reads, or without an acknowledgement, only the checker can tell lost from late.
    const [add, read] = [wrote, saw].map((id) => evidence.trace(history[id ?? -1]));
    if (!add || !read) return null;
    losses.push({ add, reads: [read] });
  }
  const tracker = new Tracker(evidence, reads);
  const canRead = tracker.canRead(adds);
  const stories = sampleOf(losses, evidence.spreadsMax).map((loss) =>
    tellLoss(evidence, tracker, loss, canRead ? tracker.carrierOf(loss) : null),
  );
  const best = least(stories, ({ cost }) => cost)!;
  const more = andMore(
    losses.length - 1,
    "value is missing from a final read",
    "values are missing from final reads",
  );
  return { ...best, passages: [...best.passages, tellOtherRetries(evidence, best.value, best.failed), more] };
}
