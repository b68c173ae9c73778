/** The conditions of a session, and the exports that state them. */
import { beforeAll, describe, expect, it } from "vitest";
import { storageDefaults } from "../../../shared/contract/storage.ts";
import { type Detail, labLane, type RecordedEvent } from "../../../shared/events/event.ts";
import { episodesIn } from "../../../shared/explain/episodes/episodes.ts";
import { sourceOfEpisode } from "../../../shared/formats/export/episodes.ts";
import { replicationDefaults } from "../../../shared/kinds/store/replication/settings.ts";
import { pagesOf } from "../../../shared/pictures/handouts/episodes/pages.ts";
import { storyOfPart } from "../../../shared/pictures/part/story.ts";
import {
  conditionsIn,
  conditionsOf,
  describeConditions,
  slowMotionCaveat,
} from "../../../shared/trace/conditions.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { SessionIndex } from "../../../shared/trace/state/session-index.ts";
import { wordsOf } from "../improvised/episodes/check.ts";
import { measure } from "../improvised/labels/measure.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";
import { episodeDeck } from "../../../shared/pictures/handouts/episodes/deck.ts";
import { drawSlide, sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import { writers } from "../../../shared/formats/export/writers.ts";

type Act = readonly [name: string, detail: object];

/** One act every ten seconds. */
const eventsOf = (acts: readonly Act[]): RecordedEvent[] =>
  acts.map(([name, detail], seq) => ({
    id: seq + 1,
    node: labLane,
    life: 1,
    seq,
    at: seq * 10_000,
    type: "local",
    op: "lab",
    clock: null,
    name,
    detail: detail as Detail,
  }));

const told = (...acts: Act[]) => describeConditions(conditionsOf(eventsOf(acts)));
const plain: Act = ["cluster", {}];
const slow: Act = ["pace", { pace: "slow" }];
const real: Act = ["pace", { pace: "real" }];
const load = (opsPerSecond: number): Act => ["load", { running: true, opsPerSecond, to: "all" }];

it("says nothing of defaults, or of what was not recorded", () => {
  const usual: Act = [
    "cluster",
    { storage: storageDefaults, replication: replicationDefaults, preset: "lab" },
  ];
  expect([told(), told(plain), told(usual, real)]).toEqual([[], [], []]);
});

const lasting = (ms: number) =>
  told(plain, ["node-added", { node: "A", scenario: { load: { rate: 20, clients: 2, ms, options: {} } } }]);

it("names a scenario's load only if it lasts", () => {
  expect(lasting(0)).toEqual([]);
  expect(lasting(3_000)).toEqual([expect.stringContaining("load of 20 ops/s by 2 clients for 3 s")]);
});

it("names each other setting, but no folder", () => {
  const replication = { hints: false, antiEntropyInterval: 0, raft: { voters: 3 } };
  const storage = { sync: "off", logDir: "/logs" };
  expect(told(["cluster", { n: 3, r: 1, w: 3, replication, storage, clockStore: "/code/own.js" }])).toEqual([
    "N 3, R 1, W 3",
    "sync off",
    "clock store own.js",
    "hints off",
    "raft (voters 3)",
    "anti-entropy off",
  ]);
});

it("names the settings of programs, real servers and the register", () => {
  const program = { command: ["./mine"], workload: "echo", topology: "grid", latency: 100 };
  expect(told(["cluster", { kind: "program", features: ["program"], settings: program }])).toEqual([
    "latency 100 ms",
  ]);
  const system = { settings: { reads: { default: "linearizable" }, fast: { default: false } } };
  const settings = { reads: "serializable", fast: false };
  expect(told(["cluster", { kind: "etcd", features: ["system"], system, settings }])).toEqual([
    'setting reads = "serializable"',
  ]);
  const ofRegister = (requestTimeout: number) =>
    told(["cluster", { kind: "register", features: ["keys"], settings: { requestTimeout } }]);
  expect([ofRegister(5_000), ofRegister(200)]).toEqual([[], ["request timeout 200 ms"]]);
});

it("follows a restart with other storage", () => {
  expect(
    told(["cluster", { storage: { sync: "off" } }], ["restart", { node: "A", storage: { sync: "group" } }]),
  ).toEqual(["sync off until 10 s", "sync off except on A from 10 s", "sync group on A from 10 s"]);
});

it("says when each held, and sums up many changes", () => {
  expect(told(plain, slow, load(4), real, ["hand-mode", { on: true }])).toEqual([
    "slow motion from 10 s until 30 s",
    "messages by hand from 40 s",
    "load of 4 ops/s from 20 s until 40 s",
  ]);
  expect(told(plain, slow, real, slow, real, slow)).toEqual(["slow motion in 3 periods"]);
  expect(told(plain, ...[1, 2, 3, 4].map(load)).slice(2)).toEqual(["2 other loads"]);
});

it("knows them in a part of a long session that lacks their events", () => {
  const index = new SessionIndex();
  const notes = Array.from({ length: 20_000 }, (): Act => ["note", { text: "" }]);
  index.take(eventsOf([plain, slow, ...notes]));
  const { events, start } = index.keyframes.newest();
  const part = new EventLog(start.opening);
  part.append(events, start.keyframe);
  expect(events[0]!.id).toBeGreaterThan(2);
  expect(describeConditions(conditionsIn(part))).toEqual(["slow motion from 10 s"]);
});

describe("the exports of a write in slow motion and one at real speed", () => {
  let eventLog: EventLog;
  const episodes = () => episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  const ofSlow = `Conditions: slow motion; hints off. ${slowMotionCaveat}`;
  const ofBoth = /Conditions: slow motion from .* until .*; hints off\. At real speed/;

  beforeAll(async () => {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 3, load: 0, replication: { hints: false } });
    for (const pace of ["slow", "real"] as const) {
      await lab.call("pace.set", { pace });
      await lab.pass(3_000);
      await lab.call("data.put", { node: "node-1", key: pace, value: "tea" });
      await lab.pass(3_000);
    }
    eventLog = EventLog.of(lab.recorded());
  });

  it("state on each page the conditions of its own time", () => {
    const all = episodes();
    const pages = pagesOf({ title: "Two writes", episodes: all, ids: all.defaultIds }, measure, undefined);
    expect(pages.map(({ draw }) => wordsOf(draw()))).toEqual([
      expect.stringMatching(ofBoth),
      expect.stringContaining(ofSlow),
      expect.stringContaining("Conditions: hints off."),
    ]);
  });

  it("state them on every slide", () => {
    const all = episodes();
    const deck = episodeDeck({ title: "Two writes", episodes: all, ids: all.defaultIds });
    expect(deck.slides).toHaveLength(4);
    for (const index of deck.slides.keys())
      expect(JSON.stringify(drawSlide(deck, index, { ...sizeFor(4, 3), measure }).layers)).toContain(
        "Conditions:",
      );
  });

  it.each(["chrome", "perfetto", "otel", "mermaid", "plantuml"] as const)(
    "state those of a part as %s",
    (format) => {
      const source = {
        name: "",
        eventLog,
        causality: new Causality(eventLog),
        isWanted: ({ key }: RecordedEvent) => key === "slow",
        warn: () => undefined,
      };
      const file = Buffer.concat([...writers[format](source)].map((piece) => Buffer.from(piece)));
      expect(file.toString()).toMatch(/Conditions\S+ slow motion\S+ hints off/);
    },
  );

  it("have a row for the change of speed between the writes", () => {
    const rows = episodes().outline.rows.map(({ kind, title }) => (kind === "note" ? title : kind));
    expect(rows).toEqual(["request", "Switched to real speed", "request"]);
  });

  it("state them under a diagram", () => {
    const all = episodes();
    expect(sourceOfEpisode(all, () => undefined, all.defaultIds.slice(1, 2)).remarks).toContain(ofSlow);
    const { leftOut } = storyOfPart({ eventLog, isWanted: ({ key }) => key === "slow" }, { eventsMax: 500 });
    expect(leftOut).toContain(ofSlow);
  });
});
