/** The operators' storm with weak settings and damaged disks, judged by the oracle of ./last-copies.ts. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { parse } from "yaml";
import { watchLastCopies } from "./last-copies.ts";
import { play } from "./recoveries.ts";

const file = join(import.meta.dirname, "../../../../../../assets/scenarios/storm-operators.yaml");

export const stormSettings = {
  "default quorums": {},
  "N = 2, R = W = 1": { n: 2, r: 1, w: 1 },
  "N = 3, R = W = 1": { n: 3, r: 1, w: 1 },
  "sync off": { storage: { sync: "off" } },
  "N = 2, R = W = 1, sync off": { n: 2, r: 1, w: 1, storage: { sync: "off" } },
};

const keysOf = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);
const [early, deleted, late] = [keysOf("early", 12), keysOf("deleted", 12), keysOf("late", 28)];

function stormOfOperators(settings: keyof typeof stormSettings, seed: number) {
  const { cluster, storm, calm } = parse(readFileSync(file, "utf8"));
  const nodeOf = (index: number) => `node-${1 + (index % cluster.nodes)}`;
  const put = (key: string, index: number) => ({
    put: { node: nodeOf(index), key, value: "first", context: "blind" },
  });
  const steps = [
    { do: [...early, ...deleted].map(put) },
    // The load would hide a loss by overwriting it. These keys are written or deleted once, throughout the storm.
    ...late.map((key, index) => ({
      at: `${1 + index}s`,
      do: [
        put(key, index),
        ...(index < deleted.length ? [{ delete: { node: nodeOf(index + 1), key: deleted[index] } }] : []),
      ],
    })),
    { at: "60s", when: { settled: true }, within: "40s", do: { snapshot: "settled" } },
    {
      after: "10s",
      do: [...early, ...deleted, ...late].map((key) => ({ get: { node: "node-1", key, as: "reader" } })),
    },
  ];
  const faults = [...storm.faults, "rot", ...(settings.endsWith("sync off") ? ["tear"] : [])];
  // The storm starts a node that has left on its old disk.
  using oracle = watchLastCopies({ deletesAfterLeave: false });
  const scenario = {
    cluster: { ...cluster, ...stormSettings[settings] },
    storm: { ...storm, faults },
    calm,
    steps,
  };
  const { record, verdict } = play(scenario, seed);
  return { broken: verdict.broken, ...oracle.judge(record) };
}

export function expectStorm(settings: keyof typeof stormSettings, seed: number): void {
  const { broken, lost, returned, isWarned } = stormOfOperators(settings, seed);
  expect({ broken, lost, returned: isWarned ? [] : returned }).toEqual({
    broken: null,
    lost: [],
    returned: [],
  });
}
