/**
 * The results of an incident, read from the clients' answers and from the nodes' own state. No event is read here.
 *
 * A fact is a text such as "node-3 is suspected". Two runs of an incident have the same fact if they have the same result.
 */
import { liveVersions } from "../../../shared/clock/dotted.ts";
import type { DataAnswer } from "../../../shared/contract/contract.ts";
import type { Key, NodeId } from "../../../shared/ids.ts";
import { replicaOf } from "../../../shared/kinds/store/simulation/adapter.ts";
import { truthsIn } from "../improvised/replicas/simulated.ts";
import type { NodeTruth } from "../improvised/replicas/truth.ts";
import type { DrivenLab } from "../simulation/lab/driven-lab.ts";
import type { RequestParams } from "./steps.ts";

/** A request is named by the number of its step. */
export const facts = {
  failed: (step: number) => `request ${step} fails`,
  stale: (step: number) => `read ${step} is stale`,
  missed: (step: number) => `an owner misses write ${step}:`,
  lost: (key: string) => `the last write of ${key} is lost`,
  conflict: (key: string) => `${key} has siblings`,
  gained: (key: string, node: string) => `${node} gets ${key} later`,
  suspected: (node: string) => `${node} is suspected`,
  deposed: (leader: string) => `an election follows the leader ${leader}`,
  crashed: (node: string) => `${node} crashes`,
  failedLeave: (node: string) => `${node} fails to leave`,
};

export interface Asked {
  readonly step: number;
  readonly params: RequestParams;
  readonly owners: readonly NodeId[];
  /** Null for a request that failed, and absent while it waits. */
  answer?: DataAnswer | null;
}

export interface Leader {
  readonly node: NodeId;
  readonly term: number;
}

export function replicasIn({ lab }: DrivenLab) {
  return lab.world.machines
    .all()
    .flatMap(({ node, process }) => (process === null ? [] : { node, replica: replicaOf(process) }));
}

/** The running leader with the highest term. */
export function leaderIn(lab: DrivenLab): Leader | undefined {
  const leaders = replicasIn(lab).flatMap(({ node, replica }) => {
    const raft = replica.strong.groups[0]?.raft;
    return raft?.role === "leader" ? { node, term: raft.term } : [];
  });
  return leaders.toSorted((a, b) => b.term - a.term)[0];
}

function valuesAt({ keys }: NodeTruth, key: string): string[] {
  const state = keys.get(key as Key);
  return state === undefined ? [] : liveVersions(state).map(({ value }) => value!);
}

export class Truth {
  /** By step: the facts that were true at some time during it. */
  readonly steps: Set<string>[] = [];
  readonly #lab: DrivenLab;
  #open: Asked[] = [];
  /** The eventual writes that were answered in an earlier step, also those that failed. */
  readonly #writes: Asked[] = [];
  /** Those whose copies may still wait to be delivered by hand. */
  readonly #underWay: Asked[] = [];
  readonly #incarnations = new WeakMap<object, number>();
  #before: readonly NodeTruth[] = [];
  #leader: Leader | undefined;

  constructor(lab: DrivenLab) {
    this.#lab = lab;
    this.#leader = leaderIn(lab);
  }

  beginStep(): void {
    this.steps.push(new Set());
  }

  ask(asked: Asked): void {
    this.#open.push(asked);
  }

  /** Notes the states that may last only for a moment. */
  glance(): void {
    for (const { node, replica } of replicasIn(this.#lab)) {
      for (const member of replica.members())
        if (member.status === "suspect" || member.status === "dead") this.#note(facts.suspected(member.node));
      // A suspicion may be refuted between two glances. The suspect has then raised its incarnation.
      if (replica.incarnation > (this.#incarnations.get(replica) ?? Infinity))
        this.#note(facts.suspected(node));
      this.#incarnations.set(replica, replica.incarnation);
    }
    for (const { node, status, leaveFailure } of this.#lab.lab.world.machines.all()) {
      if (leaveFailure !== null) this.#note(facts.failedLeave(node));
      else if (status === "failed") this.#note(facts.crashed(node));
    }
    const leader = leaderIn(this.#lab);
    if (leader === undefined || leader.term <= (this.#leader?.term ?? 0)) return;
    if (this.#leader !== undefined) this.#note(facts.deposed(this.#leader.node));
    this.#leader = leader;
  }

  async endStep(): Promise<void> {
    const nodes = await truthsIn(this.#lab);
    this.glance();
    for (const write of this.#writes) this.#noteCopies(write, nodes);
    for (const asked of this.#open) if (asked.answer !== undefined) this.#noteAnswer(asked);
    this.#open = this.#open.filter(({ answer }) => answer === undefined);
    if (!this.#lab.state().byHand?.waiting.length)
      for (const write of this.#underWay.splice(0)) this.#noteMisses(write, nodes);
    this.#before = nodes;
  }

  /** Call it when the cluster has come to rest, so that no copy is on its way. */
  noteLosses(): void {
    for (const key of new Set(this.#writes.map(({ params }) => params.key))) {
      const value = this.#acknowledged(key);
      if (value !== undefined && !this.#before.some((node) => valuesAt(node, key).includes(value)))
        this.#note(facts.lost(key));
    }
  }

  #acknowledged(key: string): string | undefined {
    return this.#writes.findLast(({ params, answer }) => params.key === key && answer !== null)?.params.value;
  }

  #noteCopies({ params: { key, value } }: Asked, nodes: readonly NodeTruth[]): void {
    for (const truth of nodes) {
      const values = valuesAt(truth, key);
      const before = this.#before.find(({ node }) => node === truth.node);
      const hadIt = before !== undefined && valuesAt(before, key).includes(value!);
      if (values.includes(value!) && !hadIt) this.#note(facts.gained(key, truth.node));
      if (values.length > 1) this.#note(facts.conflict(key));
    }
  }

  #noteAnswer(asked: Asked): void {
    const { step, params, answer } = asked;
    if (answer === null) this.#note(facts.failed(step));
    if (params.consistency === "strong") return;
    if (params.value === undefined) {
      const expected = this.#acknowledged(params.key);
      if (answer && expected !== undefined && !answer.values.some(({ value }) => value === expected))
        this.#note(facts.stale(step));
      return;
    }
    this.#writes.push(asked);
    this.#underWay.push(asked);
  }

  #noteMisses({ step, owners, params: { key, value } }: Asked, nodes: readonly NodeTruth[]): void {
    for (const truth of nodes)
      if (owners.includes(truth.node) && !valuesAt(truth, key).includes(value!))
        this.#note(`${facts.missed(step)} ${truth.node}`);
  }

  #note(fact: string): void {
    this.steps.at(-1)!.add(fact);
  }
}
