import * as fc from "fast-check";
import { expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../../../shared/ids.ts";
import { ActorNames } from "../../../../../../shared/kinds/store/replication/cleanup/actor-names.ts";
import { Ring } from "../../../../../../shared/kinds/store/ring/ring.ts";
import type { Zones } from "../../../../../../shared/kinds/store/ring/zones.ts";
import { Effects } from "../effects.ts";

const node = asNodeId("A");
const keys = Array.from({ length: 40 }, (_, index) => asKey(`k${index}`));

interface Stage {
  readonly others: readonly string[];
  readonly n?: number;
  readonly virtualNodes?: number;
  readonly zones?: Zones | undefined;
  /** It also writes the keys that it does not own. */
  readonly standsIn?: boolean;
}

/** In each stage the node starts again, writes its keys and cleans up. Returns the context of each key. */
function play(stages: readonly Stage[]): Record<string, number>[] {
  const fx = new Effects(node);
  const contexts = keys.map((): Record<string, number> => ({}));
  const forgotten = new Set<string>();
  for (const [life, { others, n = 1, virtualNodes = 10, zones, standsIn }] of stages.entries()) {
    const saved = fx.records.findLast((record) => record.kind === "actors")?.names ?? [{ name: node }];
    const names = new ActorNames(node, life * 1_000, saved);
    const ring = Ring.of([node, ...others.map(asNodeId)], virtualNodes, zones);
    for (const [index, key] of keys.entries()) {
      const context = contexts[index]!;
      const isOwner = ring.owners(key, n).includes(node);
      if (isOwner || standsIn) {
        const name = names.nameFor(fx, key);
        if (forgotten.has(`${name} ${key}`)) throw new Error(`${name} writes ${key} again.`);
        context[name] = 1;
      }
      if (isOwner) continue;
      names.dropped(
        fx,
        key,
        { context, versions: [] },
        { nodes: ring.nodes, n, virtualNodes, ...(ring.zones && { zones: ring.zones }) },
      );
      for (const name of Object.keys(context)) forgotten.add(`${name} ${key}`);
    }
  }
  return contexts;
}

const layout = (zones: string): Zones =>
  Object.fromEntries(["A", "B", "C", "D", "E"].map((each, index) => [each, zones[index]!]));

it("a cleanup with zones does not allow the keys that one without them has dropped", () => {
  const plain = { others: ["B", "C", "D"], n: 2 };
  const zoned = { ...plain, zones: layout("aabbc") };
  expect(() => play([{ others: [] }, plain, zoned, { ...zoned, standsIn: true }])).not.toThrow();
});

it("no key is written under a name whose writes of it were dropped", async () => {
  const stage = fc.record({
    others: fc.subarray(["B", "C", "D", "E"]),
    n: fc.constantFrom(1, 2),
    virtualNodes: fc.constantFrom(10, 10, 20),
    zones: fc.constantFrom<Zones | undefined>(undefined, layout("aabbc"), layout("ababb")),
    standsIn: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(stage, { maxLength: 12 }), (stages) => {
      expect(() => play(stages)).not.toThrow();
    }),
  );
});

it("a cluster that only grows needs no new name", () => {
  const contexts = play([[], ["B"], ["B", "C"], ["B", "C", "D"]].map((others) => ({ others })));
  expect(contexts).toEqual(keys.map(() => ({ A: 1 })));
});

it("a key that never moves keeps its name, however often the others come and go", () => {
  const contexts = play(Array.from({ length: 40 }, (_, stage) => ({ others: stage % 2 === 0 ? [] : ["B"] })));
  expect(new Set(contexts.map((context) => Object.keys(context).length))).toEqual(new Set([1, 20]));
});
