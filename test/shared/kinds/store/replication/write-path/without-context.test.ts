/** Writes without a context that depend on what the key holds: a delete, and a put under a merging strategy. */
import { describe, expect, it } from "vitest";
import { absentKey, type KeyState, liveValues, write } from "../../../../../../shared/clock/dotted.ts";
import type { NodeId } from "../../../../../../shared/ids.ts";
import type { ConflictStrategy } from "../../../../../../shared/kinds/store/replication/settings.ts";
import type { ClientRequest } from "../../../../../../shared/kinds/store/replication/types.ts";
import { key } from "../effects.ts";
import {
  acknowledge,
  ask,
  errorOf,
  nodes,
  put,
  receive,
  resultOf,
  type Scene,
  scene,
  sent,
} from "../operations.ts";

const { a, b, c, d, e } = nodes;

function reply(made: Scene, asked: ClientRequest, states: Readonly<Record<string, KeyState>>): void {
  for (const [from, state] of Object.entries(states))
    receive(made, from as NodeId, asked, { kind: "READ_REPLY", request: asked.id, key, state });
}

const written = (node: NodeId, value: string | null, over: KeyState = absentKey): KeyState =>
  write(over, { dot: { node, counter: 4 }, value, at: 0 }, over.context);

function replicate(made: Scene, state: KeyState): void {
  const other = { id: "other", op: "put", key } as ClientRequest;
  const copy = { op: "put", key, state, origin: c, replicas: [a, b, c], n: 3, epoch: 0 } as const;
  receive(made, c, other, { kind: "REPLICATE", request: other.id, ...copy });
  sent(made);
}

function laterBy(made: Scene, ms: number): void {
  made.fx.now += ms;
  made.coordinator.tick(made.fx);
}

const shown = ({ store }: Scene): readonly string[] => store.behaviour(key).values(store.get(key));

describe("a delete without a context", () => {
  it.each(["siblings", "last-write-wins", "counter"] as const)(
    "deletes a value that its coordinator has missed: %s",
    (strategy) => {
      const made = scene({ conflicts: { "": strategy } });
      const asked = ask(made, "delete");
      expect(sent(made)).toEqual(["READ b", "READ c"]);
      const missed = written(b, "7");
      reply(made, asked, { b: missed, c: missed });
      expect(liveValues(made.store.merge(key, made.store.get(key), missed))).toEqual([]);
    },
  );

  it("sends the deleted value to no replica that lacks it", () => {
    const made = scene({ tombstones: false });
    const asked = ask(made, "delete");
    sent(made);
    reply(made, asked, { b: written(b, "private"), c: absentKey });
    const copies = made.fx.takeSent().map(({ message }) => "state" in message && liveValues(message.state));
    expect(copies).toEqual([[], []]);
  });

  it("leaves a write that arrives after the replies", () => {
    const made = scene();
    const asked = ask(made, "delete");
    reply(made, asked, { b: written(b, "older") });
    replicate(made, written(c, "newer"));
    reply(made, asked, { c: absentKey });
    expect(shown(made)).toEqual(["newer"]);
  });

  it("is refused without any effect when fewer than R replicas respond", () => {
    const made = scene();
    ask(made, "delete");
    sent(made);
    laterBy(made, 1_000);
    expect(errorOf(made.fx.outcomes[0])).toMatchObject({
      code: "quorum_not_met",
      definite: true,
      message: expect.stringContaining("A delete without a context needs 2 replies (r)"),
    });
    expect([sent(made), made.store.get(key)]).toEqual([[], absentKey]);
  });

  it.each([{ quorum: { w: 1 } }, { sloppy: true }])("needs no R replies with %o", (options) => {
    const made = scene();
    ask(made, "delete", options);
    sent(made);
    laterBy(made, 500);
    expect(sent(made)).toEqual(["REPLICATE b", "REPLICATE c"]);
  });

  it("waits, like a read, for replicas that are resyncing", () => {
    const made = scene();
    made.moves.placement = { owners: [a, b, c], pending: [], epoch: 1, rebuilding: [b, c] };
    ask(made, "delete");
    expect([sent(made), made.fx.outcomes]).toEqual([[], []]);
    made.moves.placement = { owners: [a, b, c], pending: [], epoch: 2 };
    made.coordinator.placementChanged(made.fx);
    expect(sent(made)).toEqual(["READ b", "READ c"]);
  });

  it("deletes the value of a coordinator that is neither an owner nor a fallback node", () => {
    const made = scene({ sloppy: true }, { n: 1, r: 1, w: 1 });
    made.moves.placement = { owners: [b], pending: [], epoch: 0 };
    for (const node of [b, c, d, e]) made.statuses.set(node, "dead");
    put(made);
    ask(made, "delete");
    laterBy(made, 500);
    expect(shown(made)).toEqual([]);
  });

  it("deletes nothing more when it is retried", () => {
    const made = scene();
    reply(made, ask(made, "delete", { token: "once" }), { b: written(b, "older"), c: absentKey });
    put(made, { value: "newer" });
    const retry = ask(made, "delete", { token: "once" });
    acknowledge(made, b, retry);
    expect([resultOf(made.fx.outcomes.at(-1))?.repeated, shown(made)]).toEqual([true, ["newer"]]);
  });

  it("reads first in a session that has not seen the key", () => {
    const made = scene();
    ask(made, "delete", { consistency: "causal", session: { other: { b: 1 } } });
    expect(sent(made)).toEqual(["READ b", "READ c"]);
  });

  it("does not read when the cluster has readFirst off", () => {
    const made = scene({ readFirst: false });
    ask(made, "delete");
    expect(sent(made)).toEqual(["REPLICATE b", "REPLICATE c"]);
  });
});

it.each<Partial<ClientRequest>>([
  { context: { b: 4 } },
  { consistency: "causal", session: { [key]: { b: 4 } } },
])("a delete with %o does not read", (options) => {
  const made = scene();
  replicate(made, written(b, "red"));
  ask(made, "delete", options);
  expect(sent(made)).toEqual(["REPLICATE b", "REPLICATE c"]);
});

const counting = (): Scene => scene({ conflicts: { "": "counter" } });

describe("a put without a context under a merging strategy", () => {
  it.each<[ConflictStrategy, string]>([
    ["counter", "7"],
    ["set", '["milk"]'],
    ["map", '{"a":1}'],
    ["max", "7"],
    ["text", "milk"],
    ["custom:union", "milk"],
  ])("is refused if only another replica has a value: %s", (strategy, value) => {
    const made = scene({ conflicts: { "": strategy } });
    reply(made, put(made, { value }), { b: written(b, value), c: absentKey });
    expect(errorOf(made.fx.outcomes[0])).toMatchObject({ code: "context_required", definite: true });
    expect(made.store.get(key)).toEqual(written(b, value));
  });

  it("creates the key if the coordinator's value was deleted elsewhere", () => {
    const made = counting();
    replicate(made, written(c, "7"));
    reply(made, put(made, { value: "1" }), { b: written(b, null, written(c, "7")), c: absentKey });
    expect(shown(made)).toEqual(["1"]);
  });

  it("is refused when fewer than R replicas say whether the key has a value", () => {
    const made = counting();
    put(made, { value: "1" });
    laterBy(made, 1_000);
    expect([errorOf(made.fx.outcomes[0])?.code, shown(made)]).toEqual(["quorum_not_met", []]);
  });

  it("passes as a retry that another replica recognises", () => {
    const first = counting();
    reply(first, put(first, { value: "7", token: "once" }), { b: absentKey, c: absentKey });
    const made = counting();
    const retry = put(made, { value: "7", token: "once" });
    reply(made, retry, { b: first.store.get(key), c: absentKey });
    acknowledge(made, b, retry);
    expect([resultOf(made.fx.outcomes[0])?.repeated, shown(made)]).toEqual([true, ["7"]]);
  });

  it("passes with an empty context", () => {
    const made = counting();
    replicate(made, written(c, "7"));
    put(made, { value: "1", context: {} });
    expect(shown(made)).toEqual(["8"]);
  });
});

it.each(["siblings", "last-write-wins"] as const)(
  "a put without a context overwrites under %s",
  (strategy) => {
    const made = scene({ conflicts: { "": strategy } });
    replicate(made, written(c, "blue"));
    put(made);
    expect([sent(made), shown(made)]).toEqual([["REPLICATE b", "REPLICATE c"], ["red"]]);
  },
);
