/** Of the demonstrations about conflicts, deletes and retries. */
import type { ScenarioSource } from "../../../shared/scenario/schema.ts";
import { emptyDisks, type Mutant, replace, stepsOf, without } from "./change.ts";

const settingsOf = (source: ScenarioSource) => (source.cluster.replication ??= {});

/** The two files of demonstration 14 tell one story. */
const deleted = (file: string, becauseOfTombstones: string, tombstones: boolean): readonly Mutant[] => [
  {
    file,
    because: becauseOfTombstones,
    change(source) {
      settingsOf(source).tombstones = tombstones;
    },
    violates: [4, 5, 6],
  },
  {
    file,
    because: "nobody deletes anything",
    change: (source) => without(source, "delete"),
    violates: [1, 2, 3],
  },
];

export const conflicts: readonly Mutant[] = [
  {
    file: "07-siblings-or-last-write-wins.yaml",
    because: "the key keeps siblings",
    change(source) {
      settingsOf(source).conflicts = {};
    },
    violates: [1, 2],
  },
  ...deleted("14-deleted-thing-returns.yaml", "a delete leaves a tombstone", true),
  ...deleted("14-deleted-thing-returns-cured.yaml", "a delete leaves nothing", false),
  {
    file: "06-last-write-wins-loses.yaml",
    because: "the clock of B is right",
    change: (source) => without(source, "clock"),
    violates: [1, 3],
  },
  {
    file: "06-last-write-wins-loses.yaml",
    because: "the network is whole and a write waits for all",
    change(source) {
      without(source, "partition");
      source.cluster.w = 2;
    },
    violates: [1, 3, 4, 5],
  },
  {
    file: "06-last-write-wins-loses.yaml",
    because: "a write needs both sides",
    change(source) {
      source.cluster.w = 2;
    },
    violates: [1, 2, 5],
  },
  {
    file: "07-siblings-and-their-repair.yaml",
    because: "the network is whole and a write waits for all",
    change(source) {
      without(source, "partition");
      source.cluster.w = 2;
    },
    violates: [1, 2],
  },
  {
    file: "07-siblings-and-their-repair.yaml",
    because: "the merged value is written blindly",
    change: (source) => replace(source, '"context":"before"', '"context":"blind"'),
    violates: [5, 6, 7],
  },
  {
    file: "07-siblings-and-their-repair.yaml",
    because: "every disk is wiped before the end",
    change: emptyDisks,
    violates: [6, 7, 8],
  },
  {
    file: "07-siblings-and-their-repair.yaml",
    because: "the right side writes nothing",
    change(source) {
      stepsOf(source).splice(1, 1);
    },
    violates: [1, 2, 4],
  },
  {
    file: "08-blind-writes.yaml",
    because: "the key has dots",
    change(source) {
      settingsOf(source).conflicts = {};
    },
    violates: [3, 4],
  },
  {
    file: "08-blind-writes.yaml",
    because: "Bob stays away",
    change(source) {
      stepsOf(source).splice(1, 1);
    },
    violates: [1, 2, 3, 4],
  },
  {
    file: "19-retry-is-not-harmless.yaml",
    because: "both tries have a token",
    change: (source) => replace(source, '"client":"Ann"', '"client":"Ann","token":"one"'),
    violates: [4],
  },
  {
    file: "19-retry-is-not-harmless.yaml",
    because: "no acknowledgement is lost",
    change: (source) => without(source, "rule", "end-rule"),
    violates: [1, 2],
  },
  {
    file: "19-retry-is-not-harmless.yaml",
    because: "Bob stays away",
    change(source) {
      stepsOf(source).splice(1, 1);
    },
    violates: [1, 3],
  },
  {
    file: "07-siblings-and-their-repair.yaml",
    because: "the left side writes nothing",
    change(source) {
      stepsOf(source)[0]!.do = { partition: { groups: [["A"], ["B"]] } };
    },
    violates: [3],
  },
  {
    file: "26-one-partition.yaml",
    because: "a write waits for all",
    change(source) {
      source.cluster.w = 3;
    },
    violates: [2, 5],
  },
];
