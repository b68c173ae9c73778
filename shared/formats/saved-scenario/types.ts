/** What the parts of this folder pass to each other. */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { Action, Expectation, Scenario } from "../../scenario/schema.ts";

/** One thing that was done in the session, as a step without its wait. */
export interface TimedStep {
  readonly at: TimeMs;
  readonly actions: readonly Action[];
  /** Present when the step is a request of a client. */
  readonly request?: {
    /** Infinity when the answer never came. */
    readonly answeredAt: TimeMs;
    /** The keys whose copies may still be under way after the answer. */
    readonly keys?: readonly string[];
    /** Its name and its error code, if it failed. */
    readonly failure?: readonly [as: string, error: string] | undefined;
  };
  /** When an act that takes time was over, such as a leave. Infinity when it never was. */
  endedAt?: TimeMs;
  readonly isLoad?: boolean;
  /** The next step of a timetable does not wait for it. */
  readonly isBackground?: true;
  /** For the choice of a message: nobody made it (./early-hold.ts). */
  readonly isRestored?: true;
  readonly expect?: readonly Expectation[];
}

/** Takes a sentence about something that the scenario cannot say, and the moment at which it happened. */
export type Warn = (sentence: string, at?: TimeMs) => void;

/** How the session of one cluster is saved, where that differs from the usual way (../../kinds/labs.ts). */
export interface KindSaving {
  /** The sentence that says why it cannot be saved. */
  readonly refusal?: string;
  /** The kind as the scenario's file names it. */
  readonly kind?: string;
  /** The settings in which the lab's nodes differ from those of a scenario. The session does not record them. */
  readonly cluster?: Partial<Scenario["cluster"]>;
  /** What a client can do by hand, as advice. By default "write a key". */
  readonly request?: string;
  /** The sentence that says why the scenario is not tried in the simulator. */
  readonly untried?: string;
  /** Replaces the waits and the expectations. `events` and `timed` are in the order of time. */
  parts?(timed: readonly TimedStep[], events: readonly RecordedEvent[]): SavedParts;
}

export type SavedParts = Pick<Scenario, "network" | "steps" | "end" | "expect">;
