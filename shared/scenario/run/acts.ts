/**
 * Carries out actions: requests of clients go to their client, all others to the world. It waits for the end of each.
 */
import type { Act } from "../../store/broadcast/types.ts";
import { emptyClock, type VectorClock } from "../../clock/vector-clock.ts";
import type { Key, NodeId } from "../../ids.ts";
import type { Expected } from "../../store/replication/types.ts";
import type { ClientCall, FaultAction, NodeView, RunOutput } from "../run.types.ts";
import { isStrong } from "../store/strong.ts";
import type { Action, Scenario } from "../schema.ts";
import type { LeaderFaultName } from "../store/schema/actions.ts";
import { listsAppended, listsRead } from "../store/transactions.ts";
import { describeAction, formatDuration } from "../describe.ts";
import { Calls, type Wanted } from "./calls.ts";
import type { ClusterWatch } from "./cluster.ts";
import { leaderFaults, steeringOf } from "../store/acts.ts";
import { Timers } from "./timers.ts";

/** If a world has not carried out an action after this time, it never will. */
const actLimitMs = 60_000;

const fillAtOnce = 64;
const getTries = 3;

type Done = (error?: string) => void;
type Observed = (views: readonly NodeView[]) => void;
type Flap = Extract<Action, { readonly name: "flap" }>["value"];
type Fill = Extract<Action, { readonly name: "fill" }>["value"];
type GetAll = Extract<Action, { readonly name: "get-all" }>["value"];
type Append = Extract<Action, { readonly name: "append" }>["value"];
type DataAction = Extract<Action, { readonly name: "put" | "get" | "delete" }>;

export interface ActsOptions {
  readonly scenario: Scenario;
  readonly cluster: ClusterWatch;
  readonly timers: Timers;
  emit(output: RunOutput): void;
}

export class Acts {
  readonly calls: Calls;
  readonly snapshots = new Map<string, readonly NodeView[]>();
  readonly #options: ActsOptions;
  readonly #acts = new Map<number, Done>();
  readonly #observations = new Map<number, Observed>();
  /** The functions that stop the flapping links. */
  readonly #flaps = new Set<() => void>();
  #lastId = 0;

  constructor(options: ActsOptions) {
    this.#options = options;
    this.calls = new Calls((call) => options.emit({ kind: "call", call }));
  }

  /**
   * Calls `done` once: without an argument when the action was answered or carried out, otherwise with one sentence. A
   * refused request counts as answered.
   */
  perform(action: Action, done: Done, client?: string): void {
    switch (action.name) {
      case "put":
      case "get":
      case "delete":
        return this.#data(action, client, done);
      case "call": {
        const { request, ...who } = action.value;
        return this.#ask({ client, ...who }, done, () => ({ request: { kind: "call", request } }));
      }
      case "fill":
        return this.#fill(action.value, done);
      case "get-all":
        return this.#getAll(action.value, done);
      case "mint": {
        const { node, client: own, as } = action.value;
        const request = { kind: "act", act: { kind: "mint" } } as const;
        return this.#ask({ node, client: own ?? client, as }, done, () => ({ request }));
      }
      case "local":
      case "tell":
      case "broadcast": {
        const { node, ...others } = action.value;
        const act = { kind: action.name, ...others } as Act;
        return this.#ask({ node, client }, done, () => ({ request: { kind: "act", act } }));
      }
      case "transaction": {
        const { node, client: own = client, as, token, ...body } = action.value;
        const request = { kind: "transaction", body, ...(token !== undefined && { token }) } as const;
        return this.#ask({ node, client: own, as }, done, () => ({ request }));
      }
      case "append":
        return this.#append({ client, ...action.value }, done);
      case "transfer":
      case "voters":
      case "campaign":
      case "cluster-snapshot":
      case "recover": {
        const { node, order } = steeringOf(action);
        const who = { client: `operator-${node}`, ...action.value, node };
        return this.#ask(who, done, () => ({ request: { kind: "steer", order } }));
      }
      case "kill-leader":
      case "pause-leader":
      case "isolate-leader":
        return this.#hitLeader(action, done);
      case "snapshot":
        return this.observe(action.value, (views) => {
          this.snapshots.set(action.value, views);
          done();
        });
      case "flap":
        return this.#flap(action.value, done);
      case "heal":
        for (const stop of this.#flaps) stop();
        return this.#fault(action, done);
      default:
        return this.#fault(action, done);
    }
  }

  observe(label: string, observed: Observed): void {
    const id = this.#nextId();
    this.#observations.set(id, observed);
    this.#options.emit({ kind: "observe", id, label });
  }

  /** Throws a RangeError for an id that is not under way. */
  done(id: number, error?: string): void {
    const done = this.#acts.get(id);
    if (done === undefined) throw new RangeError(`Act ${id} is not under way, and was said to be done.`);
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

  #data({ name, value }: DataAction, by: string | undefined, done: Done): void {
    const { node, key, client = by, as, consistency } = value;
    // Nodes refuse these options for strong keys. Without them, the same steps can be played under every consistency.
    const { context, n, r, w, sloppy }: Partial<typeof value> = isStrong(
      value,
      this.#options.scenario.cluster,
    )
      ? {}
      : value;
    const quorum = { ...(n && { n }), ...(r && { r }), ...(w && { w }) };
    const requestWith = (read: VectorClock | undefined, expected?: Expected): ClientCall["request"] => ({
      kind: "data",
      op: name,
      key: key as Key,
      ...("value" in value && { value: value.value }),
      ...(read && { context: read }),
      ...(expected && { expected }),
      quorum,
      ...(sloppy !== undefined && { sloppy }),
      ...(consistency !== undefined && { consistency }),
      ...("token" in value && value.token !== undefined && { token: value.token }),
    });
    this.#ask({ node, client, as }, done, () => {
      if (name !== "get" && value.if !== undefined) {
        if (!("read" in value.if)) return { request: requestWith(undefined, value.if) };
        const answer = this.calls.answered(value.if.read)?.answer;
        if (answer?.ok !== true)
          return `there is no answer named "${value.if.read}" whose value it could expect`;
        return { request: requestWith(undefined, { value: answer.values[0] ?? null }) };
      }
      if (context === undefined) return { request: requestWith(undefined) };
      if (context === "blind") return { request: requestWith(emptyClock) };
      const basis = this.calls.answered(context);
      if (basis?.answer?.ok !== true || basis.answer.context === undefined)
        return `there is no answer named "${context}" whose context it could use`;
      return { request: requestWith(basis.answer.context), basis: basis.call.id };
    });
  }

  #append({ keys, value, as, ...who }: Append, done: Done): void {
    const write: Wanted["returned"] = (_, answer) => {
      if (answer?.ok !== true) return done();
      this.#ask({ ...who, as }, done, () => ({ request: listsAppended(answer.transaction!, value) }));
    };
    this.#ask(who, write, () => ({ request: listsRead(keys) }));
  }

  #hitLeader({ name, value }: Extract<Action, { readonly name: LeaderFaultName }>, done: Done): void {
    const { timers, cluster } = this.#options;
    const leader = cluster.groups.leaderOf(value.group);
    if (leader === undefined) return done(`Raft group ${value.group ?? 0} has no leader now.`);
    const [begin, end] = leaderFaults[name](leader.node);
    this.perform(begin, (error) => {
      if (error !== undefined || value.for === undefined) done(error);
      else timers.set(timers.now + value.for, () => this.perform(end, done));
    });
  }

  /** Uses as many clients as are needed to have {@link fillAtOnce} requests under way. */
  #fill({ node, keys, prefix, value }: Fill, done: Done): void {
    let open = keys;
    for (let index = 1; index <= keys; index++) {
      const key = `${prefix}${index}` as Key;
      const client = `fill-${(index % fillAtOnce) + 1}`;
      this.calls.ask(
        {
          client,
          node,
          as: null,
          make: () => ({ request: { kind: "data", op: "put", key, value, quorum: {} } }),
          returned: () => {
            open -= 1;
            if (open === 0) done();
          },
        },
        this.#options.timers.now,
      );
    }
  }

  /** Reads one key after the other, because a client has one request under way. */
  #getAll({ node, keys, prefix, client = `client-${node}`, ...asked }: GetAll, done: Done): void {
    const get = (index: number, tries: number) => {
      if (index > keys) return done();
      const value = { ...asked, node, key: `${prefix}${index}`, client };
      this.#data({ name: "get", value }, client, () => {
        const isAnswered =
          this.calls.records.findLast(({ call }) => call.client === client)?.outcome === "ok";
        if (isAnswered || tries === getTries) get(index + 1, 1);
        else get(index, tries + 1);
      });
    };
    get(1, 1);
  }

  #ask(
    who: {
      readonly node: NodeId;
      readonly client?: string | undefined;
      readonly as?: string | undefined;
    },
    done: Wanted["returned"],
    make: Wanted["make"],
  ): void {
    const { node, client = `client-${node}`, as = null } = who;
    this.calls.ask({ client, node, as, make, returned: done }, this.#options.timers.now);
  }

  #fault(action: FaultAction, done: Done): void {
    const { timers, cluster } = this.#options;
    cluster.begin(action);
    const id = this.#nextId();
    const limit = timers.set(timers.now + actLimitMs, () => {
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
  #flap({ from, to, up, down }: Flap, done: Done): void {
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
      this.#fault({ name: "link", value: { from, to, blocked } }, oneDone);
      this.#fault({ name: "link", value: { from: to, to: from, blocked } }, oneDone);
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
