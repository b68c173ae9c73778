/**
 * Clients of a simulated cluster. They are near their node and never cut off from it, and they report correctly what a
 * failure means.
 */
import type { NodeId, RequestId } from "../ids.ts";
import { answerMsFor } from "../lab/pacer.ts";
import { busyError } from "../node/request-queue.ts";
import { failed } from "../scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../scenario/run.types.ts";
import type { NodeTime } from "../node/node-time.ts";
import type { Outcome, Tagged } from "../node/types.ts";
import type { Caller, SimulatedHost } from "./host.ts";
import type { VirtualTime } from "./virtual-time.ts";
import { asSeenByClient, type CallEnding, callNote } from "../scenario/call-notes.ts";

export interface ClientsOptions {
  readonly time: VirtualTime;
  /** When present, time-outs stand still with it. */
  readonly nodeTime?: NodeTime | undefined;
  /** Returns random numbers in [0, 1). */
  readonly random: () => number;
  readonly hasLatency: boolean;
  /** The process that runs on the node now. */
  readonly running: (node: NodeId) => SimulatedHost | undefined;
  /** Whether the node is paused or has a slow disk. */
  isStalled(node: NodeId): boolean;
  /** Records an event on the lab's lane. */
  record(name: string, detail: object): void;
  translate(request: ClientCall["request"]): Translated;
}

/** A scenario's request in the terms of a kind of node. */
export interface Translated<Request = Tagged> {
  readonly request: Request;
  /** Turns the result of the request into the scenario's answer. */
  answer(result: unknown, id: RequestId): CallAnswer;
}

/** One request to a node. Either `answered` or `failed` is called, once. */
export interface Visit<Answer> {
  /** Called when the request has reached a process. */
  send(host: SimulatedHost, caller: Caller<Answer>): void;
  readonly timeoutUs: number;
  answered(answer: Answer, request: RequestId): void;
  /** `definite`: the request certainly had no effect. */
  failed(code: "unreachable" | "timed_out", message: string, definite: boolean): void;
}

/** Time for a message between a client and its node. Up to the same time is added at random. */
const latencyUsMin = 100;
/** Time-out of a scenario's client. It is longer than the coordinator's, so that the coordinator's own error arrives. */
const answerUs = 8_000_000;

/** The requests that count against a node's capacity. Those of operators do not. */
const queuedKinds: ReadonlySet<ClientCall["request"]["kind"]> = new Set([
  "data",
  "transaction",
  "reduce",
  "query",
]);

export class Clients {
  /** True when a scenario's clients have the time-outs of the lab's, which allow for slow motion. */
  waitsLikeLab = false;
  readonly #options: ClientsOptions;

  constructor(options: ClientsOptions) {
    this.#options = options;
  }

  /** A call of a scenario. The answer comes once, at the latest at its time-out. */
  call(call: ClientCall, returned: (answer: CallAnswer) => void): void {
    const translated = this.#options.translate(call.request);
    const { consistency, attempt } = call.request.kind === "data" ? call.request : {};
    const usualUs = this.waitsLikeLab ? 1_000 * answerMsFor(consistency) : answerUs;
    const options = this.#options;
    const [sentUs, wasStalled] = [options.time.us, options.isStalled(call.node)];
    const end = (given: CallAnswer, ending: CallEnding) => {
      const answer = asSeenByClient(call, given, ending);
      const note = callNote(call, answer, (options.time.us - sentUs) / 1_000, ending);
      if (note !== null) options.record(note[0], note[1]);
      returned(answer);
    };
    this.visit<Outcome>(call.node, {
      send: (host, caller) =>
        queuedKinds.has(call.request.kind)
          ? host.clientRequest(translated.request, caller)
          : host.request(translated.request, caller),
      timeoutUs: attempt === undefined ? usualUs : Math.round(1_000 * attempt.timeoutMs),
      answered: (outcome, id) => {
        const isRejected = !outcome.ok && outcome.error === busyError;
        const ending = isRejected || wasStalled || options.isStalled(call.node) ? "unusual" : "usual";
        if (outcome.ok) return end(translated.answer(outcome.result, id), ending);
        end(failed(outcome.error.code, outcome.error.message, outcome.error.definite ?? true), ending);
      },
      failed: (code, message, definite) => end(failed(code, message, definite), "unanswered"),
    });
  }

  visit<Answer>(node: NodeId, visit: Visit<Answer>): void {
    const connection = new Connection(this.#options, node, visit);
    this.#options.time.after(latencyUs(this.#options), () => connection.arrive(visit));
    connection.timeOutAfter(visit.timeoutUs);
  }
}

const latencyUs = ({ random, hasLatency }: ClientsOptions): number =>
  hasLatency ? latencyUsMin + Math.floor(random() * latencyUsMin) : 0;

/** The way of one request to its node and back. */
class Connection<Answer> implements Caller<Answer> {
  readonly #options: ClientsOptions;
  readonly #node: NodeId;
  /** Null when the client has its answer, so that the timer of the time-out keeps nothing of the request alive. */
  #visit: Visit<Answer> | null;
  #cancelTimeOut: (() => void) | null = null;

  constructor(options: ClientsOptions, node: NodeId, visit: Visit<Answer>) {
    this.#options = options;
    this.#node = node;
    this.#visit = visit;
  }

  arrive(visit: Visit<Answer>): void {
    const host = this.#options.running(this.#node);
    if (host !== undefined) visit.send(host, this);
    else this.#unreachable(`${this.#node} cannot be reached: choose another node.`, true);
  }

  answered(answer: Answer, request: RequestId): void {
    this.#options.time.after(latencyUs(this.#options), () => this.#close()?.answered(answer, request));
  }

  broken(): void {
    this.#unreachable(`The connection to ${this.#node} broke before it answered.`, false);
  }

  timeOutAfter(us: number): void {
    const { time, nodeTime } = this.#options;
    const timeOut = () =>
      this.#close()?.failed("timed_out", `${this.#node} did not answer within ${us / 1e6} s.`, false);
    if (nodeTime === undefined) time.after(us, timeOut);
    else this.#cancelTimeOut = nodeTime.after(us / 1_000, timeOut);
  }

  #unreachable(message: string, definite: boolean): void {
    const report = () => this.#close()?.failed("unreachable", message, definite);
    this.#options.time.after(latencyUs(this.#options), report);
  }

  /** Returns the visit only the first time. */
  #close(): Visit<Answer> | null {
    const visit = this.#visit;
    this.#visit = null;
    this.#cancelTimeOut?.();
    return visit;
  }
}
