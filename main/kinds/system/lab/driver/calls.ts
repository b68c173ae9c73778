/**
 * Calls the functions of a driver, inside its process.
 *
 * Errors and time-outs are normal while faults last, so they are only outcomes. The lab is told of a fault in the driver
 * when no server can be the cause: a ReferenceError, a result that is not JSON, a function that has never answered.
 */
import type { SystemOutcome } from "../../../../../shared/kinds/system/types.ts";
import { suggestion } from "../../../../../shared/text/names.ts";
import { messageOf, truncated } from "../../../../../shared/text/phrases.ts";
import type { PlugIn } from "../../../../plug-ins/plug-in.ts";
import type { Driver, DriverLab } from "./api.ts";
import type { LabLine } from "./lab-line.ts";
import { labOf, Refusal } from "./lab-object.ts";
import {
  type Call,
  type ExportName,
  exportNames,
  failure,
  nounOf,
  type Start,
  timedOut,
} from "./messages.ts";
import { resultOf } from "./results.ts";
import { callOf, workloadDriver } from "./workload-driver.ts";
import type { DriverFault } from "./types.ts";

/** A function that has failed this often, and has never worked, is taken to be wrong. */
const failuresMax = 3;
const sentenceLengthMax = 1_000;

type DriverCall = Call & { readonly name: ExportName };

export class Calls {
  readonly #start: Start;
  readonly #plugIn: PlugIn;
  readonly #driver: Driver;
  readonly #line: LabLine;
  readonly #reported = new Set<DriverFault>();
  /** The functions that have ever returned or thrown, and those that have returned. */
  readonly #settled = new Set<string>();
  readonly #returned = new Set<ExportName>();
  readonly #failures = { ready: 0, role: 0, invoke: 0 };

  /** Throws PlugInError when the file does not export a driver. */
  constructor(start: Start, plugIn: PlugIn, line: LabLine) {
    this.#start = start;
    this.#plugIn = plugIn;
    this.#line = line;
    this.#driver = start.isWorkload ? workloadDriver(plugIn) : driverIn(plugIn);
  }

  answer(id: number, call: DriverCall): void {
    const { label } = this.#functionOf(call);
    const controller = new AbortController();
    let servedBy: string | undefined;
    const send = (outcome: SystemOutcome) =>
      this.#line.send({
        kind: "outcome",
        id,
        outcome: servedBy === undefined ? outcome : { ...outcome, servedBy },
      });
    const timer = setTimeout(() => {
      send(timedOut(call.timeoutMs));
      controller.abort();
      if (!this.#settled.has(label)) setTimeout(() => this.#onSilence(call), call.timeoutMs);
    }, call.timeoutMs);
    const lab = labOf(this.#start, call, this.#line, controller.signal, (node) => (servedBy = node));
    void this.#outcomeOf(call, lab).then((outcome) => {
      this.#settled.add(label);
      clearTimeout(timer);
      return controller.signal.aborted || send(outcome);
    });
  }

  /** An error outside of any call. The driver goes on, because a client library may raise one at each cut. */
  onStray(thrown: unknown): void {
    if (thrown instanceof Error && thrown.name === "AbortError") return;
    const { message } = this.#plugIn.failure(
      `the ${nounOf(this.#start)} has thrown outside of a call`,
      thrown,
    );
    this.#report("driver-throws", `${message} Await each promise, and listen to "error" on each connection.`);
  }

  async #outcomeOf(call: DriverCall, lab: DriverLab): Promise<SystemOutcome> {
    const { name, operation } = call;
    if (this.#driver[name] === undefined) {
      if (name !== "invoke") return { ok: true, value: name === "ready" || null };
      const { message } = this.#plugIn.mistake(
        "the driver takes no operations: export a function invoke(op, lab)",
      );
      return failure("driver", this.#report("driver-result", message), true);
    }
    try {
      const value = await (name === "invoke"
        ? this.#driver.invoke!(operation!, lab)
        : this.#driver[name](lab));
      if (value instanceof Refusal) throw value;
      this.#returned.add(name);
      const result = resultOf[name](value);
      if ("value" in result) return { ok: true, value: result.value };
      const { label, at } = this.#functionOf(call);
      const { message } = this.#plugIn.mistake(`${label} ${result.mistake}`, at);
      return failure("driver", this.#report("driver-result", message));
    } catch (thrown) {
      return this.#outcomeOfError(call, thrown);
    }
  }

  #outcomeOfError(call: DriverCall, thrown: unknown): SystemOutcome {
    const { name } = call;
    if (thrown instanceof Refusal) return failure("refused", short(thrown.message), true);
    // fetch throws a TypeError with a cause when the network fails.
    const isSlip =
      thrown instanceof ReferenceError || (thrown instanceof TypeError && thrown.cause === undefined);
    if (!isSlip) return failure("error", short(messageOf(thrown)));
    const { label, at } = this.#functionOf(call);
    const { message } = this.#plugIn.failure(`${label} has failed`, thrown, at);
    // A server that is still starting may answer a probe with less than the driver expects.
    const isCertain = name === "invoke" || thrown instanceof ReferenceError;
    if (isCertain || (name === "role" && this.#neverWorks(name))) this.#report("driver-throws", message);
    return failure("driver", short(message));
  }

  #neverWorks(name: ExportName): boolean {
    return !this.#returned.has(name) && ++this.#failures[name] >= failuresMax;
  }

  #onSilence(call: DriverCall): void {
    const { label, at } = this.#functionOf(call);
    if (this.#settled.has(label)) return;
    const what = `${label} has never answered: look for a promise that nothing resolves, and pass lab.signal to what waits`;
    this.#report("driver-silent", this.#plugIn.mistake(what, at).message);
  }

  /** The user's function that a call runs, and its name in a sentence. */
  #functionOf({ name, operation }: DriverCall): { readonly label: string; readonly at: unknown } {
    if (!this.#start.isWorkload) return { label: name, at: Reflect.get(this.#driver, name) };
    return { label: `the call of ${operation!.f}`, at: callOf(this.#plugIn, operation!.f) };
  }

  /** Returns the sentence. */
  #report(fault: DriverFault, whole: string): string {
    const sentence = short(whole);
    if (!this.#reported.has(fault)) this.#line.send({ kind: "fault", fault, sentence });
    this.#reported.add(fault);
    return sentence;
  }
}

const short = (text: string) => truncated(text, sentenceLengthMax);

function driverIn({ exported, mistake }: PlugIn): Driver {
  const exports = Object(exported) as Record<string, unknown>;
  const missing = exportNames.filter((name) => exports[name] === undefined);
  for (const [name, value] of Object.entries(exports)) {
    const isKnown = exportNames.some((known) => known === name);
    if (isKnown && typeof value !== "function")
      throw mistake(`the export "${name}" is not a function: write export async function ${name}(…)`);
    const hint = isKnown ? "" : suggestion(name, missing);
    if (hint !== "" && name !== "read")
      throw mistake(`the lab never calls the export "${name}"${hint}`, value);
  }
  if (missing.length < exportNames.length) return exports;
  throw mistake("the driver exports nothing that the lab calls: export a function ready, role or invoke");
}
