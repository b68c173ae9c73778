/**
 * Clients of a simulated cluster. They are near their node and never cut off from it, and they report correctly what a
 * failure means.
 */
import type { NodeId, RequestId } from "../ids.ts";
import { failed, harmless } from "../scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../scenario/run.types.ts";
import type { Outcome, Tagged } from "../node/types.ts";
import type { Caller, SimulatedHost } from "./host.ts";
import type { VirtualTime } from "./virtual-time.ts";

export interface ClientsOptions {
  readonly time: VirtualTime;
  /** Returns random numbers in [0, 1). */
  readonly random: () => number;
  /** The process that runs on the node now. */
  readonly running: (node: NodeId) => SimulatedHost | undefined;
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

export class Clients {
  readonly #options: ClientsOptions;

  constructor(options: ClientsOptions) {
    this.#options = options;
  }

  /** A call of a scenario. The answer comes once, at the latest after 8 s of virtual time. */
  call(call: ClientCall, returned: (answer: CallAnswer) => void): void {
    const answered = (answer: CallAnswer) => returned(harmless(call, answer));
    const translated = this.#options.translate(call.request);
    this.visit<Outcome>(call.node, {
      send: (host, caller) => host.request(translated.request, caller),
      timeoutUs: answerUs,
      answered: (outcome, id) => {
        if (outcome.ok) return answered(translated.answer(outcome.result, id));
        answered(failed(outcome.error.code, outcome.error.message, outcome.error.definite ?? true));
      },
      failed: (code, message, definite) => answered(failed(code, message, definite)),
    });
  }

  visit<Answer>(node: NodeId, visit: Visit<Answer>): void {
    const { time, running } = this.#options;
    let isOpen = true;
    const end = (report: () => void) => {
      if (!isOpen) return;
      isOpen = false;
      report();
    };
    const back = (report: () => void) => time.after(this.#latencyUs(), () => end(report));
    const unreachable = (message: string, definite: boolean) =>
      back(() => visit.failed("unreachable", message, definite));
    time.after(this.#latencyUs(), () => {
      const host = running(node);
      if (host === undefined) return unreachable(`${node} cannot be reached: choose another node.`, true);
      visit.send(host, {
        answered: (answer, id) => back(() => visit.answered(answer, id)),
        broken: () => unreachable(`The connection to ${node} broke before it answered.`, false),
      });
    });
    time.after(visit.timeoutUs, () =>
      end(() =>
        visit.failed("timed_out", `${node} did not answer within ${visit.timeoutUs / 1e6} s.`, false),
      ),
    );
  }

  #latencyUs(): number {
    return latencyUsMin + Math.floor(this.#options.random() * latencyUsMin);
  }
}
