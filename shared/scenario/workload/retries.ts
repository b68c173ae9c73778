/** Which writes the ending of a run tries again, and when a node has been asked often enough. */
import { unluckyMax } from "../../checks/evidence/final-reads.ts";
import { hasSucceeded } from "../../checks/evidence/touches.ts";
import type { History, Operation, Outcome } from "../../checks/types.ts";
import type { NodeId } from "../../ids.ts";
import type { Client } from "./client.ts";

export interface RetrySetting {
  readonly servers: Client["servers"];
  /** False while a node stays down. The others may then rightly refuse all writes. */
  readonly isWhole: boolean;
  readonly hasHadFaults: boolean;
  /** False when only steps have made requests. */
  readonly hasLoad: boolean;
  /** The programs that were started again. What they have forgotten may show only in their next write. */
  readonly restarted: readonly NodeId[];
}

/** An instance that still fails most writes rarely answers so many in a row, so its failures get into the history. */
const instanceAnswersMin = 3;
/** A restarted program may be a follower, which is right to refuse every write. */
const restartedTriesMax = 3;

/** Whether another try may tell more. `attempts`: all of one kind of write. */
export function needsRetry(
  attempts: History,
  { servers, isWhole, hasHadFaults, hasLoad, restarted }: RetrySetting,
): boolean {
  if (!attempts.some(hasSucceeded)) return attempts.length < unluckyMax || hasHadFaults;
  if (!isWhole) return false;
  if (!hasSucceeded(attempts.at(-1)!) || restarted.length > 0) return true;
  if (servers === undefined || !hasLoad) return false;
  const lastAtEach = [...new Map(attempts.map(({ node, outcome }) => [node, outcome])).values()];
  if (servers === "replicas") return lastAtEach.includes("unknown");
  if (hasHadFaults || attempts.some(({ outcome }) => outcome === "unknown")) return true;
  return lastAtEach.includes("fail");
}

/** The retries of one kind of write. The nodes take turns. */
export class Retries {
  /** The attempt that they repeat. */
  readonly like: Operation;
  /** The node whose turn is next comes first. */
  readonly #outcomes: Map<NodeId, Outcome[]>;
  /** The answers in a row that each node must give. With 0, one success at any node is enough. */
  readonly #answersMin: number;
  /** The nodes from which a refusal is not enough. */
  readonly #writers: ReadonlySet<string | undefined>;
  readonly #restarted: readonly NodeId[];

  constructor(
    attempts: History,
    nodes: readonly NodeId[],
    { servers, isWhole, hasLoad, restarted }: RetrySetting,
  ) {
    const isAtEach = servers !== undefined && isWhole;
    const areInstances = isAtEach && servers === "instances";
    this.#restarted = restarted;
    this.like = attempts.at(-1)!;
    this.#outcomes = new Map(nodes.map((node) => [node, []]));
    this.#answersMin = areInstances && hasLoad ? instanceAnswersMin : Number(isAtEach);
    this.#writers = new Set(areInstances ? attempts.filter(hasSucceeded).map(({ node }) => node) : []);
  }

  get hasWritten(): boolean {
    return [...this.#outcomes.values()].flat().includes("ok");
  }

  add(node: NodeId, outcome: Outcome): void {
    const outcomes = [...this.#outcomes.get(node)!, outcome];
    this.#outcomes.delete(node);
    this.#outcomes.set(node, outcomes);
  }

  /** Undefined when it is over. An earlier kind may have used up the time, so the first tries are made even then. */
  next(isTimeUp: boolean): NodeId | undefined {
    const all = [...this.#outcomes];
    const hasBegun = all.some(([, outcomes]) => outcomes.length > 0);
    const isOpen = ([node, outcomes]: [NodeId, Outcome[]]): boolean => {
      if (!hasBegun || outcomes.length < this.#answersMin) return true;
      if (isTimeUp) return false;
      if (this.#restarted.includes(node) && !outcomes.includes("ok") && outcomes.length < restartedTriesMax)
        return true;
      if (!this.hasWritten || (this.#writers.has(node) && !outcomes.includes("ok"))) return true;
      return outcomes.includes("unknown", outcomes.length - this.#answersMin);
    };
    return all.find(isOpen)?.[0];
  }
}
