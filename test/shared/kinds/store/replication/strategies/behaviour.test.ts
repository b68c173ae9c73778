/** What every strategy owes to the replica that merges. */
import { describe, expect, it } from "vitest";
import { conflictStrategies } from "../../../../../../shared/clock/strategies.ts";
import { behaviourOf } from "../../../../../../shared/kinds/store/replication/strategies/behaviours.ts";
import { nothing, Replicas } from "./run.ts";

/** A value that the strategy takes. */
const values: Partial<Record<(typeof conflictStrategies)[number], string>> = {
  counter: "1",
  max: "1",
  set: `["a"]`,
  map: `{"a":1}`,
};

describe.each(conflictStrategies)("%s: of two replicas that merge", (strategy) => {
  const behaviour = behaviourOf(strategy);
  const value = values[strategy] ?? "a";

  it("each keeps its own state where both came to know the same by different ways", () => {
    const run = new Replicas(behaviour);
    run.write(0, nothing, value, null);
    run.write(1, nothing, value, null);
    const [first, second] = [run.replicas[0]!, run.replicas[1]!];
    run.receive(0, second);
    run.receive(1, first);
    const [a, b] = run.replicas.map(({ state }) => state);
    expect(a).toEqual(b);
    expect(a).not.toBe(b);
    expect(behaviour.merge(a!, b!)).toBe(a);
    expect(behaviour.merge(b!, a!)).toBe(b);
  });

  it("the one that knows less takes over the other's state as it is", () => {
    const run = new Replicas(behaviour);
    run.write(0, nothing, value, null);
    const { state: old } = run.replicas[0]!;
    run.write(0, run.replicas[0]!, value, null);
    const { state } = run.replicas[0]!;
    expect(behaviour.merge(old, state)).toBe(state);
    expect(behaviour.merge(state, old)).toBe(state);
    expect(behaviour.merge(nothing.state, state)).toBe(state);
  });
});
