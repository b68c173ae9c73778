/** Reaches the nodes of a simulated world. Requests are checked and answered as by the HTTP API of a real node. */
import type { DataAnswer } from "../../contract/contract.ts";
import { withoutAbsent } from "../../fields.ts";
import type { KeyResult, Outcome, Tagged } from "../../node/types.ts";
import { NoAnswer, plainAnswer, refusalOf } from "../../lab/answers.ts";
import { faultFamilies } from "../../faults/row.ts";
import type { DataRequest, LabBackend, LabKind } from "../../lab/types.ts";
import type { SimulatedParts } from "./faults.ts";
import { keyProblem, valueProblem } from "../../node/key-problems.ts";
import { answerMsFor } from "../../lab/pacer.ts";

interface Answered<Result> {
  readonly result: Result;
  readonly ms: number;
}

export class SimulatedBackend implements LabBackend {
  readonly kind: LabKind;
  readonly faults = faultFamilies;
  protected readonly parts: SimulatedParts;

  constructor(kind: LabKind, parts: SimulatedParts) {
    this.kind = kind;
    this.parts = parts;
  }

  now(): number {
    return this.parts.world.time.us / 1_000;
  }

  async data(node: string, { op, key, value, isLoad, client }: DataRequest): Promise<DataAnswer> {
    const problem = keyProblem(key) ?? valueProblem(value ?? "");
    if (problem !== null) throw refusalOf(problem);
    const request = { kind: "data", op, key, ...withoutAbsent({ value, isLoad, client }) };
    const { result, ms } = await this.ask<KeyResult>(node, request, op === "get");
    return plainAnswer(node, key, result.values, ms);
  }

  async call(node: string, request: Tagged): Promise<unknown> {
    return (await this.ask(node, request, false)).result;
  }

  /** `isHarmless`: the request changes nothing, whether it is answered or not. */
  protected ask<Result>(
    node: string,
    request: Tagged,
    isHarmless: boolean,
    answerMs = answerMsFor(),
  ): Promise<Answered<Result>> {
    const { world, supervisor, waits } = this.parts;
    const begunUs = world.time.us;
    const waitedMs = () => (world.time.us - begunUs) / 1_000;
    return waits.until((resolve, reject) =>
      world.clients.visit<Outcome<Result>>(supervisor.get(node).id, {
        send: (host, caller) =>
          request.kind === "data" ? host.clientRequest(request, caller) : host.request(request, caller),
        timeoutUs: answerMs * 1_000,
        answered(outcome) {
          if (outcome.ok) resolve({ result: outcome.result, ms: waitedMs() });
          else reject(refusalOf(outcome.error));
        },
        failed(code, message, definite) {
          const hasBroken = code === "unreachable" && !definite;
          const shortfall = hasBroken ? undefined : ({ kind: "node", node } as const);
          reject(new NoAnswer({ code, message, definite: definite || isHarmless, shortfall }, waitedMs()));
        },
      }),
    );
  }
}
