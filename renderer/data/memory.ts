/** What one client remembers of its answers, and what it sends back. */
import type { CommandParams, DataAnswer } from "../../shared/contract/contract.ts";
import type { DataOperation } from "../../shared/node/types.ts";
import type { WriteMode } from "./answers.ts";

/** The latest answers about one key. Only `strong` is about the strong key of that name. */
type KeyMemory = Readonly<Partial<Record<"answer" | "read" | "causal" | "strong", DataAnswer>>>;

export interface Memory {
  readonly keys: ReadonlyMap<string, KeyMemory>;
  readonly session?: string | undefined;
}

export const noMemory: Memory = { keys: new Map() };

/** Takes the answers in the order of their arrival. */
export function remembering({ keys, session }: Memory, op: DataOperation, answer: DataAnswer): Memory {
  const latest: KeyMemory =
    answer.raft === undefined
      ? {
          answer,
          ...(op === "get" && { read: answer }),
          ...(answer.session !== undefined && { causal: answer }),
        }
      : { strong: answer };
  return {
    keys: new Map(keys).set(answer.key, { ...keys.get(answer.key), ...latest }),
    session: answer.session ?? session,
  };
}

export type Context = NonNullable<CommandParams<"data.put">["context"]>;

/** The sealed context if there is one, because other clusters refuse it. */
export const sentBack = ({ context, sealed }: DataAnswer): Context => sealed ?? { ...context };

/** True when a put without a context is refused if the key has a value. */
export const mergesValues = (strategy: string): boolean =>
  !["siblings", "last-write-wins", "server-vectors"].includes(strategy);

/** The context for a write. Where siblings are kept, a client that has seen nothing replaces nothing. */
export function contextFor(
  mode: WriteMode,
  { keys }: Memory,
  key: string,
  strategy = "siblings",
): { context?: Context } {
  if (mode === "coordinator") return {};
  const source = mode === "blind" ? undefined : keys.get(key)?.[mode];
  if (source !== undefined) return { context: sentBack(source) };
  return mode === "blind" || strategy === "siblings" ? { context: {} } : {};
}
