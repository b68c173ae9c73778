/**
 * One `recover` of an operator: asks the nodes in reach what they have, and then follows ./recovery-plan.
 *
 * What a node has heard by itself is not enough. It may have just started beside a healthy majority, or be a deposed
 * leader whose long log lacks acknowledged writes.
 *
 * Guarantee: no acknowledged write of a group is lost while a majority of its voters have their disks and answer.
 */
import { membersOf } from "../raft/quorum.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import { type Charter, nodeOfMember } from "./charter.ts";
import { failure, type Outcome } from "./operations.ts";
import { type Answer, planRecovery } from "./recovery-plan.ts";
import type { Hello, RecoveryRequest, StrongEffects } from "./types.ts";

export interface RecoveryOptions extends RecoveryRequest {
  readonly fx: StrongEffects;
  /** How long nodes have to answer. */
  readonly patience: TimeMs;
  /** What this node would answer now. */
  readonly own: () => Pick<Hello, "charter" | "hasData" | "copies" | "nodes">;
  readonly ask: (node: NodeId, poll: string) => void;
  readonly found: (next: Omit<Charter, "id">) => void;
}

/** Rounds are counted, not time, so that a node that was paused does not take the others for silent. */
const rounds = 10;

export class Recovery {
  /** When `tick` is due; Infinity when the operator has the answer. */
  deadline: TimeMs;
  readonly #options: RecoveryOptions;
  readonly #charter: Charter;
  readonly #answers = new Map<NodeId, Hello>();
  #round = 0;

  constructor(charter: Charter, options: RecoveryOptions) {
    this.#charter = charter;
    this.#options = options;
    this.deadline = options.fx.now;
  }

  receiveHello(from: NodeId, hello: Hello): void {
    if (hello.answers !== this.#poll) return;
    this.#answers.set(from, hello);
    if (this.#silent.length === 0) this.deadline = this.#options.fx.now;
  }

  tick(): void {
    const { fx, patience, ask } = this.#options;
    if (fx.now < this.deadline) return;
    const silent = this.#silent;
    if (silent.length === 0 || this.#round === rounds) {
      this.deadline = Infinity;
      return this.#options.done(this.#decide(silent));
    }
    this.#round += 1;
    this.deadline = fx.now + patience / rounds;
    // Those that have answered are asked again, because they may have found or lost a leader since.
    for (const node of [...silent, ...this.#answers.keys()]) ask(node, this.#poll);
  }

  #decide(silent: readonly NodeId[]): Outcome {
    const { fx, own, found, isDryRun } = this.#options;
    const charter = this.#charter;
    const answers: Answer[] = [[fx.node, own()] as const, ...this.#answers].map(([node, said]) => ({
      node,
      ...said,
    }));
    if (answers[0]!.charter?.id !== charter.id) {
      const message = `${fx.node} has learned of another recovery meanwhile. Nothing was changed by this one: see GET /api/v1/raft.`;
      return failure("refused", message);
    }
    const { next, text } = planRecovery({ charter, answers, silent, wall: fx.wall });
    if (next === null) return failure("refused", `${text} Nothing was changed.`);
    if (!isDryRun) found(next);
    return { ok: true, result: text, changed: 0, index: 0 };
  }

  get #poll(): string {
    return `recover ${this.#options.fx.life} ${this.#options.id}`;
  }

  /** The nodes without an answer, among all that some answer names: this node's own ring may be out of date. */
  get #silent(): NodeId[] {
    const { fx, own } = this.#options;
    const named = [own(), ...this.#answers.values()].flatMap(({ nodes, copies = [] }) => [
      ...nodes,
      ...copies.flatMap(({ configuration }) => membersOf(configuration).map(nodeOfMember)),
    ]);
    return [...new Set(named)].filter((node) => node !== fx.node && !this.#answers.has(node)).sort();
  }
}
