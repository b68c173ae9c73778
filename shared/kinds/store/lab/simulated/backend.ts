/** The store's options and operator's requests in a simulated cluster, checked and answered as by its HTTP API. */
import { formatDot, liveVersions } from "../../../../clock/dotted.ts";
import type { CommandResults, DataAnswer } from "../../../../contract/contract.ts";
import { badInput, LabError } from "../../../../contract/errors.ts";
import { withoutAbsent } from "../../../../fields.ts";
import type { Key } from "../../../../ids.ts";
import { refusalOf, shownBeside } from "../../../../lab/answers.ts";
import type { DataRequest as NodeRequest } from "../../replica/types.ts";
import type { Replica } from "../../replica/replica.ts";
import { keyProblem, valueProblem } from "../../../../node/key-problems.ts";
import { optionsProblem } from "../../replication/request-problems.ts";
import { valuesShown } from "../../replication/shown.ts";
import { isStrongKey } from "../../replication/strong-settings.ts";
import type { OperationResult, Session } from "../../replication/types.ts";
import { nodeOfMember } from "../../strong/charter.ts";
import { whyNotRemovable } from "../../tables/local-rows.ts";
import type { SimulatedParts } from "../../../../simulation/lab/faults.ts";
import type { SimulatedKind, WorldSettings } from "../../../../simulation/lab/kind.ts";
import { problemOfSettings, replicationDefaults } from "../../replication/settings.ts";
import { SimulatedBackend } from "../../../../simulation/lab/backend.ts";
import type { DataRequest, LabKind, LabNode } from "../../../../lab/types.ts";
import type { StoreSettings } from "../settings.ts";
import type { GroupStatus, RaftOrder, StoreOperator } from "../types.ts";
import { replicaOf } from "../../simulation/adapter.ts";
import { answerMsFor } from "../../../../lab/pacer.ts";

export const simulatedStore: SimulatedKind<StoreSettings> = {
  owns: ({ kind = "store" }) => kind === "store",
  world: storeWorld,
  backend: (...parts) => new SimulatedStoreBackend(...parts),
};

function storeWorld(world: WorldSettings, settings: StoreSettings): WorldSettings {
  const { preset, quorum, virtualNodes, replication, zones, zoneAware, zoneLatencyMs } = settings;
  const custom = Object.values(replication.conflicts ?? {}).find((each) => each.startsWith("custom:"));
  if (custom !== undefined)
    throw new LabError("refused", `A simulated cluster cannot run ${custom}: choose a built-in strategy.`);
  const problem = problemOfSettings(
    { ...replicationDefaults, ...withoutAbsent(replication) },
    world.requestTimeout,
  );
  if (problem !== null) throw badInput(problem);
  return {
    ...world,
    preset,
    ...quorum,
    virtualNodes,
    ...withoutAbsent({ zones, zoneAware, zoneLatency: zoneLatencyMs }),
    ...(Object.keys(replication).length > 0 && { replication }),
  };
}

class SimulatedStoreBackend extends SimulatedBackend implements StoreOperator {
  readonly #sessions: ClientSessions;
  readonly #isStrong: (key: Key) => boolean;
  #comparisons = 0;

  constructor(kind: LabKind, parts: SimulatedParts, cluster: string, { replication }: StoreSettings) {
    super(kind, parts);
    this.#sessions = new ClientSessions(cluster);
    this.#isStrong = (key) => isStrongKey(replication.consistency ?? "eventual", key);
  }

  override async data(node: string, asked: DataRequest): Promise<DataAnswer> {
    const request = { kind: "data", ...this.#requestOf(asked) };
    const { result, ms } = await this.ask<OperationResult>(
      node,
      request,
      request.op === "get",
      asked.attempt?.timeoutMs ?? answerMsFor(asked.consistency),
    );
    const { key, state, coordinator, replicas, successful, failed, session, repeated, raft } = result;
    const values = liveVersions(state).map(({ value, dot }) => ({ value: value!, dot: formatDot(dot) }));
    return {
      key,
      values,
      ...shownBeside(values, valuesShown(result)),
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
    const { supervisor } = this.parts;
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
    const command = { kind: "compare", exchange, peer: supervisor.get(other).id };
    host.command(command);
    return { exchange };
  }

  isReady(nodes: readonly LabNode[]): boolean {
    return nodes.every(({ id }) => {
      const replica = this.#replicaOf(id);
      const alive = new Set<string>(
        replica?.members().flatMap(({ node, status }) => (status === "alive" ? node : [])),
      );
      return replica?.isSettled === true && nodes.every((other) => other.id === id || alive.has(other.id));
    });
  }

  async view(node: string): Promise<object> {
    const replica = this.#replicaOf(node);
    if (replica === undefined) throw new LabError("unreachable", `${node} is not running.`);
    return replica.view();
  }

  async keysByRange(node: string): Promise<ReadonlyMap<string, number>> {
    const forest = this.#replicaOf(node)?.merkle?.forest;
    return new Map(forest?.ranges.map((range) => [range, forest.tree(range)!.count]));
  }

  async keysInLeaf(node: string, range: string, prefix: string): Promise<readonly string[] | null> {
    const tree = this.#replicaOf(node)?.merkle?.forest.tree(range);
    if (tree === undefined) return [];
    return tree.isLeaf(prefix) ? tree.keysUnder(prefix).map(([key]) => key) : null;
  }

  nextTurn(): Promise<void> {
    return this.parts.waits.sleep(10);
  }

  async raftGroups(node: string): Promise<readonly GroupStatus[]> {
    return (this.#replicaOf(node)?.strong.groups ?? []).map(({ raft: { role, term, log } }) => {
      const { voters, isPinned } = log.configuration;
      return { role, term, voters: voters.map(nodeOfMember), isPinned };
    });
  }

  async whyNotRemovable(node: string): Promise<string | null> {
    return whyNotRemovable(node, this.#replicaOf(node)?.localModules ?? []);
  }

  async steer(node: string, order: RaftOrder): Promise<void> {
    const request = { kind: "strong", asked: order };
    await this.ask(node, request, false);
  }

  #replicaOf(node: string): Replica | undefined {
    const { process } = this.parts.supervisor.get(node).machine;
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
      throw badInput("This context is of another cluster: read the key and send back the context you get.");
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
}

/** A client sends back the session of its newest answer, so old ones are not needed. */
const sessionsMax = 200;

/**
 * The causal sessions of a simulated cluster's clients. A real node seals a session into a text that the client
 * carries. Here the session never leaves the page, so the client gets a name for it.
 */
class ClientSessions {
  readonly #cluster: string;
  readonly #kept = new Map<string, Session>();
  #count = 0;

  constructor(cluster: string) {
    this.#cluster = cluster;
  }

  nameOf(session: Session): string {
    const name = `${this.#cluster}.${(this.#count += 1)}`;
    this.#kept.set(name, session);
    if (this.#kept.size > sessionsMax) this.#kept.delete(this.#kept.keys().next().value!);
    return name;
  }

  /** Throws LabError. */
  named(name: string): Session {
    const session = this.#kept.get(name);
    if (session !== undefined) return session;
    throw badInput("This session is too old, or of another cluster: begin a new one.");
  }
}
