/**
 * Delivery by hand in a running cluster, real or simulated. The nodes' time stands, and their messages wait in the lab.
 *
 * Time passes in jumps from one deadline of a core to the next. After each jump the background messages are delivered
 * until none is left. So no probe times out because the machine is busy, and time stops exactly where something happens.
 * The nodes' time only catches up with the host's, and never overtakes it. Otherwise a recording would show a time-out
 * that ends before its time, and a resumed cluster would begin in its own past.
 *
 * Jobs throw LabError when they are not possible.
 */
import { LabError } from "../../contract/errors.ts";
import type { HandState, PassedTime, WaitingMessage } from "../../contract/hand.ts";
import { withoutAbsent } from "../../fields.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { TimeSetting } from "../../node/node-time.ts";
import type { Emitted, OutgoingMessage } from "../../node/types.ts";
import type { Job } from "./job.ts";
import { Mailbox } from "./mailbox.ts";
import type { HandCluster } from "./types.ts";

export type Choice = "deliver" | "drop" | "duplicate";

/** Nodes may answer each other for ever while their time stands. So each loop ends after this many rounds. */
const deliveriesMax = 5_000;
const roundsMax = 100;
/** How often a wait for the host's time looks whether it should end. */
const lookMs = 100;

/** Whether a scenario's step with these fields can mean the message. */
export const isNamed = (
  {
    message,
    from,
    to,
    key,
  }: Pick<WaitingMessage, "message" | "from" | "to"> & { readonly key?: string | undefined },
  other: WaitingMessage,
): boolean =>
  other.message === message && other.from === from && other.to === to && (key ?? other.key) === other.key;

export class Hand {
  readonly #cluster: HandCluster;
  readonly #mailbox: Mailbox;
  #work: { readonly name: NonNullable<HandState["busy"]>; isCancelled: boolean } | null = null;
  #passedMs = 0;
  #endedRequests = 0;

  constructor(cluster: HandCluster) {
    this.#cluster = cluster;
    this.#mailbox = new Mailbox(cluster);
  }

  get isOn(): boolean {
    return this.#cluster.time.isStopped;
  }

  get hostNow(): TimeMs {
    return this.#cluster.time.host.now();
  }

  get waiting(): readonly WaitingMessage[] {
    return this.#mailbox.waiting;
  }

  get state(): HandState | null {
    return this.isOn
      ? { waiting: this.waiting, busy: this.#work?.name ?? null, passedMs: this.#passedMs }
      : null;
  }

  /** Takes a message that has left its sender. After the end of the mode, it is passed on at once. */
  take(message: OutgoingMessage): void {
    this.#mailbox.take(message);
  }

  /** Takes the events of the nodes as they come. */
  observe(events: readonly Emitted[]): void {
    if (this.isOn && events.some(({ name }) => this.#cluster.kind.replies.includes(name)))
      this.#endedRequests += 1;
  }

  /** A process has ended. Its peers notice that by their connections, but they open none while the lab carries the messages. */
  ended(node: NodeId, address: string): void {
    if (!this.isOn) return;
    const input = { kind: "unreachable", to: { node, address }, undelivered: [] } as const;
    for (const { id, status } of this.#cluster.nodes())
      if (id !== node && status !== "starting" && !this.#cluster.isCut(id, node))
        this.#cluster.send(id, { kind: "input", input });
  }

  *set(on: boolean): Job {
    if (on === this.isOn) return void (yield* this.settle());
    while (this.#work !== null) {
      this.cancel();
      yield* this.sleep(1);
    }
    // Somebody else may have ended the mode meanwhile.
    if (on === this.isOn) return;
    const { time } = this.#cluster;
    this.#cluster.record("hand-mode", { on });
    this.#passedMs = 0;
    this.#mailbox.empty();
    const lagMs = Math.max(0, Math.floor(time.host.now() - time.now()));
    this.#setTime(on ? { stoppedAt: Math.ceil(time.now()) } : { lagMs });
    // A probe that is under way would make it chance which nodes suspect one that is killed later.
    if (on) yield* this.#runBackground();
  }

  *choose(choice: Choice, id: number, origin: { readonly restored?: true } = {}): Job {
    this.checkIdle();
    const { waiting } = this;
    const chosen = waiting.find((each) => each.id === id);
    if (chosen === undefined) {
      const hasWaited = id >= 1 && id <= this.#mailbox.listedCount;
      const problem = hasWaited ? `Message ${id} no longer waits` : `There is no message ${id}`;
      throw new LabError("wrong_state", `${problem}: choose one of the waiting messages.`);
    }
    if (choice === "deliver" && chosen.obstacle !== null) throw new LabError("wrong_state", chosen.obstacle);
    const { messageId, message, words, from, to, key, request } = chosen;
    const nth = waiting.filter((each) => isNamed(chosen, each)).indexOf(chosen) + 1;
    this.#cluster.record("hand-choice", {
      choice,
      messageId,
      message,
      words,
      from,
      to,
      nth,
      ...withoutAbsent({ key, request }),
      ...origin,
    });
    this.#mailbox[choice](id);
    this.#cluster.onChange();
    yield* this.settle();
  }

  /** One message at a time, so that the same session gives the same order. */
  *deliverAll(): Job {
    const work = this.#begin("deliverAll");
    yield* this.settle();
    this.#cluster.record("hand-all", {});
    for (let count = 0; count < deliveriesMax && !work.isCancelled; count++) {
      const [oldest] = this.waiting;
      if (oldest === undefined) break;
      this.#mailbox.deliver(oldest.id);
      yield* this.settle();
    }
    this.#end();
  }

  *passTime(limitMs: number): Job<PassedTime> {
    const { time } = this.#cluster;
    const work = this.#begin("passTime");
    this.#passedMs = 0;
    yield* this.settle();
    this.#cluster.record("hand-pass", { ms: limitMs });
    const [from, listed, ended] = [time.now(), this.#mailbox.listedCount, this.#endedRequests];
    const ending = (): PassedTime["until"] | null => {
      if (this.#endedRequests > ended) return "request";
      if (this.#mailbox.listedCount > listed) return "message";
      if (this.#passedMs >= limitMs) return "limit";
      return work.isCancelled ? "cancel" : null;
    };
    for (;;) {
      const deadline = yield* this.#runBackground();
      const until = ending();
      if (until !== null) {
        const passed = { ms: this.#passedMs, until };
        this.#mailbox.sortAfter(listed);
        this.#cluster.record("hand-passed", passed);
        this.#end();
        return passed;
      }
      const next = Math.max(time.now() + 1, Math.ceil(Math.min(deadline, time.deadline, from + limitMs)));
      const stoppedAt = Math.min(next, Math.ceil(time.host.now()) + lookMs);
      if (stoppedAt > time.host.now()) yield* this.sleep(stoppedAt - time.host.now());
      // The lab's own timers are the time-outs of requests.
      if (time.deadline <= stoppedAt) this.#endedRequests += 1;
      this.#passedMs = stoppedAt - from;
      this.#setTime({ stoppedAt });
    }
  }

  /** Gives all waiting messages these labels, by their ids. */
  relabel(labels: ReadonlyMap<number, string>): void {
    this.#mailbox.relabel(labels);
    this.#cluster.onChange();
  }

  /** Stops the wall clock of each node at the given time. With null, it runs again. */
  *stopWallClocks(shownBy: (node: NodeId) => TimeMs | null): Job {
    for (const { id } of this.#cluster.nodes())
      this.#cluster.send(id, { kind: "wall-stop", at: shownBy(id) });
    yield* this.sleep(1);
  }

  cancel(): void {
    if (this.#work !== null) this.#work.isCancelled = true;
  }

  /** Waits until the nodes have done all that they can. Returns the next deadline of a core. */
  *settle(): Job<TimeMs> {
    let deadline = Infinity;
    for (let round = 0; round < roundsMax && this.isOn; round++) {
      const { refusedCount } = this.#mailbox;
      yield (goOn) =>
        this.#cluster.settle((found) => {
          deadline = found;
          goOn();
        });
      if (deadline > this.#cluster.time.now() && refusedCount === this.#mailbox.refusedCount) break;
    }
    return deadline;
  }

  /** Waits in the host's time. */
  *sleep(ms: number): Job {
    yield (goOn) => void this.#cluster.time.host.after(ms, goOn);
  }

  /** Throws LabError unless a message can be chosen now. */
  checkIdle(): void {
    if (!this.isOn)
      throw new LabError(
        "wrong_state",
        "No message waits, because the cluster runs by itself: switch to delivery by hand first.",
      );
    if (this.#work === null) return;
    const doing = this.#work.name === "passTime" ? "Time is passing" : "All messages are being delivered";
    throw new LabError("wrong_state", `${doing}: wait until that ends, or cancel it.`);
  }

  *#runBackground(): Job<TimeMs> {
    let deadline = yield* this.settle();
    for (let round = 0; round < roundsMax && this.#mailbox.deliverBackground(); round++)
      deadline = yield* this.settle();
    return deadline;
  }

  #begin(name: NonNullable<HandState["busy"]>): { readonly isCancelled: boolean } {
    this.checkIdle();
    this.#work = { name, isCancelled: false };
    this.#cluster.onChange();
    return this.#work;
  }

  #end(): void {
    this.#work = null;
    this.#cluster.onChange();
  }

  #setTime(setting: TimeSetting): void {
    this.#cluster.time.set(setting);
    for (const { id } of this.#cluster.nodes()) this.#cluster.send(id, { kind: "time", setting });
    this.#cluster.onChange();
  }
}
