/**
 * Pairs invocations with their returns, whatever the file format.
 *
 * A verdict means something only if the history follows three rules: all lines have one order, a process has at most
 * one operation under way, and every return has an invocation. An invocation may have no return, because the client or
 * the file was cut off. Then the outcome is unknown, and the operation may have taken effect at any later time.
 *
 * Source: the shape of a history, and the meaning of ok, fail and info, after Jepsen.
 */
import type { Mutable } from "../../mutable.ts";
import { preconditionFailed } from "../answers/errors.ts";
import { HistoryError } from "./history-error.ts";
import type { HistoryLine } from "./history-line.ts";
import { IndependentKeys } from "./independent-keys.ts";
import { inOrderOf, type LineOrder } from "./line-order.ts";
import { nemesis, type NemesisLine } from "./nemesis.ts";
import type { Places } from "./places.ts";
import { capitalised } from "../../text/phrases.ts";
import { SharedSteps } from "../transactions/shared-steps.ts";
import type { History, Operation } from "../types.ts";
import { canonical } from "../value.ts";

export interface PairingRules {
  /**
   * What decides which line came first. When absent, the order of the file counts, and a line whose index or time
   * contradicts it is refused.
   */
  readonly order?: LineOrder;
  /** A line's time may be earlier than that of an earlier line by at most this much. */
  readonly slackNs: number;
}

/** In a short history, a step back by more than this share of the time is a second log, whatever the slack. */
const slackShare = 0.1;

/** The field of a request that its return has too, but with another value. */
function changedField(operation: Operation, ending: HistoryLine): string | null {
  const { clientName, isFinal, token, if: condition } = ending;
  if (condition !== undefined && canonical(condition) !== canonical(operation.if ?? null)) return "if";
  if (clientName !== undefined && clientName !== operation.process) return "client-name";
  if (isFinal === true && operation.isFinal !== true) return "final?";
  return token !== undefined && token !== operation.token ? "token" : null;
}

export class Pairing {
  /** The nemesis is not a client, so its lines are not operations. They are complete after `finish`. */
  readonly nemesisLines: NemesisLine[] = [];
  readonly #file: string;
  readonly #places: Places;
  readonly #rules: PairingRules;
  /** Lines that wait until all lines are known and can be sorted. */
  readonly #waiting: HistoryLine[] = [];
  readonly #operations: Mutable<Operation>[] = [];
  readonly #underWay = new Map<string, Mutable<Operation>>();
  readonly #keys: IndependentKeys;
  readonly #steps = new SharedSteps();
  /** For each field, a note on the first line where it was ignored. */
  readonly #ignored = new Map<string, string>();
  #position = 0;
  /** The latest times so far: of any line, of an invocation, and of a return. */
  #time = 0;
  #invokedTime = 0;
  #returnedTime = 0;
  #index = -1;

  /** `file` is the name used in errors. */
  constructor(file: string, places: Places, rules: PairingRules) {
    this.#file = file;
    this.#places = places;
    this.#rules = rules;
    this.#keys = new IndependentKeys(places);
  }

  /** What was not used, or could have been read in another way. They are complete after `finish`. */
  get notes(): readonly string[] {
    return [...this.#ignored.values(), ...this.#keys.notes];
  }

  /** Takes the lines in the order of the file. Throws a HistoryError at the first line that breaks a rule. */
  add(line: HistoryLine): void {
    const { order } = this.#rules;
    if (order === "time" || order === "index") {
      if (line[order] !== null) this.#waiting.push(line);
      else if (line.process === nemesis)
        this.#waiting.push({ ...line, [order]: this.#waiting.at(-1)?.[order] ?? 0 });
      else throw this.#places.error(line, `there is no ${order} to order this line by`);
      return;
    }
    if (order === undefined) this.#checkOrder(line);
    this.#take(line);
  }

  /** Returns all operations in the order of invocation. Throws a HistoryError when there are no operations. */
  finish(): History {
    const { order = "lines" } = this.#rules;
    for (const line of inOrderOf(this.#waiting, order)) {
      if (order === "index") this.#checkOrder(line);
      this.#take(line);
    }
    if (this.#operations.length === 0) {
      throw new HistoryError(this.#file, null, "there is no operation in it, so there is nothing to check");
    }
    this.#places.giveIndexes(this.#operations);
    this.#keys.separate(this.#operations);
    return this.#operations;
  }

  #take(line: HistoryLine): void {
    if (line.process === nemesis) {
      const { f, value, kind, impact, time } = line;
      this.nemesisLines.push({ f, value, kind, impact, time, at: this.#position - 0.5 });
      return;
    }
    this.#time = Math.max(this.#time, line.time ?? 0);
    if (line.type === "invoke") this.#invokedTime = Math.max(this.#invokedTime, line.time ?? 0);
    else this.#returnedTime = Math.max(this.#returnedTime, line.time ?? 0);
    if (line.error !== undefined && (line.type === "invoke" || line.type === "ok"))
      this.#ignore(
        "error",
        `${capitalised(this.#places.ofEntry(line))} has an error, which was not checked, because its type is ${line.type}: a failed operation must have the type "fail" or "info".`,
      );
    if (line.type === "invoke") this.#invoke(line);
    else this.#return(line);
  }

  /** Checks the order of the file against the index of a line, or against its time when it has no index. */
  #checkOrder(line: HistoryLine): void {
    const { process, type, time, index } = line;
    if (process === nemesis) return;
    if (index !== null) {
      if (index === this.#index) throw this.#places.error(line, `index ${index} is given twice`);
      if (index < this.#index) {
        throw this.#places.error(
          line,
          `index ${index} comes after ${this.#index}; if the lines of one history are out of order, sort them with --order index; if the file contains several histories, check each history separately`,
        );
      }
      this.#index = index;
      return;
    }
    // Two invocations, or two returns, may swap places without changing which operations overlap.
    const latest = type === "invoke" ? this.#returnedTime : this.#invokedTime;
    if (time !== null && time < latest - Math.min(this.#rules.slackNs, latest * slackShare)) {
      throw this.#places.error(
        line,
        `time runs backwards, from ${latest} to ${time} ns; if the file holds several logs with timestamps from one clock, sort them with --order time, and if each line was written when it happened, use --order lines`,
      );
    }
  }

  #invoke(invocation: HistoryLine): void {
    const { line, process, clientName, f, key, value, time, isFinal, token, node, events } = invocation;
    const open = this.#underWay.get(process);
    if (open) {
      throw this.#places.error(
        invocation,
        `process ${process} invokes ${f} while its ${open.f} of ${this.#places.ofOperation(open)} has not returned; give each concurrent client its own process`,
      );
    }
    const operation: Mutable<Operation> = {
      id: this.#operations.length,
      process: clientName ?? process,
      f,
      key,
      input: f === "txn" ? this.#steps.ofRequest(value) : value,
      output: null,
      outcome: "unknown",
      invoked: this.#position++,
      returned: Number.POSITIVE_INFINITY,
      invokedNs: time ?? this.#time,
      returnedNs: null,
      line,
    };
    if (isFinal === true) operation.isFinal = true;
    if (token !== undefined) operation.token = token;
    if (invocation.mayRepeat === true) operation.mayRepeat = true;
    if (invocation.if !== undefined) operation.if = invocation.if;
    if (node !== undefined) operation.node = node;
    if (events !== undefined) operation.events = events;
    this.#places.addOperation(invocation);
    this.#operations.push(operation);
    this.#underWay.set(process, operation);
  }

  #return(ending: HistoryLine): void {
    const { process, type, f, key, value, time, error, reason, version, node, events } = ending;
    const operation = this.#underWay.get(process);
    if (operation === undefined) {
      throw this.#places.error(
        ending,
        `${type} of ${f} by process ${process}, which has no pending operation; its invocation is missing`,
      );
    }
    const asked = () => `the ${operation.f} of ${this.#places.ofOperation(operation)}`;
    if (operation.f !== f)
      throw this.#places.error(
        ending,
        `${f} returns, but the pending operation of process ${process} is ${asked()}`,
      );
    if (key !== null && operation.key !== key) {
      throw this.#places.error(
        ending,
        `${f} returns for key ${key}, but ${asked()} was for ${operation.key ?? "no key"}`,
      );
    }
    const changed = changedField(operation, ending);
    if (changed === "if") {
      throw this.#places.error(
        ending,
        `the field "if" belongs on the invocation, and a return may only repeat it; see ${asked()}`,
      );
    }
    if (changed !== null)
      this.#ignore(
        changed,
        `The field ${changed} (${this.#places.ofEntry(ending)}) was ignored: it belongs on the invocation.`,
      );
    this.#keys.returned(operation, ending);
    this.#underWay.delete(process);
    operation.returnedNs = time;
    if (ending.servedBy !== undefined) operation.servedBy = ending.servedBy;
    if (node !== undefined) operation.node = node;
    if (events !== undefined) operation.events = [...(operation.events ?? []), ...events];
    if (type !== "ok" && error !== undefined) operation.error = error;
    if (type !== "ok" && reason !== undefined) operation.reason = reason;
    if (type !== "ok" && type !== "fail") return;
    operation.outcome = type;
    operation.returned = this.#position++;
    if (type === "ok") operation.output = f === "txn" ? this.#steps.ofAnswer(value, operation.input) : value;
    if (type === "ok" && version !== undefined) operation.version = version;
    if (type === "fail" && error === preconditionFailed && operation.if !== undefined)
      operation.isMismatch = true;
  }

  #ignore(field: string, note: string): void {
    if (!this.#ignored.has(field)) this.#ignored.set(field, note);
  }
}
