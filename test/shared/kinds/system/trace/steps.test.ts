import { expect, it } from "vitest";
import { foldSteps } from "../../../../../shared/explain/steps/fold.ts";
import type { Candidate } from "../../../../../shared/explain/steps/source.ts";
import { historyOf } from "../../../checks/linearizability/histories.ts";
import { DatabaseRun } from "./database-run.ts";

const numbered = (...texts: string[]) => texts.map((text, index) => ({ number: index + 1, text }));
const textsOf = (steps: readonly Candidate[]) => steps.map(({ text }) => text);

it.each([
  [["BEGIN", "UPDATE 'acct-4', '; commit'", "ROLLBACK TO a", "COMMIT"]],
  [["WATCH lock", "GET acct-4", "MULTI", "EXEC"]],
])("has the whole transaction %j, and nothing of other connections", (texts) => {
  const run = new DatabaseRun();
  const sends = texts.map((text) => {
    run.ask(2, text.replace("acct-4", "acct-41"));
    return run.ask(1, text);
  });
  run.ask(1, "SELECT 1");
  const steps = run.stepsSince(sends[1]!);
  expect(textsOf(steps)).toEqual(texts);
  expect([...new Set(steps.map(({ transaction }) => transaction))]).toEqual([expect.any(String)]);
});

it.each(["message", "answer"] as const)("shows a lost %s, and its retry on another connection", (lost) => {
  const run = new DatabaseRun();
  const first = run.ask(1, "BEGIN; UPDATE 'acct-4'");
  run.ask(1, "COMMIT", "COMMIT", lost);
  run.ask(2, "BEGIN");
  run.ask(2, "COMMIT");
  run.ask(2, "COMMIT", "WARNING");
  expect(run.stepsSince(first).slice(1)).toMatchObject([
    { arrow: { lost } },
    { answer: "WARNING", isNotable: true },
  ]);
});

it("keeps a transaction without an answer together with its retry", () => {
  const run = new DatabaseRun();
  for (const connection of [1, 2, 3]) {
    run.ask(connection, "BEGIN; UPDATE 'acct-4'");
    run.ask(connection, "COMMIT", "COMMIT", connection === 1 ? "answer" : undefined);
  }
  const groups = Map.groupBy(run.stepsSince(run.events[0]!), ({ group }) => group);
  expect([...groups.values()].slice(0, 2).map(({ length }) => length)).toEqual([4, 2]);
});

it("has a warning from the time of a write, without the other key's transaction that it may repeat", () => {
  const run = new DatabaseRun();
  const request = run.ask(1, "BEGIN; UPDATE 'acct-4'");
  run.ask(2, "BEGIN; UPDATE 'acct-5'");
  run.ask(2, "COMMIT", "COMMIT", "message");
  const reply = run.ask(3, "COMMIT", "WARNING: during");
  run.ask(3, "COMMIT", "WARNING: after");
  const write = { operation: historyOf("A write 1; A ok")[0]!, request, reply, node: "A" };
  expect(run.stepsSince(request, "acct-4", [write]).filter(({ kind }) => kind === "statement")).toMatchObject(
    [{ text: "BEGIN; UPDATE 'acct-4'" }, { answer: "WARNING: during", isNotable: true }],
  );
});

it("keeps the writes open, however many other statements lie around them", () => {
  const run = new DatabaseRun();
  const first = run.ask(1, "SELECT 'acct-4'");
  for (let count = 1; count < 200; count++)
    run.ask(1, `${count % 50 === 0 ? "UPDATE" : "SELECT"} 'acct-4', ${count}`);
  const { steps } = foldSteps(run.eventLog, "", run.stepsSince(first), { landmarks: new Set([first.id]) });
  const open = steps.filter(({ fold }) => fold === undefined);
  expect(open.filter(({ text }) => text.startsWith("UPDATE"))).toHaveLength(3);
  expect(open).toHaveLength(43);
});

it("lists statements as the server got them, and gives a late answer its own row", () => {
  const run = new DatabaseRun();
  const first = run.ask(1, "DEL acct-4", "1");
  run.ask(2, "GET acct-4", "nil");
  const steps = run.stepsSince(first);
  const textsIfLate = (...late: (number | undefined)[]) => {
    const event = (id: number) => ({ id, at: late.includes(id) ? id + 100 : id });
    return foldSteps({ first: 0, event }, "", steps, { landmarks: new Set() }).steps.map(({ text }) => text);
  };
  const { arrival, reply } = steps[0]!;
  expect(textsIfLate()).toEqual(["DEL acct-4", "GET acct-4"]);
  expect(textsIfLate(arrival, reply)).toEqual(["GET acct-4", "DEL acct-4"]);
  expect(textsIfLate(reply)).toEqual(["DEL acct-4", "GET acct-4", "response to DEL acct-4"]);
});

it.each([
  ["QUEUED", ["MULTI; SET acct-4 1; INCR n; EXEC"]],
  ["ERR unknown", ["MULTI", "SET acct-4 1", "INCR n", "EXEC"]],
])("gives a transaction in one piece one row, unless a command is refused: %s", (answer, rows) => {
  const run = new DatabaseRun();
  const send = run.ask(1, "MULTI");
  const reply = run.events.findLast(({ type }) => type === "send")!;
  Object.assign(send.detail!, { statements: numbered("MULTI", "SET acct-4 1", "INCR n", "EXEC") });
  Object.assign(reply.detail!, { answers: numbered("OK", "QUEUED", answer, "OK 1") });
  expect(textsOf(run.stepsSince(send))).toEqual(rows);
  expect(run.stepsSince(send).at(-1)!.answer).toBe("OK 1");
});

it("says that bytes of an unknown protocol are not decoded", () => {
  const run = new DatabaseRun();
  expect(run.stepsSince(run.send("A", "B", "DATA", "acct-4"))).toMatchObject([{ fields: "not decoded" }]);
});

it("has both leaders of a split brain that began earlier", () => {
  const run = new DatabaseRun();
  run.isolate("A");
  run.role("C", "leader");
  expect(run.stepsSince(run.ask(1, "SELECT 1")).map(({ lane }) => lane)).toEqual(["A", "C"]);
});

it("finds a key in an answer, but does not take a count for one", () => {
  const run = new DatabaseRun();
  const first = run.ask(1, "LPOP jobs", "acct-4");
  run.ask(1, "DELETE FROM jobs", "1 row");
  expect(textsOf(run.stepsSince(first))).toEqual(["LPOP jobs"]);
  expect(run.stepsSince(first, "1")).toEqual([]);
});

it("has the replication that follows a write, and a new leader", () => {
  const run = new DatabaseRun();
  const first = run.send("B", "C", "WAL", "before");
  run.isolate("C");
  run.ask(1, "UPDATE 'acct-4'");
  run.send("B", "C", "WAL", "after");
  run.role("C", "leader");
  expect(run.stepsSince(first).slice(1)).toMatchObject([
    { text: "sends WAL after", effects: ["is held, and never reaches C"] },
    { lane: "C", text: "reports the role “leader”", isNotable: true },
  ]);
});

it("says when held bytes arrive, however soon the cut heals", () => {
  const run = new DatabaseRun();
  const send = run.ask(1, "UPDATE 'acct-4'");
  Object.assign(send.detail!, { held: true, bytes: 50 });
  expect(run.stepsSince(send)[0]!.effects?.[0]).toMatch(
    /^is held, and reaches B .* after the statement was sent$/,
  );
});

it("says why held bytes do not arrive after the heal", () => {
  const run = new DatabaseRun();
  const send = run.lose("B", "C", "unreachable")[0]!;
  Object.assign(send.detail!, { held: true, text: "acct-4" });
  expect(run.stepsSince(send)[0]!.effects).toEqual(["is held, and never reaches C: the socket closes first"]);
});
