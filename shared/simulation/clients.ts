/**
 * Clients of a simulated cluster. They are near their node and never cut off from it, and they report correctly what a
 * failure means.
 */
import type { ActAnswer } from "../broadcast/types.ts";
import { formatDot } from "../clock/dotted.ts";
import type { NodeId, RequestId } from "../ids.ts";
import type { OperationOutcome } from "../replication/types.ts";
import { valuesShown } from "../replication/shown.ts";
import { writtenDot } from "../replication/written.ts";
import { actAnswered, dataAnswered, failed, harmless, strongAnswered } from "../scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../scenario/run.types.ts";
import { transactionOf } from "../scenario/transactions.ts";
import type { CallOutcome } from "../runtime/runtime.ts";
import type { TransactionResult } from "../strong/operations.ts";
import type { SimulatedHost } from "./host.ts";
import type { VirtualTime } from "./virtual-time.ts";

export interface ClientsOptions {
  readonly time: VirtualTime;
  /** Returns random numbers in [0, 1). */
  readonly random: () => number;
  /** The process that runs on the node now. */
  readonly running: (node: NodeId) => SimulatedHost | undefined;
  returned(call: ClientCall, answer: CallAnswer): void;
}

/** Time for a message between a client and its node. Up to the same time is added at random. */
const wayUs = 100;
/**
 * Time-out of a client. It is longer than the coordinator's, so that the coordinator's own error arrives. The lab's
 * client has the same.
 */
const answerUs = 8_000_000;

export class Clients {
  readonly #options: ClientsOptions;
  /** Calls that have no answer yet. */
  readonly #open = new Map<number, ClientCall>();

  constructor(options: ClientsOptions) {
    this.#options = options;
  }

  /** The answer comes once through `returned`, at the latest after 8 s of virtual time. */
  call(call: ClientCall): void {
    const { time } = this.#options;
    this.#open.set(call.id, call);
    time.after(this.#way(), () => this.#arrive(call));
    time.after(answerUs, () => {
      this.#answer(
        call,
        failed("timed_out", `${call.node} did not answer within ${answerUs / 1e6} s.`, false),
      );
    });
  }

  #arrive(call: ClientCall): void {
    const host = this.#options.running(call.node);
    if (host === undefined) {
      const message = `${call.node} cannot be reached: choose another node.`;
      this.#back(call, failed("unreachable", message, true));
      return;
    }
    const broken = () => {
      const message = `The connection to ${call.node} broke before it answered.`;
      this.#back(call, failed("unreachable", message, false));
    };
    const { request } = call;
    if (request.kind === "act") {
      host.act(request.act, {
        answered: (answer, id) => this.#back(call, answerToAct(answer, id)),
        broken,
      });
      return;
    }
    if (request.kind !== "data") {
      const [asked, token] =
        request.kind === "steer" ? [request.order] : [transactionOf(request.body), request.token];
      host.strong(asked, token, {
        answered: (outcome) => this.#back(call, answerToStrong(outcome, request.kind === "transaction")),
        broken,
      });
      return;
    }
    const { kind: _, session, ...asked } = request;
    const isCausal = asked.consistency === "causal";
    host.request(
      { ...asked, ...(isCausal && { session: typeof session === "object" ? session : {} }) },
      { answered: (outcome, id) => this.#back(call, answerToData(asked.token, outcome, id)), broken },
    );
  }

  #back(call: ClientCall, answer: CallAnswer): void {
    this.#options.time.after(this.#way(), () => this.#answer(call, answer));
  }

  #answer(call: ClientCall, answer: CallAnswer): void {
    if (!this.#open.delete(call.id)) return;
    this.#options.returned(call, harmless(call, answer));
  }

  #way(): number {
    return wayUs + Math.floor(this.#options.random() * wayUs);
  }
}

function answerToAct(answer: ActAnswer, request: RequestId): CallAnswer {
  return answer.ok ? actAnswered(answer.id, request) : failed(answer.code, answer.message, true);
}

function answerToStrong(outcome: CallOutcome, isTransaction: boolean): CallAnswer {
  if (outcome.ok) return strongAnswered(isTransaction ? (outcome.result as TransactionResult) : undefined);
  return failed(outcome.error.code, outcome.error.message, outcome.error.definite ?? true);
}

function answerToData(token: string | undefined, outcome: OperationOutcome, request: RequestId): CallAnswer {
  if (!outcome.ok) {
    const { code, message, definite } = outcome.error;
    return failed(code, message, definite);
  }
  const { op, state, session, repeated } = outcome.result;
  const dots = op === "get" ? state.versions.map(({ dot }) => dot) : [writtenDot(outcome.result, token)];
  return dataAnswered({
    values: [...valuesShown(outcome.result)],
    dots: dots.map(formatDot),
    context: state.context,
    session,
    repeated,
    request,
  });
}
