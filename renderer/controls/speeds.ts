/** The speeds of the cluster and of its load. */
import type { Pace } from "../../shared/contract/state.ts";

export const loadRates = [0.5, 1, 4, 20, 100, 500] as const;

export const paceTitles: Readonly<Record<Pace, string>> = { slow: "Slow motion", real: "Real speed" };

/** One sentence for each pace. */
export const paceTexts: Readonly<Record<Pace, string>> = {
  slow: "Every message between nodes takes a third of a second or more, so that you can follow it. The nodes and their messages are real.",
  real: "Messages take as long as they do on this machine: a few microseconds. Arrows are vertical unless you zoom in.",
};

export const simulatedPaceTexts: Readonly<Record<Pace, string>> = {
  slow: "Every message between nodes takes a third of a second or more, so that you can follow it.",
  real: "Messages take a millisecond, as in a data centre. Arrows are vertical unless you zoom in.",
};
