import { afterEach, expect, it, onTestFinished } from "vitest";
import { labStore } from "../../../renderer/base/store.ts";
import { ask, memoryOf, quorumFor, runningOf, useData } from "../../../renderer/data/operations.ts";
import type { Operation } from "../../../renderer/data/answers.ts";
import { sessionOf, stateOf } from "../fake-lab.ts";
import { contextFor, noMemory, remembering } from "../../../renderer/data/memory.ts";
import { addClient, chooseClient } from "../../../renderer/data/clients.ts";
import { describeReplacing } from "../../../renderer/data/replacing.ts";
import type { LabConnection } from "../../../shared/contract/contract.ts";
import { kinds, type KindViews } from "../../../renderer/base/kind-views.ts";
import { strategyOf } from "../../../shared/kinds/store/trace/replicas/write-basis.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { DrivenLab } from "../../shared/simulation/lab/driven-lab.ts";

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
  client: "client 1",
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
  expect(contextFor("read", remembering(noMemory, "get", answer), "k")).toEqual({ context: "sealed" });
  const { sealed: _, ...long } = answer;
  expect(contextFor("read", remembering(noMemory, "get", long), "k")).toEqual({ context: answer.context });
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

it("a delete with a chosen N reads from a majority of it", () => {
  expect(quorumFor("delete", { ...firstData, quorum: { n: "3", r: "", w: "2" } })).toEqual({
    n: 3,
    r: 2,
    w: 2,
  });
});

const of = (value: string) => ({ ...answer, sealed: value, values: [{ value, dot: value }] });

it("what I read is not what a later write has answered, and the form names each", () => {
  const memory = remembering(remembering(noMemory, "get", of("D2")), "put", of("D3"));
  const write = { key: "k", strategy: "siblings", client: null, memory, isCausal: false, held: null };
  expect(contextFor("read", memory, "k")).toEqual({ context: "D2" });
  expect(describeReplacing({ ...write, mode: "read" })).toBe("It replaces “D2”, which you have read.");
  expect(contextFor("answer", memory, "k")).toEqual({ context: "D3" });
  expect(describeReplacing({ ...write, mode: "answer" })).toBe("It replaces “D3”, which you have seen.");
  expect(describeReplacing({ ...write, mode: "blind", isCausal: true })).toContain("“D3”, which the causal");
  expect(contextFor("read", memory, "other")).toEqual({ context: {} });
});

it("a put without a context on a counter reads first, and sends the context of that read", async () => {
  const calls: unknown[] = [];
  const call = async (name: string, { context }: { readonly context?: unknown }) => {
    calls.push([name, context]);
    return answer;
  };
  const driven = new DrivenLab();
  await driven.call("cluster.new", { nodes: 3, load: 0, replication: { conflicts: { views: "counter" } } });
  const eventLog = EventLog.of(driven.recorded());
  const earlier = kinds.splice(0, Infinity, {
    feature: "ring",
    strategyOf,
  } as Partial<KindViews> as KindViews);
  onTestFinished(() => void kinds.splice(0, Infinity, ...earlier));
  labStore.setState({
    lab: stateOf(3, sessionOf("live")),
    connection: { call } as unknown as LabConnection,
    eventLog,
  });
  await ask("put", "node-1", "views", () => ({ value: "8" }));
  await ask("put", "node-1", "cart", () => ({ value: "milk" }));
  expect(calls).toEqual([
    ["data.get", undefined],
    ["data.put", "sealed"],
    ["data.put", undefined],
  ]);
});

function askLate() {
  const { promise, resolve } = Promise.withResolvers();
  const connection = { call: () => promise } as unknown as LabConnection;
  labStore.setState({ lab: stateOf(3, sessionOf("live")), connection });
  const asking = ask("get", "node-1", "k");
  return async () => {
    resolve(answer);
    await asking;
  };
}

it("a late answer goes to the client that asked, and each client keeps its node", async () => {
  const arrive = askLate();
  addClient(["node-1", "node-2"], "node-1");
  await arrive();
  expect(useData.getState()).toMatchObject({ client: "client 2", node: "node-2", mode: "answer" });
  expect(memoryOf(useData.getState())).toBe(noMemory);
  chooseClient("client 1");
  expect(useData.getState().node).toBe("node-1");
  expect(memoryOf(useData.getState())).toEqual(remembering(noMemory, "get", answer));
});

it("a late answer of an earlier cluster is forgotten", async () => {
  const arrive = askLate();
  labStore.setState(({ lab }) => ({ lab: { ...lab!, cluster: { ...lab!.cluster, name: "the next" } } }));
  await arrive();
  expect(memoryOf(useData.getState())).toBe(noMemory);
});
