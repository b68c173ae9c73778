/**
 * Removes the clock entries of nodes that left for good from the state of a key.
 *
 * An entry says which writes of a node have been seen. If only one replica removed it, the versions of that node would
 * look new there, and an old copy could bring one back beside its own successor. So an entry is removed only together
 * with all other members, when no copy holds anything older, and never while a version still has a dot of that node.
 */
import { type KeyState, nodeOf } from "../../../../clock/dotted.ts";
import type { NodeId } from "../../../../ids.ts";

/** Whether `state` has entries that no member needs any more. */
export function hasDeparted(state: KeyState, members: ReadonlySet<string>): boolean {
  for (const node in state.context) if (isDeparted(node, state, members)) return true;
  return false;
}

/** The names of the nodes whose entries `withoutDeparted` removes. */
export function departedIn(state: KeyState, members: ReadonlySet<string>): NodeId[] {
  const nodes = Object.keys(state.context).filter((node) => isDeparted(node, state, members));
  return (nodes as NodeId[]).sort();
}

/**
 * Returns the state without these entries. The result depends only on the arguments, so it is the same on all members.
 * Idempotency records stay: without them, a version that repeats a request of the departed node would be shown again.
 * They are few, and are dropped with age.
 */
export function withoutDeparted(state: KeyState, members: ReadonlySet<string>): KeyState {
  const departed = new Set<string>(departedIn(state, members));
  const context = Object.fromEntries(Object.entries(state.context).filter(([node]) => !departed.has(node)));
  return { ...state, context };
}

const isDeparted = (writer: string, { versions }: KeyState, members: ReadonlySet<string>): boolean =>
  !members.has(writer) && !members.has(nodeOf(writer)) && !versions.some(({ dot }) => dot.node === writer);
