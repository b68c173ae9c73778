/**
 * Carries out the store's actions, and adds its options to puts, gets and deletes.
 *
 * A client keeps its session from one causal request to the next, on any node. A retry with the same token is exactly
 * the same request, with the session of the first attempt. If the client has made other requests since, it keeps the
 * newer session.
 */
import { emptyClock } from "../../../clock/vector-clock.ts";
import { withoutAbsent } from "../../../fields.ts";
import type { NodeId } from "../../../ids.ts";
import type { Mutable } from "../../../mutable.ts";
import type { Done, KindActs, Performer } from "../../../scenario/run/kind-watch.ts";
import type { Act } from "../broadcast/types.ts";
import type { CallAnswer, DataRequest } from "../../../scenario/run.types.ts";
import type { Made, Wanted } from "../../../scenario/run/calls.ts";
import { hitLeader, type LeaderFaultName } from "../../../scenario/run/leader-faults.ts";
import { recordedName } from "../../../scenario/saved.ts";
import type { Action, DataAction, Scenario } from "../../../scenario/schema.ts";
import type { RaftGroups } from "./raft-groups.ts";
import type { ClientSession, Steering, StoreOptions } from "./requests.ts";
import { isStrong } from "./strong.ts";
import { listsAppended, listsRead } from "./transactions.ts";
import type { storeActions } from "./schema/actions.ts";

type Options = Partial<Action<"delete">["value"]>;

export class StoreActs implements KindActs {
  readonly #acts: Performer;
  readonly #cluster: Scenario["cluster"];
  readonly #groups: RaftGroups;
  /** The session of each client. */
  readonly #sessions = new Map<string, ClientSession>();
  /** By client, key and token: the session of the first attempt, if it had one. */
  readonly #firstSessions = new Map<string, ClientSession | undefined>();

  constructor(acts: Performer, cluster: Scenario["cluster"], groups: RaftGroups) {
    [this.#acts, this.#cluster, this.#groups] = [acts, cluster, groups];
  }

  perform(action: Action<keyof typeof storeActions>, done: Done, client: string | undefined): void {
    const acts = this.#acts;
    switch (action.name) {
      case "mint":
        return acts.ask({ client, ...action.value }, done, () => ({
          request: { kind: "act", act: { kind: "mint" } },
        }));
      case "local":
      case "tell":
      case "broadcast": {
        const { node, ...others } = action.value;
        const act = { kind: action.name, ...others } as Act;
        return acts.ask({ node, client }, done, () => ({ request: { kind: "act", act } }));
      }
      case "transaction": {
        const { node, client: own = client, as, token, ...body } = action.value;
        const request = { kind: "transaction", body, ...(token !== undefined && { token }) } as const;
        return acts.ask({ node, client: own, as }, done, () => ({ request }));
      }
      case "reduce":
      case "query": {
        const { node, client: own = client, as, name: path, args = {}, ...options } = action.value;
        const [module, name] = path.split(".") as [string, string];
        const request = { kind: action.name, module, name, args, ...options };
        return acts.ask({ node, client: own, as }, done, () => ({ request }));
      }
      case "append":
        return this.#append({ client, ...action.value }, done);
      case "kill-leader":
      case "pause-leader":
      case "isolate-leader":
        return this.#hitLeader(action, done);
      default: {
        const { node, order } = steeringOf(action);
        const who = { client: `operator-${node}`, ...action.value, node };
        return acts.ask(who, done, () => ({ request: { kind: "steer", order } }));
      }
    }
  }

  withOptions(request: Mutable<DataRequest>, { value }: DataAction, client: string): Made | string {
    const { consistency, token, orBlind, if: condition }: Options = value;
    // Nodes refuse these options for strong keys. Without them, the same steps can be played under every consistency.
    const { context, n, r, w, sloppy }: Options = isStrong(value, this.#cluster) ? {} : value;
    const found = this.#fromEarlierAnswers(condition, context, orBlind);
    if (typeof found === "string") return found;
    const session = consistency === "causal" ? this.#sessionOf(client, request.key, token) : undefined;
    if (found.expected !== undefined) request.expected = found.expected;
    if (found.context !== undefined) request.context = found.context;
    request.quorum = (n ?? r ?? w) ? withoutAbsent({ n, r, w }) : {};
    const name = this.#acts.namesClients ? recordedName(value.client) : undefined;
    if (name !== undefined) request.client = name;
    if (sloppy !== undefined) request.sloppy = sloppy;
    if (consistency !== undefined) request.consistency = consistency;
    if (token !== undefined) request.token = token;
    if (session !== undefined) request.session = session;
    const answered = (answer: CallAnswer) => {
      const isNewest = session === this.#sessions.get(client);
      if (answer.ok && answer.session !== undefined && isNewest) this.#sessions.set(client, answer.session);
    };
    return { request, basis: found.basis, answered };
  }

  /** The condition or the context of a request. Returns a clause when the answer that it names is missing. */
  #fromEarlierAnswers(
    condition: Options["if"],
    context: string | undefined,
    orBlind = false,
  ): (StoreOptions & Pick<Made, "basis">) | string {
    const { calls } = this.#acts;
    if (condition !== undefined) {
      if (!("read" in condition)) return { expected: condition };
      const answer = calls.answered(condition.read)?.answer;
      if (answer?.ok !== true)
        return `there is no answer named "${condition.read}" whose value it could expect`;
      return { expected: { value: answer.values[0] ?? null } };
    }
    if (context === undefined) return {};
    if (context === "blind") return { context: emptyClock };
    const basis = calls.answered(context);
    if (basis?.answer?.ok !== true || basis.answer.context === undefined)
      return orBlind
        ? { context: emptyClock }
        : `there is no answer named "${context}" whose context it could use`;
    return { context: basis.answer.context, basis: basis.call.id };
  }

  #sessionOf(client: string, key: string, token: string | undefined): ClientSession | undefined {
    if (token === undefined) return this.#sessions.get(client);
    const name = JSON.stringify([client, key, token]);
    if (!this.#firstSessions.has(name)) this.#firstSessions.set(name, this.#sessions.get(client));
    return this.#firstSessions.get(name);
  }

  #append({ keys, value, as, ...who }: Action<"append">["value"], done: Done): void {
    if (value === undefined)
      return this.#acts.ask({ ...who, as }, done, () => ({ request: listsRead(keys) }));
    const goOn = this.#acts.continuation();
    const write: Wanted["returned"] = (_, answer) => {
      if (answer?.ok !== true) return done();
      const request = listsAppended(answer.transaction!, value);
      goOn(() => this.#acts.ask({ ...who, as }, done, () => ({ request })));
    };
    this.#acts.ask(who, write, () => ({ request: listsRead(keys) }));
  }

  #hitLeader(action: Action<LeaderFaultName>, done: Done): void {
    const { group } = action.value;
    const leader = this.#groups.leaderOf(group);
    if (leader === undefined) done(`Raft group ${group ?? 0} has no leader now.`);
    else hitLeader(this.#acts, action, leader.node, done);
  }
}

export function steeringOf({ name: kind, value }: Action<Steering["kind"]>): {
  node: NodeId;
  order: Steering;
} {
  if (kind === "recover" || kind === "cluster-snapshot") return { node: value.node, order: { kind } };
  const { group = 0 } = value;
  if (kind === "transfer") return { node: value.node ?? value.to, order: { kind, group, to: value.to } };
  return {
    node: value.node,
    order: kind === "voters" ? { kind, group, nodes: value.nodes } : { kind, group },
  };
}
