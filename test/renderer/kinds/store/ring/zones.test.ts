/** The views of a cluster with zones, compared with the replicas that its nodes name. */
import { describe, expect, it } from "vitest";
import { captionOf, headlineOf, middleOf } from "../../../../../shared/kinds/store/pictures/ring/captions.ts";
import { sceneOf } from "../../../../../renderer/kinds/store/ring/scene.ts";
import type { RingSubject } from "../../../../../shared/kinds/store/pictures/ring/subject.ts";
import type { Situation } from "../../../../../shared/kinds/store/trace/availability/situation.ts";
import { blocked, settled } from "../../../../shared/kinds/store/trace/availability/situations.ts";
import { describeZones } from "../../../../../renderer/kinds/store/ring/zone-caption.ts";
import { drawFrom } from "../../../../../shared/draw.ts";
import { detailOf } from "../../../../../shared/events/typed.ts";
import { asKey, asNodeId } from "../../../../../shared/ids.ts";
import { ownersOn, walkOn } from "../../../../../shared/kinds/store/ring/arcs.ts";
import { Ring } from "../../../../../shared/kinds/store/ring/ring.ts";
import { changeIllustration } from "../../../../../shared/kinds/store/slides/episodes/change.ts";
import { placementIn } from "../../../../../shared/kinds/store/trace/divergence/placement.ts";
import { ringIn, ringNodes, ringOwners } from "../../../../../shared/kinds/store/trace/owners.ts";
import { loadOf } from "../../../../../shared/kinds/store/trace/ring/load.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../../shared/trace/state/model.ts";
import { playedSource } from "../../../../shared/explain/causes/played.ts";
import { DrivenLab } from "../../../../shared/simulation/lab/driven-lab.ts";

const keys = Array.from({ length: 16 }, (_, index) => asKey(`key-${index}`));

/** Writes each key, and compares the views with its coordinator. Resolves to the replicas of each key. */
async function compared(lab: DrivenLab): Promise<(readonly string[])[]> {
  for (const key of keys) await lab.call("data.put", { node: "node-1", key, value: "tea" });
  await lab.pass(100);
  const eventLog = EventLog.of(lab.recorded());
  const model = modelAt(eventLog, null);
  const { n } = model.replication!;
  const [ring, placement] = [ringIn(model), placementIn(model)!];
  const all = keys.map((key) => {
    const request = eventLog.all.findLast(
      (event) => event.key === key && detailOf(event, "request").replicas,
    );
    const { replicas = [] } = detailOf(request, "request");
    expect(ringOwners(model, ringNodes(model), key)).toEqual(replicas);
    expect(new Set(placement.of(key).range.owners)).toEqual(new Set(replicas));
    expect(new Set(ownersOn(walkOn(ring, ring.position(key), n)))).toEqual(new Set(replicas));
    return replicas;
  });
  for (const { node, owned } of loadOf(eventLog, model, model.replication!))
    expect(owned.count).toBe(all.filter((replicas) => replicas.includes(node)).length);
  return all;
}

it.each([1, 2, 3, 4])("seed %d: the views name the replicas that the nodes use", async (seed) => {
  const [draw, lab] = [drawFrom(seed), new DrivenLab("real", seed)];
  const zones = ["a", "b", "c"].slice(0, draw.between(2, 3));
  await lab.call("cluster.new", {
    nodes: draw.between(5, 6),
    zones,
    zoneAware: seed % 4 !== 0,
    preset: "lab",
  });
  const before = await compared(lab);
  const { node } = await lab.call("node.add", { zone: draw.shuffled([...zones, "d"])[0]! });
  await lab.pass(3_000);
  const after = await compared(lab);
  const eventLog = EventLog.of(lab.recorded());
  const added = eventLog.all.findLast((event) => detailOf(event, "move").about === node)!;
  const moved = after.filter((replicas, index) => replicas.some((each) => !before[index]!.includes(each)));
  expect(changeIllustration(eventLog, added, 0)!.text).toContain(
    `${moved.length} of 16 keys must be copied to ${node}`,
  );
  await lab.call("node.remove", { node: `node-${draw.between(2, 5)}` });
  await lab.pass(3_000);
  await compared(lab);
});

it("follows a cluster that adopts zones", () => {
  const nodes = ["A", "B", "C", "D"];
  const { eventLog } = playedSource({
    name: "Adoption",
    cluster: { nodes, n: 2, r: 1, w: 2, zones: ["a", "b"], zoneAware: false },
    steps: [
      { do: { fill: { node: "A", keys: 10, value: "first" } } },
      { do: [...nodes.map((kill) => ({ kill })), { settings: { zoneAware: true } }] },
      { do: nodes.map((restart) => ({ restart })) },
      { when: { settled: true }, do: { fill: { node: "A", keys: 10, value: "second" } } },
    ],
  });
  const requests = eventLog.all.filter((event) => detailOf(event, "request").replicas);
  const lists = requests.map((request) => {
    const [model, { replicas }] = [modelAt(eventLog, request.at), detailOf(request, "request")];
    expect(ringOwners(model, ringNodes(model), request.key!)).toEqual(replicas);
    return `${request.key} ${replicas!.join()}`;
  });
  expect(new Set(lists).size).toBeGreaterThan(10);
});

/** One letter for each node. */
function cluster(letters: string, isAware = true) {
  const zones = new Map(
    letters.split("").map((letter, index) => [asNodeId(`node-${index + 1}`), `eu-${letter}`]),
  );
  return { zones, ring: Ring.of([...zones.keys()], 150, isAware ? Object.fromEntries(zones) : undefined) };
}

function sentence(
  letters: string,
  lost: string,
  isAware = true,
  n = 3,
  more: Partial<Situation> = {},
): string {
  const { zones, ring } = cluster(letters, isAware);
  const side = ring.nodes.filter((node) => !lost.includes(node.at(-1)!));
  const majority = Math.floor(n / 2) + 1;
  const settings = { n, r: majority, w: majority, ...(ring.zones && { zones: ring.zones }) };
  const availability = settled(letters.length, settings, { running: side, ...more });
  return describeZones(availability, "ring", { zones, side })!;
}

describe("the sentence below the zones", () => {
  it("counts the replicas that are left", () => {
    expect(sentence("abcabc", "")).toBe("If any zone is lost, every key keeps 2 of its 3 replicas.");
    expect(sentence("abcabc", "36")).toBe("Every key still has 2 of its 3 replicas in eu-a and eu-b.");
    expect(sentence("abcabc", "3")).toBe("Every key still has at least 2 of its 3 replicas within reach.");
    expect(sentence("abcabc", "36", true, 5)).toBe(
      "Every key still has at least 3 of its 5 replicas in eu-a and eu-b.",
    );
    expect(sentence("abcabc", "2356")).toBe("In eu-a, reads and writes fail for all keys.");
    expect(sentence("aaab", "")).toBe("Without eu-a, reads and writes would fail for all keys.");
  });

  it("knows of single links, and of sloppy quorums", () => {
    expect(sentence("abcabc", "", true, 3, { links: blocked("12", "13", "23") })).toMatch(
      /^Reads and writes fail for 1\d % of the keys\.$/,
    );
    expect(sentence("abcabc", "2356", true, 3, { isSloppy: true })).toBe(
      "Every key can still be read and written, some only with fallback nodes.",
    );
  });

  it("has the share of the keys that lose their quorum without zone-aware placement", () => {
    const { ring } = cluster("abcabc", false);
    const sample = Array.from({ length: 5_000 }, (_, index) => ring.owners(asKey(`k${index}`), 3).join());
    const short = sample.filter((owners) => owners.includes("3") && owners.includes("6")).length / 50;
    const [, share] = /^In eu-a and eu-b, reads and writes fail for (\d+) % of the keys/.exec(
      sentence("abcabc", "36", false),
    )!;
    expect(Math.abs(Number(share) - short)).toBeLessThan(2);
  });
});

function walking(letters: string, key: string, n = 3): RingSubject {
  const { ring } = cluster(letters);
  const position = ring.position(asKey(key));
  const topic = {
    kind: "key",
    key,
    position,
    hints: [],
    zones: ring.zones,
    steps: walkOn(ring, position, n),
  } as const;
  return { ring, topic, shares: new Map(), down: new Map(), active: null, dots: [], leaders: [] };
}

describe("the ring with zones", () => {
  it.each([false, true])("names each replica's zone, and says why it skips a node (large: %s)", (isLarge) => {
    const size = isLarge ? { width: 720, height: 680, em: 13 } : { width: 340, height: 250, em: 13 };
    let skips = 0;
    for (const key of keys) {
      const subject = walking("abcabc", key);
      const texts = sceneOf(subject, size, isLarge).notes.map(({ text }) => text);
      expect(texts).toEqual(expect.arrayContaining(["eu-a", "eu-b", "eu-c"]));
      const isSkipping = /skipped: (eu-. has a replica|their zones have replicas)/.test(
        headlineOf(subject)[1],
      );
      const middle = middleOf(subject, false).map(({ text }) => text);
      expect(/\d is skipped: eu-. has a replica$/.test(middle.join(" ")), key).toBe(isSkipping);
      skips += Number(isSkipping);
    }
    expect(skips).toBeGreaterThan(3);
  });

  it("says how the replicas are spread", () => {
    expect(captionOf(walking("abcabc", "cart"))).toBe("One replica in each zone");
    expect(captionOf(walking("abcd", "cart"))).toBe("One replica in each of 3 zones");
    expect(captionOf(walking("aaab", "cart"))).toBe("2 replicas in eu-a and 1 in eu-b");
  });
});
