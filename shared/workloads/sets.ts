/** The workloads broadcast and g-set: clients add the numbers 0, 1, 2 and so on, and in the end each node has them all. */
import type { Invocation, Workload } from "./types.ts";
import { isList } from "../checks/value.ts";

const type = "set";
const read: Invocation = { type, f: "read" };

export const gSet: Workload = {
  about: "A set that only grows. In the end, each node has every element.",
  type,
  functions: ["add", "read"],
  model: "g-set",
  isEventual: true,
  reads: { words: "a list", fits: isList },
  generator({ draw }) {
    let added = 0;
    return { next: () => (draw.chance(0.5) ? read : { type, f: "add", value: added++ }) };
  },
  finalReads: (history) =>
    (history.length === 0 ? [null] : [...new Set(history.map(({ key }) => key))]).map((key) =>
      key === null ? read : { ...read, key },
    ),
  retry: ({ key }, value) => [{ type, f: "add", value, ...(key !== null && { key }) }],
};

export const broadcast: Workload = {
  ...gSet,
  about: "A message that one node has acknowledged must reach all nodes.",
  model: "broadcast",
  names: { add: "broadcast" },
};
