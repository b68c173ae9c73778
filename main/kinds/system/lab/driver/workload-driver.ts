/** The file of a workload, inside the process of a driver. */
import { Mistake } from "../../../../../shared/checks/own/mistake.ts";
import type { SystemOutcome } from "../../../../../shared/kinds/system/types.ts";
import { messageOf } from "../../../../../shared/text/phrases.ts";
import type { Json } from "../../../../../shared/events/event.ts";
import type { WorkloadDefinition } from "../../../../../shared/workloads/define.ts";
import type { PlugIn } from "../../../../plug-ins/plug-in.ts";
import type { Answers } from "../../workload/questions.ts";
import type { Driver } from "./api.ts";
import { type Call, failure } from "./messages.ts";

/** The user's function for an operation. The lab has checked the shape of the file before any call. */
export const callOf = ({ exported }: PlugIn, f: string): WorkloadDefinition["operations"][string]["call"] =>
  (exported as WorkloadDefinition).operations[f]!.call;

export const workloadDriver = (plugIn: PlugIn): Driver => ({
  invoke: ({ f, key, value = null }, lab) => callOf(plugIn, f)({ key: key!, input: value }, lab),
});

export function answerTo(
  question: NonNullable<Call["question"]>,
  answers: Answers,
  plugIn: PlugIn,
): SystemOutcome {
  try {
    const answer = answers[question.method as keyof Answers] as (...given: readonly unknown[]) => Json;
    return { ok: true, value: answer(...question.given) };
  } catch (error) {
    if (!(error instanceof Mistake)) return failure("error", messageOf(error));
    const { what, at, cause } = error;
    return failure(
      "driver",
      ("cause" in error ? plugIn.failure(what, cause, at) : plugIn.mistake(what, at)).message,
    );
  }
}
