/**
 * Reduces the pauses of a person to the waits that matter.
 *
 * A pause matters when the cluster used it: copies arrived, nodes noticed a fault, hints were delivered, a leader was
 * elected. The step after it waits for as long as that takes at real speed, however long the pause was. But it
 * does not wait for a hint that was delivered only after it.
 */
import type { TimeMs } from "../../ids.ts";
import { watchOf } from "../../kinds/dialects.ts";
import { ClusterWatch } from "../../scenario/run/cluster.ts";
import type { Action, Scenario, Step } from "../../scenario/schema.ts";
import { texts } from "../../events/detail.ts";
import { detailOf, fieldOf, typed } from "../../events/typed.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { foldNetwork, isOfNetwork, type NetworkState } from "../../trace/faults/network.ts";
import { type HintWait, hintWaits } from "./hint-waits.ts";
import type { TimedStep } from "./types.ts";
import { isUnexpectedExit } from "../../trace/faults/processes.ts";

type Wait = Pick<Step, "after" | "when" | "within">;

/** Enough for a copy to reach a real replica on a busy machine. */
const copyMs = 250;
/** Every node has noticed a fault, or its end, after this many probe intervals. */
const noticeProbes = 15;
/** Who goes on faster than this does not wait for the cluster to notice anything. */
const pauseMsMin = 500;
/** The time for which a scenario waits for a condition, unless the step says otherwise. */
const usualWithinMs = 10_000;

export interface WaitOptions {
  readonly cluster: Scenario["cluster"];
  /** The keys that were used by hand. */
  readonly keys: ReadonlySet<string>;
  /** How often a node probes another one. Without probes, the waits only let copies arrive. */
  readonly probeMs: TimeMs | undefined;
  /** Waits twice as long, and for times instead of conditions. */
  readonly isPatient: boolean;
}

export interface Paced {
  readonly steps: Step[];
  /** How long the run goes on after the last step. */
  readonly end: number;
  /** The cluster at the end of the session. */
  readonly watch: ClusterWatch;
  /** Whether the nodes were of one mind at the end, after the steps had made them doubt. */
  readonly endsSettled: boolean;
}

/** `events` and `timed` are in the order of time. */
export function paced(
  timed: readonly TimedStep[],
  events: readonly RecordedEvent[],
  options: WaitOptions,
): Paced {
  const pauses = new Pauses(events, options);
  const steps = timed.map((step, index): Step => {
    const wait = pauses.before(step);
    const isOvertaken = (step.request?.answeredAt ?? 0) > (timed[index + 1]?.at ?? Infinity);
    if (!isOvertaken) return { ...wait, do: [...step.actions] };
    return { ...wait, background: true, do: step.actions.map((action) => ofOwnClient(action, index)) };
  });
  return { steps, ...pauses.last() };
}

/** A client has one request under way, so one that waits in the background must not be that of later steps. */
export function ofOwnClient(action: Action, index: number): Action {
  if (typeof action.value !== "object" || !("as" in action.value) || "client" in action.value) return action;
  return { ...action, value: { ...action.value, client: `client-${index + 1}` } } as Action;
}

/** What the cluster did in a pause. */
interface Use {
  /** Beliefs or the ring changed. */
  hasNoticed: boolean;
  /** Something happened that no condition waits for: a death was declared, hints travelled, a leader was elected. */
  hasTakenTime: boolean;
  /** A lifetime of hints or tombstones ran out. */
  hasExpired: boolean;
}

class Pauses {
  readonly #events: readonly RecordedEvent[];
  readonly #options: WaitOptions;
  readonly #watch: ClusterWatch;
  readonly #network: NetworkState = { partition: null, links: new Map() };
  readonly #noticeMs: number;
  readonly #hints: readonly HintWait[];
  /** The keys whose copies may be under way in the scenario. */
  readonly #travelling = new Set<string>();
  #next = 0;
  #previous: TimedStep | null = null;
  /** What slow links and disks add to the way of a copy. */
  #slowMs = 0;
  /** What was taken off earlier waits. The next long wait makes up for it, so that the hints have their time. */
  #postponedMs = 0;
  #hasDoubted = false;
  /** The scenario has waited in a partition. Its nodes have noticed that, even if those in slow motion did not. */
  #isSplit = false;

  constructor(events: readonly RecordedEvent[], options: WaitOptions) {
    const { cluster, isPatient, probeMs = copyMs / noticeProbes } = options;
    this.#events = events;
    this.#options = options;
    this.#hints = isPatient ? [] : hintWaits(events, options.keys);
    this.#watch = new ClusterWatch(cluster, watchOf({ ...cluster, gossip: true }));
    this.#watch.kind.start([{ settled: true }]);
    this.#noticeMs = Math.round(noticeProbes * probeMs) * (isPatient ? 2 : 1);
  }

  before(step: TimedStep): Wait {
    const use = this.#playUntil(step.at);
    if (this.#isSplit && this.#isSettled) [use.hasNoticed, this.#isSplit] = [true, false];
    const wait = this.#previous === null ? {} : this.#wait(this.#previous, step, use);
    this.#isSplit ||=
      this.#network.partition !== null &&
      (wait.after ?? 0) >= this.#noticeMs &&
      this.#options.probeMs !== undefined;
    if (wait.after !== undefined) this.#travelling.clear();
    for (const key of step.request?.keys ?? []) this.#travelling.add(key);
    this.#slowMs = Math.max(this.#slowMs, ...step.actions.map(slownessOf));
    this.#previous = step;
    return wait;
  }

  last(): Omit<Paced, "steps"> {
    const { after = 0, when } = this.before({ at: this.#events.at(-1)!.at + 1, actions: [] });
    const end = (when === undefined ? after : Math.max(after, this.#noticeMs)) + this.#postponedMs;
    return { end, watch: this.#watch, endsSettled: this.#hasDoubted && this.#isSettled };
  }

  get #isSettled(): boolean {
    const watch = this.#watch;
    return (
      this.#network.partition === null && watch.kind.missing({ settled: true }, watch.in("running")) === null
    );
  }

  #wait(previous: TimedStep, step: TimedStep, { hasNoticed, hasTakenTime, hasExpired }: Use): Wait {
    const pauseMs = step.at - previous.at;
    if (hasExpired) return { after: roundUp(pauseMs, 1_000) };
    const noticeMs = this.#noticeMs + roundUp(this.#slowMs, 500);
    const isPause = pauseMs >= pauseMsMin;
    if (hasNoticed && this.#isSettled && !this.#options.isPatient) {
      const after = hasTakenTime
        ? this.#forCluster(previous, step, noticeMs)
        : this.#forCopies(previous, step);
      const within = 2 * noticeMs > usualWithinMs ? { within: 2 * noticeMs } : {};
      return { ...after, when: { settled: true }, ...within };
    }
    if ((hasNoticed && (isPause || this.#isSettled)) || (hasTakenTime && isPause))
      return this.#forCluster(previous, step, noticeMs);
    return this.#forCopies(previous, step);
  }

  /** While a hint is about to be delivered, the wait is not longer than the pause was. */
  #forCluster(previous: TimedStep, step: TimedStep, noticeMs: number): Wait {
    const fullMs = noticeMs + this.#postponedMs;
    const pauseMs = step.at - Math.min(previous.request?.answeredAt ?? previous.at, step.at);
    const shortMs = Math.max(roundUp(pauseMs, copyMs), this.#forCopies(previous, step).after ?? 0);
    const after = this.#isHintDue(step.at) ? Math.min(shortMs, fullMs) : fullMs;
    this.#postponedMs = Math.min(fullMs - after, noticeMs);
    return { after };
  }

  /** Whether a hint waits at this moment, although nothing keeps it from its owner. */
  #isHintDue(at: TimeMs): boolean {
    const { partition, links } = this.#network;
    const running = this.#watch.in("running");
    return this.#hints.some(({ holder, target, keptAt, deliveredAt }) => {
      const link = `${holder}>${target}`;
      const isCut = partition?.cut.includes(link) === true || links.get(link)?.["blocked"] === true;
      const areRunning = running.includes(holder) && running.includes(target);
      return keptAt < at && at < deliveredAt && areRunning && !isCut;
    });
  }

  #forCopies(previous: TimedStep, { request, actions }: TimedStep): Wait {
    const after = copyMs * (this.#options.isPatient ? 2 : 1) + roundUp(this.#slowMs, 50);
    const names = new Set(previous.actions.map(({ name }) => name));
    // A comparison looks twice before it repairs.
    if (names.has("compare")) return { after: 6 * after };
    if (actions[0]?.name === "note") return {};
    const isNeeded = request?.keys?.some((key) => this.#travelling.has(key)) ?? this.#travelling.size > 0;
    return isNeeded || names.has("end-rule") ? { after } : {};
  }

  #playUntil(at: TimeMs): Use {
    const use = { hasNoticed: false, hasTakenTime: false, hasExpired: false };
    for (; (this.#events[this.#next]?.at ?? Infinity) < at; this.#next++) {
      const event = this.#events[this.#next]!;
      this.#watch.see(event);
      if (event.node === labLane && isOfNetwork(event)) foldNetwork(this.#network, event);
      if (this.#previous !== null) this.#note(use, event);
    }
    this.#hasDoubted ||= use.hasNoticed;
    return use;
  }

  #note(use: Use, event: RecordedEvent): void {
    const { name, detail } = typed(event);
    const isOfHand = [event.key ?? [], texts(fieldOf(event, "keys"))]
      .flat()
      .some((each) => this.#options.keys.has(each));
    const isAfterFault = this.#previous!.request === undefined && !this.#previous!.actions.some(isRepair);
    use.hasNoticed ||= name === "move" || (name === "member" && detail.status !== "suspect");
    use.hasTakenTime ||= name === "member" && detail.status === "dead";
    use.hasTakenTime ||= name === "raft-role" && detail.role === "leader" && isAfterFault;
    use.hasTakenTime ||= isUnexpectedExit(event);
    if (!isOfHand) return;
    use.hasTakenTime ||=
      name === "hint-kept" || name === "hints-delivered" || (name === "stored" && isAfterFault);
    use.hasExpired ||= isExpiry(event);
  }
}

/** The lifetime of a tombstone or a hint has run out. */
export const isExpiry = (event: RecordedEvent): boolean =>
  event.name === "reaped" || detailOf(event, "hints-dropped").reason === "expired";

const roundUp = (ms: number, unitMs: number) => Math.ceil(ms / unitMs) * unitMs;

const isRepair = ({ name }: Action) => name === "compare" || name === "end-rule";

/** A copy travels one link and is written to two disks; a forwarded request travels one more. */
function slownessOf({ name, value }: Action): number {
  if (name === "disk") return 2 * (value.slow ?? 0);
  if (name !== "link" || value.latency == null) return 0;
  const { latency } = value;
  if (latency.kind === "constant") return 2 * latency.ms;
  return 2 * (latency.kind === "uniform" ? latency.maxMs : 3 * latency.meanMs);
}
