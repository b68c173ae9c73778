import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../shared/ids.ts";
import { register } from "../../../../shared/kinds/register/register.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { node, SimulatedLab } from "../../simulation/lab.ts";
import { checkCommands } from "../../transcript.ts";

const cluster = (nodes: string[], settings = {}) =>
  SimulatedLab.ready(nodes, { scenario: { cluster: { kind: "register", nodes, settings } } });

/** Carries out one command of the transcript. Returns the client's answer, if there is one. */
function perform(lab: SimulatedLab, [verb, name = "", value]: string[]): unknown {
  if (verb === "put") return lab.put(name, "x", value!);
  if (verb === "get" || verb === "delete") return lab.ask(name, { op: verb, key: "x" });
  if (verb === "kill") return lab.act({ name: "kill", value: node(name) });
  if (verb === "restart") return lab.act({ name: "restart", value: { node: node(name), clock: "keep" } });
  if (verb === "heal") return lab.act({ name: "heal", value: "all" });
  if (verb === "drop") return lab.act({ name: "rule", value: { do: "drop", message: name } });
  const request = { kind: "state", key: "x" };
  const id = lab.calls.length + 1;
  lab.send({ id, client: "test", node: asNodeId(name), request: { kind: "call", request } });
  lab.until(() => lab.answers.has(id));
  return lab.answers.get(id);
}

const faults =
  "kill, pause, partition, isolate, one-way, loss, duplicate, reorder, delay, clog, stop, lose-clock, tear, slow-disk";

function storm(seed: number, nodes: number, writeBack: boolean) {
  const text = `
name: storm
cluster: { kind: register, nodes: ${nodes}, settings: { writeBack: ${writeBack}, requestTimeout: 150 } }
network: { reorder: 0.3 }
load: { clients: 6, rate: 150, for: 2s, keys: 1, mix: { put: 2, get: 4, delete: 0.3 } }
storm: { for: 2s, every: 150ms, faults: [${faults}] }
calm: 500ms
expect:
  - check: { model: kv }
`;
  return simulate({
    scenario: parseScenario(text, "storm"),
    seed,
    version: "test",
    buggify: true,
    hasher: null,
  });
}

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

describe("the register", () => {
  it("does what its transcript says", () => {
    const lab = cluster(["A", "B", "C"]);
    checkCommands(join(import.meta.dirname, "transcript.txt"), (command) => {
      lab.events.length = 0;
      const answer = perform(lab, command);
      lab.run(20);
      const lines = lab
        .transcript("x")
        .split("\n")
        .filter((line) => line !== "" && !line.startsWith("lab "));
      const text = JSON.stringify(answer, (name, value: unknown) => (name === "request" ? undefined : value));
      return answer === undefined ? lines : [...lines, `answer ${text}`];
    });
  });

  it("repeats a round whose messages were lost", () => {
    const lab = cluster(["A", "B", "C"]);
    lab.act({ name: "rule", value: { do: "drop", message: "READ" } });
    lab.send({
      id: 1,
      client: "test",
      node: node("A"),
      request: { kind: "data", op: "get", key: asKey("x") },
    });
    lab.run(100);
    lab.act({ name: "heal", value: "all" });
    lab.until(() => lab.answers.has(1));
    expect(lab.answers.get(1)).toMatchObject({ ok: true });
  });

  it("is linearizable in storms, and a write that definitely failed is stored nowhere", () => {
    const outcomes = new Set<string>();
    for (const seed of seeds(20)) {
      const { verdict, record } = storm(seed, 2 + (seed % 4), true);
      expect(verdict, `seed ${seed}`).toMatchObject({ verdict: "holds", broken: null });
      const stored = new Set(
        record.events.filter(({ name }) => name === "stored").map(({ detail }) => detail!["value"]),
      );
      for (const { call, outcome, answer } of record.calls) {
        if (call.request.kind !== "data" || call.request.op !== "put") continue;
        outcomes.add(answer?.ok === false ? `${answer.code} ${outcome}` : outcome);
        if (outcome === "fail") expect(stored.has(call.request.value), `seed ${seed}`).toBe(false);
      }
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(["ok", "timed_out fail", "timed_out unknown"]));
  });

  it("is not linearizable without the write-back", () => {
    expect(seeds(20).some((seed) => storm(seed, 5, false).verdict.verdict === "violated")).toBe(true);
  });

  it("keeps an acknowledged write when the power of all nodes fails at once", () => {
    const lab = cluster(["A", "B", "C"]);
    const { machines } = lab.world;
    for (const { disk } of machines.all()) disk.slowUs = 50_000;
    expect(lab.put("A", "x", "red")).toMatchObject({ ok: true });
    for (const machine of machines.all()) machines.cutPower(machine);
    for (const name of ["B", "C"]) perform(lab, ["restart", name]);
    expect(lab.get("C", "x")).toMatchObject({ ok: true, values: ["red"] });
  });

  it("never uses a timestamp twice, although its own earlier writes reached nobody else", () => {
    const lab = cluster(["A", "B", "C"], { requestTimeout: 100 });
    perform(lab, ["drop", "WRITE"]);
    for (const value of ["red", "green"]) lab.call("A", { op: "put", key: "x", value });
    lab.run(200);
    perform(lab, ["restart", "A"]);
    lab.put("A", "x", "blue");
    const versions = lab.events
      .filter(({ name }) => name === "stored")
      .map(({ detail }) => detail!["version"]);
    expect(versions).toEqual(["1:A", "2:A", "3:A"]);
  });

  it("serves alone, under any key", () => {
    const lab = cluster(["A"]);
    expect(lab.get("A", "__proto__")).toMatchObject({ ok: true, values: [] });
    lab.put("A", "__proto__", "");
    expect(lab.get("A", "__proto__")).toMatchObject({ ok: true, values: [""] });
  });

  it("refuses settings and requests that it does not know", () => {
    expect(register.settings.parse({})).toEqual({ writeBack: true, requestTimeout: 5_000 });
    expect(register.settings.safeParse({ writeback: false }).success).toBe(false);
    expect(register.requests.safeParse({ kind: "data", op: "get", key: "x" }).success).toBe(false);
  });
});
