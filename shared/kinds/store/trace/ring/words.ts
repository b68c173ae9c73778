/** A join or leave in words, for the window and for exports. */
import { counted, withCommas } from "../../../../text/phrases.ts";
import { nodesLabel } from "../../../../trace/faults/labels.ts";
import type { ChangedRing } from "../../ring/change.ts";
import { type KeyStage, type Progress, tallyOf } from "./progress.ts";

export function partiesOf({ moves }: ChangedRing) {
  return {
    givers: [...new Set(moves.map(({ node }) => node))],
    receivers: [...new Set(moves.map(({ receiver }) => receiver))],
  };
}

/** "E joins, and takes keys from C only" */
export function describeChange(changed: ChangedRing, isPreview = false): string {
  const {
    change: { kind, node },
    before,
    after,
    n,
  } = changed;
  const others = partiesOf(changed)[kind === "join" ? "givers" : "receivers"];
  const isAll = others.length > 1 && others.length === Math.min(before.nodes.length, after.nodes.length);
  const whom = isAll ? "all others" : `${nodesLabel(others)} only`;
  // An arc may have no key, and further copies move between nodes that exchange no arc.
  const what = n === 1 && others.length === 1 ? "keys" : "arcs";
  if (kind === "join") return `${node} ${isPreview ? "would take" : "joins, and takes"} ${what} from ${whom}`;
  return isPreview
    ? `The ${what} of ${node} would go to ${whom}`
    : `${node} leaves, and its ${what} go to ${whom}`;
}

/** Short lines for the middle of the ring: "5 of 7 keys", "have arrived", "5 old copies left". */
export function progressLines(progress: Progress): [count: string, ...rest: string[]] {
  const [arrival, cleanup] = [tallyOf(progress, "arrival"), tallyOf(progress, "cleanup")];
  const noun = progress.isComplete ? "key" : "counted key";
  if (arrival.all === 0) return [`No ${noun}`, "has to move"];
  if (arrival.unknown === arrival.all) return [counted(arrival.all, noun), "must move"];
  const count = `${withCommas(arrival.done)} of ${counted(arrival.all, noun)}`;
  const verb = `${arrival.done === 1 ? "has" : "have"} arrived`;
  if (arrival.unknown > 0) return [count, verb, `${withCommas(arrival.unknown)} not known`];
  if (!progress.hasSwitched || cleanup.all === 0) return [count, verb];
  if (cleanup.unknown > 0) return [count, verb, "cleanup not known"];
  const left = cleanup.all - cleanup.done;
  return [count, verb, left === 0 ? "no old copy left" : `${counted(left, "old copy", "old copies")} left`];
}

interface ProgressBar {
  readonly name: string;
  readonly text: string;
  /** From 0 to 1. */
  readonly share: number;
}

/** The steps of a change in their order, without those that have nothing to do. */
export function progressBars(progress: Progress): ProgressBar[] {
  const barOf = (name: string, task: "arrival" | "cleanup"): ProgressBar[] => {
    const { all, done, unknown } = tallyOf(progress, task);
    const rest = unknown > 0 ? `, ${withCommas(unknown)} not known` : "";
    const text = unknown === all ? "not known" : `${withCommas(done)} of ${withCommas(all)}${rest}`;
    return all === 0 ? [] : [{ name, text, share: done / all }];
  };
  const { hasSwitched } = progress;
  return [
    ...barOf("Keys that have arrived", "arrival"),
    { name: "Arcs have their new owner", text: hasSwitched ? "yes" : "not yet", share: Number(hasSwitched) },
    ...barOf("Old copies cleaned up", "cleanup"),
  ];
}

export const stageLabels: Readonly<Record<KeyStage, string>> = {
  awaited: "not arrived",
  copied: "arrived, old copy left",
  moved: "arrived",
  unknown: "not known",
};

/** What the counts do not say by themselves. */
export function progressNotes(progress: Progress): string[] {
  const there = progress.moving.length - tallyOf(progress, "arrival").all;
  const { all, done } = tallyOf(progress, "cleanup");
  return [
    there > 0 && `The new owners still had ${counted(there, "other key")} from an earlier time.`,
    progress.hasSwitched && done < all && "A cleanup drops a copy only when all its owners answer.",
    !progress.isComplete && "The nodes may store more keys than are counted here.",
  ].filter((note) => note !== false);
}
