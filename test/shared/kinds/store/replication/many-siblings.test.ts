/** The work on a key grows with its siblings, and not with their square. It is counted in reads, and never timed. */
import { expect, it } from "vitest";
import { absentKey, type KeyState } from "../../../../../shared/clock/dotted.ts";
import { asNodeId } from "../../../../../shared/ids.ts";
import { behaviourOf } from "../../../../../shared/kinds/store/replication/strategies/behaviours.ts";

const values = {
  siblings: String,
  counter: String,
  max: String,
  text: String,
  set: (n: number) => `["${n}"]`,
  map: (n: number) => `{"${n}": 1}`,
};
type Strategy = keyof typeof values;

/** A deep copy that reports each read of a field. */
const watched = (state: KeyState, read: () => void): KeyState =>
  JSON.parse(JSON.stringify(state), (_, value: unknown) =>
    typeof value === "object" && value !== null
      ? new Proxy(value, { get: (target, name) => (read(), Reflect.get(target, name)) })
      : value,
  );

/** Two replicas with so many siblings take one more each. Then they are merged and read. */
function readsWith(strategy: Strategy, siblings: number): number {
  const behaviour = behaviourOf(strategy);
  const put = (state: KeyState, node: string, at: number): KeyState => {
    const dot = { node: asNodeId(node), counter: at };
    const written = behaviour.write(state, { dot, at, value: values[strategy](at) }, {}) as KeyState;
    return { ...written, marks: [...(state.marks ?? []), { token: `${node}${at}`, dot, at }] };
  };
  let common = absentKey;
  for (let n = 1; n <= siblings; n++) common = put(common, "A", n);
  let reads = 0;
  const at = (node: string) =>
    put(
      watched(common, () => reads++),
      node,
      siblings + 1,
    );
  const merged = behaviour.merge(at("B"), at("C"));
  behaviour.values(merged);
  expect(merged.versions).toHaveLength(siblings + 2);
  return reads;
}

it.each(Object.keys(values) as Strategy[])(
  "%s: four times the siblings are about four times the work",
  (strategy) => {
    expect(readsWith(strategy, 200) / readsWith(strategy, 50)).toBeLessThan(6);
  },
);
