/** The views and answers of the store's nodes in a run. They are the same in the simulator and over HTTP. */
import { emptyClock } from "../../../clock/vector-clock.ts";
import type { RequestId } from "../../../ids.ts";
import type { CallAnswer, NodeView } from "../../../scenario/run.types.ts";
import type { StoreView as CoreView } from "../replica/replica.ts";
import type { TransactionResult } from "../strong/operations.ts";

/** The state of a running node. */
export interface StoreView extends NodeView, CoreView {}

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
