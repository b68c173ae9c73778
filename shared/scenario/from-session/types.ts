/** What the parts of this folder pass to each other. */
import type { TimeMs } from "../../ids.ts";
import type { Action, Expectation } from "../schema.ts";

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
  };
  readonly expect?: readonly Expectation[];
}

/** Takes a sentence about something that the scenario cannot say, and the moment at which it happened. */
export type Warn = (sentence: string, at?: TimeMs) => void;
