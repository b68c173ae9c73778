/** How the clients of a run interpret the answers of their node. It is the same in the simulator and over HTTP. */
import type { Mutable } from "../mutable.ts";
import type { Json } from "../events/event.ts";
import type { CallAnswer, CallSuccess, ClientCall } from "./run.types.ts";

export const failed = (code: string, message: string, definite: boolean): CallAnswer => ({
  ok: false,
  definite,
  code,
  message,
});

/** A read changes nothing, so a failed read certainly had no effect. */
export function harmless({ request }: ClientCall, answer: CallAnswer): CallAnswer {
  const isRead = request.kind === "query" || (request.kind === "data" && request.op === "get");
  return isRead && !answer.ok ? { ...answer, definite: true } : answer;
}

export const callAnswered = (result: unknown): CallAnswer => ({
  ok: true,
  values: [],
  result: result as Json,
});

/** Adds to `answer` what only some answers have. */
export function dataAnswered(
  answer: Mutable<CallSuccess>,
  session: CallSuccess["session"],
  isRepeated: boolean | undefined,
): CallAnswer {
  if (session !== undefined) answer.session = session;
  if (isRepeated === true) answer.repeated = true;
  return answer;
}
