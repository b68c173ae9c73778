/** Answers that contradict each other: of echo, unique-ids, lin-kv, transactions and Kafka. */
import { expect, it } from "vitest";
import type { Json } from "../../../../../shared/events/event.ts";
import { expectTranscripts, Stage } from "./stage.ts";

const generate = { kind: "generate" };

it("tells of a wrong echo, and of an id that was given twice", () =>
  expectTranscripts("answers", {
    "a wrong echo"() {
      const stage = new Stage("echo", 1);
      stage.call("n0", { kind: "echo", echo: "hello" }, "HELLO");
      stage.call("n0", { kind: "echo", echo: "again" }, "AGAIN");
      return stage.transcript();
    },
    "two nodes count from 1"() {
      const stage = new Stage("unique-ids", 2);
      for (const id of [1, 2]) for (const node of stage.nodes) stage.call(node, generate, id);
      return stage.transcript();
    },
    "a node counts from 1 again after a restart"() {
      const stage = new Stage("unique-ids", 1);
      stage.call("n0", generate, "n0-1");
      stage.killAndRestart("n0");
      stage.call("n0", generate, "n0-1");
      return stage.transcript();
    },
  }));

/** Both nodes have 1. Then n0 acknowledges 2, and after `between` n1 reads 1. */
function staleRead(between: (stage: Stage) => void, after?: (stage: Stage) => void): string {
  const stage = new Stage("lin-kv", 2);
  stage.call("n0", { kind: "write", key: 3, value: 1 });
  stage.call("n0", { kind: "write", key: 3, value: 2 });
  between(stage);
  stage.call("n1", { kind: "read", key: 3 }, 1);
  after?.(stage);
  return stage.transcript();
}

const copy = { type: "copy", key: 3, value: 2 };

it("tells why a register was stale", () =>
  expectTranscripts("registers", {
    "the copy was dropped": () =>
      staleRead((stage) => {
        stage.partition(["n0"], ["n1"]);
        stage.lose("n0", "n1", copy);
      }),
    "the copy came too late": () =>
      staleRead(
        (stage) => stage.send("n0", "n1", copy),
        (stage) => {
          stage.wait(80);
          stage.deliver(stage.events.findLast(({ type }) => type === "send")!);
        },
      ),
    "the copy had arrived": () => staleRead((stage) => stage.pass("n0", "n1", copy)),
    "nothing was sent": () => staleRead(() => {}),
    "a message has the same numbers in other fields": () =>
      staleRead((stage) => stage.pass("n0", "n1", { type: "beat", term: 3, index: 2 })),
    "a read from a cache"() {
      const stage = new Stage("lin-kv", 2);
      for (const [node, value] of [
        ["n1", 1],
        ["n0", 2],
      ] as const)
        stage.call(node, { kind: "write", key: 3, value }, null, () =>
          stage.use(node, "lin-kv", { type: "write", key: 3, value }),
        );
      stage.call("n1", { kind: "read", key: 3 }, 1);
      return stage.transcript();
    },
    "a read from a cache, after a refused cas"() {
      const stage = new Stage("lin-kv", 2);
      stage.call("n1", { kind: "write", key: 3, value: 1 });
      stage.use("n1", "lin-kv", { type: "cas", key: 3, from: 4, to: 2 }, { code: 22 });
      stage.call("n0", { kind: "write", key: 3, value: 2 }, null, () =>
        stage.use("n0", "lin-kv", { type: "write", key: 3, value: 2 }),
      );
      stage.call("n1", { kind: "read", key: 3 }, 1);
      return stage.transcript();
    },
    "two cas from the same value"() {
      const stage = new Stage("lin-kv", 2);
      stage.call("n0", { kind: "write", key: 3, value: 1 });
      const calls = stage.nodes.map((node, index) =>
        stage.ask(node, { kind: "cas", key: 3, from: 1, to: 2 + index }),
      );
      for (const call of calls) stage.answer(call);
      return stage.transcript();
    },
  }));

it.each([
  [{ kind: "read", key: 3 }, 20, "read key 3: failed"],
  [{ kind: "cas", key: 3, from: 2, to: 4 }, 22, "cas key 3 from 2 to 4: failed"],
  [{ kind: "cas", key: 3, from: 2, to: 4 }, 20, "cas key 3 from 2 to 4: failed"],
])("marks %j with error %i as the wrong answer, and no read as a write", (request, code, label) => {
  // Either write may be the last one, until a read has shown which.
  const stage = new Stage("lin-kv", 2);
  const writes = [1, 2].map((value) => stage.ask("n0", { kind: "write", key: 3, value }));
  for (const call of writes) stage.answer(call);
  stage.call("n0", { kind: "read", key: 3 }, 2);
  stage.fail(stage.ask("n1", request), code);
  const { steps, nodes } = stage.explain();
  expect(steps.filter(({ role }) => role === "wrong").at(-1)?.label).toContain(label);
  expect(steps.filter((step) => step.role === "write" && step.label.startsWith("read"))).toEqual([]);
  expect(nodes).toContain("n1");
});

type Step = [string, number, Json];

function commit(stage: Stage, node: string, steps: Step[], work?: () => void): void {
  const txn = steps.map(([f, key, value]) => [f, key, f === "r" ? null : value]);
  stage.call(node, { kind: "txn", txn }, steps, work);
}

const database = (last: number[]) => ({ 1: last, 2: [101, 102, 103, 104, 105, 106] });

it("tells of the anomalies of transactions", () =>
  expectTranscripts("transactions", {
    "an append that another node has not heard of"() {
      const stage = new Stage("txn-list-append", 2);
      stage.partition(["n0"], ["n1"]);
      commit(stage, "n0", [["append", 1, 1]]);
      stage.lose("n0", "n1", { type: "replicate", txn: [["append", 1, 1]] });
      commit(stage, "n1", [["r", 1, null]]);
      commit(stage, "n0", [["r", 1, [1]]]);
      return stage.transcript();
    },
    "two transactions that each miss the other"() {
      const stage = new Stage("txn-list-append", 2);
      const steps: Step[][] = [1, 2].map((key) => [
        ["r", 3 - key, null],
        ["append", key, 7],
      ]);
      const calls = steps.map((txn, index) => stage.ask(`n${index}`, { kind: "txn", txn }));
      for (const [index, call] of calls.entries()) stage.answer(call, steps[index]);
      commit(stage, "n0", [
        ["r", 1, [7]],
        ["r", 2, [7]],
      ]);
      return stage.transcript();
    },
    "an intermediate read"() {
      const stage = new Stage("txn-rw-register", 2);
      const txn = [
        ["w", 1, 1],
        ["w", 1, 2],
      ];
      const call = stage.ask("n0", { kind: "txn", txn });
      commit(stage, "n1", [["r", 1, 1]]);
      stage.answer(call, txn);
      return stage.transcript(undefined, ["read-committed"]);
    },
    "an aborted read"() {
      const stage = new Stage("txn-rw-register", 2);
      stage.fail(stage.ask("n0", { kind: "txn", txn: [["w", 1, 1]] }), 30);
      commit(stage, "n1", [["r", 1, 1]]);
      return stage.transcript(undefined, ["read-committed"]);
    },
    "a transaction does not see its own write"() {
      const stage = new Stage("txn-rw-register", 1);
      commit(stage, "n0", [
        ["w", 1, 1],
        ["r", 1, null],
      ]);
      return stage.transcript();
    },
    "an append that a write of the whole database undid"() {
      const stage = new Stage("txn-list-append", 2);
      const read = (node: string) =>
        stage.use(node, "lin-kv", { type: "read", key: "all" }, { value: database([]) });
      const write = (node: string, value: number) =>
        stage.use(node, "lin-kv", { type: "write", key: "all", value: database([value]) });
      const other = stage.ask("n1", { kind: "txn", txn: [["append", 1, 10]] });
      for (const node of stage.nodes) read(node);
      commit(
        stage,
        "n0",
        [
          ["append", 1, 9],
          ["r", 1, [9]],
        ],
        () => write("n0", 9),
      );
      write("n1", 10);
      stage.answer(other, [["append", 1, 10]]);
      commit(stage, "n1", [
        ["r", 1, [10]],
        ["r", 1, [10]],
      ]);
      return stage.transcript(undefined, ["serializable"]);
    },
    "two reads disagree on the order"() {
      const stage = new Stage("txn-list-append", 2);
      for (const [index, node] of stage.nodes.entries()) commit(stage, node, [["append", 1, index + 1]]);
      commit(stage, "n0", [["r", 1, [1, 2]]]);
      commit(stage, "n1", [["r", 1, [2, 1]]]);
      return stage.transcript();
    },
  }));

const send = (msg: number) => ({ kind: "send", key: "4", msg });

it("tells what went wrong in a log", () =>
  expectTranscripts("kafka", {
    "two nodes read the same next offset"() {
      const stage = new Stage("kafka", 2);
      const calls = stage.nodes.map((node, index) => stage.ask(node, send(10 + index)));
      for (const node of stage.nodes)
        stage.use(node, "lin-kv", { type: "read", key: "next-4" }, { code: 20 });
      for (const node of stage.nodes) stage.use(node, "lin-kv", { type: "write", key: "next-4", value: 1 });
      for (const call of calls) stage.answer(call, 0);
      return stage.transcript();
    },
    "each node has a log of its own"() {
      const stage = new Stage("kafka", 2);
      for (const [index, node] of stage.nodes.entries()) stage.call(node, send(10 + index), 0);
      return stage.transcript();
    },
    "a send that no final poll returns"() {
      const stage = new Stage("kafka", 2);
      stage.call("n0", send(10), 0);
      stage.partition(["n0"], ["n1"]);
      stage.call("n0", send(11), 1);
      stage.lose("n0", "n1", { type: "copy", key: "4", msg: 11 });
      stage.heal();
      stage.call("n1", { kind: "poll", final: true }, { 4: [[0, 10]] });
      return stage.transcript();
    },
    "offsets begin at 1, and polls stop at the empty offset 0"() {
      const stage = new Stage("kafka", 1);
      stage.call("n0", send(10), 1, () =>
        stage.use("n0", "lin-kv", { type: "write", key: "4/1", value: 10 }),
      );
      stage.call("n0", { kind: "poll", final: true }, { 4: [] });
      return stage.transcript();
    },
    "a final poll, of which only the last request is known"() {
      const stage = new Stage("kafka", 1);
      stage.call("n0", send(10), 0, () =>
        stage.use("n0", "lin-kv", { type: "write", key: "4/0", value: 10 }),
      );
      stage.call("n0", { kind: "poll", final: true }, { 4: [] });
      return stage.transcript();
    },
    "a poll skips a message"() {
      const stage = new Stage("kafka", 1);
      for (const offset of [0, 1, 2]) stage.call("n0", send(10 + offset), offset);
      stage.call(
        "n0",
        { kind: "poll" },
        {
          4: [
            [0, 10],
            [2, 12],
          ],
        },
      );
      stage.call(
        "n0",
        { kind: "poll", final: true },
        {
          4: [
            [0, 10],
            [1, 11],
            [2, 12],
          ],
        },
      );
      return stage.transcript();
    },
  }));

it("names the refused cas that gave two sends one offset", () => {
  const stage = new Stage("kafka", 1);
  const calls = [10, 11].map((message) => stage.ask("n0", send(message)));
  for (const _ of calls) stage.use("n0", "lin-kv", { type: "read", key: "next-4" }, { code: 20 });
  const cas = { type: "cas", key: "next-4", from: 0, to: 1 };
  stage.use("n0", "lin-kv", cas);
  stage.use("n0", "lin-kv", cas, { code: 22 });
  for (const call of calls) stage.answer(call, 0);
  expect(stage.transcript()).toContain("cas (key next-4, from 0, to 1) ⇒ error 22");
});
