/** How clients judge replies, and what the checkers get to see of them. */
import { describe, expect, it } from "vitest";
import { canonical, parseJson } from "../../../../../shared/checks/value.ts";
import type { Body, ProgramRequest } from "../../../../../shared/kinds/program/types.ts";
import { protocols } from "../../../../../shared/kinds/program/protocols/all.ts";
import { clientsOf } from "./lines.ts";
import { workloadNames, type WorkloadName } from "../../../../../shared/workloads/all.ts";

async function exchange(name: WorkloadName, request: ProgramRequest, reply: string | null, settings = {}) {
  const { client, ...seen } = clientsOf(
    name,
    () => (reply === null ? null : (parseJson(reply) as Body)),
    settings,
  );
  const completion = await client().invoke(request);
  return { ...seen, completion, meaning: protocols[name].meaningOf(request, completion) };
}

const read = { kind: "read" };
const generate = { kind: "generate" };
const poll = { kind: "poll" };
const append = {
  kind: "txn",
  txn: [
    ["r", 1, null],
    ["append", 1, 2],
  ],
};

it.each<[WorkloadName, ProgramRequest, string, string]>([
  ["unique-ids", generate, `{"type":"generate_ok"}`, `lacks the field "id"`],
  ["unique-ids", generate, `{"type":"generate_ok","id":1,"node":0}`, `has the extra field "node". Remove it`],
  [
    "unique-ids",
    generate,
    `{"type":"generate_ok","Id":1}`,
    `lacks the field "id", and has the extra field "Id"`,
  ],
  ["unique-ids", generate, `{"type":"error","text":"busy"}`, `is an error, and lacks the field "code"`],
  [
    "unique-ids",
    generate,
    `{"type":"error","code":"11"}`,
    `has "11" in the field "code", which must be an integer`,
  ],
  ["unique-ids", generate, `{"id":1}`, `lacks the field "type", which must be "generate_ok"`],
  [
    "unique-ids",
    generate,
    `{"type":"generate","id":1}`,
    `has the type "generate", which must be "generate_ok" or "error"`,
  ],
  [
    "unique-ids",
    generate,
    `{"type":"generate_ok","id":1,"msg_id":null}`,
    `has null in the field "msg_id", which must be an integer`,
  ],
  [
    "unique-ids",
    generate,
    `{"type":"generate_ok","id":${"[".repeat(101)}${"]".repeat(101)}}`,
    "is nested more than 100 levels deep",
  ],
  [
    "broadcast",
    { kind: "broadcast", message: 1 },
    `{"type":"broadcast_ok","message":1,"constructor":1}`,
    `has the extra fields "message" and "constructor". Remove them`,
  ],
  [
    "broadcast",
    read,
    `{"type":"read_ok","messages":{}}`,
    `has {} in the field "messages", which must be a list`,
  ],
  [
    "g-counter",
    read,
    `{"type":"read_ok","value":"3"}`,
    `has "3" in the field "value", which must be an integer`,
  ],
  [
    "pn-counter",
    read,
    `{"type":"read_ok","value":1.5}`,
    `has 1.5 in the field "value", which must be an integer`,
  ],
  [
    "txn-list-append",
    append,
    `{"type":"txn_ok","txn":[["r",1,5]]}`,
    "has 5 in txn[0][2], which must be a list",
  ],
  [
    "txn-list-append",
    append,
    `{"type":"txn_ok","txn":[["w",1,5]]}`,
    `has ["w",1,5] in txn[0], which must be a step ["r", key, value] or ["append", key, value]`,
  ],
  ["kafka", poll, `{"type":"poll_ok","msgs":null}`, `has null in the field "msgs", which must be an object`],
  [
    "kafka",
    poll,
    `{"type":"poll_ok","msgs":{"7":[[0,1],[1]]}}`,
    `has [1] in msgs["7"][1], which must be a pair [offset, message]`,
  ],
  [
    "kafka",
    poll,
    `{"type":"poll_ok","msgs":{"7":[["0",1]]}}`,
    `has "0" in msgs["7"][0][0], which must be an integer`,
  ],
])("a malformed reply is named, and its outcome is unknown (%#)", async (name, request, reply, flaw) => {
  const { completion, complaints } = await exchange(name, request, reply);
  const message = `The reply of n0 to ${request.kind} ${flaw}.`;
  expect(completion).toEqual({ ok: false, definite: false, code: "malformed-reply", message });
  expect(complaints).toEqual([message]);
});

it.each<[WorkloadName, ProgramRequest, string, string]>([
  [
    "unique-ids",
    generate,
    `{"type":"generate_ok","msg_id":4,"id":18446744073709551615}`,
    "18446744073709551615",
  ],
  ["unique-ids", generate, `{"type":"generate_ok","id":["n0",1]}`, `["n0",1]`],
  ["broadcast", read, `{"type":"read_ok","messages":null}`, "[]"],
  ["g-counter", read, `{"type":"read_ok","value":9007199254740993}`, "9007199254740993"],
  ["lin-kv", { kind: "read", key: 0 }, `{"type":"read_ok","value":null}`, "null"],
  [
    "txn-list-append",
    append,
    `{"type":"txn_ok","txn":[["r",1,null],["append",1,2]]}`,
    `[["r",1,null],["append",1,2]]`,
  ],
  ["kafka", poll, `{"type":"poll_ok","msgs":{"7":null}}`, `[["poll",{"7":[]}]]`],
  ["kafka", { kind: "send", key: "7", msg: 3 }, `{"type":"send_ok","offset":0}`, `[["send","7",[0,3]]]`],
])("what Maelstrom accepts is accepted, with exact numbers (%#)", async (name, request, reply, output) => {
  const { meaning, complaints } = await exchange(name, request, reply);
  expect([meaning!.outcome, JSON.stringify(meaning!.output), complaints]).toEqual(["ok", output, []]);
});

const outcomeOf = async (name: WorkloadName, request: ProgramRequest, code: number | string | null) =>
  (await exchange(name, request, code === null ? null : `{"type":"error","code":${code},"more":1}`)).meaning!
    .outcome;

describe("errors", () => {
  const write = { kind: "write", key: 0, value: 1 };

  it("are definite or not by their code", async () => {
    for (const code of [1, 10, 11, 12, 14, 20, 21, 22, 30])
      expect(await outcomeOf("lin-kv", write, code)).toBe("fail");
    for (const code of [0, 13, 2, 1000, '"11"', null])
      expect(await outcomeOf("lin-kv", write, code)).toBe("unknown");
  });

  it("always fail a read of broadcast and lin-kv, and never an addition to a set or counter", async () => {
    expect(await outcomeOf("broadcast", read, null)).toBe("fail");
    expect(await outcomeOf("lin-kv", { kind: "read", key: 0 }, 13)).toBe("fail");
    expect(await outcomeOf("g-set", { kind: "add", element: 1 }, 11)).toBe("unknown");
    expect(await outcomeOf("g-counter", { kind: "add", delta: 1 }, 22)).toBe("unknown");
  });

  it("are quoted with their name and text", async () => {
    const { completion } = await exchange("lin-kv", write, `{"type":"error","code":11,"text":"no leader"}`);
    expect(completion).toMatchObject({
      code: "temporarily-unavailable",
      message: `The node answered with error 11 (temporarily-unavailable): "no leader".`,
    });
  });

  it("include time-outs: 5 s, and for lin-kv ten times the latency but at least 1 s", async () => {
    expect((await exchange("unique-ids", generate, null)).completion).toMatchObject({
      code: "timeout",
      message: "n0 did not answer generate within 5 s.",
    });
    expect((await exchange("lin-kv", write, null)).now()).toBe(1000);
    expect((await exchange("lin-kv", write, null, { latency: "300ms" })).now()).toBe(3000);
  });
});

it("a final read is marked in the history, but not in its message", async () => {
  const final = { kind: "read", final: true };
  const { sent, meaning } = await exchange("g-counter", final, `{"type":"read_ok","value":3}`);
  expect(sent).toEqual([{ type: "read" }]);
  expect(meaning).toEqual({ f: "read", key: null, input: null, output: 3, outcome: "ok", isFinal: true });
});

describe("a typed request", () => {
  it("of an unknown kind is sent as it is, and stays out of the history", async () => {
    const { sent, completion, meaning } = await exchange(
      "echo",
      { kind: "status", all: true },
      `{"type":"up"}`,
    );
    expect(sent).toEqual([{ type: "status", all: true }]);
    expect(completion).toMatchObject({ ok: true, result: { type: "up" } });
    expect(meaning).toBeNull();
  });

  it("that lacks a field is not sent", async () => {
    const { sent, completion, meaning } = await exchange("lin-kv", { kind: "cas", key: 1 }, null);
    expect(completion).toMatchObject({
      definite: true,
      message: `The request cas lacks the fields "from" and "to".`,
    });
    expect([sent, meaning]).toEqual([[], null]);
  });

  it.each(workloadNames)("never makes a client of %s throw", async (name) => {
    const kinds =
      "echo generate topology broadcast read add write cas txn send poll commit_offsets list_committed_offsets constructor __proto__";
    const fields = [
      "echo",
      "topology",
      "message",
      "element",
      "delta",
      "key",
      "txn",
      "msg",
      "offsets",
      "keys",
      "final",
    ];
    const replies = [
      {},
      { txn: null },
      { value: null },
      { messages: null },
      { offset: 1 },
      { msgs: {} },
      { offsets: { a: 1 } },
    ];
    for (const kind of kinds.split(" ")) {
      for (const value of [undefined, null, true, "x", 1.5, [], [1], [[]], {}, { a: null }]) {
        const request = {
          kind,
          ...Object.fromEntries(value === undefined ? [] : fields.map((field) => [field, value])),
        };
        for (const reply of replies) {
          const { completion } = await exchange(name, request, canonical({ type: `${kind}_ok`, ...reply }));
          expect(completion).toHaveProperty("ok");
        }
      }
    }
  });
});
