import { afterEach, expect, it } from "vitest";
import { labStore } from "../../../renderer/base/store.ts";
import { contextFor, quorumFor, runningOf, useData } from "../../../renderer/data/operations.ts";
import type { Operation } from "../../../renderer/data/answers.ts";
import { sessionOf, stateOf } from "../fake-lab.ts";

const answer = {
  key: "k",
  values: [],
  context: { "node-1": 7 },
  sealed: "sealed",
  coordinator: "node-1",
  replicas: ["node-1"],
  successful: ["node-1"],
  failed: [],
  session: "of this cluster",
  latencyMs: 1,
};
const read: Operation = {
  number: 1,
  op: "get",
  node: "node-1",
  key: "k",
  value: null,
  after: 0,
  answer,
  failure: null,
};
const firstLab = labStore.getInitialState();
const firstData = useData.getInitialState();

afterEach(() => {
  labStore.setState(firstLab, true);
  useData.setState(firstData, true);
});

it("what was read is sent back sealed, so that no other cluster takes it", () => {
  expect(contextFor("read", [read], "k")).toEqual({ context: "sealed" });
  const { sealed: _, ...long } = answer;
  expect(contextFor("read", [{ ...read, answer: long }], "k")).toEqual({ context: answer.context });
});

it("answers, contexts and the causal session end with their cluster", () => {
  const state = stateOf(3, sessionOf("live"));
  labStore.setState({ lab: state });
  useData.setState({ operations: [read] });
  labStore.setState({ lab: { ...state, undo: "something" } });
  expect(useData.getState().operations).toHaveLength(1);
  labStore.setState({ lab: { ...state, cluster: { ...state.cluster, name: "the next" } } });
  expect(useData.getState().operations).toEqual([]);
});

it("a node that does not run is not asked", () => {
  const running = [{ node: "node-1" }, { node: "node-3" }];
  expect(runningOf(running, "node-3")).toBe("node-3");
  expect(runningOf(running, "node-2")).toBe("node-1");
});

it("a quorum that the form does not show cannot fail a request", () => {
  expect(quorumFor("put", { ...firstData, quorum: { n: "1", r: "3", w: "1" } })).toEqual({
    n: 1,
    r: 1,
    w: 1,
  });
  expect(quorumFor("get", { ...firstData, quorum: { n: "", r: "2", w: "5" } })).toEqual({ r: 2 });
});
