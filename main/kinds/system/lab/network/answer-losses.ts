/**
 * The losses of answers that are in force, and which answer each of them takes.
 *
 * The lab decides when the answer comes. The server has then done its work, and the answer says what that was:
 * PostgreSQL's names a COMMIT, and tells whether a transaction is still open. Losing all bytes from the start would
 * stop the handshake, and no request would arrive.
 *
 * Only a known write uses up `times`, or a request that `after` names. A function or a script may only read, and the write
 * may come after it, or be another function. So each possible write has its own count, and then gets through.
 *
 * A reset is the default: it needs no time-out in the caller. A silent connection is reset when the fault is ended, so
 * that a caller without a time-out recovers.
 */
import type { AnswerLoss } from "../../../../../shared/faults/connections.ts";
import { doubtsMax, type Exchange } from "../../../../../shared/kinds/system/decoders/effects.ts";
import { matcherOf } from "../../../../../shared/kinds/system/exchange.ts";
import type { Links, Party } from "./links.ts";
import type { Target } from "./target.ts";
import type { TrafficListener } from "./types.ts";

export interface LossInForce extends AnswerLoss {
  readonly id: number;
  readonly matches: (exchange: Exchange) => boolean;
  /** How many answers it may still take. */
  left: number;
  /** Refusals that `after` names have their own count, so that the request which follows them is still hit. */
  refusalsLeft: number;
  /** How many answers it has taken of each possible write. */
  readonly doubtsTaken: Map<string, number>;
}

export class AnswerLosses {
  /** Answers wait for a decision only while this is true. */
  isActive = false;
  readonly #links: Links;
  readonly #onLost: TrafficListener["answerLost"];
  #all: LossInForce[] = [];

  constructor(links: Links, onLost: TrafficListener["answerLost"]) {
    this.#links = links;
    this.#onLost = onLost;
  }

  add(id: number, loss: AnswerLoss): void {
    const left = loss.times ?? Infinity;
    this.#all.push({
      ...loss,
      id,
      matches: matcherOf(loss.after, loss.writes),
      left,
      refusalsLeft: left,
      doubtsTaken: new Map(),
    });
    this.isActive = true;
  }

  /** A missing end means any. Returns them, with those that have taken all their answers. */
  end(from?: string, to?: string): LossInForce[] {
    const ended = this.#all.filter(
      (loss) => loss.from === (from ?? loss.from) && loss.to === (to ?? loss.to),
    );
    this.#all = this.#all.filter((loss) => !ended.includes(loss));
    this.isActive = this.#all.length > 0;
    return ended;
  }

  /** The loss that takes this answer, if any does. */
  take(caller: Party, { server }: Target, exchange: Exchange): LossInForce | undefined {
    if (caller.kind === "node" && caller.node === server.node) return undefined;
    const [location, kind] = [this.#links.locationOf(caller), isClient(caller) ? "clients" : "nodes"];
    const loss = this.#all.find((each) => {
      const { from = location, to = server.node, callers = kind, share = 1, matches } = each;
      const isOnWay = from === location && to === server.node && callers === kind;
      return isOnWay && hasRoom(each, exchange) && matches(exchange) && Math.random() < share;
    });
    if (loss !== undefined) count(loss, exchange);
    return loss;
  }

  report(
    { id, as = "reset" }: LossInForce,
    caller: Party,
    { server, port }: Target,
    { name, isUnnamed, effect, actualEffect, writes = [] }: Exchange,
    isLater: boolean,
  ): void {
    const location = this.#links.locationOf(caller);
    this.#onLost(server.node, {
      loss: id,
      port,
      request: name,
      ...(isUnnamed && { isUnnamed }),
      effect,
      ...(actualEffect && { actualEffect }),
      ...(writes.length > 0 && { writes: [...writes] }),
      ...(isLater && { isLater }),
      as,
      ...(location !== null && { caller: location }),
      ...(isClient(caller) && { ofClient: true }),
    });
  }
}

const isClient = ({ kind }: Party): boolean => kind === "client" || kind === "outsider";

/** Null unless the loss takes the exchange as a possible write. */
const doubtsOf = ({ after }: LossInForce, { name, effect, doubts = [name] }: Exchange) =>
  after === undefined && effect === "unknown" ? doubts : null;

function hasRoom(loss: LossInForce, exchange: Exchange): boolean {
  const { left, refusalsLeft, doubtsTaken, times } = loss;
  if (left === 0) return false;
  if (exchange.effect === "refused") return refusalsLeft > 0;
  if (times === undefined) return true;
  const isOpen = (doubt: string) =>
    doubtsTaken.has(doubt) ? doubtsTaken.get(doubt)! < times : doubtsTaken.size < doubtsMax;
  return doubtsOf(loss, exchange)?.some(isOpen) ?? true;
}

function count(loss: LossInForce, exchange: Exchange): void {
  if (loss.times === undefined) return;
  const doubts = doubtsOf(loss, exchange);
  if (doubts === null) loss[exchange.effect === "refused" ? "refusalsLeft" : "left"] -= 1;
  else for (const doubt of doubts) loss.doubtsTaken.set(doubt, (loss.doubtsTaken.get(doubt) ?? 0) + 1);
}
