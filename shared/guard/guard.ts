/**
 * The guard of a running file. It counts steps, and knows the line of each error. The code that ./instrument.ts writes
 * calls it.
 *
 * Each call from outside gets a fresh budget. It is steps and not time, so a function that never returns fails at the
 * same point on every machine.
 *
 * Hidden state is refused in three ways. Values at the top are frozen. A variable can be assigned only during the call
 * that made it. What is left, such as an array in a closure, shows when the first seed is run twice.
 */
import { printedText } from "./print.ts";
import { type Advice, beaconSlots } from "./types.ts";

const { line: lineSlot, entry: entrySlot, calls: callsSlot } = beaconSlots;

/** Far below the stack of any engine, whose own limit differs from host to host. */
const depthMax = 1_000;

/** How V8, SpiderMonkey and JavaScriptCore say that a value is frozen. */
const frozenWords = /not extensible|read.?only|cannot delete|unable to delete|non-configurable|non-writable/i;

export const readOnly = ({ state }: Advice): string =>
  `This value is read-only: change a copy of it, or ${state}`;

interface Loop {
  readonly line: number;
  readonly beganAtStep: number;
  lastStep: number;
}

export class Guard {
  /** Counts the calls from outside. */
  call = 0;
  readonly #beacon: Int32Array;
  readonly #advice: Advice;
  readonly #stepsMax: number;
  /** For each running function, the line of its caller. */
  readonly #callers = new Int32Array(depthMax);
  readonly #lines = new WeakMap<object, number>();
  #loops: Loop[] = [];
  #depth = 0;
  #steps = 0;
  #thrown: { readonly value: unknown; readonly line: number } | null = null;
  /** Each function throws it again when it ends, so the file's own `catch` cannot hide it. */
  #fatal: Error | null = null;

  constructor(beacon: Int32Array, advice: Advice, stepsMax: number) {
    this.#beacon = beacon;
    this.#advice = advice;
    this.#stepsMax = stepsMax;
  }

  get line(): number {
    return this.#beacon[lineSlot]!;
  }

  lineOf(error: unknown): number | null {
    return this.#lines.get(error as object) ?? null;
  }

  /** Returns what `leave` needs. */
  enter(line: number): number {
    if (this.#depth === 0) this.#beginCall(line);
    if (this.#depth === depthMax)
      this.refuse(`The calls are more than ${depthMax} deep: look for infinite recursion`);
    if (++this.#steps > this.#stepsMax) this.#exhausted();
    this.#callers[this.#depth] = this.line;
    this.#beacon[lineSlot] = line;
    return this.#depth++;
  }

  leave(depth: number): void {
    this.#depth = depth;
    this.#beacon[lineSlot] = this.#callers[depth]!;
    if (this.#fatal !== null) throw this.#fatal;
  }

  beginLoop(loop: number, line: number): void {
    this.#loops[loop] = { line, beganAtStep: this.#steps, lastStep: this.#steps };
  }

  turn(loop: number): void {
    const running = this.#loops[loop];
    if (running !== undefined) running.lastStep = this.#steps;
    if (++this.#steps > this.#stepsMax) this.#exhausted();
  }

  /** `call` is the one in which the variable was made. */
  assign(call: number, name: string): void {
    if (call !== this.call) this.refuse(`The variable ${name} would be hidden state: ${this.#advice.state}`);
  }

  first<Value>(value: Value): Value {
    return value;
  }

  /** Returns what to throw on. The outside gets only instances of Error. */
  caught(value: unknown): unknown {
    if (this.#thrown === null || this.#thrown.value !== value) this.#thrown = { value, line: this.line };
    if (this.#depth > 1 || value === this.#fatal) return value;
    const { line } = this.#thrown;
    const error = this.#asError(value);
    this.#lines.set(error, line);
    return error;
  }

  refuse(message: string, line = this.line): never {
    if (this.#fatal === null) {
      this.#fatal = new RangeError(message);
      this.#lines.set(this.#fatal, line);
    }
    throw this.#fatal;
  }

  #asError(value: unknown): Error {
    if (!(value instanceof Error)) return new Error(printedText([value]));
    if (!(value instanceof TypeError && frozenWords.test(value.message))) return value;
    return new TypeError(readOnly(this.#advice), { cause: value });
  }

  #beginCall(line: number): void {
    this.#beacon[entrySlot] = line;
    this.#beacon[callsSlot] = ++this.call;
    this.#steps = 0;
    this.#thrown = this.#fatal = null;
    if (this.#loops.length > 0) this.#loops = [];
  }

  /** The last step may be in a harmless helper. The fault is with the innermost loop that has taken most of them. */
  #exhausted(): never {
    const [loop] = this.#loops
      .filter(({ beganAtStep, lastStep }) => lastStep - beganAtStep > this.#stepsMax / 2)
      .sort((a, b) => b.beganAtStep - a.beganAtStep);
    const steps = `${String(this.#stepsMax).replaceAll(/\B(?=(\d{3})+$)/g, ",")} steps`;
    if (loop !== undefined)
      this.refuse(`The loop has not ended after ${steps}: check its condition`, loop.line);
    this.refuse(`The function has not returned after ${steps}: do less in one call`);
  }
}
