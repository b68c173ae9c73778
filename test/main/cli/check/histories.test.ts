/** Histories as people have them: each file here once got a wrong verdict, or a refusal that did not help. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { inProcess } from "../../../command/in-process.ts";
import { verdictOfFile } from "../file-verdict.ts";
import { SessionFile } from "../../../../main/sessions/file.ts";
import type { LineOrder } from "../../../../shared/checks/reading/line-order.ts";
import type { Value } from "../../../../shared/checks/value.ts";
import { asKey, asNodeId, asRequestId } from "../../../../shared/ids.ts";
import type { Detail, TraceEvent } from "../../../../shared/events/event.ts";

const histories = join(import.meta.dirname, "..", "histories");
const dir = mkdtempSync(join(tmpdir(), "lightcone-histories-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

interface More {
  readonly initial?: Value;
  readonly order?: LineOrder;
  readonly memory?: number;
}

const check = (path: string, model: string, more: More = {}) =>
  verdictOfFile(path, { time: 60_000, memory: 2 ** 29, model, ...more });
const checkNamed = (name: string, model: string, more?: More) => check(join(histories, name), model, more);

function file(name: string, content: string | Buffer): string {
  const path = join(dir, name);
  writeFileSync(path, content);
  return path;
}

it.each(readdirSync(join(histories, "old")))(
  "%s, which an earlier version wrote, keeps its verdict",
  async (name) => {
    const verdict = name.includes("cured") ? "valid" : "invalid";
    expect(await checkNamed(join("old", name), "kv")).toMatchObject({ verdict, operations: 4 });
  },
);

describe("histories that people have", () => {
  it("Jepsen's history.txt is checked", async () => {
    const path = join(import.meta.dirname, "..", "..", "..", "samples", "history.txt");
    expect(await check(path, "register")).toMatchObject({ verdict: "valid", operations: 2 });
  });

  it("a counter that was only stale for a while is sent to the model that allows it", async () => {
    const pairs = [
      ["add 1", "add 1"],
      ["read nil", "read 0"],
      ["read nil", "read 1"],
    ];
    const path = file(
      "stale.txt",
      pairs.map(([asked, answer]) => `0 :invoke :${asked}\n0 :ok :${answer}\n`).join(""),
    );
    expect((await check(path, "counter")).notes!.join()).toMatch(/check it with --model g-counter/);
    expect((await check(path, "g-counter")).verdict).toBe("valid");
  });

  it.each<[string, string, "valid" | "invalid" | "unknown"]>([
    ["register-from-0.edn", "register", "invalid"],
    ["failed-write-seen.edn", "register", "invalid"],
    ["clients-with-names.edn", "register", "invalid"],
    ["time-a-hair-back.edn", "register", "valid"],
    ["never-read.jsonl", "set-full", "unknown"],
    ["chain.jsonl", "session", "invalid"],
    ["chain.jsonl", "causal", "invalid"],
    ["cents.jsonl", "bank", "valid"],
    ["stale-utf8.jsonl", "register", "invalid"],
    ["utf16.jsonl", "kv", "valid"],
    ["history.jsonl.gz", "kv", "valid"],
  ])("%s under %s is %s", async (name, model, verdict) => {
    expect(await checkNamed(name, model)).toMatchObject({ verdict });
  });

  it.each(["stale-latin1.jsonl", "stale-latin1.edn"])("%s is refused, not guessed at", async (name) => {
    await expect(checkNamed(name, "register")).rejects.toThrow(/is not UTF-8 text/);
  });

  it("names the initial value that explains the answers, and takes it", async () => {
    const { notes } = await checkNamed("register-from-0.edn", "register");
    expect(notes).toEqual([
      "Every response is explained if 0 was the initial value. If it was, check the history with --initial 0.",
    ]);
    expect(await checkNamed("register-from-0.edn", "register", { initial: 0 })).toMatchObject({
      verdict: "valid",
    });
  });

  it("names the write that was recorded as failed and is read", async () => {
    const { counterExample, notes } = await checkNamed("failed-write-seen.edn", "register");
    expect(counterExample!.why.at(-1)).toMatch(
      /^The write of 12 by process 0 \(line 2\) was recorded as failed, and yet its effect is seen/,
    );
    expect(notes).toBeUndefined();
  });

  it("says how several logs in one file are sorted, and sorts them", async () => {
    await expect(checkNamed("two-logs-in-one-file.jsonl", "register")).rejects.toThrow(
      /line 3: time runs backwards, from 200 to 150 ns; .* sort them with --order time/,
    );
    for (const order of ["time", "lines"] as const) {
      const found = await checkNamed("two-logs-in-one-file.jsonl", "register", { order });
      expect(found).toMatchObject({ verdict: "valid" });
    }
  });

  it("takes -1 for what Jepsen does not know", async () => {
    const path = file(
      "old.edn",
      [
        "; from jepsen.history",
        "#jepsen.history.Op{:index -1, :time -1, :type :invoke, :process 0, :f :write, :value 1}",
        "#jepsen.history.Op{:index -1, :time -1, :type :ok, :process 0, :f :write, :value 1}",
        "#jepsen.history.Op{:index -1, :time 9, :type :invoke, :process 1, :f :read, :value nil}",
        "#jepsen.history.Op{:index -1, :time -1, :type :ok, :process 1, :f :read, :value nil}",
      ].join("\n"),
    );
    const { counterExample } = await check(path, "register");
    expect(counterExample!.operations.map(({ line }) => line)).toEqual([2, 4]);
  });

  describe.each([
    [
      "edn",
      "; a stale read",
      (type: string, f: string, value: number) => `{:process 0, :type :${type}, :f :${f}, :value ${value}}`,
    ],
    ["jsonl", "", (type: string, f: string, value: number) => JSON.stringify({ process: 0, type, f, value })],
    ["txt", "", (type: string, f: string, value: number) => `0\t:${type}\t:${f}\t${value}`],
  ])("never misses the stale read of a history.%s", (ending, comment, line) => {
    const pair = (f: string, value: number) => [line("invoke", f, value), line("ok", f, value)];
    const [writes, read] = [
      [...pair("write", 1), ...pair("write", 2)],
      [comment, ...pair("read", 1)],
    ];
    const outcomeOf = (text: string) =>
      check(file(`stale.${ending}`, text), "register").then(({ verdict }) => verdict, String);

    it("with CRLF", async () => expect(await outcomeOf([...writes, ...read].join("\r\n"))).toBe("invalid"));

    it("with CR alone", async () =>
      expect(await outcomeOf([...writes, ...read].join("\r"))).toContain("ends its lines with CR alone"));

    it("joined from files with byte order marks", async () => {
      const parts = [writes, read.slice(1)].map((lines) => `\uFEFF${lines.join("\n")}\n`);
      expect(await outcomeOf(parts.join(""))).toMatch(/^invalid$|line 5/);
    });
  });

  it("says when two texts only look the same", async () => {
    const lines = [
      { process: 0, type: "invoke", f: "write", value: "th\u00E9" },
      { process: 0, type: "ok", f: "write" },
      { process: 0, type: "invoke", f: "read" },
      { process: 0, type: "ok", f: "read", value: "the\u0301" },
    ];
    const path = file("accents.jsonl", lines.map((line) => JSON.stringify(line)).join("\n"));
    const { verdict, notes } = await check(path, "register");
    expect(verdict).toBe("invalid");
    expect(notes).toContainEqual(
      expect.stringMatching(/^"the\u0301" appears in two Unicode forms that look the same/),
    );
  });

  it("reads the lines of the nemesis as faults", async () => {
    const path = file(
      "nemesis.edn",
      `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process :nemesis, :type :info, :f :kill, :value nil}
{:process :nemesis, :type :info, :f :kill, :value nil}
{:process 0, :type :invoke, :f :read, :value nil}
{:process 0, :type :ok, :f :read, :value 1}`,
    );
    expect(await check(path, "register")).toMatchObject({
      verdict: "valid",
      evidence: { faults: [{ times: 1, tested: 1 }] },
    });
  });
});

const event = (seq: number, op: "put" | "get", name: string, key: string, detail: Detail): TraceEvent => ({
  node: asNodeId("node-1"),
  life: 1,
  seq,
  at: seq,
  type: "local",
  op,
  name,
  clock: { "node-1": seq },
  key: asKey(key),
  request: asRequestId(`r${Math.ceil(seq / 2)}`),
  detail,
});

function session(name: string, events: readonly TraceEvent[]): string {
  const path = join(dir, name);
  const file = SessionFile.create(path, { id: name, name, createdAt: 0, recordedBy: "test" });
  file.append(events);
  file.close();
  return path;
}

it("a write repeated under its token is one write in a run, its history and its session", async () => {
  const out = join(dir, "retry");
  const { status } = inProcess(["simulate", join(histories, "retry.yaml"), "--seed=1", `--out=${out}`]);
  expect(status).toBe(0);
  for (const file of ["history.jsonl", "session.lightcone"]) {
    expect(await check(join(out, file), "kv")).toMatchObject({ verdict: "valid", operations: 3 });
  }
});

describe("a session that was recorded without its long values", () => {
  const long = [event(1, "put", "request", "long", {}), event(2, "put", "reply", "long", { ok: true })];

  it("is checked for all other keys, and says so", async () => {
    const sound = session("sound.lightcone", [
      ...long,
      event(3, "put", "request", "lamp", { value: "on" }),
      event(4, "put", "reply", "lamp", { ok: true }),
      event(5, "get", "request", "lamp", {}),
      event(6, "get", "reply", "lamp", { ok: true, values: ["on"] }),
    ]);
    const found = await check(sound, "kv");
    expect(found.verdict).toBe("unknown");
    expect(found.summary).toMatch(
      /^All other keys hold, but long could not be checked, because the recording omits/,
    );
  });

  it("is invalid for what the other keys show", async () => {
    const unsound = session("unsound.lightcone", [
      ...long,
      event(3, "put", "request", "lamp", { value: "on" }),
      event(4, "put", "reply", "lamp", { ok: true }),
      event(5, "get", "request", "lamp", {}),
      event(6, "get", "reply", "lamp", { ok: true, values: [] }),
    ]);
    const found = await check(unsound, "kv");
    expect(found.verdict).toBe("invalid");
    expect(found.notes![0]).toMatch(/^long could not be checked/);
  });
});
