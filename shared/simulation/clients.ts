/**
 * Clients of a simulated cluster. They are near their node and never cut off from it, and they report correctly what a
 * failure means.
 */
import { formatDot } from "../clock/dotted.ts";
import type { NodeId, RequestId } from "../ids.ts";
import type { OperationOutcome } from "../store/replication/types.ts";
import { valuesShown } from "../store/replication/shown.ts";
import { writtenDot } from "../store/replication/written.ts";
import { actAnswered, dataAnswered, failed, harmless, strongAnswered } from "../scenario/client-answers.ts";
import type { CallAnswer, ClientCall } from "../scenario/run.types.ts";
import { transactionOf } from "../scenario/store/transactions.ts";
import type { CallOutcome } from "../store/tables/runtime.ts";
import type { TransactionResult } from "../store/strong/operations.ts";
import type { StoreOutcomes } from "../store/replica/types.ts";
import type { Caller, SimulatedHost } from "./host.ts";
import type { VirtualTime } from "./virtual-time.ts";

export interface ClientsOptions {
  readonly time: VirtualTime;
  /** Returns random numbers in [0, 1). */
  readonly random: () => number;
  /** The process that runs on the node now. */
  readonly running: (node: NodeId) => SimulatedHost | undefined;
}

/** One request to a node. Either `answered` or `failed` is called, once. */
export interface Visit<Answer> {
  /** Called when the request has reached a process. */
  send(host: SimulatedHost, caller: Caller<Answer>): void;
  readonly timeoutUs: number;
  answered(answer: Answer): void;
  /** `definite`: the request certainly had no effect. */
  failed(code: "unreachable" | "timed_out", message: string, definite: boolean): void;
}

/** Time for a message between a client and its node. Up to the same time is added at random. */
const wayUs = 100;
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
    this.visit<CallAnswer>(call.node, {
      send: (host, caller) => send(host, call, caller),
      timeoutUs: answerUs,
      answered,
      failed: (code, message, definite) => answered(failed(code, message, definite)),
    });
  }

  visit<Answer>(node: NodeId, visit: Visit<Answer>): void {
    const { time, running } = this.#options;
    let isOpen = true;
    const end = (tell: () => void) => {
      if (!isOpen) return;
      isOpen = false;
      tell();
    };
    const back = (tell: () => void) => time.after(this.#way(), () => end(tell));
    const unreachable = (message: string, definite: boolean) =>
      back(() => visit.failed("unreachable", message, definite));
    time.after(this.#way(), () => {
      const host = running(node);
      if (host === undefined) return unreachable(`${node} cannot be reached: choose another node.`, true);
      visit.send(host, {
        answered: (answer) => back(() => visit.answered(answer)),
        broken: () => unreachable(`The connection to ${node} broke before it answered.`, false),
      });
    });
    time.after(visit.timeoutUs, () =>
      end(() =>
        visit.failed("timed_out", `${node} did not answer within ${visit.timeoutUs / 1e6} s.`, false),
      ),
    );
  }

  #way(): number {
    return wayUs + Math.floor(this.#options.random() * wayUs);
  }
}

function send(host: SimulatedHost, { request }: ClientCall, caller: Caller<CallAnswer>): void {
  const reading = <Outcome>(read: (outcome: Outcome, id: RequestId) => CallAnswer): Caller<Outcome> => ({
    answered: (outcome, id) => caller.answered(read(outcome, id), id),
    broken: () => caller.broken(),
  });
  if (request.kind === "call") throw new RangeError("The store has no request of its own for call.");
  if (request.kind === "act") return host.request(request, reading(answerToAct));
  if (request.kind !== "data") {
    const [asked, token] =
      request.kind === "steer" ? [request.order] : [transactionOf(request.body), request.token];
    return host.request(
      { kind: "strong", asked, token },
      reading((outcome: CallOutcome) => answerToStrong(outcome, request.kind === "transaction")),
    );
  }
  const { session, ...asked } = request;
  const isCausal = asked.consistency === "causal";
  host.request(
    { quorum: {}, ...asked, ...(isCausal && { session: typeof session === "object" ? session : {} }) },
    reading((outcome: OperationOutcome, id) => answerToData(asked.token, outcome, id)),
  );
}

function answerToAct(outcome: StoreOutcomes["act"], request: RequestId): CallAnswer {
  return outcome.ok
    ? actAnswered(outcome.result.id, request)
    : failed(outcome.error.code, outcome.error.message, true);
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
