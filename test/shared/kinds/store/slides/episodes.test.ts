/** The ring and the Merkle trees on the exported pages of joins, leaves and repairs. */
import { describe, expect, it } from "vitest";
import { episodesIn } from "../../../../../shared/explain/episodes/episodes.ts";
import { asNodeId } from "../../../../../shared/ids.ts";
import { episodeDeck } from "../../../../../shared/pictures/handouts/episodes/deck.ts";
import { pagesOf } from "../../../../../shared/pictures/handouts/episodes/pages.ts";
import { episodeSource } from "../../../../../shared/pictures/part/episode.ts";
import { storyOfPart } from "../../../../../shared/pictures/part/story.ts";
import { Causality } from "../../../../../shared/trace/order/causality.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../../shared/trace/state/model.ts";
import { type TreeDiff, treeDiffAt } from "../../../../../shared/kinds/store/trace/divergence/tree-diff.ts";
import { layoutFlaws, wordsOf } from "../../../improvised/episodes/check.ts";
import { measure } from "../../../improvised/labels/measure.ts";
import { onlyComparisons, pair, Watched } from "../trace/divergence/watched.ts";
import { textsOf } from "./pictures.ts";

function exported(eventLog: EventLog, title: string) {
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  const episode = episodes.all.find((each) => each.title.startsWith(title))!;
  const choice = { title: "Test", episodes, ids: [episode.id] };
  const page = pagesOf(choice, measure)[0]!.draw();
  expect([...layoutFlaws(page)]).toEqual([]);
  const slide = textsOf(episodeDeck(choice).slides[0]!.panels()[0]!.figure).join(" ");
  const { story } = storyOfPart(episodeSource(episodes.inquiry, episode), { eventsMax: 100 });
  return { story, texts: [wordsOf(page).replaceAll("\u00a0", " "), slide] };
}

describe("the page and the slide", () => {
  it("of a join, and of its handover, have the ring with the keys that the new node stores", () => {
    const watched = Watched.of(["A", "B", "C", "D"]);
    watched.fill(20);
    watched.lab.act({ name: "add", value: asNodeId("E") });
    watched.lab.run(3_000);
    const { size } = watched.onDisk(asNodeId("E"));
    for (const text of ["E added", "Rebalancing"].flatMap(
      (title) => exported(watched.eventLog, title).texts,
    )) {
      expect(text).toContain("E joins, and takes arcs from all others");
      expect(text).toContain(`${size} of ${size} keys have arrived ${size} old replicas left`);
    }
  });

  it("of a join of many keys say that the dots are a sample", () => {
    const watched = Watched.of(["A", "B", "C"]);
    watched.fill(260);
    watched.lab.act({ name: "add", value: asNodeId("D") });
    for (const text of exported(watched.eventLog, "D added").texts)
      expect(text).toMatch(/A sample of 2\d\d keys is drawn/);
  });

  it("of each of two removals in a row are about their own node", () => {
    const watched = Watched.of(["A", "B", "C", "D", "E", "F"]);
    watched.fill(20);
    const leavers = ["E", "F"].map(asNodeId).map((node) => {
      const { size } = watched.onDisk(node);
      watched.lab.act({ name: "remove", value: node });
      watched.lab.run(10);
      return { node, size };
    });
    // A real lab records a removal a moment after the process has ended.
    const eventLog = EventLog.of(
      watched.eventLog.all.map((event) =>
        event.name === "node-removed" ? { ...event, at: event.at + 5 } : event,
      ),
    );
    for (const { node, size } of leavers) {
      const { texts, story } = exported(eventLog, `${node} removed`);
      for (const text of texts)
        expect(text).toMatch(new RegExp(`${node} leaves, .* ${size} of ${size} keys have arrived`));
      expect(story.faults).toContainEqual(expect.objectContaining({ node, text: "removed" }));
      expect(story.faults.filter((fault) => "text" in fault && fault.text === "told to stop")).toMatchObject([
        { node },
      ]);
    }
  });

  it("of a wipe say what was lost, and show the refill of one key", () => {
    const [watched, node] = [Watched.of(["A", "B", "C", "D"]), asNodeId("C")];
    watched.fill(20);
    const { size } = watched.onDisk(node);
    for (const name of ["kill", "wipe"] as const) watched.lab.act({ name, value: node });
    watched.lab.run(10_000);
    watched.lab.act({ name: "restart", value: { node, clock: "keep" } });
    watched.lab.run(5_000);
    const { texts, story } = exported(watched.eventLog, "Disk of C wiped");
    for (const text of texts) {
      expect(text).toMatch(
        new RegExp(`C lost its replica of ${size} keys.* got back ${size} keys by key transfer`),
      );
      expect(text).not.toContain("so not opened");
      expect(text).toContain(`expanded down to ${story.key}.`);
    }
    expect(story.arrows.some(({ to }) => to.node === node)).toBe(true);
  });

  it.each(["comparison", "read"])("of a repair by a %s have the two trees, and both values", (way) => {
    const watched = Watched.of(
      ["A", "B", "C"],
      way === "read" ? { hints: false, antiEntropyInterval: 0 } : onlyComparisons,
    );
    watched.fill(40);
    watched.writeWithout("C", ["key-7"]);
    const trees = treeDiffAt(watched.eventLog, modelAt(watched.eventLog, null), pair("A", "C")) as TreeDiff;
    const roots = trees.levels[0]!.treeNodes[0]!.hashes;
    if (way === "read") watched.lab.get("A", "key-7");
    else watched.compare("A", "C");
    watched.lab.run(5_000);
    for (const text of exported(watched.eventLog, "Repair").texts) {
      expect(text).toContain("A and C differed in 1 of 40 keys");
      expect(text).toMatch(/15 of 16 equal.* key-7 A: new C: old/);
      expect(text).toContain(roots.map((hash) => hash.slice(0, 4)).join(" "));
    }
  });
});

it("the default export has a join and a leave beside the first requests, also after many joins", () => {
  const watched = Watched.of(["A", "B", "C"]);
  watched.fill(5);
  for (const node of "DEFG") watched.lab.act({ name: "add", value: asNodeId(node) });
  watched.lab.run(3_000);
  watched.lab.act({ name: "remove", value: asNodeId("B") });
  const { eventLog } = watched;
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  expect(episodes.withIds(episodes.defaultIds).map(({ title }) => title)).toEqual(
    expect.arrayContaining([expect.stringContaining("write key-0"), "D added", "B removed"]),
  );
});

it("gives the default pages to changes of members and faults of disks, before healthy requests", () => {
  const watched = Watched.of(["A", "B", "C", "D"]);
  const node = asNodeId("C");
  watched.fill(6);
  for (const newcomer of ["E", "F", "G", "H"].map(asNodeId)) {
    watched.lab.act({ name: "add", value: newcomer });
    watched.lab.run(3_000);
  }
  for (const full of [true, false]) {
    watched.lab.act({ name: "disk", value: { node, full } });
    watched.lab.run(10);
  }
  for (const name of ["kill", "wipe"] as const) watched.lab.act({ name, value: node });
  watched.lab.run(10);
  const { eventLog } = watched;
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  expect(episodes.withIds(episodes.defaultIds).map(({ title }) => title)).toEqual([
    expect.stringMatching(/^write /),
    ...["E", "F", "G", "H"].map((newcomer) => expect.stringContaining(`${newcomer} added`)),
    expect.stringContaining("Disk of C: full"),
    expect.stringContaining("wiped"),
  ]);
});
