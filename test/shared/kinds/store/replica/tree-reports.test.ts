import { expect, it } from "vitest";
import type { KeyState } from "../../../../../shared/clock/dotted.ts";
import { asKey, asNodeId, type Key } from "../../../../../shared/ids.ts";
import { reportedKeysMax } from "../../../../../shared/kinds/store/merkle/digest.ts";
import { TreeReports } from "../../../../../shared/kinds/store/replica/tree-reports.ts";
import { KeyStore } from "../../../../../shared/kinds/store/replication/key-store.ts";
import { Ring } from "../../../../../shared/kinds/store/ring/ring.ts";

const node = asNodeId("A");
const state: KeyState = {
  context: { [node]: 1 },
  versions: [{ dot: { node, counter: 1 }, value: "v", at: 1 }],
};
const effects = { now: 0, wall: 0, local() {}, append() {} } as never;
const origin = { op: "put", origin: node, replicas: [node], term: 0 } as const;

function nodeWith(keys: readonly Key[]) {
  const store = new KeyStore(keys.map((key) => [key, state]));
  const reports = new TreeReports({
    store,
    placements: { ring: Ring.of([node]) },
    config: { n: 1 },
  } as never);
  const step = (change: () => void = () => undefined, isRecorded = true) => {
    reports.begin(isRecorded);
    change();
    const { events } = reports.addedTo({ events: [{ type: "local", name: "stored" }] } as never);
    return events[0]!.detail?.["merkle"] as { keys?: unknown[] } | undefined;
  };
  const put = (key: string) => () => store.replace(effects, asKey(key), state, { op: "put" }, origin);
  const remove = (key: string) => () => store.cleanUp(effects, [asKey(key)], origin);
  return { step, put, remove };
}

it("reports nothing without a lab, everything when one comes, and then only changes", () => {
  const { step, put, remove } = nodeWith([asKey("old")]);
  expect(step(put("a"), false)).toBeUndefined();
  expect(step()).toMatchObject({ number: 1, all: true, ring: { nodes: ["A"] }, keys: { length: 2 } });
  expect(step()).toBeUndefined();
  expect(step(remove("a"))).toEqual({ number: 2, keys: [["a", null]] });
  expect(step(put("b"), false)).toBeUndefined();
  expect(step()).toMatchObject({
    number: 3,
    all: true,
    keys: [
      ["old", expect.anything()],
      ["b", expect.anything()],
    ],
  });
});

it("stops beyond the limit of keys, and lists them again when it is back below", () => {
  const { step, put, remove } = nodeWith(
    Array.from({ length: reportedKeysMax }, (_, number) => asKey(`k${number}`)),
  );
  expect(step()?.keys).toHaveLength(reportedKeysMax);
  expect(step(put("a"))).toEqual({ number: 2, tooMany: true });
  expect([step(put("b")), step(remove("b"))]).toEqual([undefined, undefined]);
  expect(step(remove("a"))).toMatchObject({ number: 3, all: true, keys: { length: reportedKeysMax } });
});

it("does not list keys that would not fit into a message", () => {
  const { step } = nodeWith(
    Array.from({ length: 2_100 }, (_, number) => asKey(`${number}`.padEnd(1_000, "x"))),
  );
  expect(step()).toEqual({ number: 1, tooMany: true });
});
