/** What the lab asks its simulated nodes. Requests are checked and answered as by the HTTP API of a real node. */
import { formatDot, liveVersions } from "../../../clock/dotted.ts";
import type { CommandResults, DataAnswer } from "../../../contract/contract.ts";
import { LabError } from "../../../contract/errors.ts";
import { withoutAbsent } from "../../../fields.ts";
import type { Key } from "../../../ids.ts";
import { refusalOf, shownBeside } from "../../answers.ts";
import type { DataRequest, GroupStatus, NodeClient, RaftOrder } from "../../types.ts";
import type { DataRequest as NodeRequest } from "../../../store/replica/types.ts";
import type { Replica } from "../../../store/replica/replica.ts";
import { keyProblem, valueProblem } from "../../../node/key-problems.ts";
import { optionsProblem } from "../../../store/replication/request-problems.ts";
import { valuesShown } from "../../../store/replication/shown.ts";
import { isStrongKey } from "../../../store/replication/strong-settings.ts";
import type { OperationOutcome } from "../../../store/replication/types.ts";
import type { CallOutcome } from "../../../store/tables/runtime.ts";
import type { Caller, SimulatedHost } from "../../../simulation/host.ts";
import { nodeOfMember } from "../../../store/strong/charter.ts";
import { ClientSessions } from "./client-sessions.ts";
import type { SimulatedParts } from "../../simulated/faults.ts";
import type { SimulatedSettings } from "../../simulated/kinds.ts";
import { replicaOf } from "../../../simulation/store/adapter.ts";

/** Longer than a strong request in slow motion may take, so that its own answer arrives. */
const answerUs = 10_000_000;

export class SimulatedNodeClient implements NodeClient {
  readonly #parts: SimulatedParts;
  readonly #sessions: ClientSessions;
  readonly #isStrong: (key: Key) => boolean;
  #comparisons = 0;

  constructor(parts: SimulatedParts, { name, world }: SimulatedSettings) {
    this.#parts = parts;
    this.#sessions = new ClientSessions(name);
    this.#isStrong = (key) => isStrongKey(world.replication?.consistency ?? "eventual", key);
  }

  async data(node: string, asked: DataRequest): Promise<DataAnswer> {
    const request = this.#requestOf(asked);
    const { outcome, ms } = await this.#ask<OperationOutcome>(node, request.op === "get", (host, caller) =>
      host.request({ kind: "data", ...request }, caller),
    );
    if (!outcome.ok) throw refusalOf(outcome.error);
    const { key, state, coordinator, replicas, successful, failed, session, repeated, raft } = outcome.result;
    const values = liveVersions(state).map(({ value, dot }) => ({ value: value!, dot: formatDot(dot) }));
    return {
      key,
      values,
      ...shownBeside(values, valuesShown(outcome.result)),
      context: state.context,
      coordinator,
      replicas,
      successful,
      failed,
      ...withoutAbsent({ session: session && this.#sessions.nameOf(session), repeated, raft }),
      latencyMs: ms,
    };
  }

  async compare(id: string, other: string): Promise<CommandResults["merkle.compare"]> {
    const { supervisor } = this.#parts;
    const { status, machine } = supervisor.get(id);
    if (status !== "running") throw new LabError("wrong_state", `${id} is ${status}: choose another node.`);
    const host = machine.process!;
    const others = replicaOf(host)
      .members()
      .filter(({ node, status }) => node !== id && status !== "left");
    if (!others.some(({ node }) => node === other))
      throw new LabError("refused", `${id} does not know ${other} as a member of the cluster.`);
    if (!others.some(({ status }) => status === "alive"))
      throw new LabError("refused", `${id} sees no other node alive to compare with.`);
    const exchange = `compare-${(this.#comparisons += 1)}`;
    host.command({ kind: "compare", exchange, peer: supervisor.get(other).id });
    return { exchange };
  }

  async keysByRange(node: string): Promise<ReadonlyMap<string, number>> {
    const forest = this.#replicaOf(node)?.merkle?.forest;
    return new Map(forest?.ranges.map((range) => [range, forest.tree(range)!.count]));
  }

  async raftGroups(node: string): Promise<readonly GroupStatus[]> {
    return (this.#replicaOf(node)?.strong.groups ?? []).map(({ raft: { role, term, log } }) => {
      const { voters, isPinned } = log.configuration;
      return { role, term, voters: voters.map(nodeOfMember), isPinned };
    });
  }

  async steer(node: string, order: RaftOrder): Promise<void> {
    const { outcome } = await this.#ask<CallOutcome>(node, false, (host, caller) =>
      host.request({ kind: "strong", asked: order }, caller),
    );
    if (!outcome.ok) throw refusalOf(outcome.error);
  }

  #replicaOf(node: string): Replica | undefined {
    const { process } = this.#parts.supervisor.get(node).machine;
    return process === null ? undefined : replicaOf(process);
  }

  /** Throws LabError. */
  #requestOf({
    op,
    key,
    context,
    n,
    r,
    w,
    session: name,
    if: expected,
    isLoad,
    ...given
  }: DataRequest): NodeRequest {
    if (typeof context === "string")
      throw new LabError(
        "bad_input",
        "This context is of another cluster: read the key and send back the context you get.",
      );
    const consistency = given.consistency ?? (name === undefined ? undefined : "causal");
    const session =
      name === undefined ? (consistency === "causal" ? {} : undefined) : this.#sessions.named(name);
    const quorum = (n ?? r ?? w) === undefined ? undefined : withoutAbsent({ n, r, w });
    const options = {
      ...given,
      context,
      expected,
      consistency,
      session,
      quorum,
      isLoad: isLoad || undefined,
    };
    const request = { op, key: key as Key, ...withoutAbsent(options) };
    const problem =
      keyProblem(key) ?? valueProblem(given.value ?? "") ?? optionsProblem(request, this.#isStrong);
    if (problem !== null) throw refusalOf(problem);
    return request;
  }

  /** `isHarmless`: the request changes nothing, whether it is answered or not. */
  #ask<Outcome>(
    node: string,
    isHarmless: boolean,
    send: (host: SimulatedHost, caller: Caller<Outcome>) => void,
  ): Promise<{ readonly outcome: Outcome; readonly ms: number }> {
    const { world, supervisor, waits } = this.#parts;
    const begunUs = world.time.us;
    return waits.until((resolve, reject) =>
      world.clients.visit<Outcome>(supervisor.get(node).id, {
        send,
        timeoutUs: answerUs,
        answered: (outcome) => resolve({ outcome, ms: (world.time.us - begunUs) / 1_000 }),
        failed: (code, message, definite) => reject(new LabError(code, message, definite || isHarmless)),
      }),
    );
  }
}
