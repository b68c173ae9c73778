/**
 * Read repair: nodes whose answer to a read was out of date get the merged result.
 *
 * In the background, it costs the reader nothing, because the answer has already left. It repairs replicas that a
 * failed write left different, but only for keys that are read. If it is done before the answer leaves (blocking), a
 * later read cannot miss a value that was read once.
 *
 * Source: DeCandia et al. 2007, "Dynamo", §5.
 */
import type { KeyState } from "../../../clock/dotted.ts";
import type { NodeId } from "../../../ids.ts";
import type { CoordinatorOptions } from "./coordinator-options.ts";
import type { ReplicationEffects } from "./effects.ts";
import { copyMessage, type Pending } from "./pending.ts";

/** The answer of a node to a read. */
export interface Answer {
  readonly node: NodeId;
  /** Everything that the node is known to hold of the key. */
  state: KeyState;
  /** The owner it is the fallback for. */
  readonly insteadOf?: NodeId;
  /** True when the missing versions have been sent to the node. */
  isSent?: boolean;
}

/** Sends `state` to the node of this answer, if its own state was out of date. */
export function repairAnswer(
  fx: ReplicationEffects,
  { node, store, memory }: Pick<CoordinatorOptions, "node" | "store" | "memory">,
  read: Pending,
  answer: Answer,
  state: KeyState,
): void {
  const { key } = read.request;
  if (store.merge(key, answer.state, state) === answer.state) return;
  const { about, placement, resumeWrite } = read;
  const { owners: replicas, epoch } = placement;
  const origin = state.versions.at(-1)?.dot.node ?? node;
  if (answer.node !== node) {
    const repair = copyMessage(read, state, origin);
    const { insteadOf } = answer;
    fx.send(answer.node, insteadOf === undefined ? repair : { ...repair, hintFor: insteadOf }, about);
    fx.rare.reached("read repair sent");
    answer.isSent = true;
    return;
  }
  // The read before a write must store its result. That write has passed the memory check already.
  if (resumeWrite === undefined && !memory.takes(key, state)) return;
  // The key may have changed since this node gave its own answer.
  const known = store.get(key);
  const merged = store.merge(key, known, state);
  if (merged !== known) {
    fx.rare.reached("a reader repaired itself");
    store.replace(fx, key, merged, about, { op: "repair", origin, replicas, term: epoch });
  }
  answer.state = merged;
}
