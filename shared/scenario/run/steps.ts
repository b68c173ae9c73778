/** Plays the steps of a scenario one after the other. Steps in the background continue beside the next ones. */
import { faultNamed, isFault } from "../../faults/table.ts";
import type { TimeMs } from "../../ids.ts";
import { plural } from "../../text/phrases.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { CallAnswer } from "../run.types.ts";
import type { Action, Show, Step } from "../schema.ts";
import { describeAction, describeCondition, describeStep, requestsOfStep } from "../describe.ts";
import { formatDuration } from "../../text/settings/phrases.ts";
import type { Acts } from "./acts.ts";
import type { ClusterWatch } from "./cluster.ts";
import { Watch } from "./conditions.ts";
import { isLeaderFault } from "./leader-faults.ts";
import type { Timers } from "./timers.ts";

/** Time-out for a `when` if the step does not set one. */
const withinMs = 10_000;

export interface Progress {
  /** Number of the latest step that has begun, from 1; 0 before the first. */
  readonly step: number;
  readonly of: number;
  readonly words: string;
  readonly show?: Show;
}

export interface StepsOptions {
  /** `add` appends to this list. */
  readonly steps: Step[];
  /** True when more steps may come, until `close`. */
  readonly isOpen: boolean;
  /** True when no step ends the run: one that has waited in vain begins anyway, and an impossible action is left out. */
  readonly goesOn: boolean;
  /** The time after a step, if the next one does not set it. */
  readonly gapMs: TimeMs;
  readonly acts: Acts;
  readonly cluster: ClusterWatch;
  readonly timers: Timers;
  /** `namedRequests`: see `StepBegun`. */
  began(progress: Progress, namedRequests: readonly string[]): void;
  /** `answer` is that of the step's last action, if that is a request. */
  ended(number: number, answer: CallAnswer | undefined): void;
  /** The scenario cannot continue. `why` is one sentence. */
  failed(why: string): void;
}

export class Steps {
  /** The times of the actions that make a fault. They tell these faults from those of a storm. */
  readonly faults: { readonly from: TimeMs; readonly to: TimeMs }[] = [];
  /** Each action that has begun, in order. */
  readonly begun: { readonly at: TimeMs; readonly action: Action; readonly step: Step }[] = [];
  readonly #options: StepsOptions;
  readonly #steps: Step[];
  #isOpen: boolean;
  /** The events since the latest step began, while the next one is not known. Its `when` may wait for one of them. */
  readonly #unwatched: RecordedEvent[] = [];
  /** Index of the next step. */
  #index = 0;
  #watch: Watch | null = null;
  /** The time at which the previous step ended; null while the next step waits for that. */
  #doneAt: TimeMs | null = null;
  /** Number of steps that have begun but not ended. */
  #open = 0;
  #giveUp: (() => void) | null = null;
  #progress: Progress;

  constructor(options: StepsOptions) {
    this.#options = options;
    this.#steps = options.steps;
    this.#isOpen = options.isOpen;
    this.#progress = { step: 0, of: this.#steps.length, words: "" };
  }

  get progress(): Progress {
    return this.#progress;
  }

  get areDone(): boolean {
    return !this.#isOpen && this.#index >= this.#steps.length && this.#open === 0;
  }

  /** True when the next step waits for events, or may do so. */
  get isWatching(): boolean {
    return this.#watch?.isForEvents ?? this.#lacksNext;
  }

  get #lacksNext(): boolean {
    return this.#isOpen && this.#index >= this.#steps.length;
  }

  start(): void {
    this.#doneAt = this.#options.timers.now;
    this.#watchNext();
    this.#schedule();
  }

  see(event: RecordedEvent): void {
    if (this.#lacksNext) this.#unwatched.push(event);
    else this.#watch?.see(event);
  }

  /** Throws a RangeError when no more steps were to come. */
  add(step: Step): void {
    if (!this.#isOpen) throw new RangeError("A step was given after the last one.");
    const isNext = this.#lacksNext;
    this.#steps.push(step);
    if (!isNext) return;
    this.#watchNext();
    for (const event of this.#unwatched.splice(0)) this.#watch?.see(event);
    this.#schedule();
  }

  close(): void {
    this.#isOpen = false;
  }

  /** Begins the next step if that is possible now. Called after every input. */
  proceed(): void {
    const step = this.#steps[this.#index];
    if (step === undefined || this.#doneAt === null || this.#options.timers.now < this.#earliest(step))
      return;
    if (this.#watch === null || this.#watch.holds) {
      this.#begin(step);
      // Faults that begin together must not wait for further inputs, which come late on a busy machine.
      if (step.background === true && step.do.every(isFault)) this.proceed();
    } else this.#giveUp ??= this.#setLimit(step);
  }

  #earliest({ at = 0, after = this.#options.gapMs }: Step): TimeMs {
    return Math.max(at, this.#doneAt! + after);
  }

  #setLimit(step: Step): () => void {
    const { timers } = this.#options;
    const limit = step.within ?? withinMs;
    return timers.set(timers.now + limit, () => {
      if (this.#options.goesOn) return this.#begin(withoutReactions(step));
      const waited = `waited ${formatDuration(limit)} for ${describeCondition(step.when!)}`;
      this.#fail(step, `${waited}, and ${this.#watch!.missing}`);
    });
  }

  #fail(step: Step, why: string): void {
    const number = this.#steps.indexOf(step) + 1;
    this.#options.failed(`Step ${number} (${describeStep(step)}) ${why}.`);
  }

  /** Sets the timer for the next step, or lets it begin at once. */
  #schedule(): void {
    const step = this.#steps[this.#index];
    if (step === undefined) return;
    const { timers } = this.#options;
    const earliest = this.#earliest(step);
    if (earliest > timers.now) timers.set(earliest, () => this.proceed());
  }

  #watchNext(): void {
    const when = this.#steps[this.#index]?.when;
    const { cluster, acts } = this.#options;
    this.#watch = when === undefined ? null : new Watch(when, cluster, acts.calls);
  }

  #begin(step: Step): void {
    this.#giveUp?.();
    this.#giveUp = null;
    this.#index += 1;
    this.#open += 1;
    // The next step must watch from now on, because the effects of this step may come before it has ended.
    this.#watchNext();
    const { show } = step;
    this.#progress = {
      step: this.#index,
      of: this.#steps.length,
      words: describeStep(step),
      ...(show !== undefined && { show }),
    };
    this.#options.began(this.#progress, requestsOfStep(step));
    this.#doneAt = null;
    if (step.background === true) this.#letNext();
    this.#play(step, this.#index, 1);
  }

  #letNext(): void {
    this.#doneAt = this.#options.timers.now;
    this.#schedule();
  }

  /** Runs the repetitions one after the other. Each begins at least `every` after the previous one began. */
  #play(step: Step, number: number, repetition: number): void {
    const { timers } = this.#options;
    const { times = 1, every = 0, until } = step.repeat ?? {};
    const begunAt = timers.now;
    this.#perform(step, number, 0, (refusal, answer) => {
      if (refusal !== undefined && repetition >= times && !this.#options.goesOn)
        this.#fail(step, `did not succeed in ${plural(times, "try", "tries")}: ${withoutStop(refusal)}`);
      else if (repetition >= times || (until === "ok" && refusal === undefined)) {
        this.#open -= 1;
        this.#options.ended(number, answer);
        if (step.background !== true) this.#letNext();
      } else if (every === 0) this.#play(step, number, repetition + 1);
      else timers.set(begunAt + every, () => this.#play(step, number, repetition + 1));
    });
  }

  /** With `until`, the first request that does not succeed ends the repetition, and `done` gets its message. */
  #perform(
    step: Step,
    number: number,
    index: number,
    done: (refusal?: string, last?: CallAnswer) => void,
    last?: CallAnswer,
  ): void {
    const action = step.do[index];
    if (action === undefined) return done(undefined, last);
    const { acts, timers } = this.#options;
    const from = timers.now;
    this.begun.push({ at: from, action, step });
    const performed = (error?: string, answer?: CallAnswer): void => {
      if (makesFault(action)) this.faults.push({ from, to: timers.now });
      if (step.repeat?.until === "ok" && answer?.ok === false) done(answer.message);
      else if (error === undefined || this.#options.goesOn)
        this.#perform(step, number, index + 1, done, answer);
      else {
        // For a step with one action, the text of the step already describes the action.
        const which = step.do.length === 1 ? "" : `${describeAction(action)}: `;
        this.#fail(step, `could not be carried out: ${which}${withoutStop(error)}`);
      }
    };
    // A step that has waited in vain is played without some of its actions.
    const origin = { step: number - 1, action: this.#steps[number - 1]!.do.indexOf(action, index) };
    acts.from(origin, () => acts.perform(action, performed));
  }
}

/** A node cannot pass on or answer a message that it has not got. */
function withoutReactions(step: Step): Step {
  const node = step.when !== undefined && "event" in step.when ? step.when.event.node : undefined;
  const isReaction = ({ name, value }: Action) =>
    (name === "tell" || name === "broadcast") && value.node === node;
  return { ...step, do: step.do.filter((action) => !isReaction(action)) };
}

const makesFault = ({ name }: Action): boolean =>
  faultNamed(name) === undefined
    ? name === "flap" || isLeaderFault(name)
    : !["heal", "resume", "restart"].includes(name);

const withoutStop = (sentence: string) => sentence.replace(/\.$/, "");
