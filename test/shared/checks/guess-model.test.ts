/** What a file is taken for when nobody names its kind or its model. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../shared/checks/check-answers.ts";
import { guessModel } from "../../../shared/checks/guess-model.ts";
import { HistoryReader, isHistory } from "../../../shared/checks/reading/read-history.ts";

type Call = readonly [f: string, asked: unknown, answered?: unknown, more?: object];

function historyOf(calls: readonly Call[]) {
  const reader = new HistoryReader("h");
  for (const [f, asked, answered = asked, more] of calls) {
    reader.push(`${JSON.stringify({ process: 0, type: "invoke", f, value: asked, ...more })}\n`);
    reader.push(`${JSON.stringify({ process: 0, type: "ok", f, value: answered, ...more })}\n`);
  }
  return reader.end();
}

const x = { key: "x" };
const final = { "final?": true };
const call = (...parts: Call): Call => parts;
const txn = (...step: unknown[]) => call("txn", [step]);

describe("the guessed model", () => {
  it.each<[string, ...Call[]]>([
    ["register", call("write", 1), call("read", null, 1)],
    ["register", call("write", [1]), call("read", null, [1])],
    ["register-cas", call("write", 1, 1, x), call("cas", [1, 2], [1, 2], x)],
    ["kv", call("put", 1, 1, x), call("get", null, 1, x)],
    ["kv", call("write", 1, 1, { ...x, if: { value: null } })],
    ["list-append", call("append", "a"), call("read", null, ["a"])],
    ["kv-append", call("append", "a", "a", x), call("read", null, "a", x)],
    ["counter", call("add", 2), call("inc", null), call("read", null, 3)],
    ["pn-counter", call("add", 2), call("read", null, 2, final)],
    ["set", call("add", 2), call("read", null, [2])],
    ["set", call("add", "a")],
    ["set-full", call("add", 2), call("read", null, [2], final)],
    ["broadcast", call("broadcast", 2), call("read", null, [2], final)],
    ["queue", call("enqueue", 1), call("dequeue", null, 1)],
    ["mutex", call("acquire", null), call("release", null)],
    ["bank", call("transfer", { from: 0, to: 1, amount: 1 }), call("read", null, { 0: 4, 1: 6 })],
    ["txn-list-append", txn("r", "x", null), txn("append", "x", 1)],
    ["txn-rw-register", txn("r", "x", null), txn("w", "x", 1)],
    ["unique-ids", call("generate", null, 1)],
    ["echo", call("echo", "a")],
    ["kafka", call("send", [["send", "k", 1]], [["send", "k", [0, 1]]])],
  ])("is %s, which understands the history (%#)", (model, ...calls) => {
    const history = historyOf(calls);
    const guess = guessModel(history);
    expect(guess).toBe(model);
    expect(checkAnswers(guess!, history, { states: 1e4, isTimeUp: () => false }).verdict).not.toBe("invalid");
  });

  it("is missing when no model knows all operations", () => {
    expect(guessModel(historyOf([call("write", 1), call("enqueue", 1)]))).toBeNull();
    expect(guessModel(historyOf([call("launch", 1)]))).toBeNull();
  });
});

describe("the beginning of a text", () => {
  const json = '{"process":0,"type":"invoke","f":"read"}';

  it.each([
    `${json}\n{"process":0,"ty`,
    `\uFEFF# a remark\n${json}\n]]`,
    `[\n${JSON.stringify(JSON.parse(json), null, 2)},`,
    '{"process":"nemesis","type":"info","f":"start","node":"a","name":"b"}',
    "; a remark\n[#_{:a 1} {:type :invoke, :f :read,\n :process 0}",
    "#jepsen.history.Op{:index 0, :type :invoke, :process 0, :f :read}",
    "0\t:invoke\t:read\tnil\n",
    "INFO [main] jepsen.core - Running\nINFO [worker 0] jepsen.util - 0\t:invoke\t:read\tnil\n",
  ])("shows a history: %j", (text) => expect(isHistory(text)).toBe(true));

  it.each([
    "",
    `{"node":"a","name":"called","detail":${json}}`,
    '{"process":"shop","type":"debug","f":"main"}',
    `a {"a":1}\n${json}\n`,
    "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n",
    "name: a scenario\nsteps: []\n",
    "SQLite format 3\0",
  ])("shows no history: %j", (text) => expect(isHistory(text)).toBe(false));
});
