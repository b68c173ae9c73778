import { describe, expect, it } from "vitest";
import { parseJson, type Value } from "../../../../shared/checks/value.ts";
import { createServices } from "../../../../shared/kinds/program/services/all.ts";
import type { ServiceName } from "../../../../shared/kinds/program/settings.ts";
import type { Body } from "../../../../shared/kinds/program/types.ts";
import { createRandom, type Random } from "../../../../shared/random.ts";

function open(name: ServiceName, random: Random = createRandom(1)) {
  const service = createServices(random)[name];
  return (body: Body, caller = "n0", now = 0) => service(caller, body, now);
}

const read = (key: Value) => ({ type: "read", key });
const write = (key: Value, value: Value) => ({ type: "write", key, value });
const cas = (key: Value, from: Value, to: Value) => ({ type: "cas", key, from, to });
const times = <Result>(count: number, act: (index: number) => Result) =>
  Array.from({ length: count }, (_, index) => act(index));

describe.each(["lin-kv", "seq-kv"] as const)("%s, for one caller", (name) => {
  it("reads, writes and swaps, and each error has a text", () => {
    const ask = open(name);
    const missing = { type: "error", code: 20, text: "key does not exist" };
    expect(ask(read("x"))).toEqual(missing);
    expect(ask(cas("x", null, 1))).toEqual(missing);
    expect(ask({ ...cas("x", 7, 1), create_if_not_exists: true })).toEqual({ type: "cas_ok" });
    expect(ask({ ...cas("x", 7, 2), create_if_not_exists: true })).toEqual({
      type: "error",
      code: 22,
      text: "current value 1 is not 7",
    });
    expect(ask(cas("x", 1, 2))).toEqual({ type: "cas_ok" });
    expect(ask(read("x"))).toEqual({ type: "read_ok", value: 2 });
    expect(ask(write("x", null))).toEqual({ type: "write_ok" });
    expect(ask(read("x"))).toEqual({ type: "read_ok", value: null });
  });

  it("compares keys and values by structure, and large integers exactly", () => {
    const ask = open(name);
    ask(write({ a: 1, b: [2] }, parseJson(`{"n":9007199254740993,"m":0}`)));
    const key = { b: [2], a: 1 };
    expect(ask(cas(key, parseJson(`{"m":0,"n":9007199254740992}`), 0))).toMatchObject({ code: 22 });
    expect(ask(cas(key, parseJson(`{"m":0,"n":9007199254740993}`), 0))).toEqual({ type: "cas_ok" });
    ask(write(1, "number"));
    expect(ask(read("1"))).toMatchObject({ code: 20 });
  });
});

describe("seq-kv", () => {
  it("answers from any of its last 32 states, and never goes back for one caller", () => {
    const ask = open("seq-kv");
    times(100, (value) => ask(write("x", value), "writer"));
    const first = times(1000, (caller) => ask(read("x"), `n${caller}`)!["value"] as number);
    expect(new Set(first)).toEqual(new Set(times(32, (index) => 68 + index)));
    const seen = times(50, () => ask(read("x"), "reader")!["value"] as number);
    expect(seen).toEqual(seen.toSorted((a, b) => a - b));
    expect(seen.at(-1)).toBe(99);
  });

  it("makes a caller current by a fresh value, but not by the value that it already sees", () => {
    const ask = open("seq-kv", () => 0);
    ask(write("mark", 1), "n1");
    ask(write("x", "new"), "n0");
    ask(write("mark", 1), "n1");
    expect(ask(read("x"), "n1")).toMatchObject({ code: 20 });
    ask(write("mark", 2), "n1");
    expect(ask(read("x"), "n1")).toMatchObject({ value: "new" });
  });

  it("may refuse a cas on a stale state, but swaps only on the newest", () => {
    const ask = open("seq-kv", () => 0);
    ask(write("x", 1), "n1");
    ask(write("x", 2), "n0");
    expect(ask(cas("x", 2, 3), "n1")).toMatchObject({ text: "current value 1 is not 2" });
    expect(ask(cas("x", 1, 3), "n1")).toMatchObject({ text: "current value 2 is not 1" });
    expect(ask(cas("x", 2, 3), "n1")).toEqual({ type: "cas_ok" });
  });
});

describe("lww-kv", () => {
  it("shows a write on one replica at first, and on both after a second", () => {
    const ask = open("lww-kv");
    ask(write("x", 1));
    const typesAt = (now: number) => new Set(times(30, () => ask(read("x"), "n0", now)!["type"]));
    expect(typesAt(999)).toEqual(new Set(["read_ok", "error"]));
    expect(typesAt(1000)).toEqual(new Set(["read_ok"]));
  });

  it.each([0, 0.9])("keeps the write with the higher Lamport time, not the later one (%d)", (busy) => {
    let draw: number = busy;
    const ask = open("lww-kv", () => draw);
    ask(write("other", 0));
    ask(write("x", "higher"));
    draw = 0.9 - busy;
    ask(write("x", "later"));
    expect(ask(read("x"), "n0", 1000)).toMatchObject({ value: "higher" });
  });

  it("does not create a key in a cas", () => {
    expect(open("lww-kv")({ ...cas("x", 0, 1), create_if_not_exists: true })).toMatchObject({ code: 20 });
  });
});

it("lin-tso counts from 0 over all callers", () => {
  const ask = open("lin-tso");
  expect(times(3, (caller) => ask({ type: "ts" }, `n${caller}`))).toEqual(
    times(3, (ts) => ({ type: "ts_ok", ts })),
  );
});

it("a service refuses other requests, and ignores replies", () => {
  const ask = open("lin-kv");
  expect(ask({ type: "ts" })).toEqual({
    type: "error",
    code: 10,
    text: 'lin-kv supports read, write and cas, not "ts"',
  });
  expect(ask({})).toMatchObject({ code: 10 });
  expect(ask(read(parseJson("[".repeat(200) + "]".repeat(200))))).toMatchObject({ code: 12 });
  expect(ask({ type: "error", code: 10 })).toBeNull();
  expect(ask({ type: "read_ok_ok", in_reply_to: 1 })).toBeNull();
});
