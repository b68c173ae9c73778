/** A program as a workload's client sees it. It answers the one workload for which it was started. */
import { proveInvalid } from "../../../explain/steps/proof.ts";
import { protocols } from "../protocols/all.ts";
import type { Completion, ProgramRequest } from "../types.ts";
import { workloads } from "../../../workloads/all.ts";
import type { CallAnswer, ClientCall } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import type { Client } from "../../../scenario/workload/client.ts";
import { catchUpMs } from "../../../scenario/workload/final-readers.ts";
import { warnOfOverload } from "./breakdowns.ts";
import { programSettingsOf } from "./cluster.ts";

const completionOf = (answer: CallAnswer | null): Completion | null =>
  answer?.ok === true ? { ok: true, result: answer.result ?? null } : answer;

const requestIn = (request: ClientCall["request"] | undefined) =>
  request?.kind === "call" ? (request.request as ProgramRequest) : undefined;

export function programClient(cluster: Pick<Scenario["cluster"], "settings">): Client {
  const own = programSettingsOf(cluster);
  const { workload } = own;
  const { type, functions, isEventual = false } = workloads[workload];
  const protocol = protocols[workload];
  return {
    own,
    functions: { [type]: functions },
    realTime: { calmMs: isEventual ? catchUpMs : 0, restarts: isEventual, showsEnding: isEventual },
    encode(invocation, node, like) {
      const request = protocol.requestOf(invocation, requestIn(like));
      return {
        name: "call",
        value: { node, request: { ...request, ...(invocation.isFinal && { final: true }) } },
      };
    },
    decode({ call, answer }) {
      const request = requestIn(call.request);
      const meaning = request && protocol.meaningOf(request, completionOf(answer));
      // Another node may answer a request that was forwarded to it.
      return meaning
        ? { ...meaning, isOnAnyLane: true, ...(meaning.isFinal && { rare: { isFinal: true } }) }
        : null;
    },
    explain: (verdict, history, record) =>
      proveInvalid(verdict, history, record.events, (eventLog) => warnOfOverload(eventLog, history)),
  };
}
