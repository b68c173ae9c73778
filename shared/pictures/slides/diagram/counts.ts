/** What a student can count in a space-time diagram. */
import type { NodeId } from "../../../ids.ts";
import type { Story } from "../../story/types.ts";
import type { Counts } from "../types.ts";

/** The whole, and the size of each group. */
const sizesOf = <Item>(items: readonly Item[], ...keys: readonly ((item: Item) => unknown)[]): number[] => [
  items.length,
  ...keys.flatMap((key) => [...Map.groupBy(items, key).values()].map(({ length }) => length)),
];

export function countsOf({ arrows, stubs, marks }: Story, nodes: readonly NodeId[]): Counts {
  const messages = [
    ...arrows.map(({ from, to }) => ({ from, to: to.node, name: to.events[0]!.name, fate: "arrived" })),
    ...stubs.flatMap(({ from, receivers, events, fate }) =>
      receivers.map((to) => ({ from, to, name: events[0]!.name, fate })),
    ),
  ];
  const ofKind = (kind: string) =>
    sizesOf(
      marks.filter((mark) => mark.kind === kind),
      ({ node }) => node,
    );
  return {
    // A sentence may speak of any few of the lanes.
    nodes: nodes.map((_, index) => nodes.length - index),
    messages: sizesOf(
      messages,
      ({ from }) => from,
      ({ from }) => from.node,
      ({ to }) => to,
      ({ name }) => name,
      ({ fate }) => fate,
    ),
    writes: ofKind("write"),
    reads: ofKind("read"),
    events: sizesOf(marks, ({ node }) => node),
  };
}
