/**
 * The general explanation: follows a write through the messages and the faults, to the nodes that missed it.
 *
 * Where bodies can be read, it follows the value. Otherwise it follows happened-before, and says what a node could have
 * known. It tells the first message that was stopped, the retries, a node that ended, and what follows from those.
 */
import { bands } from "../../trace/bands.ts";
import type { Claim, Pattern } from "../claims/claim.ts";
import type { Json, RecordedEvent } from "../../trace/event.ts";
import { isHeartbeat } from "../../trace/outside.ts";
import {
  blocks,
  cuts,
  doubtAbout,
  ended,
  fate,
  message,
  nameOfFault,
  obstacleOf,
  sent,
  wayTo,
} from "./clauses.ts";
import { type Evidence, least, type Traced } from "./evidence.ts";
import { type Attempt, type Carrying, type Holding, type Spread, spreadOf } from "./spread.ts";
import { atLeast, better, inOrder, is, none, note, type Passage, show, type Told, told } from "./told.ts";
import { counted, nodeList, nounOf } from "./words.ts";

/** How a value is found in messages. */
export interface Carrier {
  readonly words: string;
  readonly json: Json;
  readonly carries: (send: RecordedEvent) => Carrying;
  /** Present when a body without the value proves that it did not travel there: the places that hold something else. */
  readonly ignoring?: readonly string[];
}

/** A node that lacked the write at an event, mostly the reply to a read. */
export interface Miss {
  readonly node: string;
  readonly reply: RecordedEvent;
}

export interface Trail<Each extends Miss> {
  readonly passages: readonly Passage[];
  /** The miss that the sentences are about. */
  readonly miss: Each;
  /** Present when its node had got the value, and has kept its memory. */
  readonly holding?: Holding;
  /** Present when the write provably reached none of the nodes. */
  readonly unreached?: readonly Claim[];
  /** 0 when the recording has answered every question. */
  readonly doubts: number;
  /** The messages with the value that failed, those to a node that missed it first. */
  readonly failed?: readonly Attempt[];
}

/** The picture has room for so many messages that did not arrive, and for the hops to so many nodes. */
const droppedMax = 3;
const holdersMax = 5;

class Follower<Each extends Miss> {
  readonly #evidence: Evidence;
  readonly #write: Traced;
  readonly #misses: readonly Each[];
  readonly #last: Each;

  constructor(evidence: Evidence, write: Traced, misses: readonly Each[]) {
    [this.#evidence, this.#write, this.#misses] = [evidence, write, misses];
    this.#last = least(misses, ({ reply }) => -reply.at)!;
  }

  #missAt(node: string | undefined): Each | undefined {
    return this.#misses.find((miss) => miss.node === node);
  }

  /** The event at which the node needed the write. */
  #neededAt(node: string | undefined): RecordedEvent {
    return (this.#missAt(node) ?? this.#last).reply;
  }

  #isInTime({ node, since }: Holding): boolean {
    return since.at <= this.#neededAt(node).at;
  }

  /** A node that had the write when it missed it. */
  #holder({ holdings }: Spread, misses = this.#misses): Holding | undefined {
    const isOf = ({ node, since }: Holding, miss: Miss) =>
      miss.node === node && (!this.#evidence.forgets || miss.reply.life === since.life);
    return holdings.find((holding) => this.#isInTime(holding) && misses.some((miss) => isOf(holding, miss)));
  }

  /** The messages to nodes that then did not get the write in time. Those to a node that missed it come first. */
  #failed({ holdings, attempts }: Spread): Attempt[] {
    const arrivals = Map.groupBy(
      holdings.filter((holding) => this.#isInTime(holding)),
      ({ node }) => node,
    );
    return attempts
      .filter(({ send }) => !arrivals.get(send.peer!)?.some(({ since }) => since.at >= send.at))
      .sort((a, b) => Number(!this.#missAt(a.send.peer)) - Number(!this.#missAt(b.send.peer)));
  }

  follow(carrier: Carrier | null): Trail<Each> {
    const until = this.#last.reply.at;
    if (carrier === null) return this.#followAny(until, []);
    const spread = this.#evidence.spread(this.#write, { until, carries: carrier.carries });
    const holding = this.#holder(spread);
    if (holding?.via) return this.#tellIgnored(holding, carrier);
    if (holding === undefined && carrier.ignoring !== undefined) return this.#followValue(spread, carrier);
    const sure = this.#failed(spread).filter(({ isSure }) => isSure);
    return this.#followAny(until, holding === undefined ? this.#tellStopped(sure, carrier) : []);
  }

  #tellIgnored(holding: Holding, carrier: Carrier): Trail<Each> {
    const { node, since } = holding;
    const [{ send, from }, miss] = [holding.via!, this.#missAt(node)!];
    const sentence =
      told`${node} had received ${carrier.words} from ${from.node} in ${message(send, from.node, node)} at ${this.#evidence.time(since)}, before it answered.`.with(
        ...wayTo(holding, carrier),
        { kind: "arrived", send: send.id, before: miss.reply.id },
        note(miss.reply, `had got ${carrier.words}, but leaves it out`),
      );
    return { passages: [[sentence]], miss, holding, doubts: 0 };
  }

  #fateOf({ send, from }: Attempt, carrier: Carrier): Told {
    return fate(this.#evidence, send, carrier.words, this.#neededAt(send.peer)).with(
      is(send, { mentions: [carrier.json] }),
      ...wayTo(from, carrier),
    );
  }

  /** The first message with the value that failed, those that met the same fault beside it, and the last one. */
  #tellStopped(failed: readonly Attempt[], carrier: Carrier): Passage {
    const [evidence, [first]] = [this.#evidence, failed];
    if (first === undefined) return [];
    const { node } = first.from;
    const faultOf = ({ send }: Attempt) => obstacleOf(evidence, send)?.band;
    const isAlike = (each: Attempt) =>
      each.from === first.from &&
      each.send.name === first.send.name &&
      faultOf(each) === (faultOf(first) ?? null);
    const together = [...Map.groupBy(failed, ({ send }) => send.peer).values()]
      .map(([each]) => each!)
      .filter((each) => each === first || isAlike(each));
    const beside = together.flatMap((each, index) => {
      const { claims, marks } = this.#fateOf(each, carrier);
      return index === 0 ? [] : [...claims, is(each.send, { node }), ...(index < droppedMax ? marks : [])];
    });
    const peers = nodeList(together.map(({ send }) => send.peer!));
    const opening =
      told`At ${evidence.time(first.send)}, ${node} sent ${carrier.words} to ${peers} in ${message(first.send, node, first.send.peer!)}, ${this.#fateOf(first, carrier)}.`.with(
        ...beside,
      );
    const retries = retriesOf(failed);
    const rest = retries.length > 0 ? retries : failed.filter((each) => !together.includes(each));
    const last = rest.at(-1);
    if (last === undefined) return [opening];
    const { send } = last;
    const [time, clause] = [evidence.time(send), this.#fateOf(last, carrier)];
    const like: Pattern = { type: "send", mentions: [carrier.json] };
    return [
      opening,
      retries.length > 0
        ? told`${node} retried ${retries.length === 1 ? "once," : `${counted(retries.length, "time")}, last`} at ${time} in ${message(send, node, first.send.peer!)}, ${clause}.`.with(
            atLeast(retries.length, { ...like, node, peer: send.peer }, first.send),
          )
        : told`It was also in ${message(send, send.node, send.peer!)} from ${send.node} to ${send.peer!} at ${time}, ${clause}.`,
    ];
  }

  /** The node that ended while it had the write, and did not get it again. A node that missed it says the most. */
  #tellEnd({ holdings }: Spread): { passage: Passage; node?: string; end?: RecordedEvent } {
    const evidence = this.#evidence;
    const { request } = this.#write;
    const gone = holdings.filter(
      ({ node, since, end }) =>
        end !== null &&
        !holdings.some((other) => other.node === node && other.since.at > since.at && this.#isInTime(other)),
    );
    const near = gone.filter(({ node }) => this.#missAt(node));
    const last = least(near.length > 0 ? near : gone, ({ end }) => -end!.at);
    // What a server has kept on its disk is not known, so the end of any node that could have had the write counts.
    const endOf = (each: string) => evidence.endOf(each, request.at, this.#last.reply.at);
    const node = evidence.forgets ? last?.node : holdings.find((each) => endOf(each.node))?.node;
    if (node === undefined) return { passage: [] };
    const end = last?.end ?? endOf(node)!;
    const sentence =
      told`${ended(evidence, node, end)}${evidence.forgets ? ", and lost its memory" : ""}.`.with(
        inOrder(last?.since ?? request, end, this.#last.reply),
        evidence.forgets && note(this.#missAt(node)?.reply, "has lost its memory"),
      );
    return { passage: [sentence], node, end };
  }

  /** Every message with the value is known, unless the recording says otherwise. */
  #followValue(spread: Spread, carrier: Carrier): Trail<Each> {
    const [evidence, { request }] = [this.#evidence, this.#write];
    const failed = this.#failed(spread);
    const sure = failed.filter(({ isSure }) => isSure);
    const unsure = failed.filter(({ isSure, send }) => !isSure && !evidence.isDropped(send));
    const others = spread.holdings.filter((holding) => holding.via !== null && this.#isInTime(holding));
    const ways = others.flatMap((holding) => wayTo(holding, carrier));
    const reach = told`It got as far as ${nodeList(others.map(({ node }) => node))}.`.with(
      ...ways.filter((each) => others.length <= holdersMax || "kind" in each),
    );
    const { passage, node, end } = this.#tellEnd(spread);
    const miss = this.#missAt(node) ?? this.#missAt(sure[0]?.send.peer) ?? this.#misses[0]!;
    const passages = [others.length === 0 ? [] : [reach], this.#tellStopped(sure, carrier), passage];
    const trail = { miss, failed: sure, doubts: 0 };
    const doubt =
      doubtAbout(evidence, request.at, this.#last.reply.at) ??
      (unsure.length === 0
        ? null
        : `The recording does not show whether ${counted(unsure.length, "other message")} had it.`);
    if (doubt !== null) return { ...trail, passages: [...passages, [doubt]], doubts: 1 };
    if (sure.some(({ send }) => !evidence.isDropped(send))) return { ...trail, passages };
    const like = { mentions: [carrier.json], ignoring: carrier.ignoring };
    const unreceived = (since: RecordedEvent) =>
      this.#misses.map((each) => none({ ...like, type: "receive", node: each.node }, since, each.reply));
    const them = this.#misses.length === 1 ? miss.node : "them";
    const closing =
      end === undefined && sure.length === failed.length
        ? this.#tellSilence(sure, carrier, like, them)
        : [
            told`No message with ${carrier.words} reached ${them} after that.`.with(
              ...unreceived(end ?? request),
            ),
          ];
    const wasNear = spread.holdings.some((holding) => this.#missAt(holding.node));
    return {
      ...trail,
      passages: [passages[0]!, [...passages.slice(1).flat(), ...closing]],
      ...(!wasNear && { unreached: unreceived(request) }),
    };
  }

  /** All messages with the value were dropped, and no node has ended. */
  #tellSilence(dropped: readonly Attempt[], { words }: Carrier, like: Pattern, them: string): Passage {
    const evidence = this.#evidence;
    const lastTo = new Map(dropped.map(({ send }) => [send.peer as string, send]));
    const unsent = (peer: string) =>
      none({ ...like, type: "send", peer }, lastTo.get(peer) ?? this.#write.request, this.#neededAt(peer));
    const [{ node, reply }] = this.#misses as [Each];
    const claims = [...new Set([...this.#misses.map((miss) => miss.node), ...lastTo.keys()])].map(unsent);
    const peer = dropped[0]?.send.peer;
    if (peer === undefined)
      return [
        told`No node ever sent ${words} to ${them}.`.with(...claims, note(reply, `nobody sent it ${words}`)),
      ];
    const send = (retriesOf(dropped).at(-1) ?? dropped[0]!).send;
    const again = this.#missAt(peer)
      ? `${them} again`
      : `${peer} again, or to ${them === "them" ? "the others" : node}`;
    const never = told`No node sent ${words} to ${again}.`.with(
      ...claims,
      ...[...lastTo.values()]
        .slice(0, droppedMax)
        .map((each) => better(show(each, "dropped", `${words} dropped, never sent again`))),
    );
    const obstacle = obstacleOf(evidence, send);
    if (obstacle === undefined) return [never];
    const [fault, needed, over] = [
      nameOfFault(obstacle.band),
      this.#neededAt(peer),
      obstacle.band.to ?? Infinity,
    ];
    if (this.#missAt(peer) && over > needed.at)
      return [
        never,
        told`That ${fault} lasted until ${evidence.time(needed)}, when the value was missed.`.with(
          blocks(obstacle, send, needed),
        ),
      ];
    const heal = evidence.eventLog.lab.find(({ at }) => at === over);
    if (send === dropped[0]!.send || heal === undefined) return [never];
    const gaveUp = told`So ${send.node} stopped retrying without a reply, before the ${fault} ended at ${evidence.time(heal)}.`;
    return [never, gaveUp.with(blocks(obstacle, send, heal), show(heal, "context", heal.name))];
  }

  /** Happened-before. `ofValue`: what is known of messages with the value. */
  #followAny(until: number, ofValue: Passage): Trail<Each> {
    const [evidence, { request, asked, operation }] = [this.#evidence, this.#write];
    const spread = evidence.spread(this.#write, { until });
    const cutOff = this.#misses.filter((miss) => this.#holder(spread, [miss]) === undefined);
    const heard = cutOff.length === 0 ? this.#holder(spread) : undefined;
    // A program that misses its own write has a mistake that no message shows.
    const own = this.#holder(spread);
    if (own?.via === null && evidence.forgets)
      return { passages: [], miss: this.#missAt(asked)!, holding: own, doubts: 0 };
    const attempts = spread.attempts.filter(({ send }) => !isHeartbeat(send));
    const isStopped = ({ send }: Attempt) =>
      evidence.isDropped(send) || obstacleOf(evidence, send) !== undefined;
    const stopped =
      attempts.find((each) => this.#missAt(each.send.peer) && isStopped(each)) ??
      attempts.find(({ send }) => cutOff.some(({ node }) => node === send.peer) && this.#isLate(send)) ??
      (heard?.via ? undefined : attempts.find(isStopped));
    const miss = this.#missAt(stopped?.send.peer) ?? cutOff[0] ?? this.#missAt(heard!.node)!;
    const passages = [
      ofValue.length > 0 ? ofValue : stopped ? [this.#tellAny(stopped)] : this.#tellCut(miss),
      this.#tellEnd(spread).passage,
    ];
    const it = `the ${nounOf(operation)} at ${asked}`;
    if (heard !== undefined) {
      const { node, since, via } = heard;
      if (via === null || ofValue.length > 0) return { passages, miss, doubts: 2 };
      const could = told`${node} could have heard of ${it}: at ${evidence.time(since)} it received ${message(via.send, via.from.node, node)} from ${via.from.node}.`;
      const closing = [
        could.with({ kind: "reached", ...this.#chainTo(this.#missAt(node)!) }, ...wayTo(heard)),
        "The recording does not show whether that told of it.",
      ];
      return { passages: [passages[0]!, closing, passages[1]!], miss, doubts: stopped === undefined ? 3 : 2 };
    }
    const doubt = doubtAbout(evidence, request.at, until);
    if (doubt !== null) return { passages: [...passages, [doubt]], miss, doubts: 2 };
    const others = cutOff.filter(({ node }) => node !== asked);
    const unreached = others.map((each): Claim => ({ kind: "unreached", ...this.#chainTo(each) }));
    const who = nodeList(others.map(({ node }) => node));
    const closing = this.#isHeardAcrossRestart(spread, others)
      ? told`A restart broke each chain of messages from ${it} to ${who}.`.with(...unreached)
      : told`${who} could not know of ${it}: no later message of ${asked} had reached ${others.length === 1 ? "it" : "them"}, directly or through others.`.with(
          ...unreached.map((claim) => ({ ...claim, forgets: false })),
          ...others.map(({ reply }) => note(reply, `has not heard from ${asked}`)),
        );
    const wasNear = spread.holdings.some(({ node }) => this.#missAt(node));
    return {
      passages: others.length === 0 ? passages : [...passages, [closing]],
      miss,
      doubts: 1,
      ...(!wasNear && { unreached }),
    };
  }

  /** Whether a chain of messages leads to one of the misses, if it may go on after a node has lost its memory. */
  #isHeardAcrossRestart({ holdings }: Spread, misses: readonly Each[]): boolean {
    if (holdings.every(({ end }) => end === null)) return false;
    const [{ eventLog, events }, { request, asked }] = [this.#evidence, this.#write];
    const all = spreadOf(eventLog, events, request, {
      until: this.#last.reply.at,
      from: asked,
      forgets: false,
    });
    return all.holdings.some((each) => this.#isInTime(each) && misses.some(({ node }) => node === each.node));
  }

  /** The cut that lay between the two nodes at the time of the write, although no message met it. */
  #tellCut({ node }: Miss): Passage {
    const [{ eventLog }, { asked, request, reply, operation }] = [this.#evidence, this.#write];
    const [moment, verb] = operation.outcome === "ok" ? [reply, "answered"] : [request, "was asked"];
    const band = bands(eventLog).find((each) => cuts(each, `${asked}>${node}`, moment.at));
    const cause = band && eventLog.event(band.event);
    if (cause === undefined) return [];
    return [
      told`When ${asked} ${verb}, its link to ${node} had been cut since ${this.#evidence.time(cause)}.`.with(
        { kind: "cut", from: asked, to: node, by: cause.id, at: cause.id, until: moment.id },
        show(cause, "fault", cause.name),
      ),
    ];
  }

  #isLate(send: RecordedEvent): boolean {
    return (this.#evidence.arrivalOf(send)?.at ?? Infinity) > this.#neededAt(send.peer).at;
  }

  #chainTo({ node, reply }: Miss) {
    const { request, asked } = this.#write;
    return { cause: request.id, effect: reply.id, from: asked, to: node, forgets: this.#evidence.forgets };
  }

  #tellAny({ send, from }: Attempt): Told {
    const clause = fate(this.#evidence, send, send.name, this.#neededAt(send.peer));
    return told`At ${this.#evidence.time(send)}, ${sent(send)}, ${clause}.`.with(
      inOrder(this.#write.request, send),
      ...wayTo(from),
    );
  }
}

/** The later messages on the link of the first one. */
export const retriesOf = ([first, ...rest]: readonly Attempt[]): Attempt[] =>
  rest.filter(({ send }) => send.node === first!.send.node && send.peer === first!.send.peer);

/** `misses`: at most one for each node. Without a carrier, only happened-before is followed. */
export const follow = <Each extends Miss>(
  evidence: Evidence,
  write: Traced,
  misses: readonly Each[],
  carrier: Carrier | null = null,
): Trail<Each> => new Follower(evidence, write, misses).follow(carrier);
