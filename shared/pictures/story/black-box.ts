/** What the stories of programs and of real servers share. The lab sees only what goes into such a node and what comes out. */
import type { RecordedEvent } from "../../events/event.ts";
import { isReply, isRequest } from "../../trace/clients/requests.ts";
import { detailOf, isLocal } from "../../events/typed.ts";
import { plainStyle, type StoryStyle } from "./style.ts";
import type { MarkKind } from "./types.ts";

/** A crowded story tells one write and one read of each such period. */
export const periodMs = 4_000;

export const isOperation = (event: RecordedEvent): boolean => isRequest(event) && event.op !== "internal";

/** Tells the first write, the first read and the first time-out of each period. */
export function sampler(): (event: RecordedEvent) => boolean {
  const firsts = new Map<string, number>();
  return (event) => {
    if (!isOperation(event) && !(isReply(event) && detailOf(event, "reply").error === "timeout"))
      return false;
    const name = `${Math.floor(event.at / periodMs)} ${isReply(event) || event.op}`;
    if (!firsts.has(name)) firsts.set(name, event.id);
    return firsts.get(name) === event.id;
  };
}

export function kindOf(event: RecordedEvent): MarkKind {
  if (isRequest(event)) return event.op === "get" ? "read" : "write";
  if (isLocal(event, "misbehaved")) return "failure";
  return isLocal(event, "start") ? "start" : "step";
}

/** A label or an outcome has at most so many letters. */
export const lettersMax = 36;

/** The length on the axis of a bar that is long enough for these words. */
export const roomFor = (operation: string): number => Math.min(lettersMax, operation.length + 2) * 0.33;

export const blackBoxStyle: StoryStyle = {
  ...plainStyle,
  look: { ...plainStyle.look, messagesMatterAlike: true, barsNameRequests: true, hasClocks: false },
  keepsNodeOrder: true,
  arrow: null,
};
