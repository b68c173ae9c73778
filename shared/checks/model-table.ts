/**
 * Every model that `--model` accepts, with its checker.
 *
 * An entry of `others` has a name, operations and a description, and says if the model has no initial state or needs
 * each operation's client. That makes it a model of `lightcone check` and of scenarios. To have `check` guess it from a
 * file's operations, add it to ./guess-model.ts.
 */
import { accessFunctions } from "./consistency/accesses.ts";
import { bankFunctions, checkBank } from "./sums/bank.ts";
import { checkCausal } from "./consistency/causal.ts";
import { checkEcho } from "./echo.ts";
import { checkEventualCounter, eventualCounterFunctions } from "./sums/eventual-counter.ts";
import { checkKafka, kafkaFunctions } from "./kafka/check.ts";
import { checkLinKv } from "./lin-kv.ts";
import { checkLinearizable } from "./linearizability/check.ts";
import { linearizableModels } from "./models/all.ts";
import { type LinearizableModelName, unknownFunction } from "./models/model.ts";
import { checkSession } from "./consistency/session.ts";
import { checkSet } from "./sets/set-full.ts";
import { checkTransactions } from "./transactions/check.ts";
import { checkIsolation } from "./transactions/isolation.ts";
import { isTransaction } from "./transactions/steps.ts";
import type { History, Limits, ModelOptions, Verdict } from "./types.ts";
import { checkUniqueIds, uniqueIdsFunctions } from "./unique-ids.ts";

type Check = (history: History, limits: Limits, options: ModelOptions) => Verdict;

interface NamedModel {
  /** One sentence for the help. */
  readonly description: string;
  /**
   * True when the check needs the order of operations within a process. The history must then say which client made
   * each operation.
   */
  readonly needsSessions: boolean;
  /** False when the model has no state that a value could describe. */
  readonly takesInitial: boolean;
  readonly check: Check;
}

/** A model with a checker of this folder. The checker gets only operations that it understands. */
function other(
  name: string,
  functions: readonly string[],
  description: string,
  check: Check,
  { needsSessions = false, takesInitial = true } = {},
): NamedModel {
  return {
    description,
    needsSessions,
    takesInitial,
    check: (history, limits, options) => {
      const strange = history.find(({ f }) => !functions.includes(f));
      if (strange !== undefined) throw unknownFunction(name, functions, strange);
      return check(history, limits, options);
    },
  };
}

const eventualCounter = (name: string, description: string): NamedModel =>
  other(name, eventualCounterFunctions, description, (history, limits, options) =>
    checkEventualCounter(name, history, limits, options),
  );

const linearizable = Object.fromEntries(
  Object.entries(linearizableModels).map(([name, model]): [string, NamedModel] => [
    name,
    {
      description: model.description,
      needsSessions: false,
      takesInitial: true,
      check: (history, limits, options) => {
        const judged = history.some(isTransaction)
          ? checkTransactions(history, name as LinearizableModelName, limits, options)
          : null;
        if (judged !== null && "verdict" in judged) return judged;
        return checkLinearizable(judged ?? history, model, limits, options);
      },
    },
  ]),
) as Record<LinearizableModelName, NamedModel>;

const eventualSet = (name: string, functions: readonly string[], description: string): NamedModel =>
  other(name, functions, description, (history, limits, options) => checkSet(name, history, limits, options));

const transactions = (name: string, kind: "lists" | "registers", description: string): NamedModel =>
  other(name, ["txn"], description, (history, limits, options) =>
    checkIsolation(name, kind, history, limits, options),
  );

/** Each of Maelstrom's workloads has a model of its own name. */
const others = {
  session: other(
    "session",
    accessFunctions,
    "Read your writes, monotonic reads, monotonic writes, writes follow reads; every value written once to a key.",
    (history, limits, { initial }) => checkSession(history, limits, initial),
    { needsSessions: true },
  ),
  causal: other(
    "causal",
    accessFunctions,
    "Causal consistency of reads and writes; every value written once to a key.",
    (history, limits, { initial }) => checkCausal(history, limits, initial),
    { needsSessions: true },
  ),
  bank: other(
    "bank",
    bankFunctions,
    "Transfers between accounts; every read has the same total, no balance is below zero, and the balances follow the transfers.",
    checkBank,
  ),
  "set-full": eventualSet(
    "set-full",
    ["add", "broadcast", "remove", "read", "get"],
    "A set that may be stale for a while: in the end, no node lacks an acknowledged element or has a removed one.",
  ),
  "g-counter": eventualCounter(
    "g-counter",
    "A counter that may be stale for a while: every final read is the sum of all additions, and every other read is the sum of some of them.",
  ),
  "pn-counter": eventualCounter(
    "pn-counter",
    "The same, under Maelstrom's name for a counter that also goes down.",
  ),
  "unique-ids": other(
    "unique-ids",
    uniqueIdsFunctions,
    "Generated ids: no id is handed out twice.",
    checkUniqueIds,
    { takesInitial: false },
  ),
  echo: other("echo", ["echo"], "Every response repeats its request.", checkEcho, { takesInitial: false }),
  broadcast: eventualSet("broadcast", ["broadcast", "read"], "Every message reaches every node in the end."),
  "g-set": eventualSet(
    "g-set",
    ["add", "read"],
    "A set that only grows: every element reaches every node in the end.",
  ),
  "lin-kv": other(
    "lin-kv",
    ["read", "write", "cas"],
    "Linearizable read, write and cas of keys.",
    checkLinKv,
  ),
  "txn-list-append": transactions(
    "txn-list-append",
    "lists",
    "Transactions that append to lists and read them, under --consistency-models.",
  ),
  "txn-rw-register": transactions(
    "txn-rw-register",
    "registers",
    "Transactions that write and read registers, under --consistency-models.",
  ),
  kafka: other(
    "kafka",
    kafkaFunctions,
    "One log per key: no message is lost, duplicated, skipped or out of order.",
    checkKafka,
    { takesInitial: false },
  ),
};

export type ModelName = LinearizableModelName | keyof typeof others;

/** Models by the name after `--model`, and in a scenario's `check`. */
export const models: Readonly<Record<ModelName, NamedModel>> = { ...linearizable, ...others };

export const modelNames = Object.keys(models) as [ModelName, ...ModelName[]];
