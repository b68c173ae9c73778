/** Lists keys for an event, so that a reader knows them without having seen their writes. */
import { formatDot, type KeyState } from "../../../clock/dotted.ts";
import type { Key, NodeId } from "../../../ids.ts";
import { firstHeld } from "../../../node/recovered-event.ts";
import { isTracedWhole, valueBeginning } from "../../../events/traced-value.ts";
import { keepsSiblings, type Strategies } from "./strategies/behaviours.ts";
import type { Hint } from "./types.ts";

type Row = readonly [Key, ...string[]];

export const heldRow = (key: Key, { versions }: KeyState): Row => [
  key,
  ...versions.map(({ dot }) => formatDot(dot)),
];

const valueRows = (key: Key, { versions }: KeyState): Row[] =>
  versions.map(({ dot, value }) =>
    value === null ? [key, formatDot(dot)] : [key, formatDot(dot), valueBeginning(value)],
  );

/** The entries of the context that do not follow from the versions. */
function seenRow(key: Key, { context, versions }: KeyState): Row {
  const others = Object.entries(context).filter(
    ([node, counter]) => !versions.some(({ dot }) => dot.node === node && dot.counter === counter),
  );
  return [key, ...others.map(([node, counter]) => formatDot({ node: node as NodeId, counter }))];
}

/** The fields of `holdings` in shared/events/names.ts. Of `hints`, only the values are listed. */
export function listKeys(
  keys: ReadonlyMap<Key, KeyState>,
  strategies: Strategies,
  hints: readonly Hint[] = [],
): Record<string, number | readonly (Key | Row)[]> {
  const held = firstHeld(keys.entries().map((entry) => heldRow(...entry)));
  const listed = held.map(([key]) => ({ key, state: keys.get(key)! }));
  const conflicts = listed.filter(
    ({ key, state }) => state.versions.length > 1 && keepsSiblings(strategies.of(key)),
  );
  const seen = firstHeld(
    listed.map(({ key, state }) => seenRow(key, state)).filter((row) => row.length > 1),
    0.25,
  );
  const values = firstHeld([...listed, ...hints].values().flatMap(({ key, state }) => valueRows(key, state)));
  const { short = [], long } = Object.groupBy(values, ([, , value = ""]) =>
    isTracedWhole(value) ? "short" : "long",
  );
  return {
    held,
    heldValues: short,
    ...(long && { longValues: long }),
    ...(seen.length > 0 && { seen }),
    ...(conflicts.length > 0 && { conflicts: conflicts.map(({ key }) => key) }),
    ...(keys.size > held.length && { more: keys.size - held.length }),
  };
}
