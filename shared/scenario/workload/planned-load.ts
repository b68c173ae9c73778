/**
 * The load on nodes that can be simulated: operations at random times, on average `rate` per second (a Poisson
 * process). They are planned ahead, so that the minimiser can take some of them out.
 */
import type { Draw } from "../../draw.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Invocation } from "../../workloads/types.ts";
import type { Action, Plan, Scenario } from "../schema.ts";
import type { Client } from "./client.ts";
import { generatorOf } from "./generator.ts";

/** One operation of a client, as it was drawn. */
interface Drawn {
  readonly invocation: Invocation;
  readonly node: NodeId;
  readonly at: TimeMs;
  /** Draws a node that the client may ask. */
  readonly anyNode: () => NodeId;
  /** A value that no other write has. */
  readonly nextValue: () => string;
  /** Plans an action of the client, by default for the time `at`. */
  readonly perform: (action: Action, when?: TimeMs) => void;
}

/** Turns a drawn operation into actions, for a kind whose load has options of its own. */
export type LoadWriter = (drawn: Drawn) => void;

/** Whether each client keeps its node, also if the members change. */
export const isSticky = ({ stick, workload }: NonNullable<Scenario["load"]>): boolean =>
  stick || workload !== undefined;

/** The operations in the order of their times, except for retries. */
export function plannedLoad(
  scenario: Scenario,
  draw: Draw,
  kind: Client,
  write: LoadWriter = ({ invocation, node, perform }) => perform(kind.encode(invocation, node)),
): Plan["operations"] {
  const { clients, rate, minOperations = 0, for: length } = scenario.load!;
  const { nodes } = scenario.cluster;
  const names = Array.from({ length: clients }, (_, number) => `c${number + 1}`);
  const written = names.map(() => 0);
  const valueOf = (number: number) => `${names[number]}-${++written[number]!}`;
  const generator = generatorOf(scenario, kind, draw, valueOf);
  const sticks = isSticky(scenario.load!);
  const operations: Plan["operations"] = [];
  const meanMs = 1_000 / rate;
  // A configured client never waits for an earlier request, so each has a client of its own.
  const isOpen = scenario.load!.client !== undefined;
  let drawn = 0;
  for (
    let at = draw.exponential(meanMs);
    at < length || operations.length < minOperations;
    at += draw.exponential(meanMs)
  ) {
    const number = draw.below(clients);
    const client = isOpen ? `r${++drawn}` : names[number]!;
    const anyNode = () => (sticks ? nodes[number % nodes.length]! : draw.one(nodes));
    const node = anyNode();
    const perform = (action: Action, when = at) => operations.push({ at: tenths(when), client, do: action });
    write({
      invocation: generator.next(number),
      node,
      at,
      anyNode,
      nextValue: () => valueOf(number),
      perform,
    });
  }
  return operations;
}

/** Rounds to a tenth of a millisecond, which is short in a file and exact when it is read back. */
const tenths = (ms: TimeMs) => Math.round(ms * 10) / 10;
