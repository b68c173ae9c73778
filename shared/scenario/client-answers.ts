/** How the clients of a run interpret the answers of their node. It is the same in the simulator and over HTTP. */
import { emptyClock, type VectorClock } from "../clock/vector-clock.ts";
import type { RequestId } from "../ids.ts";
import type { TransactionResult } from "../store/strong/operations.ts";
import type { Json } from "../trace/event.ts";
import type { CallAnswer, ClientCall, ClientSession } from "./run.types.ts";

export const failed = (code: string, message: string, definite: boolean): CallAnswer => ({
  ok: false,
  definite,
  code,
  message,
});

/** A read changes nothing, so a failed read certainly had no effect. */
export function harmless({ request }: ClientCall, answer: CallAnswer): CallAnswer {
  const isRead = request.kind === "data" && request.op === "get";
  return isRead && !answer.ok ? { ...answer, definite: true } : answer;
}

export const callAnswered = (result: unknown): CallAnswer => ({
  ok: true,
  values: [],
  result: result as Json,
});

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

export interface DataAnswered {
  readonly values: readonly string[];
  readonly dots?: readonly string[];
  readonly context?: VectorClock;
  readonly session?: ClientSession | undefined;
  readonly repeated?: boolean | undefined;
  readonly request: RequestId;
}

export const dataAnswered = ({ session, repeated, ...others }: DataAnswered): CallAnswer => ({
  ok: true,
  ...others,
  ...(session !== undefined && { session }),
  ...(repeated === true && { repeated }),
});
