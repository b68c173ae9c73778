/** The comparisons that come with Lightcone. The window and `lightcone compare --pair` offer every entry of this list. */
import type { Both, DifferenceKind } from "./comparison.ts";

export interface PairedRun {
  readonly title: string;
  /** The name of a file in assets/scenarios, without its ending. */
  readonly scenario: string;
  readonly seed: number;
}

export interface Pair extends Both<PairedRun> {
  readonly id: string;
  readonly title: string;
  /** What to look for. */
  readonly about: string;
  /** The differences that the window shows first, for runs whose protocols differ from the start. */
  readonly opensWith?: DifferenceKind;
}

export const pairs: readonly Pair[] = [
  {
    id: "clock-persistence",
    title: "With and without clock persistence",
    about: "A node hands out numbers and is killed. Without its clock, it hands out the same numbers again.",
    left: { title: "Clock on disk", scenario: "18-crash-amnesia-cured", seed: 1 },
    right: { title: "Clock in memory", scenario: "18-crash-amnesia", seed: 1 },
  },
  {
    id: "conflicts",
    title: "Last write wins against siblings",
    about:
      "Both sides of a partition write one key. One store discards an acknowledged write, the other keeps both.",
    left: { title: "Last write wins", scenario: "07-siblings-or-last-write-wins", seed: 1 },
    right: { title: "Siblings", scenario: "07-siblings-and-their-repair", seed: 1 },
  },
  {
    id: "strong-eventual",
    opensWith: "answers",
    title: "One partition: strong against eventual",
    about:
      "Two guests book one room on both sides of a partition. One store refuses on the small side, the other accepts both.",
    left: { title: "Strong", scenario: "26-one-partition-strong", seed: 1 },
    right: { title: "Eventual", scenario: "26-one-partition", seed: 1 },
  },
  {
    id: "strong-causal",
    opensWith: "answers",
    title: "One partition: strong against causal",
    about: "Neither store shows a guest an outdated room, but only one prevents the double booking.",
    left: { title: "Strong", scenario: "26-one-partition-strong", seed: 1 },
    right: { title: "Causal", scenario: "26-one-partition-causal", seed: 1 },
  },
  {
    id: "causal-eventual",
    title: "One partition: causal against eventual",
    about:
      "A guest checks her booking across the partition. One store asks her to wait, the other shows a free room.",
    left: { title: "Causal", scenario: "26-one-partition-causal", seed: 1 },
    right: { title: "Eventual", scenario: "26-one-partition", seed: 1 },
  },
  {
    id: "seeds",
    title: "Two seeds",
    about:
      "The same scenario twice. A read races with replication on a jittery link, and chance decides what the client sees.",
    left: { title: "Seed 1", scenario: "10-reads-that-race", seed: 1 },
    right: { title: "Seed 2", scenario: "10-reads-that-race", seed: 2 },
  },
];
