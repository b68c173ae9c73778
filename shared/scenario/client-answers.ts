/** How the clients of a run interpret the answers of their node. It is the same in the simulator and over HTTP. */
import type { Json } from "../trace/event.ts";
import type { CallAnswer, CallSuccess, ClientCall } from "./run.types.ts";

export const failed = (code: string, message: string, definite: boolean): CallAnswer => ({
  ok: false,
  definite,
  code,
  message,
});

/** A read changes nothing, so a failed read certainly had no effect. */
export function harmless({ request }: ClientCall, answer: CallAnswer): CallAnswer {
  const isRead = request.kind === "data" && request.op === "get";
  return isRead && !answer.ok ? { ...answer, definite: true } : answer;
}

export const callAnswered = (result: unknown): CallAnswer => ({
  ok: true,
  values: [],
  result: result as Json,
});

interface DataAnswered extends Omit<CallSuccess, "ok" | "session" | "repeated"> {
  readonly session?: CallSuccess["session"] | undefined;
  readonly repeated?: boolean | undefined;
}

export const dataAnswered = ({ session, repeated, ...others }: DataAnswered): CallAnswer => ({
  ok: true,
  ...others,
  ...(session !== undefined && { session }),
  ...(repeated === true && { repeated }),
});
