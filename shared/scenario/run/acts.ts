/**
 * Carries out actions: requests of clients go to their client, all others to the world. It waits for the end of each.
 */
import type { Key, NodeId } from "../../ids.ts";
import type { Mutable } from "../../mutable.ts";
import { describeAction } from "../describe.ts";
import { formatDuration } from "../../text/settings/phrases.ts";
import type { DataRequest, FaultAction, NodeView, RunOutput } from "../run.types.ts";
import type { Action, DataAction, KindAction } from "../schema.ts";
import { labActions } from "../schema/actions.ts";
import type { Route } from "../workload/members.ts";
import { Calls, type Wanted } from "./calls.ts";
import type { ClusterWatch } from "./cluster.ts";
import type { Caller, Done, KindActs, Performer } from "./kind-watch.ts";
import { PlanClock } from "./plan-clock.ts";
import type { Timers } from "./timers.ts";

/** If a world has not carried out an action after this time, it never will. */
const actLimitMs = 60_000;

const fillAtOnce = 64;
const getTries = 3;

type Observed = (views: readonly NodeView[]) => void;

const isOfLab = (action: Action): action is FaultAction => action.name in labActions;

export interface ActsOptions {
  readonly cluster: ClusterWatch;
  readonly timers: Timers;
  readonly namesClients: boolean;
  emit(output: RunOutput): void;
}

export class Acts implements Performer {
  readonly calls: Calls;
  readonly snapshots = new Map<string, readonly NodeView[]>();
  readonly timers: Timers;
  readonly planClock: PlanClock;
  /** True once the lab has done anything but write a note, or change the pace, the capacity or the latency between zones. */
  hasHadFaults = false;
  /** True while the nodes have a capacity. */
  isLimited = false;
  readonly #options: ActsOptions;
  readonly #kind: KindActs | undefined;
  readonly #acts = new Map<number, Done>();
  readonly #observations = new Map<number, Observed>();
  /** The functions that stop the flapping links. */
  readonly #flaps = new Set<() => void>();
  #lastId = 0;
  #origin: Wanted["origin"];
  #route: Route | undefined;

  constructor(options: ActsOptions) {
    this.#options = options;
    this.calls = new Calls((call) => options.emit({ kind: "call", call }));
    this.timers = options.timers;
    this.planClock = new PlanClock(options.timers);
    this.#kind = options.cluster.kind.acts?.(this);
  }

  get running(): NodeId[] {
    return this.#options.cluster.in("running");
  }

  get namesClients(): boolean {
    return this.#options.namesClients;
  }

  /** The requests that `act` makes are recorded with this origin. */
  from(origin: Wanted["origin"], act: () => void): void {
    const outer = this.#origin;
    this.#origin = origin;
    act();
    this.#origin = outer;
  }

  /** The requests that `act` makes take this route. */
  routed(route: Route | undefined, act: () => void): void {
    const outer = this.#route;
    this.#route = route;
    act();
    this.#route = outer;
  }

  continuation(): (act: () => void) => void {
    const [origin, route] = [this.#origin, this.#route];
    return (act) => this.from(origin, () => this.routed(route, act));
  }

  perform(action: Action, done: Done, client?: string): void {
    switch (action.name) {
      case "put":
      case "get":
      case "delete":
        return this.#data(action, client, done);
      case "call": {
        const { request, ...who } = action.value;
        return this.ask({ client, ...who }, done, () => ({ request: { kind: "call", request } }));
      }
      case "fill":
        return this.#fill(action.value, done);
      case "get-all":
        return this.#getAll(action.value, done);
      case "snapshot":
        return this.observe(action.value, (views) => {
          this.snapshots.set(action.value, views);
          done();
        });
      case "flap":
        return this.#flap(action.value, done);
      default:
        if (action.name === "heal") for (const stop of this.#flaps) stop();
        return isOfLab(action) ? this.#fault(action, done) : this.#ofKind(action, done, client);
    }
  }

  ask(
    { node, client = `client-${node}`, as }: Caller,
    returned: Wanted["returned"],
    make: Wanted["make"],
  ): void {
    const [origin, route] = [this.#origin, this.#route];
    this.calls.ask({ client, node, route, as: as ?? null, origin, make, returned }, this.timers.now);
  }

  attempt(action: DataAction, client: string, attempt: DataRequest["attempt"], done: Done): void {
    this.#data(action, client, done, attempt);
  }

  observe(label: string, observed: Observed): void {
    const id = this.#nextId();
    this.#observations.set(id, observed);
    this.#options.emit({ kind: "observe", id, label });
  }

  /** Throws a RangeError for an id that is not under way. */
  done(id: number, error?: string): void {
    const done = this.#acts.get(id);
    if (done === undefined) throw new RangeError(`Act ${id} is not in progress, but was reported as done.`);
    this.#acts.delete(id);
    done(error);
  }

  /** Throws a RangeError for an id that is not under way. */
  observed(id: number, views: readonly NodeView[]): void {
    const observed = this.#observations.get(id);
    if (observed === undefined) throw new RangeError(`Observation ${id} was not asked for.`);
    this.#observations.delete(id);
    observed(views);
  }

  #ofKind(action: KindAction, done: Done, client: string | undefined): void {
    if (this.#kind === undefined) done(`This kind of node has no action "${action.name}".`);
    else this.#kind.perform(action, done, client);
  }

  #data(action: DataAction, by: string | undefined, done: Done, attempt?: DataRequest["attempt"]): void {
    const { node, key, client = by ?? `client-${node}`, as } = action.value;
    const request: Mutable<DataRequest> = { kind: "data", op: action.name, key: key as Key };
    if (action.name === "put") request.value = action.value.value;
    if (attempt !== undefined) request.attempt = attempt;
    this.ask(
      { node, client, as },
      done,
      () => this.#kind?.withOptions?.(request, action, client) ?? { request },
    );
  }

  /** Uses as many clients as are needed to have {@link fillAtOnce} requests under way. */
  #fill({ node, keys, prefix, value }: Action<"fill">["value"], done: Done): void {
    let open = keys;
    for (let index = 1; index <= keys; index++) {
      const put = { name: "put", value: { node, key: `${prefix}${index}`, value } } as const;
      this.#data(put, `fill-${(index % fillAtOnce) + 1}`, () => {
        if (--open === 0) done();
      });
    }
  }

  /** Reads one key after the other, because a client has one request under way. */
  #getAll(
    { node, keys, prefix, client = `client-${node}`, ...options }: Action<"get-all">["value"],
    done: Done,
  ): void {
    const goOn = this.continuation();
    const get = (index: number, tries: number) => {
      if (index > keys) return done();
      const value = { ...options, node, key: `${prefix}${index}`, client };
      this.#data({ name: "get", value }, client, () => {
        const isAnswered = this.calls.lastOf(client).outcome === "ok";
        goOn(() => (isAnswered || tries === getTries ? get(index + 1, 1) : get(index, tries + 1)));
      });
    };
    get(1, 1);
  }

  #fault(action: FaultAction & { readonly isFlapping?: true }, done: Done): void {
    const { timers, cluster } = this.#options;
    this.hasHadFaults ||= !["note", "pace", "capacity", "zone-latency"].includes(action.name);
    if (action.name === "capacity") this.isLimited = action.value !== "off";
    cluster.begin(action);
    const id = this.#nextId();
    // A timer may be due much later.
    const isOpenEnded = action.name === "fire" || action.name === "pass-time";
    const limit = timers.set(isOpenEnded ? Infinity : timers.now + actLimitMs, () => {
      this.#acts.set(id, () => undefined);
      done(`nothing came of "${describeAction(action)}" within ${formatDuration(actLimitMs)}`);
    });
    this.#acts.set(id, (error) => {
      limit();
      if (error === undefined) cluster.done(action);
      done(error);
    });
    this.#options.emit({ kind: "fault", id, action });
  }

  /** Blocks and unblocks a link in turn, in both directions, until it is healed. */
  #flap({ from, to, up, down }: Action<"flap">["value"], done: Done): void {
    const { timers } = this.#options;
    let takeBack: (() => void) | null = null;
    const stop = () => {
      takeBack?.();
      this.#flaps.delete(stop);
    };
    const turn = (blocked: boolean, turned: Done) => {
      takeBack = timers.set(timers.now + (blocked ? down : up), () => turn(!blocked, stopOnError));
      // Both directions change together. Otherwise a heal in between would leave one direction blocked.
      let open = 2;
      let failed: string | undefined;
      const oneDone: Done = (error) => {
        failed ??= error;
        if (--open === 0) turned(failed);
      };
      this.#fault({ name: "link", value: { from, to, blocked }, isFlapping: true }, oneDone);
      this.#fault({ name: "link", value: { from: to, to: from, blocked }, isFlapping: true }, oneDone);
    };
    /** A link of a node that is gone cannot flap any more. */
    const stopOnError: Done = (error) => {
      if (error !== undefined) stop();
    };
    this.#flaps.add(stop);
    turn(true, (error) => {
      stopOnError(error);
      done(error);
    });
  }

  #nextId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }
}
