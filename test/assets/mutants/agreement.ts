/** Of the lessons about two-phase commit, Paxos, snapshots and mutual exclusion. */
import type { ScenarioSource } from "../../../shared/scenario/schema.ts";
import { type Mutant, replace, stepsOf, without } from "./change.ts";

const commit = "35-two-phase-commit.yaml";
const paxos = "36-paxos.yaml";
const duel = "37-duelling-proposers.yaml";
const snapshot = "38-chandy-lamport.yaml";
const exclusion = "39-ricart-agrawala.yaml";
const plainPaxos = "50-paxos-chooses-a-value.yaml";
const plainCommit = "51-two-phase-commit-without-a-crash.yaml";

function withoutDisk({ cluster }: ScenarioSource): void {
  cluster.settings = { ...cluster.settings, disk: false };
}

export const agreement: readonly Mutant[] = [
  { file: commit, because: "the coordinator has no disk", change: withoutDisk, violates: [3, 4] },
  {
    file: commit,
    because: "the coordinator never comes back",
    change: (source) => without(source, "restart"),
    violates: [1, 2, 5],
  },
  { file: paxos, because: "B has no disk", change: withoutDisk, violates: [2, 3, 4] },
  {
    file: paxos,
    because: "C never proposes",
    change: (source) => void stepsOf(source).splice(-2),
    violates: [1],
  },
  {
    file: duel,
    because: "no request to accept is slow",
    change: (source) => replace(source, "1200ms", "1ms"),
    violates: [1, 2, 3],
  },
  {
    file: snapshot,
    because: "a payment overtakes the marker",
    change: (source) => replace(source, '"hold","from":"A"', '"hold","message":"MARKER","from":"A"'),
    violates: [2, 3, 5],
  },
  {
    file: snapshot,
    because: "B pays nothing",
    change: (source) => void (stepsOf(source)[3]!.do = { note: "Nothing." }),
    violates: [1, 4],
  },
  {
    file: exclusion,
    because: "no request is slow",
    change: (source) => without(source, "rule", "end-rule"),
    violates: [1, 2, 3],
  },
  {
    file: exclusion,
    because: "every OK is lost",
    change: (source) => void stepsOf(source).unshift({ do: { rule: { do: "drop", message: "OK" } } }),
    violates: [5],
  },
  {
    file: exclusion,
    because: "an OK arrives twice",
    change(source) {
      replace(source, "100ms", "1ms");
      source.cluster.nodes = ["A", "B", "C"];
      stepsOf(source).unshift({ do: { rule: { do: "duplicate", message: "OK", from: "C" } } });
    },
    violates: [4],
  },
  {
    file: plainPaxos,
    because: "no request to accept arrives",
    change: (source) => void stepsOf(source).unshift({ do: { rule: { do: "drop", message: "ACCEPT" } } }),
    violates: [1, 2],
  },
  {
    file: plainPaxos,
    because: "B and C forget milk, and choose eggs",
    change(source) {
      withoutDisk(source);
      stepsOf(source).push(
        { do: [{ kill: "A" }, { restart: "B" }, { restart: "C" }] },
        { after: "1s", do: { act: { node: "C", action: "propose", value: "eggs" } } },
        { after: "1s", do: { note: "C has chosen." } },
      );
    },
    violates: [3],
  },
  {
    file: plainCommit,
    because: "the coordinator crashes before it tells anybody",
    change: (source) => void stepsOf(source).unshift({ do: { crash: { node: "Coordinator", sends: 2 } } }),
    violates: [1, 2, 3, 5],
  },
  {
    file: plainCommit,
    because: "B is not told, and the coordinator forgets its decision",
    change(source) {
      withoutDisk(source);
      stepsOf(source).unshift({ do: { crash: { node: "Coordinator", sends: 3 } } });
      stepsOf(source).push({ do: { restart: "Coordinator" } }, { after: "3s", do: { note: "B has asked." } });
    },
    violates: [4],
  },
];
