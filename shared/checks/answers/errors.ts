/**
 * Errors that say something about a key, converted to the answers that they stand for.
 *
 * "No such key" and "precondition failed" are not plain failures: the store has looked at the key, and says what it
 * found. If they were left out, a store that has lost a key could refuse every request for it, and pass.
 */
import type { History, Operation } from "../types.ts";
import { inShort, isList, isMap, type Value } from "../value.ts";

export const noSuchKey = "key-does-not-exist";
export const preconditionFailed = "precondition-failed";

/** How systems spell the two errors, in small letters and without punctuation. 20 and 22 are Maelstrom's codes. */
const spellings: readonly (readonly [RegExp, string])[] = [
  [/^(?:20|(?:err)?(?:key)?(?:notfound|doesnotexist)(?:error|exception)?)$/, noSuchKey],
  [/^(?:err)?(?:nosuchkey|nokey|missingkey|keymissing|nonode)(?:error|exception)?$/, noSuchKey],
  [/^(?:22|(?:cas|value|version)?mismatch|conditionnotmet|badversion)$/, preconditionFailed],
  [
    /^(?:err)?(?:precondition|condition|conditionalcheck|compare)failed(?:error|exception)?$/,
    preconditionFailed,
  ],
];

/**
 * The name of an error as a history has it: a name or a code, alone, at the head of a list, or in a map. The two errors
 * that say something get one name each, however they are spelled.
 */
export function errorName(error: Value): string {
  if (isList(error) && error.length > 0) return errorName(error[0]!);
  if (isMap(error)) {
    const name = error["code"] ?? error["name"] ?? error["type"] ?? error["error"] ?? error["message"];
    if (name !== undefined) return errorName(name);
  }
  const text = typeof error === "string" ? error : inShort(error);
  // A message may follow the name.
  const letters = text.split(":", 1)[0]!.replaceAll(/[\W_]/g, "").toLowerCase();
  return spellings.find(([spelling]) => spelling.test(letters))?.[1] ?? text;
}

/** What a read of a missing key answers, for the models in which that has a meaning. */
const emptyAnswers: Readonly<Record<string, Value>> = {
  register: null,
  "register-cas": null,
  kv: null,
  "lin-kv": null,
  "kv-append": null,
  "list-append": null,
  session: null,
  causal: null,
  counter: 0,
  set: [],
};

/** An answer that stands for a failure. */
interface Inferred extends Operation {
  readonly recorded?: Operation;
}

/** The operation as its history has it, before its error became an answer. Sentences must tell of this one. */
export const asRecorded = (operation: Inferred): Operation => operation.recorded ?? operation;

/**
 * A read, cas or delete that failed with "no such key" becomes a read of nothing. A cas that failed with "precondition
 * failed" answers false, and a conditional write is marked as a mismatch. Ids and positions stay. Returns `history`
 * itself when errors mean nothing in the model, or there is none.
 */
export function errorsAsReads(history: History, model = "kv"): History {
  if (!Object.hasOwn(emptyAnswers, model) || !history.some(hasError)) return history;
  return history.map((operation) =>
    hasError(operation) ? asAnswer(operation, emptyAnswers[model]!) : operation,
  );
}

const hasError = ({ outcome, error }: Operation): boolean => outcome === "fail" && error !== undefined;

function asAnswer(recorded: Operation, empty: Value): Inferred {
  const { f } = recorded;
  const error = errorName(recorded.error!);
  if (error === preconditionFailed) {
    if (f === "cas") return { ...recorded, outcome: "ok", output: false, recorded };
    return recorded.if === undefined ? recorded : { ...recorded, isMismatch: true };
  }
  if (error !== noSuchKey || !["read", "get", "cas", "delete"].includes(f)) return recorded;
  const { token: _token, if: _condition, ...rest } = recorded;
  return { ...rest, f: f === "get" ? f : "read", input: null, outcome: "ok", output: empty, recorded };
}
