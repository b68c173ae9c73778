/**
 * Carries out the faults and operations of a plan at their times, and repairs everything at the end of the storm.
 *
 * If a fault is not possible at its time, it is left out, with a note on the lab's lane. For example, the node that it
 * resumes may have been killed by a step. That is expected, because plans are random, and the minimiser removes parts
 * of them on purpose. A node that comes back must have left first, and leaving may take any time, so its start waits
 * for that.
 */
import { restart } from "../../faults/process.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Action, Plan } from "../schema.ts";
import { describeAction } from "../describe.ts";
import type { PlannedLoad } from "../planned-loads.ts";
import { memberFor, type Route } from "../workload/members.ts";
import type { RetryingLoad } from "../workload/retrying-load.ts";
import type { Acts } from "./acts.ts";
import type { AwaitedFault } from "./awaited-fault.ts";
import type { ClusterWatch } from "./cluster.ts";
import type { Timers } from "./timers.ts";

export interface PlannedOptions {
  readonly plan: Plan;
  readonly calm: TimeMs;
  readonly acts: Acts;
  readonly cluster: ClusterWatch;
  readonly timers: Timers;
  readonly awaited?: readonly AwaitedFault[];
  /** Present when the plan has a client. */
  readonly retrying?: RetryingLoad | undefined;
  readonly loadChanged?: (load: PlannedLoad) => void;
  /** Called when the calm is over. */
  readonly over?: () => void;
}

/** The actions on the process of one node. */
interface AtNode {
  underWay: number;
  /** Actions that begin one after the other when no other action on the process is under way. */
  readonly waiting: (() => void)[];
}

export class Planned {
  readonly #options: PlannedOptions;
  readonly #faults: Plan["faults"];
  readonly #operations: Plan["operations"];
  #fault = 0;
  #operation = 0;
  #loadsLeft = 0;
  /** Number of faults that have begun but not ended. */
  #open = 0;
  /** True while an awaited fault holds back the later ones. */
  #isHeld = false;
  readonly #atNode = new Map<NodeId, AtNode>();
  /** "ending": the last faults of the storm have not taken effect yet. */
  #phase: "storm" | "ending" | "healing" | "calm" | "over" = "storm";

  constructor(options: PlannedOptions) {
    this.#options = options;
    this.#faults = [...options.plan.faults].sort(byTime);
    this.#operations = [...options.plan.operations].sort(byTime);
    if (options.plan.until === undefined) this.#phase = "over";
    else options.cluster.isInStorm = true;
  }

  /** True when no new operation will begin. Earlier ones may still be under way. */
  get isDone(): boolean {
    return (
      this.#fault >= this.#faults.length &&
      this.#operation >= this.#operations.length &&
      this.#loadsLeft === 0 &&
      this.#open === 0 &&
      this.#options.retrying?.isIdle !== false &&
      this.#phase === "over"
    );
  }

  start(): void {
    const { plan, acts, loadChanged } = this.#options;
    for (const load of plan.loads ?? []) {
      this.#loadsLeft += 1;
      acts.planClock.set(load.at, () => {
        this.#loadsLeft -= 1;
        loadChanged?.(load);
      });
    }
    this.#playFaults();
    this.#playOperations();
    if (plan.until === undefined) return;
    const { until } = plan;
    const endStorm = () => {
      this.#phase = "ending";
      this.#whenMayEnd(undefined, () => this.#goOn());
    };
    // The timer is set a second time when it fires, so that it comes after everything else that ends at the same
    // moment.
    acts.planClock.set(until, () => acts.planClock.set(until, endStorm));
  }

  #playFaults(): void {
    const { planClock } = this.#options.acts;
    for (let next = this.#faults[this.#fault]; next !== undefined; next = this.#faults[this.#fault]) {
      if (this.#isHeld) return;
      if (!planClock.hasReached(next.at)) {
        planClock.set(next.at, () => this.#playFaults());
        return;
      }
      this.#fault += 1;
      const action = next.do;
      this.#whenMayEnd(next, () => this.#perform(action));
    }
  }

  /** Calls `end` when all awaited faults that `entry` ends are over, and at once if there are none. */
  #whenMayEnd(entry: Plan["faults"][number] | undefined, end: () => void): void {
    const { acts, awaited = [] } = this.#options;
    const faults = awaited.filter(({ planned }) => planned.end === entry);
    let [left, isHolding] = [faults.length + 1, false];
    const countDown = () => {
      if (--left > 0) return;
      this.#open -= 1;
      end();
      if (!isHolding) return;
      this.#isHeld = false;
      acts.planClock.release();
      this.#playFaults();
    };
    this.#open += 1;
    for (const fault of faults) fault.whenOver(countDown);
    isHolding = left > 1 && faults.some(({ planned }) => planned.holdsPlan);
    if (isHolding) {
      this.#isHeld = true;
      acts.planClock.hold();
    }
    countDown();
  }

  #playOperations(): void {
    const { acts, retrying } = this.#options;
    for (
      let next = this.#operations[this.#operation];
      next !== undefined;
      next = this.#operations[this.#operation]
    ) {
      if (!acts.planClock.hasReached(next.at)) {
        acts.planClock.set(next.at, () => this.#playOperations());
        return;
      }
      this.#operation += 1;
      const { do: action, client } = next;
      const done = (error?: string) => this.#leftOut(action, error);
      const route = this.#routeOf(next);
      if (retrying === undefined) acts.routed(route, () => acts.perform(action, done, client));
      else retrying.perform(next, route, done);
    }
  }

  #routeOf({ at, once }: Plan["operations"][number]): Route | undefined {
    const { plan, cluster } = this.#options;
    if (plan.followsMembers !== true || once === true) return undefined;
    return (planned) => memberFor(planned, at, cluster.firstMembers, cluster.startedMembers);
  }

  #perform(action: Action): void {
    this.#open += 1;
    const node = processIn(action);
    const atNode: AtNode = (node !== null && this.#atNode.get(node)) || { underWay: 0, waiting: [] };
    if (node !== null) this.#atNode.set(node, atNode);
    const begin = () => {
      atNode.underWay += 1;
      this.#options.acts.perform(action, (error) => {
        this.#open -= 1;
        atNode.underWay -= 1;
        this.#leftOut(action, error);
        if (atNode.underWay === 0) atNode.waiting.shift()?.();
        this.#goOn();
      });
    };
    const comesBack = action.name === "add" || action.name === "restart";
    if (comesBack && atNode.underWay > 0) atNode.waiting.push(begin);
    else begin();
  }

  #leftOut(action: Action, error: string | undefined): void {
    // If even a note fails, there is nobody to tell.
    if (error === undefined || action.name === "note") return;
    this.#perform({ name: "note", value: `Left out: ${describeAction(action)}. ${error}`.slice(0, 1_000) });
  }

  /**
   * Called when an action has ended. After the last fault, heals, resumes and restarts everything; after that, the calm
   * begins.
   */
  #goOn(): void {
    if (this.#open > 0) return;
    if (this.#phase === "ending") {
      this.#phase = "healing";
      for (const action of this.#whatPutsRight()) this.#perform(action);
    } else if (this.#phase === "healing") {
      this.#phase = "calm";
      const { timers, calm, cluster, over } = this.#options;
      cluster.isInStorm = false;
      timers.set(timers.now + calm, () => {
        this.#phase = "over";
        over?.();
      });
    }
  }

  #whatPutsRight(): Action[] {
    const { cluster, plan } = this.#options;
    return [
      { name: "heal", value: "all" },
      ...cluster.in("paused").map(resume),
      ...(plan.restarts === false ? [] : cluster.in("down").map(restart)),
    ];
  }
}

/** The node whose process the action starts or ends. */
function processIn({ name, value }: Action): NodeId | null {
  if (name === "restart") return value.node;
  return name === "add" || name === "remove" || name === "stop" || name === "kill" ? value : null;
}

const byTime = (a: { readonly at: TimeMs }, b: { readonly at: TimeMs }) => a.at - b.at;
const resume = (node: NodeId): Action => ({ name: "resume", value: node });
