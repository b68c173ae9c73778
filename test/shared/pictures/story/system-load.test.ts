/** The story of real servers under the load of a live lab. */
import { expect, it } from "vitest";
import { drawn, storyOfKeys, textsIn } from "./draw-story.ts";
import { SystemRun } from "./system-run.ts";

const storyOf = (run: SystemRun) => storyOfKeys(run.eventLog, [], { thinsRepeats: true });
const barsOf = (run: SystemRun) => storyOf(run).bars.map(({ asked, text }) => `${asked.node} ${text}`);
const timedOut = { ok: false, error: "timeout" };

function load(run: SystemRun, node: string, f: string, value: string, more = {}): void {
  run.call(node, f, value, { client: `load at ${node}`, ...more });
  run.idle(500);
}

/** A is cut off and B is elected. The load goes on for long, on both sides. */
function failover(): SystemRun {
  const run = new SystemRun();
  load(run, "A", "put", "1");
  run.isolate("A");
  run.idle(100);
  load(run, "A", "get", "", timedOut);
  load(run, "A", "put", "2", timedOut);
  for (const name of ["MSG_PRE_VOTE", "MSG_VOTE"]) run.send("B", "C", name);
  run.role("B", "leader");
  for (let value = 3; value < 15; value += 2) {
    load(run, value % 4 === 3 ? "B" : "C", "put", String(value));
    load(run, "C", "get", String(value));
    load(run, "A", "put", String(value + 1), timedOut);
  }
  return run;
}

it("tells each outcome once on each side, and every request by hand", () => {
  const run = failover();
  for (const _ of [1, 2]) load(run, "A", "get", "1");
  run.call("C", "put", "mine");
  expect(barsOf(run)).toEqual([
    "A put k = 1: ok",
    "A put k = 2: timed out",
    "B put k = 3: ok",
    "A get k: 1",
    "C put k = mine: ok",
  ]);
});

it("prefers a success that begins after the failure on its side", () => {
  const run = new SystemRun();
  run.isolate("C");
  for (const [value, more] of [["1"], ["2", timedOut], ["3"], ["4"]] as const)
    load(run, "B", "put", value, more);
  expect(barsOf(run)).toEqual(["B put k = 2: timed out", "B put k = 3: ok"]);
});

it("tells the whole load again when all has been calm for long", () => {
  const run = failover();
  run.heal();
  for (const value of ["20", "21"]) load(run, "B", "put", value);
  run.idle(30_000);
  for (const value of ["22", "23"]) load(run, "B", "put", value);
  expect(barsOf(run).slice(3)).toEqual(["B put k = 20: ok", "B put k = 22: ok", "B put k = 23: ok"]);
});

it("keeps the cut and the election in a small window, with each bar beside its lane", () => {
  const { shapes, rows } = drawn(storyOf(failover()), {}, undefined, { width: 780, height: 310 });
  const words = new Map(textsIn(shapes).map(({ text, at }) => [text, at[1]]));
  expect([...words.keys()]).toEqual(
    expect.arrayContaining(["request vote", "still leader", expect.stringMatching(/^heartbeat.*held$/)]),
  );
  expect([...words.keys()].join()).not.toMatch(/MSG_|pre-vote|…/);
  const nearest = (y: number) => rows.toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0]!.name;
  expect(["put k = 2: timed out", "put k = 3: ok"].map((text) => nearest(words.get(text)!))).toEqual([
    "A",
    "B",
  ]);
});

it("tells a note once while the nodes repeat it", () => {
  const run = new SystemRun();
  for (const node of ["A", "B", "A"]) {
    run.local(node, "log", { process: "server", text: "cannot reach C", note: "cannot reach C" });
    run.idle(3_000);
  }
  expect(storyOf(run).marks.flatMap(({ label }) => label ?? [])).toEqual(["log: cannot reach C"]);
});
