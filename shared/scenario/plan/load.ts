/**
 * The load of a scenario: operations at random times, on average `rate` per second (a Poisson process). Every value is
 * written only once, so a read shows which write it found.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { dialectOf } from "../kinds.ts";
import type { Action, Plan, Scenario } from "../schema.ts";
import type { Draw } from "../../draw.ts";

type Mix = NonNullable<Scenario["load"]>["mix"];

/** One operation of a client, as it was drawn. */
interface Drawn {
  readonly name: keyof Mix;
  readonly node: NodeId;
  readonly key: string;
  /** The number of the key among those of its prefix, from 0. */
  readonly index: number;
  readonly at: TimeMs;
  /** Draws a node that the client may ask. */
  readonly anyNode: () => NodeId;
  /** A value that no other write has. */
  readonly nextValue: () => string;
  /** Plans an action of the client, by default for the time `at`. */
  readonly perform: (action: Action, when?: TimeMs) => void;
}

/** Turns a drawn operation into actions. */
export type LoadWriter = (drawn: Drawn) => void;

const plainLoad: LoadWriter = ({ name, node, key, nextValue, perform }) => {
  if (name === "put") perform({ name, value: { node, key, value: nextValue() } });
  else if (name === "get" || name === "delete") perform({ name, value: { node, key } });
  else throw new RangeError(`This kind of node has no operation "${name}".`);
};

/** The operations in the order of their times, except for retries. */
export function loadOf(scenario: Scenario, draw: Draw): Plan["operations"] {
  const { clients, rate, keys, prefixes, mix, stick, for: length } = scenario.load!;
  const { nodes } = scenario.cluster;
  const write = dialectOf(scenario.cluster).load?.(scenario, draw) ?? plainLoad;
  const written = Array.from({ length: clients }, () => 0);
  const operations: Plan["operations"] = [];
  // Each name is made once, because a Map finds the same string faster than an equal one.
  const clientNames: string[] = [];
  const keyNames = new Map(prefixes.map((prefix) => [prefix, new Map<number, string>()]));
  const meanMs = 1_000 / rate;
  for (let at = draw.exponential(meanMs); at < length; at += draw.exponential(meanMs)) {
    const number = draw.below(clients);
    const client = (clientNames[number] ??= `c${number + 1}`);
    const anyNode = () => (stick ? nodes[number % nodes.length]! : draw.one(nodes));
    const node = anyNode();
    const name = draw.weighted(mix as Record<keyof Mix, number>);
    const prefix = prefixes.length === 1 ? prefixes[0]! : draw.one(prefixes);
    const index = draw.below(keys);
    const names = keyNames.get(prefix)!;
    const key = names.get(index) ?? `${prefix}${index + 1}`;
    names.set(index, key);
    const nextValue = () => `${client}-${++written[number]!}`;
    const perform = (action: Action, when = at) => operations.push({ at: tenths(when), client, do: action });
    write({ name, node, key, index, at, anyNode, nextValue, perform });
  }
  return operations;
}

/** Rounds to a tenth of a millisecond, which is short in a file and exact when it is read back. */
const tenths = (ms: TimeMs) => Math.round(ms * 10) / 10;
