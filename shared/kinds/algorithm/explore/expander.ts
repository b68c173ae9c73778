/**
 * The part of an exploration that runs the algorithm: it takes states of the frontier, and returns their successors.
 * Each thread has one. Which states are new is decided in one place (./exploration.ts).
 */
import { handlersOf } from "../handlers.ts";
import { Model, type Step } from "../search/model.ts";
import { type Detail, NeedsDetail, type Reaction } from "../search/reactions.ts";
import type { Rules } from "../search/rules.ts";
import type { BoundName, Bounds } from "./bounds.ts";
import { CutStates } from "./cut-states.ts";
import type { Observations } from "./evidence.ts";
import { type Fingerprint, Fingerprints } from "./fingerprints.ts";
import { StateJudge } from "./judge.ts";
import { ByteList, Packing, type Part } from "./packing.ts";
import type { Point } from "./point.ts";
import { Refuted } from "./refuted.ts";
import { Stale, StaleCheck } from "./stale.ts";
import { brokenWhileStarting } from "./starts.ts";
import { crashesBetweenSends, Successors } from "./successors.ts";
import { Symmetry } from "./symmetry.ts";
import { Recent } from "./visited.ts";

/** An exploration begins again with wider bounds, with more detail, or without a false guess. */
export interface Attempt {
  readonly number: number;
  readonly bounds: Bounds;
  readonly detail: Detail;
  /** The guesses of ./symmetry.ts and ./stale.ts that are false. Null when none is made. */
  readonly refuted: readonly string[] | null;
}

export interface Chunk {
  readonly of: "states" | "facts";
  readonly author: number;
  readonly bytes: Uint8Array;
}

export interface Task {
  readonly attempt: Attempt;
  /** Null asks for the first state. */
  readonly chunk: Chunk | null;
  /** Those of the chunk's author that this thread does not have yet. */
  readonly parts: readonly Part[];
  /** How much more memory the thread may take. */
  readonly bytesLeft: number;
}

/** A step from the state `from` breaks the property. Two zeros stand for the start of the nodes. */
export interface Violation {
  readonly broken: string;
  readonly from: Fingerprint;
}

export interface Expanded {
  readonly kind: "expanded";
  /** For each successor, its fingerprint and that of its parent. */
  readonly slots: Int32Array;
  /** The packed successors, and where each ends. */
  readonly packed: Uint8Array;
  readonly ends: Int32Array;
  readonly facts: Uint8Array;
  readonly parts: readonly Part[];
  readonly violations: readonly Violation[];
  readonly cut: readonly BoundName[];
  /** The thread's whole sample. */
  readonly cutStates: readonly Fingerprint[];
  readonly evidence: Observations;
  /** All that the assumptions allow to run. */
  readonly handlers: readonly string[];
  readonly alike: Symmetry["alike"];
  readonly renamings: number;
  readonly randomIn: string | null;
  /** The memory of the thread. */
  readonly bytes: number;
  /** False when the memory did not suffice for the whole chunk. */
  readonly isWhole: boolean;
}

export type Answer = { readonly attempt: number } & (
  | Expanded
  | ({ readonly kind: "needs" } & Pick<NeedsDetail, "of" | "handler">)
  | { readonly kind: "refuted"; readonly refuted: readonly string[] }
);

/** A thread's heap ends at 4 GB. */
const threadBytesMax = 3 * 2 ** 30;

class Expansion {
  readonly model: Model;
  readonly #symmetry: Symmetry;
  readonly #fingerprints: Fingerprints;
  readonly #stale: Stale;
  readonly #staleCheck: StaleCheck;
  readonly #successors: Successors;
  readonly #packing: Packing;
  readonly #judge: StateJudge;
  readonly #handlers: readonly string[];
  /** The handlers that have not run yet. */
  readonly #unreached: Set<string>;
  readonly #sent = new Recent();
  readonly #cutStates = new CutStates();
  readonly #isForStory: boolean;
  readonly #packed = new ByteList();

  constructor(model: Model, { bounds, refuted }: Attempt, { self, isForStory = false }: ExpanderOptions) {
    this.model = model;
    const { algorithm, traitors, crashes, restarts } = model.rules;
    // Traitors are chosen after the first start.
    this.#handlers = handlersOf(algorithm.definition)
      .filter((name) => traitors > 0 || !name.startsWith("traitor."))
      .filter((name) => name !== "traitor.start" || (crashes > 0 && restarts));
    const unreached = (this.#unreached = new Set(this.#handlers));
    const onRun = ({ handler }: Reaction) => void (unreached.size > 0 && unreached.delete(handler));
    model.starts.forEach(onRun);
    this.#isForStory = isForStory;
    const symmetry = (this.#symmetry = new Symmetry(model, refuted, crashesBetweenSends(model, bounds)));
    const fingerprints = (this.#fingerprints = new Fingerprints(model, symmetry));
    const stale = (this.#stale = new Stale(model, symmetry, refuted, onRun));
    this.#staleCheck = new StaleCheck(model, symmetry);
    this.#successors = new Successors(model, bounds, { symmetry, stale, fingerprints }, onRun);
    this.#packing = new Packing(model, self);
    this.#judge = new StateJudge(model, symmetry, isForStory);
  }

  expand({ chunk, parts, bytesLeft }: Task, isAlone: boolean): Expanded {
    const prints = this.#fingerprints;
    const bytesMax = Math.min(this.#bytes + bytesLeft, threadBytesMax);
    const [slots, ends, violations]: [number[], number[], Violation[]] = [[], [], []];
    let [low, high, isWhole] = [0, 0, true];
    const visit = (_: Step | null, next: Point) => {
      prints.take(next);
      // A handler that fails leaves the state as it was.
      if (this.#sent.has(prints) && next.state.last?.isMistake !== true) return;
      const broken = this.#judge.brokenIn(next.state);
      if (broken !== null) return void violations.push({ broken, from: [low, high] });
      this.#sent.add(prints);
      slots.push(prints.low, prints.high, low, high);
      this.#packing.pack(next, this.#packed);
      ends.push(this.#packed.length);
    };
    if (chunk !== null) this.#packing.learn(chunk.author, parts);
    if (chunk === null) {
      visit(null, this.#first());
      const broken = violations.length > 0 || this.#isForStory ? null : brokenWhileStarting(this.model);
      if (broken !== null) violations.push({ broken, from: [0, 0] });
    } else if (chunk.of === "facts")
      for (const fact of this.#packing.unpackFacts(chunk.author, chunk.bytes)) this.#staleCheck.add(fact);
    else
      this.#packing.unpack(chunk.author, chunk.bytes, (point) => {
        prints.take(point);
        ({ low, high } = prints);
        const isCut = this.#successors.each(point, visit);
        if (isCut && !this.#isForStory && this.#cutStates.wants(low) && this.#judge.isWaiting(point.state))
          this.#cutStates.add([low, high]);
        return (isWhole = this.#bytes + this.#packed.length <= bytesMax);
      });
    return {
      kind: "expanded",
      slots: new Int32Array(slots),
      packed: this.#packed.take(),
      ends: new Int32Array(ends),
      facts: this.#packing.packFacts(this.#stale.facts.splice(0)),
      parts: isAlone ? [] : this.#packing.news(),
      violations,
      cut: [...this.#successors.cut],
      cutStates: this.#cutStates.all,
      evidence: {
        ...this.#judge.evidence,
        handlers: new Set(this.#handlers.filter((name) => !this.#unreached.has(name))),
      },
      handlers: this.#handlers,
      alike: this.#symmetry.alike,
      renamings: this.#symmetry.size,
      randomIn: this.model.reactions.randomIn,
      bytes: this.#bytes,
      isWhole,
    };
  }

  /** Under symmetry the path may lead through renamed states, so each step is looked for again. */
  stepsOf(path: readonly Fingerprint[], broken: string | null): { steps: Step[]; isAtEnd: boolean } {
    const prints = this.#fingerprints;
    const steps: Step[] = [];
    let point = this.#first();
    const follow = (isWanted: (next: Point) => boolean) => {
      const found: [Step, Point][] = [];
      this.#successors.each(point, (step, next) => void (isWanted(next) && found.push([step, next])));
      if (found.length === 0) throw new Error("Two states had the same fingerprint, so the path is lost.");
      steps.push(found[0]![0]);
      point = { ...found[0]![1], asleep: 0 };
    };
    for (const [low, high] of path.slice(1))
      follow((next) => (prints.take(next), prints.low === low && prints.high === high));
    if (path.length > 0 && broken !== null) follow(({ state }) => this.#judge.brokenIn(state) === broken);
    const { state } = point;
    return {
      steps,
      isAtEnd: this.#judge.brokenAlways(state) === null && this.#judge.brokenIn(state) === broken,
    };
  }

  #first(): Point {
    return {
      state: this.#stale.without(this.model.first, 0, 0),
      timeouts: 0,
      crashes: 0,
      asleep: 0,
      mover: 0,
    };
  }

  get #bytes(): number {
    return this.model.reactions.bytes + this.#judge.bytes;
  }
}

interface ExpanderOptions {
  /** Its index among the threads, and their number. */
  readonly self: number;
  readonly threads: number;
  /** A model to use as long as its detail is enough, with all that it remembers. */
  readonly model?: Model;
  /** True when it looks for fewer steps to a known failure. It then leaves out `sometimes`, `atEnd` and the orders of the starts. */
  readonly isForStory?: boolean;
}

export class Expander {
  readonly #rules: Rules;
  readonly #options: ExpanderOptions;
  #attempt = -1;
  #expansion: Expansion | null = null;

  constructor(rules: Rules, options: ExpanderOptions) {
    this.#rules = rules;
    this.#options = options;
  }

  answer(task: Task): Answer {
    const attempt = task.attempt.number;
    try {
      return { attempt, ...this.#of(task.attempt).expand(task, this.#options.threads === 1) };
    } catch (error) {
      if (error instanceof Refuted) return { attempt, kind: "refuted", refuted: error.guesses };
      if (!(error instanceof NeedsDetail)) throw error;
      return { attempt, kind: "needs", of: error.of, handler: error.handler };
    }
  }

  /** `path` has the fingerprints from the first state to the one before the violation. */
  failing(attempt: Attempt, path: readonly Fingerprint[], broken: string) {
    const expansion = this.#of(attempt);
    return { model: expansion.model, ...expansion.stepsOf(path, broken), broken };
  }

  /** `path` ends with a state in which a bound has cut the run. */
  cutRun(attempt: Attempt, path: readonly Fingerprint[]): { model: Model; steps: Step[] } {
    const expansion = this.#of(attempt);
    return { model: expansion.model, steps: expansion.stepsOf(path, null).steps };
  }

  #of(attempt: Attempt): Expansion {
    const { number, detail } = attempt;
    if (number !== this.#attempt) {
      const old = this.#expansion?.model ?? this.#options.model;
      const fits = old?.detail.seed === detail.seed && old.detail.hasTime === detail.hasTime;
      this.#expansion = new Expansion(
        fits ? old : new Model(this.#rules, detail, true),
        attempt,
        this.#options,
      );
      this.#attempt = number;
    }
    return this.#expansion!;
  }
}
