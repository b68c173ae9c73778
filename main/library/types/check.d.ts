export type ModelName =
  | "bank"
  | "broadcast"
  | "causal"
  | "echo"
  | "g-counter"
  | "g-set"
  | "kafka"
  | "lin-kv"
  | "pn-counter"
  | "session"
  | "set-full"
  | "txn-list-append"
  | "txn-rw-register"
  | "unique-ids"
  | LinearizableModelName;

type LinearizableModelName =
  | "register"
  | "register-cas"
  | "kv"
  | "kv-append"
  | "counter"
  | "queue"
  | "set"
  | "list-append"
  | "mutex";

/**
 * The error for a history that cannot be read. It names the file, the line if there is one, the problem and what to do.
 * A history that cannot be trusted is not judged: half a file would otherwise be called valid.
 */
export declare class HistoryError extends Error {
  readonly file: string;
  /** Line number from 1; null when the problem concerns the whole file. */
  readonly line: number | null;
  /**
   * `problem` is a sentence without its full stop, because it follows "file line 3: ". Text that it quotes may contain
   * any characters.
   */
  constructor(file: string, line: number | null, problem: string);
}

export type ConsistencyModel =
  | "monotonic-atomic-view"
  | "read-atomic"
  | "read-committed"
  | "read-uncommitted"
  | "repeatable-read"
  | "serializable"
  | "snapshot-isolation"
  | "strict-serializable"
  | "strong-serializable"
  | "strong-session-serializable"
  | "strong-session-snapshot-isolation"
  | "strong-snapshot-isolation";

/** Operations are named by their `id`. All of them are among the operations of the counter-example. */
export interface Anomaly {
  readonly kind: AnomalyKind;
  readonly key: string | null;
  /** The element, message, id or value in question. */
  readonly value?: Value;
  readonly expected?: Value;
  /** The place of the message in a log. */
  readonly offset?: number;
  /** The operation that wrote the value. */
  readonly wrote?: number;
  /** The operation that missed the value, or showed it. */
  readonly saw?: number;
  /** How many values are wrong in this way, this one included. Absent where they were not counted. */
  readonly count?: number;
  /** For transactions: the anomaly's name in the literature, such as "G1c". */
  readonly name?: string;
  readonly cycle?: readonly Dependency[];
}

/**
 * What is wrong, for programs that explain a verdict. `wrote` and `saw` are those of {@link Anomaly}.
 *
 * - lost: `saw` lacks the value that `wrote` wrote, and it never came.
 * - stale: `saw` lacks the value, although `wrote` had returned before `saw` began.
 * - doubled: `wrote` and `saw` both got the same id. Or `saw` shows the value twice, or at a second offset.
 * - unexpected: `saw` shows a value that nobody wrote. An echo should have been `expected`.
 * - aborted: `saw` shows the value, although `wrote` failed.
 * - intermediate: `saw` shows a value that `wrote` replaced later in the same transaction.
 * - internal: `saw` contradicts its own earlier steps, after which it had to read `expected`.
 * - miscounted: the final read `saw` answered the value, but the acknowledged additions make `expected`.
 * - conflict: `wrote` has `expected` at a place of a log or list, and `saw` has the value there.
 * - skipped: the poll `saw` passed over the message that `wrote` sent.
 * - reordered: `saw` has the value that `wrote` wrote behind a newer one. In a log, `saw` is a poll, or that send itself.
 * - cycle: each of the transactions in `cycle` must come before the next, and the last before the first.
 * - unordered: no order of the operations explains their answers, and no simpler kind fits.
 */
type AnomalyKind =
  | "lost"
  | "stale"
  | "doubled"
  | "unexpected"
  | "aborted"
  | "intermediate"
  | "internal"
  | "miscounted"
  | "conflict"
  | "skipped"
  | "reordered"
  | "cycle"
  | "unordered";

/**
 * Values of a history: JSON with exact numbers.
 *
 * Values of a history are compared, and sometimes added up, and a verdict is right only if both are exact. So a number
 * is kept as a JavaScript number when that equals its digits, and as its digits otherwise.
 */

export type Value =
  | string
  | number
  | boolean
  | null
  | Numeral
  | readonly Value[]
  | { readonly [name: string]: Value };

/** A number that a JavaScript number cannot hold: `9007199254740993`, `1/3`, `##NaN`. Equal numbers have equal text. */
declare class Numeral {
  readonly text: string;
  constructor(text: string);
  /** JSON allows numbers of any length, but not ratios and infinities: those are written as strings. */
  toJSON(): object | string;
}

/** Why the transaction with the id `from` must come before that with the id `to`. */
interface Dependency {
  readonly from: number;
  readonly to: number;
  /**
   * "read": `to` read the value, which `from` wrote. "missed": `from` read the key without the value, which `to` wrote.
   * "overwrote": `to` wrote the value after the write of `from`. "time": `from` returned before `to` began. "session":
   * the same, and one client made both. The last two have no key and value.
   */
  readonly why: "read" | "missed" | "overwrote" | "time" | "session";
  readonly key?: string;
  readonly value?: Value;
  /** Why the value is newer than another, where the two transactions alone do not show it. Whole sentences. */
  readonly basis?: string;
}

export interface Evidence {
  /** By function. */
  readonly operations: readonly Tally[];
  /** Empty when the history does not name nodes. These and the phases leave out the final reads of a run. */
  readonly nodes: readonly Tally[];
  /** "before" the first fault, "during" the time until the last has ended, and "after". Empty without faults. */
  readonly phases: readonly Tally[];
  /** `tested`: how many of them could have shown something. `isByHand`: a step made one of them. */
  readonly faults: readonly {
    readonly name: string;
    readonly times: number;
    readonly tested: number;
    readonly isByHand?: true;
  }[];
  /** The nodes, or else the processes, that have answered all their final reads. */
  readonly readFinally: readonly string[];
  /** The final reads of a run, with their repetitions. Absent if it made none. */
  readonly finalReads?: Tally;
  /** The most frequent first. Absent if all operations succeeded. */
  readonly errors?: readonly ErrorCount[];
  readonly leftOut: readonly { readonly name: string; readonly count: number }[];
  /** The gaps in the evidence, each with what to change. Where evidence is required, any makes "valid" "unknown". */
  readonly missing: readonly string[];
}

/** A number of operations, by their result. */
interface Tally {
  readonly name: string;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
}

interface ErrorCount {
  readonly f: string;
  readonly error: string;
  /** What a driver or a workload has thrown. An ellipsis stands for an id that differs from case to case. */
  readonly text?: string;
  readonly outcome: "fail" | "unknown";
  readonly count: number;
}

export type History = readonly Operation[];

export interface Operation {
  /** Position among the operations of the history, in the order of invocation, from 0. */
  readonly id: number;
  /**
   * The client. A process has at most one operation under way. After "unknown" it may continue (in Jepsen: as a new
   * process).
   */
  readonly process: string;
  /** The function: read, write, cas, add, enqueue, append, put, get, transfer … The model decides which ones exist. */
  readonly f: string;
  /** Null when the model has only one object. */
  readonly key: string | null;
  /** The request: the value to write, or `[from, to]` of a cas. Null when it has no value. */
  readonly input: Value;
  /** The answer; null unless `outcome` is "ok". */
  readonly output: Value;
  readonly outcome: Outcome;
  /**
   * Positions in the total order of all invocations and returns. `returned` is Infinity when no answer came or the
   * outcome is unknown, because the operation may still take effect.
   */
  readonly invoked: number;
  readonly returned: number;
  /** Nanoseconds since the beginning of the history. They are only shown to people. */
  readonly invokedNs: number;
  readonly returnedNs: number | null;
  /** Line of the invocation in the file, from 1; absent when there was no file. */
  readonly line?: number;
  /** Only if operations share a line of the file: the invocation's `index`, or else its position in the file, from 0. */
  readonly index?: number;
  /** Marks a read that was made after the system had time to settle. */
  readonly isFinal?: true;
  /** For an operation of a user's workload, whose name tells nothing. */
  readonly access?: Access;
  /** The token with which a client repeats a write. All attempts with one token are one write. */
  readonly token?: string;
  /** The system does not promise to apply this write once, so each attempt with an unknown outcome may take effect too. */
  readonly mayRepeat?: true;
  /** For a conditional put or delete; see ./answers/conditions. "unrecorded": it had a condition, which is not known. */
  readonly if?: Condition | "unrecorded";
  /** Marks a write that failed because its condition did not hold. */
  readonly isMismatch?: true;
  /** The name of the error, if the operation did not succeed and the history has it: "key-does-not-exist". */
  readonly error?: string;
  /** For an operation of a run that did not succeed: the sentence that its client got. */
  readonly reason?: string;
  /** The version of the value that was written or read, if the answer has one. */
  readonly version?: number;
  /** For a transaction that succeeded: its comparisons. */
  readonly held?: readonly (Condition & { readonly key: string })[];
  /** The node that the client spoke to, and the request's events on the timeline, when known. */
  readonly node?: string;
  readonly events?: readonly EventRef[];
  /** The server that answered, if a client located at `node` has dialled another. It is only shown to people. */
  readonly servedBy?: string;
}

type Outcome = "ok" | "fail" | "unknown";

/** What an operation does to its object. "both": it may change it, and its answer shows it. */
type Access = "read" | "write" | "both";

/** What a write expects of its key. A key without a value has the value null and the version 0. */
type Condition = { readonly value: Value } | { readonly version: number };

/** An event on the timeline, named by its lane, the life of the process and its position. */
interface EventRef {
  readonly node: string;
  readonly life: number;
  readonly seq: number;
}

export interface Verdict {
  readonly verdict: "valid" | "invalid" | "unknown";
  /** The name of the model or property that was checked. */
  readonly checker: string;
  /** One sentence. */
  readonly summary: string;
  readonly operations: number;
  /** Present when invalid. */
  readonly counterExample?: CounterExample;
  /** Warnings, what was left out of the check, and other possible causes, one sentence each. */
  readonly notes?: readonly string[];
  /** What the clients did, and what is missing for a pass. */
  readonly evidence?: Evidence;
}

interface CounterExample {
  /**
   * The fewest operations that still cannot be explained, in the order of invocation. Forgetting any of them makes the
   * rest possible, or leaves an answer without its source. A forgotten operation may or may not have taken effect
   * before it returned, with any answer. If they would be more than twenty, only those at the contradiction are here, and
   * `why` says so.
   */
  readonly operations: readonly Operation[];
  /** Sentences that explain step by step why no order exists. */
  readonly why: readonly string[];
  /** The events that prove it, the earliest first. */
  readonly events: readonly EventRef[];
  /** Present for the models of Maelstrom's workloads, and where another model can name what is wrong. */
  readonly anomaly?: Anomaly;
  /** The name of the user's check that is violated. */
  readonly check?: string;
  /** Absent where no single operation can be named, as for `cases`. */
  readonly blame?: Blame;
  /** For linearizability, where few operations show it. */
  readonly order?: Order;
  /** For linearizability: how many other operations the object has. They do not help, whichever took effect. */
  readonly leftOut?: number;
  /** For linearizability: operations that were recorded as failed or refused, and whose effect would explain the answers. */
  readonly failures?: readonly Operation[];
  /** For transactions whose answers leave the order of the writes open: the first few orders, and how many there are. */
  readonly cases?: { readonly first: readonly CycleCase[]; readonly count: number };
  /** Marks a proof that has more operations than are given. */
  readonly isAbridged?: true;
  /** Marks a proof that may not be the smallest, because a limit was reached while it was made smaller. */
  readonly isCutShort?: true;
}

/** The operation whose answer the others rule out. Where two answers exclude each other, it is one of them. */
interface Blame extends Objection {
  /** Other operations of which one may have the wrong answer instead. The history does not show which. */
  readonly alternatives?: readonly number[];
  /** The operation that it contradicts most directly. */
  readonly against?: number;
  /** The element or value in question, which may be a small part of a long answer. */
  readonly value?: Value;
  /** For causal models: operations that lead to the guilty one. Each was read by the next, or has the same client. */
  readonly causes?: readonly number[];
}

/** An operation, by its `id`, and what is wrong with it. */
interface Objection {
  readonly operation: number;
  /** A clause without its subject: "answered 1, but x holds 2". */
  readonly reason: string;
}

/** The longest order of a proof's operations that their times and the model allow. Other operations are left out. */
interface Order {
  /** The name of the object in a sentence: "x", "the queue". */
  readonly object: string;
  /** Its initial state: "is empty". Absent when the order begins later, with an answer that shows the state. */
  readonly start?: string;
  /** Each operation with the state after it: "holds 2". */
  readonly steps: readonly { readonly operation: number; readonly state: string }[];
  /** Every operation that the times allow next, the guilty one first, with why it cannot be next. */
  readonly blocked: readonly Objection[];
  /** Operations that the proof does not need, but without which the order would blame a right answer or show a false state. */
  readonly others?: readonly Operation[];
}

/** A cycle that follows if the writes have a certain order. */
interface CycleCase {
  /** "1 comes before 2 in x". */
  readonly condition: string;
  readonly name: string;
  readonly cycle: readonly Dependency[];
}

/** The invocation or the return of an operation: one line of a history in JSON Lines. */
export interface HistoryEntry {
  /** The client. It does one operation at a time. */
  readonly process: string | number;
  /** "invoke"; then "ok", "fail" (it certainly did not happen) or "info" (it may have happened, or may still happen). */
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The operation, such as "read". The model decides which ones exist. */
  readonly f: string;
  /** The object, if there are several. */
  readonly key?: string | number;
  /** The value of the request; after "ok", the value of the answer. */
  readonly value?: Value;
  /** Nanoseconds since the beginning. */
  readonly time?: number;
  /** The other fields of a history, such as `token` and `if`. */
  readonly [field: string]: unknown;
}

/** Pairs invocations and returns, given in the order in which they happened. Throws HistoryError. */
export declare function historyOf(entries: Iterable<HistoryEntry>): History;

/**
 * Reads a history in JSON Lines, JSON, or Jepsen's EDN or text. `name` is the file's name in errors, and `order` is the
 * `--order` of `lightcone check`. Throws HistoryError.
 */
export declare function parseHistory(
  text: string,
  options?: { readonly name?: string; readonly order?: LineOrder },
): History;

type LineOrder = "index" | "lines" | "time";

export interface CheckOptions {
  /** The name of a model, or your own: a workload, `{ init, step }` or `{ check }`. */
  readonly model: ModelName | SequentialModel | Rules | AnyDefinition;
  /** The value of every object before the first operation. By default objects are empty. */
  readonly initial?: Value;
  /** What transactions must satisfy. By default strict serializability. */
  readonly consistency?: readonly ConsistencyModel[];
  /** For `bank`: the sum of all balances. */
  readonly total?: Value;
  /** Judges by Maelstrom's rules, which ask for less evidence and pass more. */
  readonly maelstromRules?: boolean;
  /** Makes the verdict "unknown" for any gap in the evidence. By default, only if the check could not have failed. */
  readonly requireEvidence?: boolean;
  /** After this time the verdict is "unknown". By default 30 seconds. */
  readonly timeMs?: number;
  /** The same for the memory of the search. By default 512 MiB. */
  readonly memoryBytes?: number;
}

/** What one copy of the data would do, with one operation at a time. Where operations have keys, each key has a state. */
interface SequentialModel<State = Untyped, Of extends Recorded = Recorded> {
  /** The first state, as JSON. */
  init: () => State;
  /**
   * Returns the answer that the operation must get, and the next state. Without `output`, any answer fits. Without
   * `state`, the given one goes on: it is a copy, so it may be changed in place.
   */
  step: (
    state: State,
    operation: Asked<Of>,
  ) => { readonly state?: NoInfer<State>; readonly output?: unknown };
}

type Untyped = any;

/** An operation of the history, as a user's code gets it. */
type Recorded<F = string, Input = Untyped, Output = Untyped> = {
  /** Its place in the history, from 0. */
  readonly id: number;
  readonly f: F;
  readonly key: string | null;
  readonly input: Input;
  /** The client, and the node at which it is located. */
  readonly process: string;
  readonly node: string | null;
  /** `a.returned < b.invoked` means that a had ended before b began. After an unknown outcome, `returned` is Infinity. */
  readonly invoked: number;
  readonly returned: number;
} &
  /** `isFinal` marks the final reads, but not the attempts at one that have failed. */
  (
    | { readonly outcome: "ok"; readonly output: Output; readonly isFinal: boolean }
    /** "fail": it certainly had no effect. "unknown": it may have had one, or may have one later. */
    | { readonly outcome: Exclude<Outcome, "ok">; readonly output: null; readonly isFinal: false }
  );

/** An operation without its answer. */
type Asked<Of extends Recorded = Recorded> = Of extends unknown ? Pick<Of, "f" | "key" | "input"> : never;

interface Rules<State = Untyped, Of extends Recorded = Recorded> {
  /** The history must be linearizable under it. */
  readonly model?: SequentialModel<State, Of>;
  /** One invariant, or several by their names. */
  readonly check?: Invariant<Of> | Readonly<Record<string, Invariant<Of>>>;
  /** What must have happened for a pass to mean something, by name. */
  readonly sometimes?: Readonly<Record<string, (history: Of[]) => boolean>>;
}

/** Yields or returns all violations in the history. */
type Invariant<Of extends Recorded = Recorded> = (history: Of[]) => Iterable<Violation>;

interface Violation {
  /** The operations that show it. The last is the one at fault. */
  readonly operations: readonly { readonly id: number }[];
  /** One sentence. */
  readonly message: string;
}

/** What `workload` of "lightcone" returns, whatever its operations are. */
interface AnyDefinition {
  readonly operations: object;
  readonly finalReads: unknown;
}

/**
 * Checks whether the model explains every answer in the history. It blocks until it has a verdict. Throws an Error
 * when there is no such model, or when the model does not know an operation.
 */
export declare function checkHistory(history: History, options: CheckOptions): Verdict;

export {};
