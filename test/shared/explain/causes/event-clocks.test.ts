import { describe, expect, it } from "vitest";
import { compare } from "../../../../shared/clock/vector-clock.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { compareByClock, whyNoDiagramClock } from "../../../../shared/explain/causes/event-clocks.ts";
import { diagramClockAt, diagramClockOf } from "../../../../shared/trace/diagram/clocks.ts";
import type { EventClock } from "../../../../shared/trace/diagram/names.ts";
import { sweep } from "../../../sweep.ts";
import { improvise } from "../../improvised/session.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { recorded } from "../../trace/events.ts";

describe("in a session with gossip, a load and a lost clock", async () => {
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", { nodes: 5, preset: "lab" });
  const put = async (node: string, value: string) => {
    // Its owners are nodes 2, 3 and 4.
    await lab.call("data.put", { node, key: "room", value });
    await lab.pass(4_000);
  };
  await put("node-2", "early");
  await put("node-1", "left");
  await put("node-5", "right");
  await lab.call("node.restart", { node: "node-2", clock: "lose" });
  await lab.pass(1_000);
  await lab.call("load.set", { running: true, opsPerSecond: 5 });
  await lab.pass(1_000);
  const events = lab.recorded();
  const { eventLog, causality } = recorded(events);
  const write = (value: string) =>
    events.find(({ name, detail }) => name === "request" && detail?.["value"] === value)!;
  const restart = events.findLast(({ name }) => name === "start")!;
  const compared = (a: RecordedEvent, b: RecordedEvent, clock: EventClock) =>
    compareByClock(
      eventLog,
      causality,
      [
        { event: a, name: "a" },
        { event: b, name: "b" },
      ],
      clock,
      null,
    );

  it("each clock says where the other one differs, and through which messages", () => {
    const [diagram, node] = [
      compared(write("left"), write("right"), "diagram"),
      compared(write("left"), write("right"), "node"),
    ];
    expect([diagram.relation, node.relation]).toEqual(["concurrent", "before"]);
    expect(diagram.caveat).toMatch(
      /^In the true order, “a” happened before “b”, through gossip \([A-Z_, ]+\)\.$/,
    );
    expect(node.caveat).toMatch(/^The diagram clock calls them concurrent, because it does not count gossip/);
  });

  it("the nodes' clocks are wrong across the loss", () =>
    expect(compared(write("early"), restart, "node")).toMatchObject({
      relation: "before",
      areClocksWrong: true,
      caveat: expect.stringMatching(/disagree with the true order.* The clock of node-2 was lost earlier\.$/),
    }));

  it("a node has a diagram clock at the end of a session without gaps", () =>
    expect(diagramClockAt(eventLog, write("left").node, Infinity)).toMatchObject({ "node-1": 2 }));

  it("says why an event has no diagram clock", () => {
    const gossip = events.findLast(({ name }) => name === "PING")!;
    const ofLoad = events.findLast(({ name }) => name === "request")!;
    expect([restart, gossip, ofLoad].map((event) => whyNoDiagramClock(eventLog, event))).toEqual(
      ["starts and restarts", "gossip", "the load's keys"].map(
        (what) => `The diagram clock does not count ${what}.`,
      ),
    );
  });
});

it.each(Array.from({ length: sweep(6, 1) }, (_, index) => index + 1))(
  "in session %i, a comparison has a caveat exactly where a clock and the true order differ",
  async (seed) => {
    const { events } = await improvise(seed);
    const { eventLog, causality } = recorded(events);
    const draw = drawFrom(seed);
    const counted = events.filter(
      (event) => event.name === "request" && diagramClockOf(eventLog, event) !== null,
    );
    expect(counted.length).toBeGreaterThan(1);
    for (let round = 0; round < 60; round++) {
      const [a, b] = draw
        .shuffled(counted)
        .slice(0, 2)
        .map((event) => ({ event, name: "it" }));
      const [diagram, node] = (["diagram", "node"] as const).map((clock) =>
        compareByClock(eventLog, causality, [a!, b!], clock, null),
      );
      const truth = causality.relation(a!.event.id, b!.event.id);
      const areWrong = compare(a!.event.clock!, b!.event.clock!) !== truth;
      expect(node).toMatchObject({ relation: truth, areClocksWrong: areWrong });
      expect([truth, "concurrent"]).toContain(diagram!.relation);
      expect(diagram!.caveat !== null).toBe(diagram!.relation !== truth);
      expect(node!.caveat !== null).toBe(areWrong || diagram!.relation !== truth);
      expect(diagram!.caveat ?? "").not.toContain("messages that are not drawn");
    }
  },
);
