/**
 * The lookout of a hunt: notes what the storms and the searches of a batch of seeds reach. It only watches, so no run and
 * no search takes another course because of it.
 *
 * A node's state is known by a hash of its contents, which is the same in a storm, in a search and on another machine.
 */
import type { RunRecord } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { keptLabels, labelsMax, type Coverage } from "../../../simulation/coverage.ts";
import { HyperLogLog } from "../../../simulation/hyperloglog.ts";
import { truncated } from "../../../text/phrases.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import type { ObservedNode } from "../define.ts";
import { handlersOf } from "../handlers.ts";
import { PropertyCheck } from "../properties.ts";
import { shippedAlgorithm } from "../shipped.ts";
import { SometimesCheck } from "../sometimes.ts";
import type { LoadedAlgorithm } from "../types.ts";
import { mix, mixText } from "./mix.ts";
import type { State } from "./model.ts";
import type { Seen } from "./reactions.ts";

type Observed = ObservedNode<object, object>;

const labelLengthMax = 40;
const recentMax = 2 ** 16;

const hashOf = ({ up, traitor }: Observed, json: string, outputsJson: string): number =>
  mixText(mixText(Number(up) + 2 * Number(traitor), json), outputsJson);

export class Lookout {
  /** Storms must run this one, which tells the lookout of each handler. */
  readonly algorithm: LoadedAlgorithm;
  readonly #handlers = new Set<string>();
  #labels = new Set<string>();
  readonly #states = new HyperLogLog();
  /** For each property under `sometimes`, the number of earlier seeds in which it was true. */
  readonly #seeds: Map<string, number>;
  #sometimes: SometimesCheck;
  #searchSteps = 0;
  /** The hashes of the nodes' present states. */
  readonly #hashes: number[] = [];
  /** Of the seed's search: the nodes' states after its last step, and all that it has met, by their ids. */
  #present: Seen[] = [];
  #met: { readonly seen: Seen; readonly hash: number }[] = [];
  /** The second hashes of the combinations that the seed has met lately, by their first. */
  readonly #recent = new Int32Array(recentMax);

  constructor(algorithm: LoadedAlgorithm) {
    this.algorithm = { ...algorithm, onHandler: (name) => void this.#handlers.add(name) };
    this.#sometimes = new SometimesCheck(algorithm);
    this.#seeds = new Map(this.#sometimes.open.map((name) => [name, 0]));
  }

  /** Throws CodeError for a mistake in a property under `sometimes`, and so does `visit`. */
  storm({ nodes, events }: Pick<RunRecord, "nodes" | "events">): void {
    const check = checkOf(this.algorithm, nodes);
    if (check === null) return;
    let before: readonly Observed[] = [];
    for (const event of events.toSorted(timeOrder)) {
      if (isLocal(event, "label")) this.#label(detailOf(event, "label").text ?? "");
      if (!check.advance(event)) continue;
      const now = check.nodes;
      for (const [at, node] of now.entries()) {
        if (node === before[at]) continue;
        const { state, disk, outputs } = node;
        this.#hashes[at] = hashOf(node, JSON.stringify({ state, disk }), JSON.stringify(outputs));
      }
      before = now;
      if (this.#isToJudge()) this.#sometimes.see(now);
    }
  }

  /** A step of the seed's search. */
  readonly visit = ({ locals, last }: State): void => {
    this.#searchSteps += 1;
    if (last !== null) this.#handlers.add(last.handler);
    let hasChanged = false;
    for (const { node, seen } of locals) {
      if (seen === this.#present[node]) continue;
      hasChanged = true;
      this.#present[node] = seen;
      this.#hashes[node] = this.#hashOfSeen(seen);
    }
    if (hasChanged && this.#isToJudge()) this.#sometimes.see(locals.map(({ seen }) => seen.observed));
  };

  /** Each seed is judged by itself, so that its batch does not decide whether a mistake is found. */
  endSeed(): void {
    const { open } = this.#sometimes;
    for (const [name, seeds] of this.#seeds) this.#seeds.set(name, seeds + Number(!open.includes(name)));
    this.#sometimes = new SometimesCheck(this.algorithm);
    this.#present = [];
    this.#met = [];
    if (this.#seeds.size > 0) this.#recent.fill(0);
  }

  get coverage(): Coverage {
    const handlers = handlersOf(this.algorithm.definition);
    return {
      sometimes: [...this.#seeds].map(([name, seeds]) => ({ name, seeds })),
      handlers: handlers.length,
      unreached: handlers.filter((name) => !this.#handlers.has(name)),
      labels: keptLabels(this.#labels),
      searchSteps: this.#searchSteps,
      states: this.#states.text,
    };
  }

  #hashOfSeen(seen: Seen): number {
    const met = this.#met[seen.id];
    // A search that begins again with more detail gives the same ids to other states.
    if (met?.seen === seen) return met.hash;
    const hash = hashOf(seen.observed, seen.json, seen.outputsJson);
    this.#met[seen.id] = { seen, hash };
    this.#label(seen.label);
    return hash;
  }

  #label(text: string): void {
    if (text === "") return;
    // A list, such as the terms of a log, would give a label for each length.
    const masked = text.replaceAll(/\d+(?:\.\d+)?/g, "#").replaceAll(/\[[^\]]+\]/g, "[…]");
    this.#labels.add(truncated(masked, labelLengthMax));
    if (this.#labels.size > 10 * labelsMax) this.#labels = new Set(keptLabels(this.#labels));
  }

  /** Counts the present combination. True when a property is open and the seed has not met this combination lately. */
  #isToJudge(): boolean {
    let [first, second] = [1, 2];
    for (const hash of this.#hashes) {
      first = mix(first, hash);
      second = mix(second, hash);
    }
    this.#states.add(first, second);
    const slot = first & (recentMax - 1);
    if (this.#sometimes.open.length === 0 || this.#recent[slot] === second) return false;
    this.#recent[slot] = second;
    return true;
  }
}

/** Null when the file's `state` or `disk` throws. The verdict of the run tells that. */
function checkOf(algorithm: LoadedAlgorithm, nodes: readonly string[]): PropertyCheck | null {
  try {
    return new PropertyCheck(algorithm, nodes);
  } catch {
    return null;
  }
}

/** Null unless the nodes run an algorithm. `loaded` is the user's file that the scenario names. */
export function lookoutOf({ cluster }: Scenario, loaded: LoadedAlgorithm | undefined): Lookout | null {
  const algorithm = loaded ?? shippedAlgorithm(cluster.kind);
  return algorithm === undefined ? null : new Lookout(algorithm);
}
