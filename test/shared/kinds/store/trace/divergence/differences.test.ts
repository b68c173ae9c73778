/** The differences that are computed from events are those on the nodes' disks. */
import { describe, expect, it } from "vitest";
import { isOwnedBy } from "../../../../../../shared/kinds/store/trace/divergence/placement.ts";
import { asNodeId } from "../../../../../../shared/ids.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { Keyframes } from "../../../../../../shared/trace/state/keyframes.ts";
import { storm } from "../../../../simulation/storm.ts";
import { replicaOf } from "../../../../../../shared/kinds/store/simulation/adapter.ts";
import { sweep, sweepSeeds } from "../../../../../sweep.ts";
import { type Act, onlyComparisons, pair, surveyOf, Watched } from "./watched.ts";

/** The newest part of a history, as a page holds it of a long session. */
function partOf({ all }: EventLog, from: number): EventLog {
  const keyframes = new Keyframes({ delayMs: 100, interval: 1 });
  keyframes.take(all.filter(({ at }) => at <= from));
  const { start } = keyframes.newest();
  const part = new EventLog(start.opening);
  part.append(all.slice(start.keyframe.from - 1), start.keyframe);
  return part;
}

/** Holds every pair against the disks. Returns how many keys were called different, equal and unknown. */
function check(watched: Watched, eventLog: EventLog, where: string): Record<string, number> {
  const survey = surveyOf(eventLog);
  const seen: Record<string, number> = {};
  const { machines } = watched.lab.world;
  const wrong: string[] = [];
  for (const both of survey.placement.pairs) {
    // The events of a step are recorded when its writes are durable, and a disk may be swapped while its node is down.
    if (!both.every((node) => machines.has(node) && machines.get(node).process?.isIdle)) continue;
    const [ours, theirs] = both.map((node) => watched.onDisk(node));
    const diff = survey.diffOf(both);
    const verdicts = new Map(diff.keys.map(({ place, verdict }) => [place.key as string, verdict]));
    for (const key of new Set([...ours!.keys(), ...theirs!.keys(), ...verdicts.keys()])) {
      if (!isOwnedBy(survey.placement.of(key as never).range, both)) continue;
      const verdict = verdicts.get(key) ?? (diff.isListed ? "left out" : "unknown");
      seen[verdict] = (seen[verdict] ?? 0) + 1;
      const allowed = ours!.get(key) === theirs!.get(key) ? ["equal"] : ["differs", "under way"];
      if (!allowed.includes(verdict) && !(verdict === "unknown" && eventLog.isPart))
        wrong.push(
          `${key} on ${both.join(" and ")}: ${verdict}, but ${ours!.get(key)} and ${theirs!.get(key)}`,
        );
    }
    const listed = survey.differences.find((each) => each.pair.join() === both.join())?.keys ?? [];
    if (listed.join() !== diff.differing.map(({ key }) => key).join())
      wrong.push(`the list of ${both.join()}`);
  }
  if (wrong.length > 0) expect(wrong, where).toEqual([]);
  return seen;
}

describe("the differences between replicas", () => {
  it("are those of the disks at every moment of a storm, also for a page that holds only its end", () => {
    const seen: Record<string, number> = {};
    const count = (prefix: string, found: Record<string, number>) => {
      for (const [verdict, times] of Object.entries(found))
        seen[prefix + verdict] = (seen[prefix + verdict] ?? 0) + times;
    };
    for (const seed of sweepSeeds(8)) {
      let watched: Watched | undefined;
      let checks = 0;
      const lab = storm({
        seed,
        nodes: 3 + (seed % 3),
        stormMs: 3_000,
        buggify: seed % 2 === 0,
        changes: true,
        watch(stormy) {
          const { eventLog } = (watched ??= new Watched(stormy));
          const where = `seed ${seed} at ${stormy.ms} ms`;
          count("", check(watched, eventLog, where));
          if ((checks += 1) % 10 === 0 && checks > 20)
            count("part: ", check(watched, partOf(eventLog, eventLog.last - 700), `a part of ${where}`));
        },
      });
      const { placement, differences } = surveyOf(watched!.eventLog);
      const real = replicaOf(lab.world.machines.all()[0]!.process!).merkle!;
      expect(placement.nodes.toSorted(), `the ring of seed ${seed}`).toEqual(real.nodes);
      for (const range of real.forest.ranges) {
        const [key] = real.forest.tree(range)!.keysUnder("")[0]!;
        expect(placement.of(key).range.name).toBe(range);
      }
      expect(differences.length).toBeLessThan(placement.pairs.length);
    }
    // Else there was little to see.
    for (const verdict of ["differs", "equal", "part: differs", "part: equal", "part: unknown"])
      expect(seen[verdict], verdict).toBeGreaterThan(sweep(50, 0));
  });

  it("are the same at a past moment as they were then", () => {
    const watched = Watched.of(["A", "B", "C"], onlyComparisons);
    watched.fill(5);
    const before = watched.eventLog.last;
    watched.writeWithout("C", ["key-1", "key-9"]);
    const between = watched.eventLog.last;
    watched.compare("A", "C");
    watched.lab.run(2_000);
    const keysAt = (at: number | null) =>
      surveyOf(watched.eventLog, at).differences.map(
        ({ pair: both, keys }) => `${both.join("")} ${keys.join()}`,
      );
    expect([keysAt(before), keysAt(between), keysAt(null)]).toEqual([
      [],
      ["AC key-1,key-9", "BC key-1,key-9"],
      [],
    ]);
  });

  it("do not count writes that are under way on slow links", () => {
    const nodes = ["A", "B", "C", "D", "E"];
    const watched = Watched.of(nodes);
    for (const from of nodes.map(asNodeId)) {
      for (const to of nodes.map(asNodeId).filter((node) => node !== from)) {
        const latency = { kind: "uniform", minMs: 5, maxMs: 60 } as const;
        watched.lab.act({ name: "link", value: { from, to, latency } });
      }
    }
    let underWay = 0;
    for (let number = 0; number < sweep(400, 100); number++) {
      const op = number % 3 === 0 ? "get" : "put";
      watched.lab.call(nodes[number % 5]!, { op, key: `key-${number % 23}`, value: `v${number}` });
      watched.lab.run(30);
      const { diff, exchange, repair } = watched.focus({ before: pair("A", "C") });
      expect([diff.pair.join(), diff.differing, exchange, repair]).toEqual(["A,C", [], null, null]);
      underWay += diff.underWay;
    }
    expect(underWay).toBeGreaterThan(20);
  });

  it("are unknown for keys from before the part that is held, until the nodes have compared", () => {
    const watched = Watched.of(["A", "B", "C"], onlyComparisons);
    watched.fill(10);
    watched.writeWithout("C", ["key-3"]);
    watched.lab.run(2_000);
    const from = watched.eventLog.last;
    watched.writeWithout("C", ["key-4", "fresh"]);
    const diffNow = () => surveyOf(partOf(watched.eventLog, from)).diffOf(pair("A", "C"));
    expect(diffNow().differing.map(({ key }) => key)).toEqual(["key-4", "fresh"]);
    expect(diffNow().unknown).toBe(9);
    watched.compare("C", "A");
    watched.lab.run(2_000);
    expect(diffNow()).toMatchObject({ differing: [], unknown: 0, isListed: true, keys: { length: 11 } });
  });
});

describe("the differences in a joined cluster", () => {
  const watched = Watched.of(["A", "B", "C"], onlyComparisons);
  const step = (act: () => void) => {
    act();
    watched.lab.run(5_000);
    return watched.lab.events.at(-1)!.at + 0.001;
  };
  const joined = step(() => undefined);
  const from = step(() => watched.fill(3));
  const to = step(() => watched.lab.put("A", "hidden", "new"));
  const end = step(() => watched.writeWithout("C", ["missed"]));
  const verdictsWith = (acts: readonly Act[], until: number) => {
    const eventLog = watched.joinedAt(
      joined,
      acts,
      ({ node, at }) => node === "C" && at > from && at < until,
    );
    const { keys } = surveyOf(eventLog).diffOf(pair("A", "C"));
    const those = Object.entries(Object.groupBy(keys, ({ verdict }) => verdict));
    return Object.fromEntries(
      those.map(([verdict, each]) => [verdict, each.map(({ place }) => place.key).sort()]),
    );
  };
  const filled = ["key-0", "key-1", "key-2"];

  it("are unknown while the lab does not hear a node", () => {
    expect(verdictsWith([[from, "disconnected", { node: "C" }]], end)).toEqual({
      unknown: ["hidden", ...filled, "missed"],
    });
  });

  it("are known after a gap only for later writes, if the node does not list its keys", () => {
    expect(verdictsWith([[to, "gap", { node: "C", from, to, events: null }]], to)).toEqual({
      unknown: ["hidden", ...filled],
      differs: ["missed"],
    });
  });

  it("are the writes since its end for a node that has stopped", () => {
    expect(verdictsWith([[from, "disconnected", { node: "C", ended: true }]], end)).toEqual({
      equal: filled,
      differs: ["hidden", "missed"],
    });
  });
});
