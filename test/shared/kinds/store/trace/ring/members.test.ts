/** Draws joins and leaves from seeds, and compares what the ring says of them with the nodes' disks. */
import { describe, expect, it } from "vitest";
import { drawFrom } from "../../../../../../shared/draw.ts";
import { asKey, asNodeId, type NodeId } from "../../../../../../shared/ids.ts";
import { changedRing, type MemberChange } from "../../../../../../shared/kinds/store/ring/change.ts";
import { Ring } from "../../../../../../shared/kinds/store/ring/ring.ts";
import {
  changeBehind,
  changesUntil,
  othersOf,
} from "../../../../../../shared/kinds/store/trace/ring/changes.ts";
import { loadOf } from "../../../../../../shared/kinds/store/trace/ring/load.ts";
import { progressOf, stageOf } from "../../../../../../shared/kinds/store/trace/ring/progress.ts";
import {
  progressBars,
  progressLines,
  progressNotes,
} from "../../../../../../shared/kinds/store/trace/ring/words.ts";
import type { FaultAction } from "../../../../../../shared/scenario/run.types.ts";
import type { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { SimulatedLab } from "../../../../simulation/lab.ts";
import { Watched } from "../divergence/watched.ts";

function shownIn(eventLog: EventLog, index: number) {
  const model = modelAt(eventLog, null);
  const change = changesUntil(eventLog, model)[index];
  if (change === undefined) return null;
  const { n, virtualNodes } = model.replication!;
  const changed = changedRing(change, Ring.of(othersOf(eventLog, model, change), virtualNodes), n)!;
  return { ...changed, change, progress: progressOf(eventLog, model, change, changed) };
}

function loadIn(eventLog: EventLog) {
  const model = modelAt(eventLog, null);
  return loadOf(eventLog, model, model.replication!);
}

const names = (letters: string) => letters.split("").map(asNodeId);
const keys = Array.from({ length: 24 }, (_, index) => asKey(`key-${index}`));

/** Carries a change out. After each of its events, the keys that it shows must be where the disks have them. */
function follow(
  watched: Watched,
  action: FaultAction,
  index: number,
  [before, after]: readonly [Ring, Ring],
): void {
  const { lab } = watched;
  const { n } = modelAt(watched.eventLog, null).replication!;
  const has = (node: NodeId, key: string) => watched.onDisk(node).has(key);
  const onlyIn = (ring: Ring, other: Ring, key: (typeof keys)[number]) =>
    ring.owners(key, n).find((node) => !other.owners(key, n).includes(node));
  const isJoin = after.nodes.length > before.nodes.length;
  let [seen, isAnswered] = [lab.events.length, false];
  let isOver = false;
  lab.begin(action, () => (isAnswered = true));
  lab.until(() => {
    const news = lab.events
      .slice(seen)
      .some(({ name }) => /^(move|handover|cleaned-up|node-added)$/.test(name));
    seen = lab.events.length;
    if (!news) return isOver && isAnswered;
    const { change, progress } = shownIn(watched.eventLog, index)!;
    const real = keys.flatMap((key) => {
      const [receiver, former] = [onlyIn(after, before, key), onlyIn(before, after, key)];
      if (receiver === undefined) return [];
      const isLeft = isJoin && former !== undefined && has(former, key);
      // A node says what it stores only when it starts.
      const stage =
        lab.lane(receiver).length === 0
          ? "(unknown|awaited)"
          : !has(receiver, key)
            ? "awaited"
            : isLeft
              ? "copied"
              : "moved";
      return [[key, expect.stringMatching(`^${receiver} ${stage}$`)]];
    });
    const shown = progress.moving.map((each) => [each.key, `${each.arrival.node} ${stageOf(each)}`]);
    expect(Object.fromEntries(shown)).toEqual(Object.fromEntries(real));
    for (const { node, stored } of loadIn(watched.eventLog))
      expect(stored.count).toBe(watched.onDisk(node).size);
    isOver = change.endedAt !== null && progress.moving.every((key) => stageOf(key) === "moved");
    return isOver && isAnswered;
  });
}

describe("joins and leaves", () => {
  it.each(sweepSeeds(12))("are shown as the disks have them, from beginning to end: seed %i", (seed) => {
    const draw = drawFrom(seed);
    const n = draw.between(1, 3);
    let ring = Ring.of(names("ABCDEF").slice(0, draw.between(3, 6)), draw.one([1, 3, 150]));
    const { nodes, virtualNodes } = ring;
    const cluster = { nodes: [...nodes], virtualNodes, n, r: 1, w: n, replication: { autoCleanup: true } };
    const watched = new Watched(SimulatedLab.ready(nodes, { seed, scenario: { cluster } }));
    watched.fill(keys.length);

    const played = names("WXYZ").map((newcomer, index) => {
      const isJoin = ring.nodes.length < 3 || draw.chance(0.5);
      const change: MemberChange = isJoin
        ? { kind: "join", node: newcomer }
        : { kind: "leave", node: draw.one(ring.nodes) };
      const { node } = change;
      const rings = [ring, isJoin ? ring.with(node) : ring.without(node)] as const;
      const from = watched.eventLog.size;
      if (!isJoin && n > 1 && draw.chance(0.4)) watched.lab.act({ name: "kill", value: node });
      follow(watched, isJoin ? { name: "add", value: node } : { name: "remove", value: node }, index, rings);
      ring = rings[1];
      for (const { owned, stored } of loadIn(watched.eventLog))
        expect(owned).toEqual({ ...stored, isExact: true });
      return { change, rings, events: watched.eventLog.all.slice(from) };
    });

    // Later changes alter nothing of an earlier one.
    const { eventLog } = watched;
    for (const [index, { change, rings, events }] of played.entries()) {
      const { before, after, progress } = shownIn(eventLog, index)!;
      expect([before.name, after.name]).toEqual(rings.map(({ name }) => name));
      expect(progress.moving.filter((key) => stageOf(key) !== "moved")).toEqual([]);
      for (const event of events.filter(({ name }) =>
        /^(handover|cleaned-up|node-(added|removed))$/.test(name),
      ))
        expect(changeBehind(eventLog, modelAt(eventLog, null), event)).toMatchObject(change);
    }
  });

  it("include a founder that stops and returns, whose outdated copies have not arrived", () => {
    const watched = Watched.of(names("ABC"));
    const { lab } = watched;
    lab.put("A", "cart", "old");
    lab.act({ name: "stop", value: asNodeId("C") });
    lab.put("A", "cart", "new");
    lab.act({ name: "rule", value: { do: "drop", message: "HANDOVER", name: "lose" } });
    lab.begin({ name: "restart", value: { node: asNodeId("C"), clock: "keep" } });
    lab.until(() => shownIn(watched.eventLog, 1) !== null);
    expect(progressLines(shownIn(watched.eventLog, 1)!.progress)).toEqual(["0 of 1 key", "have arrived"]);
    lab.act({ name: "end-rule", value: "lose" });
    lab.run(10_000);
    expect(progressLines(shownIn(watched.eventLog, 1)!.progress)).toEqual(["1 of 1 key", "has arrived"]);
  });

  it("do not count a key as copied that its new owner still had", () => {
    const watched = Watched.of(names("ABC"));
    watched.fill(20);
    for (const name of ["add", "remove"] as const) {
      watched.lab.act({ name, value: asNodeId("D") });
      watched.lab.run(3_000);
    }
    const { progress } = shownIn(watched.eventLog, 1)!;
    expect(progressLines(progress)).toEqual(["No key", "has to move"]);
    expect(progressNotes(progress)).toEqual([
      `The new owners still had ${progress.moving.length} other keys from an earlier time.`,
    ]);
  });

  it("do not include the refill of a wiped disk", () => {
    const watched = Watched.of(names("ABC"));
    watched.fill(5);
    watched.lab.act({ name: "add", value: asNodeId("D") });
    watched.lab.run(3_000);
    const from = watched.eventLog.size;
    for (const name of ["kill", "wipe"] as const) watched.lab.act({ name, value: asNodeId("D") });
    watched.lab.act({ name: "restart", value: { node: asNodeId("D"), clock: "keep" } });
    watched.lab.run(5_000);
    const { eventLog } = watched;
    const refill = eventLog.all.slice(from).find(({ name }) => name === "handover")!;
    expect(changeBehind(eventLog, modelAt(eventLog, null), refill)).toBeUndefined();
    expect(shownIn(eventLog, 1)).toBeNull();
  });

  it("do not include the leave of a node that never got its arcs", () => {
    const watched = Watched.of(names("ABC"));
    watched.fill(5);
    watched.lab.act({ name: "rule", value: { do: "drop", message: "HANDOVER", name: "lose" } });
    watched.lab.begin({ name: "add", value: asNodeId("D") });
    watched.lab.run(1_000);
    for (const name of ["kill", "remove"] as const) watched.lab.act({ name, value: asNodeId("D") });
    watched.lab.run(3_000);
    expect(shownIn(watched.eventLog, 0)!.progress.hasSwitched).toBe(false);
    expect(shownIn(watched.eventLog, 1)).toBeNull();
  });

  it("say what is not known of a node that the lab does not hear", () => {
    const watched = Watched.of(names("ABC"));
    const from = watched.eventLog.last;
    watched.fill(5);
    const addedAt = watched.eventLog.last;
    watched.lab.act({ name: "add", value: asNodeId("D") });
    const eventLog = watched.joinedAt(
      from,
      [[addedAt, "node-added", { node: "D" }]],
      ({ node }) => node === "D",
    );
    const { progress } = shownIn(eventLog, 0)!;
    expect([progressBars(progress)[0]!.text, progress.isComplete]).toEqual(["not known", false]);
    expect(loadIn(eventLog).filter(({ stored }) => stored.isExact)).toEqual([]);
  });
});

it("the replicas of a hot key serve its requests, whichever node receives them", () => {
  const nodes = names("ABCDEF");
  const watched = Watched.of(nodes);
  for (const node of nodes) {
    watched.lab.put(node, "hot", node);
    watched.lab.get(node, "hot");
  }
  watched.lab.run(500);
  expect(loadIn(watched.eventLog).map(({ served }) => served.count)).toEqual(
    nodes.map((node) => (watched.onDisk(node).has("hot") ? 12 : 0)),
  );
});
