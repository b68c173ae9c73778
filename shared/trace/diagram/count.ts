/**
 * Counts the diagram clock: the vector clock of the story of all the user's keys together.
 *
 * A step of a node counts if one of its events is about such a key. It then ticks its lane's entry, after a merge with
 * the clock that the message which began it has brought. The story draws exactly these steps and these messages.
 *
 * Guarantees: a step's clock depends only on the events before it, so no view and no later event changes it. If the
 * clocks say that one step happened before another, so does the true order.
 *
 * Rarely, only its arrival shows that a message was about a key, as with a batch too large to list its keys. Its send
 * then ticks nothing, and the message brings the clock that its lane had.
 */
import { merge, tick, type VectorClock } from "../../clock/vector-clock.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import type { MessageId, NodeId, TimeMs } from "../../ids.ts";
import { readerFor } from "../../kinds/readers.ts";
import { none } from "../../lists.ts";
import { beginsStrong, isReply, requestOf } from "../clients/requests.ts";
import { clusterOf, startsCluster } from "../cluster.ts";
import { changesFaults } from "../faults/intervals.ts";
import type { TraceReader } from "../reader.ts";
import { isPresent, isRestated } from "../state/present.ts";
import { afterAct, judgeRequest, keysAsked, mayBeOwn } from "./own-requests.ts";
import { type DiagramRules, type KeyName, keyName, keyOfName, type StepFacts } from "./rules.ts";
import type { DiagramState, Lane, SentMessage } from "./state.ts";

export interface CountedStep {
  readonly first: RecordedEvent;
  readonly events: readonly RecordedEvent[];
  /** Its events that are about counted keys. */
  readonly told: readonly { readonly event: RecordedEvent; readonly keys: readonly KeyName[] }[];
  readonly clock: VectorClock;
  /** Whether the message that began it counts. */
  readonly hasArrow: boolean;
}

type Step = readonly RecordedEvent[];

/** The clocks of a joined cluster differ, so a receive may seem earlier than its send. It waits this long for it. */
export const sendWaitMs = 500;
/** The sizes of the tables, which each keyframe carries. */
const sizes = { sent: 10_000, arrived: 64, strong: 256, stopped: 64 };

const emptyLane: Lane = { clock: {}, stopped: none };

function remember<Name, Value>(table: Map<Name, Value>, name: Name, value: Value, size: number): void {
  table.set(name, value);
  if (table.size > size) table.delete(table.keys().next().value!);
}

const isData = ({ message, op }: RecordedEvent): boolean => message !== undefined && op !== "membership";

const stampOf = (event: RecordedEvent): VectorClock | undefined => fieldOf(event, "diagramClock");

/** While no key counts, all other events of the nodes can be skipped. */
export const mayBeginCount = (event: RecordedEvent): boolean =>
  mayBeOwn(event) || stampOf(event) !== undefined;

const signatureOf = (end: RecordedEvent, keys: readonly KeyName[]): string =>
  `${end.name} ${end.peer} ${end.request ?? keys[0]}`;

class Count {
  readonly #state: DiagramState;
  readonly #counted: (step: CountedStep, now: TimeMs) => void;
  #reader: TraceReader;
  #now: TimeMs = 0;

  constructor(state: DiagramState, counted: (step: CountedStep, now: TimeMs) => void) {
    this.#state = state;
    this.#counted = counted;
    this.#reader = readerFor(state.cluster);
  }

  /** Takes all events of one time. No step goes on beyond it. */
  takeMoment(events: readonly RecordedEvent[]): void {
    this.#now = events[0]!.at;
    this.#takeWaiting();
    const [steps, open] = [[] as RecordedEvent[][], new Map<NodeId, RecordedEvent[]>()];
    for (const event of events) {
      const isAlone = event.node === labLane || event.type === "lost";
      const step = isAlone ? undefined : open.get(event.node);
      if (step !== undefined && !this.#reader.beginsStep(event, step.at(-1)!)) step.push(event);
      else if (isAlone) steps.push([event]);
      else steps.push(open.set(event.node, [event]).get(event.node)!);
    }
    for (const step of steps) {
      if (step[0]!.node === labLane) this.#takeAct(step[0]!);
      else if (this.#state.waiting.length === 0 && !this.#lacksSend(step)) this.#takeStep(step);
      else {
        this.#state.waiting = [...this.#state.waiting, step];
        this.#takeWaiting();
      }
    }
  }

  #messageOf({ type, message }: RecordedEvent): SentMessage | undefined {
    if (type !== "receive" || message === undefined) return undefined;
    return this.#state.sent.get(message) ?? this.#state.arrived.get(message);
  }

  /** Messages are noted only from the first request on, so those that left just before it are not waited for. */
  #isNoted({ at }: RecordedEvent): boolean {
    return at > (this.#state.keys.values().next().value ?? Infinity) + sendWaitMs;
  }

  #lacksSend([first]: Step): boolean {
    if (this.#state.isPart || first!.type !== "receive" || !isData(first!) || this.#state.keys.size === 0)
      return false;
    return this.#messageOf(first!) === undefined && this.#now <= first!.at + sendWaitMs;
  }

  #takeWaiting(): void {
    for (let count = Infinity; 0 < this.#state.waiting.length && this.#state.waiting.length < count;) {
      count = this.#state.waiting.length;
      const blocked = new Set<NodeId>();
      this.#state.waiting = this.#state.waiting.filter((step) => {
        const { node } = step[0]!;
        if (blocked.has(node) || this.#lacksSend(step)) return blocked.add(node);
        this.#takeStep(step);
        return false;
      });
    }
  }

  #takeAct(act: RecordedEvent): void {
    const state = this.#state;
    state.announced = afterAct(state.announced, act);
    const { isPart, outcomes } = detailOf(act, "node-added");
    state.isPart ||= isPart === true || outcomes === "part";
    if (startsCluster(act)) {
      [state.cluster, state.isJoined] = [clusterOf(act), detailOf(act, "cluster").joined !== undefined];
      this.#reader = readerFor(state.cluster);
    } else if (isLab(act, "waiting")) {
      const id = detailOf(act, "waiting").messageId as MessageId;
      const message = state.sent.get(id);
      if (message !== undefined) state.sent.set(id, { ...message, hasWaited: true });
    } else if (changesFaults(act)) this.#forgetStopped();
  }

  #forgetStopped(): void {
    for (const [node, lane] of this.#state.lanes) this.#state.lanes.set(node, { ...lane, stopped: none });
  }

  #takeLoss(loss: RecordedEvent): void {
    const { sent, lanes } = this.#state;
    const { keys, hasWaited } = sent.get(loss.message!) ?? {};
    if (hasWaited !== true) sent.delete(loss.message!);
    const { reason } = detailOf(loss, "lost");
    if (keys === undefined || (reason !== "blocked" && reason !== "unreachable")) return;
    const lane = lanes.get(loss.node) ?? emptyLane;
    lanes.set(loss.node, {
      ...lane,
      stopped: [...lane.stopped, signatureOf(loss, keys)].slice(-sizes.stopped),
    });
  }

  #takeRequest(request: RecordedEvent): void {
    const state = this.#state;
    const [isStrong, keys] = [beginsStrong(request), keysAsked(request)];
    if (mayBeOwn(request) && !state.isPart) {
      const [isOwn, announced] = judgeRequest(state.announced, request);
      state.announced = announced;
      for (const name of isOwn ? keys.map((key) => keyName(key, isStrong)) : none)
        if (!state.keys.has(name)) state.keys.set(name, request.at);
    }
    // Its reply must not be taken for that of an eventual key of the same name.
    if (isStrong && [true, false].some((sort) => this.#countedAmong(keys, sort).length > 0))
      remember(state.strong, requestOf(request)!, this.#countedAmong(keys, true), sizes.strong);
  }

  #countedAmong(keys: readonly (string | undefined)[], isStrong: boolean): readonly KeyName[] {
    const names = keys.flatMap((key) => (key === undefined ? [] : keyName(key, isStrong)));
    return names.filter((name) => this.#state.keys.has(name));
  }

  #takeStep(step: Step): void {
    const [first, rules] = [step[0]!, this.#reader.diagramRules];
    if (rules === undefined) return;
    if (first.type === "lost") return this.#takeLoss(first);
    const stamp = this.#state.isPart ? this.#takeStamp(step) : undefined;
    if (first.name === "request" || first.name === "raft-request") this.#takeRequest(first);
    const { keys, lanes } = this.#state;
    if (stamp === undefined && (keys.size === 0 || step.every(({ op }) => op === "membership"))) return;
    if (first.name === "start") this.#forgetStopped();
    const message = this.#arrive(first);
    const before = lanes.get(first.node) ?? emptyLane;
    const { told, memory } = this.#tell(step, message, before, rules);
    let clock = step.some(isPresent) ? null : before.clock;
    if (this.#state.isPart ? stamp !== undefined : told.length > 0) {
      const isCause =
        first.type === "receive" &&
        this.#reader.carriesData(first) &&
        told.some(({ event }) => event.type !== "send");
      const hasArrow =
        message === undefined ? isCause && !this.#isNoted(first) : isCause || !!message.isFromMark;
      const isInGap = message === undefined && isCause && !hasArrow && this.#state.isJoined;
      const brought = isInGap ? null : hasArrow && message !== undefined ? message.clock : {};
      clock = stamp ?? (clock && brought && tick(merge(clock, brought), first.node));
      if (clock !== null) this.#counted({ first, events: step, told, clock, hasArrow }, this.#now);
    }
    if (clock !== before.clock || memory !== before.memory)
      lanes.set(first.node, { ...(clock === null && { unknownFrom: first.at }), ...before, clock, memory });
    this.#noteSends(step, told, clock);
  }

  /** A part may lack the first request of a key, so a key counts once a step with a clock names it. */
  #takeStamp(step: Step): VectorClock | undefined {
    const stamp = step.map(stampOf).find((each) => each !== undefined);
    for (const event of stamp === undefined ? none : step) {
      if (event.key === undefined || isReply(event)) continue;
      const name = keyName(event.key, event.op === "consensus" || beginsStrong(event));
      if (!this.#state.keys.has(name)) this.#state.keys.set(name, event.at);
    }
    return stamp;
  }

  #arrive(first: RecordedEvent): SentMessage | undefined {
    const [{ sent, arrived }, message] = [this.#state, this.#messageOf(first)];
    if (message !== undefined && message.hasWaited !== true && sent.delete(first.message!))
      remember(arrived, first.message!, message, sizes.arrived);
    return message;
  }

  #tell(step: Step, message: SentMessage | undefined, lane: Lane, rules: DiagramRules) {
    const first = step[0]!;
    // Each message that somebody has delivered by hand is drawn, also a response that changes nothing.
    const carried = message?.keys ?? (message?.hasWaited && message.answers) ?? none;
    const facts: StepFacts = {
      first,
      carried,
      answered: message?.answers ?? none,
      counted: (keys, isStrong) => this.#countedAmong(keys, isStrong),
      allCounted: (isStrong) =>
        [...this.#state.keys.keys()].filter((name) => keyOfName(name).isStrong === isStrong),
      ofStrong: (request) => this.#state.strong.get(request ?? ""),
      memory: first.name === "start" ? undefined : lane.memory,
    };
    const told = step.flatMap((event) => {
      if (event.op === "membership" || isRestated(event)) return [];
      const own = rules.keysOf(event, facts);
      const keys = event === first && own.length === 0 ? carried : own;
      const isRepeated = event.type === "send" && lane.stopped.includes(signatureOf(event, keys));
      return keys.length === 0 || isRepeated ? [] : { event, keys: [...new Set(keys)] };
    });
    return { told, memory: facts.memory };
  }

  #noteSends(step: Step, told: CountedStep["told"], clock: VectorClock | null): void {
    const asked = told[0]?.event === step[0] && step[0]!.type === "receive" ? told[0] : undefined;
    for (const send of step) {
      if (send.type !== "send" || !isData(send)) continue;
      const keys = told.find(({ event }) => event === send)?.keys;
      const message: SentMessage = {
        clock,
        ...(told.length > 0 && { isFromMark: true }),
        ...(keys ? { keys } : asked && asked.event.peer === send.peer && { answers: asked.keys }),
      };
      remember(this.#state.sent, send.message!, message, sizes.sent);
    }
  }
}

/**
 * Continues the count with these events. They are in the order of time, and include all events of their last moment.
 * `counted` gets each counted step, with the moment at which it was counted.
 */
export function countDiagram(
  state: DiagramState,
  events: readonly RecordedEvent[],
  counted: (step: CountedStep, now: TimeMs) => void = () => undefined,
): void {
  const count = new Count(state, counted);
  for (let start = 0, end = 0; start < events.length; start = end) {
    let matters = state.keys.size > 0;
    for (; events[end]?.at === events[start]!.at; end++)
      matters ||= events[end]!.node === labLane || mayBeginCount(events[end]!);
    if (matters) count.takeMoment(events.slice(start, end));
  }
}
