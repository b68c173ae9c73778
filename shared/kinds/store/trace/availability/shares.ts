/** How all keys fare for a client that may choose among some nodes. */
import type { NodeId } from "../../../../ids.ts";
import type { Availability, Protocol, Requests } from "./availability.ts";
import { failing, type Operation, operations, type Outcome } from "./outcome.ts";

function throughAny(requests: Requests, entries: readonly NodeId[], operation: Operation): Outcome {
  let found: Outcome | undefined;
  for (const entry of entries) {
    const outcome = requests.through(entry, operation);
    if (outcome.is === "working") return outcome;
    if (found === undefined || outcome.is === "unknown") found = outcome;
  }
  return found ?? failing({ kind: "no owner" });
}

export interface Shares {
  /** Of the keys, from 0 to 1: those whose requests fail through each of the nodes. */
  readonly failing: Readonly<Record<Operation, number>>;
  /** Of the reads and writes of all ranges. */
  readonly outcomes: readonly Outcome[];
  /** The replicas or voters that respond to some request that works. */
  readonly responding: readonly NodeId[];
}

export function sharesOf(
  availability: Availability,
  protocol: Protocol,
  entries: readonly NodeId[] = availability.situation.running,
): Shares {
  const shares = { read: 0, write: 0 };
  const responding = new Set<NodeId>();
  const outcomes = availability.rangesOf(protocol).flatMap(({ share, requests, counterpartsOf }) =>
    operations.map((operation) => {
      const outcome = throughAny(requests, entries, operation);
      if (outcome.is === "failing") shares[operation] += share;
      if (outcome.is === "working")
        for (const node of outcome.responding.flatMap(counterpartsOf)) responding.add(node);
      return outcome;
    }),
  );
  return { failing: shares, outcomes, responding: [...responding] };
}
