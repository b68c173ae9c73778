/** The views and answers of the store's nodes in a run. They are the same in the simulator and over HTTP. */
import type { KeyState } from "../../../clock/dotted.ts";
import { emptyClock } from "../../../clock/vector-clock.ts";
import type { Key, NodeId, RequestId } from "../../../ids.ts";
import type { CallAnswer, NodeView } from "../../../scenario/run.types.ts";
import type { Claim } from "../membership/types.ts";
import type { Zones } from "../ring/zones.ts";
import type { TransactionResult } from "../strong/operations.ts";

/** The state of a running node. */
export interface StoreView extends NodeView {
  readonly members: readonly Pick<Claim, "node" | "status" | "incarnation">[];
  /** The nodes on its ring. */
  readonly ring: readonly NodeId[];
  readonly virtualNodes: number;
  readonly zones?: Zones;
  /** All keys that it holds. */
  readonly keys: readonly (readonly [Key, KeyState])[];
}

/** `minted`: the number that a mint returned. */
export const actAnswered = (minted: string | undefined, request: RequestId): CallAnswer => ({
  ok: true,
  values: [],
  dots: [],
  context: emptyClock,
  ...(minted !== undefined && { minted }),
  request,
});

/** The answer to a transaction, whose values are those that it read. Without one, the answer to an operator. */
export const strongAnswered = (transaction?: TransactionResult): CallAnswer => ({
  ok: true,
  values: transaction?.results.flatMap(({ value }) => value ?? []) ?? [],
  dots: [],
  context: emptyClock,
  ...(transaction && { transaction }),
});
