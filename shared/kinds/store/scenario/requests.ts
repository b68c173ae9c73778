/** What the store adds to the requests and answers of a run. It is the same in the simulator and over HTTP. */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Act } from "../broadcast/types.ts";
import type { Consistency, Expected, Quorum, Session } from "../replication/types.ts";
import type { AdminCommand, Transaction, TransactionResult, TransactionStep } from "../strong/operations.ts";
import type { Json } from "../../../events/event.ts";
import type { TransactionBody } from "./schema/actions.ts";

/** The session as the world returns it: sealed by a real node, plain in the simulator. */
export type ClientSession = Session | string;

export interface StoreOptions {
  /** The name that the node records. */
  readonly client?: string;
  readonly context?: VectorClock;
  readonly quorum?: Partial<Quorum>;
  readonly sloppy?: boolean;
  readonly token?: string;
  readonly consistency?: Consistency;
  readonly expected?: Expected;
  /** For a causal request: the session from the client's last answer, from any node. Absent in its first request. */
  readonly session?: ClientSession;
}

export interface TransactionRequest {
  readonly kind: "transaction";
  readonly body: TransactionBody;
  readonly token?: string;
  /** True when the values are lists of words, and each put adds one word. */
  readonly isOfLists?: true;
}

/** A request of an operator that goes through Raft. */
export type Steering =
  | AdminCommand
  | { readonly kind: "campaign"; readonly group: number }
  | { readonly kind: "recover" }
  | { readonly kind: "cluster-snapshot" };

/** A call of a reducer, or a query. */
export interface ModuleRequest {
  readonly kind: "reduce" | "query";
  readonly module: string;
  readonly name: string;
  readonly args: Readonly<Record<string, Json>>;
  /** When absent, the node decides which tables are meant. */
  readonly consistency?: "eventual" | "strong" | undefined;
  readonly token?: string | undefined;
}

export type StoreRequest =
  | ModuleRequest
  | TransactionRequest
  | { readonly kind: "steer"; readonly order: Steering }
  | { readonly kind: "act"; readonly act: Act };

export interface StoreAnswer {
  /**
   * For a get: the dots "node:counter" of all versions, including tombstones. For a put or delete: the dot of the
   * written version.
   */
  readonly dots?: readonly string[];
  readonly context?: VectorClock;
  /** For a causal request: the session after it. */
  readonly session?: ClientSession;
  /** True when an earlier attempt with the same token was already carried out, so that this one was not. */
  readonly repeated?: true;
  /** The number that a mint returned. */
  readonly minted?: string;
  readonly transaction?: TransactionResult;
}

function stepOf(step: NonNullable<TransactionBody["success"]>[number]): TransactionStep {
  if ("get" in step) return { kind: "get", key: step.get };
  return "put" in step
    ? { kind: "put", key: step.put, value: step.value }
    : { kind: "delete", key: step.delete };
}

export const transactionOf = ({
  compare = [],
  success = [],
  failure = [],
}: TransactionBody): Transaction => ({
  kind: "transaction",
  compare,
  success: success.map(stepOf),
  failure: failure.map(stepOf),
});
