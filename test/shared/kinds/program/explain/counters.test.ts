/** Why the final read of a counter was wrong. */
import { expect, it } from "vitest";
import { expectTranscripts, Stage } from "./stage.ts";

const add = (delta: number) => ({ kind: "add", delta });
const read = { type: "read", key: "sum" };
const cas = (from: number, to: number) => ({ type: "cas", key: "sum", from, to });

/** The key "sum" of seq-kv holds 5. */
function stored(): Stage {
  const stage = new Stage("g-counter", 2);
  stage.call("n0", add(5), null, () => stage.use("n0", "seq-kv", cas(0, 5)));
  return stage;
}

/** Each addition is passed on in a message. `copies`: how often that of 3 arrives. */
function passedOn(
  copies: number,
  wording = (delta: number): Record<string, number | string> => ({ delta }),
): Stage {
  const stage = new Stage("g-counter", 2);
  for (const delta of [1, 2, 3]) {
    if (delta === 3) stage.partition(copies === 0 ? ["n0"] : ["n1"], copies === 0 ? ["n1"] : []);
    stage.call("n0", add(delta));
    const body = { type: "more", ...wording(delta), seq: delta + 10 };
    if (delta === 3 && copies === 0) stage.lose("n0", "n1", body);
    for (let copy = 0; copy < (delta === 3 ? copies : 1); copy++) stage.pass("n0", "n1", body);
  }
  stage.heal();
  stage.readAll(6, 3 + 3 * copies);
  return stage;
}

it("tells why a counter is wrong", () =>
  expectTranscripts("counters", {
    "a stale read of seq-kv"() {
      const stage = stored();
      stage.call("n0", add(2), null, () => stage.use("n0", "seq-kv", cas(5, 7)));
      stage.readAll(7);
      stage.call("n1", { kind: "read", final: true }, 5, () => stage.use("n1", "seq-kv", read, { value: 5 }));
      return stage.transcript();
    },
    "a read and a write that overwrote another"() {
      const stage = stored();
      const calls = [stage.ask("n0", add(2)), stage.ask("n1", add(3))];
      for (const node of stage.nodes) stage.use(node, "seq-kv", read, { value: 5 });
      stage.use("n0", "seq-kv", { type: "write", key: "sum", value: 7 });
      stage.use("n1", "seq-kv", { type: "write", key: "sum", value: 8 });
      for (const call of calls) stage.answer(call);
      stage.readAll(8, 8);
      return stage.transcript();
    },
    "a refused cas that is not repeated"() {
      const stage = stored();
      stage.call("n1", add(2), null, () => stage.use("n1", "seq-kv", cas(0, 2), { code: 22 }));
      stage.readAll(5, 5);
      return stage.transcript();
    },
    "an answer from a cache"() {
      const stage = stored();
      stage.call("n1", add(2), null, () => stage.use("n1", "seq-kv", cas(5, 7)));
      stage.readAll(5, 7);
      return stage.transcript();
    },
    "an add whose message was dropped": () => passedOn(0).transcript(),
    "an add that arrived twice": () => passedOn(2).transcript(),
    "opaque bodies, and an add that cannot have arrived": () =>
      passedOn(0, (delta) => ({ data: `+${delta}!` })).transcript(),
    "opaque bodies, and nothing to point at": () =>
      passedOn(2, (delta) => ({ data: `+${delta}!` })).transcript(),
    "a merge that undoes a decrement"() {
      const stage = new Stage("pn-counter", 2);
      stage.call("n0", add(4));
      stage.pass("n0", "n1", { type: "merge", sums: { n0: 4 } });
      stage.call("n0", add(-3));
      stage.pass("n1", "n0", { type: "merge", sums: { n0: 4 } });
      stage.pass("n0", "n1", { type: "merge", sums: { n0: 4 } });
      stage.readAll(4, 4);
      return stage.transcript();
    },
    "a read above all adds"() {
      const stage = new Stage("g-counter", 2);
      stage.call("n0", add(4));
      stage.pass("n0", "n1", { type: "total", total: 4 });
      stage.pass("n1", "n0", { type: "total", total: 4 });
      stage.call("n0", { kind: "read" }, 8);
      stage.pass("n0", "n1", { type: "total", total: 8 });
      stage.readAll(8, 12);
      return stage.transcript();
    },
    "adds that a killed node took with it"() {
      const stage = new Stage("g-counter", 1);
      stage.call("n0", add(4));
      stage.killAndRestart("n0");
      stage.readAll(0);
      return stage.transcript();
    },
  }));

it("shows the add for which two cas succeeded", () => {
  const stage = stored();
  stage.call("n1", add(2), null, () => {
    stage.use("n1", "seq-kv", cas(5, 7));
    stage.use("n1", "seq-kv", cas(7, 9));
  });
  stage.readAll(9, 9);
  expect(stage.transcript()).toMatch(
    /add 2 is called.*\n.*from 5, to 7.*\n.*from 7, to 9.*\n.*add 2 returns/,
  );
});
