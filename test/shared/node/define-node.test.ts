import { describe, expect, it } from "vitest";
import { z } from "zod";
import { asMessageId, asNodeId, asRequestId } from "../../../shared/ids.ts";
import { kindNamed } from "../../../shared/kinds/cores.ts";
import { defineNode } from "../../../shared/node/define-node.ts";
import { Tables } from "../../../shared/node/tables/tables.ts";

const requests = z.object({ kind: z.literal("set"), timers: z.record(z.string(), z.number()) });

/** Sets the timers of a request. Each timer saves its name and clears the timer "late". "again" sets itself anew. */
const alarm = defineNode<{
  settings: null;
  message: { kind: "RING" };
  request: z.infer<typeof requests>;
  memory: null;
  row: boolean;
}>({
  name: "alarm",
  about: "Rings.",
  features: [],
  settings: z.null(),
  requests,
  memory: () => null,
  describe: () => ({ op: "internal" }),
  detail: () => undefined,
  onRequest(node, _id, { timers }) {
    for (const [name, ms] of Object.entries(timers)) node.setTimer(name, ms);
  },
  onTimer(node, name) {
    node.save(name, true);
    node.clearTimer("late");
    if (name === "again") node.setTimer(name, 0);
  },
  onMessage: (node, from) => node.send(from, { kind: "RING" }),
});

function started(timers: Record<string, number> = {}, tables = new Tables()) {
  const peers = ["A", "B"].map((name) => ({ node: asNodeId(name), address: `${name}:1` }));
  const context = { node: asNodeId("A"), address: "A:1", life: 1, peers, settings: null, seed: 1 };
  const core = alarm.create(context, { tables, clock: null, operations: [] }, 0);
  const { events } = core.step(
    { kind: "request", id: asRequestId("r"), request: { kind: "set", timers } },
    0,
  );
  return { core, events };
}

const ringFrom = (from: string) =>
  ({
    kind: "message",
    envelope: {
      id: asMessageId("m"),
      from: asNodeId(from),
      address: `${from}:1`,
      clock: { [from]: 7 },
      body: { kind: "RING" },
    },
  }) as const;

describe("a defined node", () => {
  it("fires due timers once, the earliest first, and not one that was cleared meanwhile", () => {
    const { core } = started({ late: 30, second: 20, first: 10, last: 90 });
    expect(core.deadline).toBe(10);
    expect(core.step({ kind: "tick" }, 9).mutations).toEqual([]);
    expect(core.step({ kind: "tick" }, 50).mutations.map(({ key }) => key)).toEqual(["first", "second"]);
    expect(core.deadline).toBe(90);
  });

  it("ends its step although a timer sets itself again", () => {
    const { core } = started({ again: 0 });
    expect(core.step({ kind: "tick" }, 0).mutations).toHaveLength(1);
    expect(core.deadline).toBe(0);
  });

  it("claims what it saves, and finds it in its next life", () => {
    const output = started({ first: 1 }).core.step({ kind: "tick" }, 1);
    expect(output.isClaimed).toBe(true);
    const tables = new Tables();
    tables.applyAll(output);
    const { core, events } = started({}, tables);
    expect(core.view()).toEqual({ rows: { first: true } });
    expect(events).toMatchObject([{ name: "start", detail: { keys: 1, clock: "lost" } }]);
  });

  it("stamps its answer to a member, and ignores other nodes", () => {
    const { core } = started();
    expect(core.step(ringFrom("B"), 1).messages).toMatchObject([
      { to: { address: "B:1" }, envelope: { clock: { A: 3, B: 7 } } },
    ]);
    expect(core.step(ringFrom("Z"), 2)).toMatchObject({ messages: [], events: [{ name: "stranger" }] });
  });

  it("does nothing after its leave", () => {
    const { core } = started({ first: 1 });
    expect(core.step({ kind: "leave" }, 0).events).toMatchObject([{ name: "stop" }]);
    expect(core).toMatchObject({ phase: "ended", deadline: null });
    expect(core.step(ringFrom("B"), 5)).toMatchObject({ messages: [], events: [] });
  });
});

it("an unknown kind is refused with the names of the known ones", () => {
  expect(() => kindNamed("zab")).toThrow(
    'There is no kind of node "zab": the kinds are store, register, two-phase-commit, paxos, chandy-lamport, ricart-agrawala, bully-election, primary-backup, reliable-broadcast, two-generals, byzantine-generals.',
  );
});
