/**
 * The process in which a custom merge function runs. Only texts go in and out.
 *
 * Three barriers protect the node:
 *
 * - The function runs in a JavaScript realm of its own that has only the language: no modules, no timers, no clock, no
 *   randomness, and no memory outside the heap.
 * - The process may touch no file and start no other process (by Node's permission model, which from version 25
 *   on also closes the network). Its heap is limited, and it ends when the limit is reached.
 * - The node ends the process when it does not answer. A thread would not be enough, because V8 answers some allocation
 *   sizes by ending the whole process.
 *
 * A realm alone is not a barrier: an object of this realm that reaches the other one brings its constructor along, and
 * with it access to everything here. So only strings are passed; results and errors are turned into strings inside the
 * other realm; the word `import` is refused, because its error would be an object of this realm; code from strings is
 * disabled; stack traces are empty; and everything useful in this realm is removed before the function is loaded.
 */
import { constants, createContext, Script } from "node:vm";
import type { FromSandbox, SandboxSetup, ToSandbox } from "./messages.ts";

const parent = process;
const tell = (message: FromSandbox) => void parent.send!(message);

/** Globals that know the time, wait for others, or take memory that no limit counts. */
const banned =
  "ArrayBuffer SharedArrayBuffer DataView Atomics WebAssembly Int8Array Uint8Array Uint8ClampedArray Int16Array " +
  "Uint16Array Int32Array Uint32Array Float16Array Float32Array Float64Array BigInt64Array BigUint64Array " +
  "Date Temporal Intl WeakRef FinalizationRegistry console";

const prologue = `
for (const name of ${JSON.stringify(banned.split(" "))}) delete globalThis[name];
delete Math.random;
Object.defineProperty(Error, "stackTraceLimit", { value: 0 });
Object.defineProperty(Error, "prepareStackTrace", { value: undefined });
var exports = {}, module = { exports };`;

/** The first letter of the answer gives its kind: "=" for a value, "^" for an exception, "!" for another failure. */
const call = `(() => {
  try {
    const value = merge_(left_, right_);
    if (typeof value === "string") return "=" + value;
    return "!it returned " + (value === null ? "null" : typeof value) + " where a string is due";
  } catch (error) {
    try { return "^it threw " + String(error); } catch { return "^it threw"; }
  }
})()`;

const epilogue = `
var merge_ = typeof merge === "undefined" ? module.exports.merge : merge;
var examples_ = typeof examples === "undefined" ? module.exports.examples : examples;
typeof merge_ !== "function" ? "!" :
  Array.isArray(examples_) && examples_.every((each) => typeof each === "string")
    ? "=" + JSON.stringify(examples_) : examples_ === undefined ? "=[]" : "?";`;

/** The word `export` before a declaration, as modules have it. */
const exported = /(^|[;}])(\s*)export\s+(?=(?:async\s+)?(?:function|const|let|var|class)\b)/gm;

const usualForm = "export function merge(a, b) { … }";

const emptyRealm = () =>
  createContext(constants.DONT_CONTEXTIFY, {
    codeGeneration: { strings: false, wasm: false },
    microtaskMode: "afterEvaluate",
  }) as Record<string, unknown>;

/** Number of attempts for a call that the machine gave too little processor time. */
const attemptsMax = 50;

let realm = emptyRealm();
let callMs = 0;
/** The last run was interrupted before it had used up its processor time. */
let isStarved = false;

function start({ source, file, ...limits }: SandboxSetup): void {
  ({ callMs } = limits);
  const evaluate = (text: string) => run(new Script(text, { filename: file }));
  const load = () => {
    // In the old realm, a second attempt could not repeat the declarations of the first.
    realm = emptyRealm();
    evaluate(prologue);
    evaluate(source.replaceAll(exported, "$1$2"));
    return evaluate(epilogue);
  };
  if (/\bimport\b/.test(source)) {
    return unusable('it uses "import": a merge function may use only the language itself');
  }
  let found: unknown;
  try {
    found = patiently(load);
  } catch (error) {
    const isForm = source.replaceAll(exported, "").includes("export ");
    return unusable(
      isForm
        ? `${describeError(error)}. It may say "${usualForm}", and no other kind of export`
        : describeError(error),
    );
  }
  if (found === "!") return unusable("it exports no function named merge");
  if (typeof found !== "string" || found === "?") return unusable("its examples are not an array of strings");
  const merging = new Script(call);
  parent.on("message", (message: ToSandbox) => tell(merged(merging, message)));
  tell({ kind: "ready", examples: JSON.parse(found.slice(1)) as string[] });
}

/** Runs the script, and interrupts it after `callMs`. */
function run(script: Script): unknown {
  const before = parent.cpuUsage();
  isStarved = false;
  try {
    return script.runInContext(realm, { timeout: callMs });
  } catch (error) {
    const { user, system } = parent.cpuUsage(before);
    isStarved = isTimeOver(error) && (user + system) / 1_000 < callMs;
    throw error;
  }
}

/**
 * On a busy machine the process may have had little processor time. Then the call is repeated, because the limit
 * applies to the time that it has used, not to the time that has passed.
 */
function patiently(attempt: () => unknown): unknown {
  for (let count = 1; ; count++) {
    try {
      return attempt();
    } catch (error) {
      if (!isStarved || count === attemptsMax) throw error;
    }
  }
}

const isTimeOver = (error: unknown) => (error as { code?: unknown }).code === "ERR_SCRIPT_EXECUTION_TIMEOUT";

const unusable = (why: string) => tell({ kind: "unusable", why });

function merged(merging: Script, { id, a, b }: ToSandbox): FromSandbox {
  realm["left_"] = a;
  realm["right_"] = b;
  let answer: unknown;
  try {
    answer = patiently(() => run(merging));
  } catch (error) {
    return { kind: "failed", id, why: describeError(error) };
  }
  if (typeof answer !== "string") return { kind: "failed", id, why: "it gave nothing" };
  if (answer.startsWith("=")) return { kind: "merged", id, value: answer.slice(1) };
  return { kind: "failed", id, why: answer.slice(1), ...(answer.startsWith("^") && { hasThrown: true }) };
}

/** Describes an error that left the function's realm: it ran out of time, or it failed while it was loaded. */
function describeError(error: unknown): string {
  const { message } = error as { message?: unknown };
  if (isTimeOver(error)) return `it did not return within ${callMs} ms`;
  return typeof message === "string" ? `it cannot be loaded: ${message}` : "it cannot be loaded";
}

/** If the function finds a way into this realm after all, there must be nothing here that it can use. */
function hideWhatIsHere(): void {
  const functions = [function () {}, async function () {}, function* () {}, async function* () {}];
  for (const each of functions) {
    Object.defineProperty(Object.getPrototypeOf(each), "constructor", { value: undefined });
  }
  for (const name of ["process", "Buffer", "fetch", "WebAssembly", "navigator"]) {
    Object.defineProperty(globalThis, name, { value: undefined });
  }
}

hideWhatIsHere();
parent.once("disconnect", () => parent.exit(0));
parent.once("message", (setup: SandboxSetup) => start(setup));
