/** What the stories of programs and of real servers share. The lab sees only what goes into such a node and what comes out. */
import type { RecordedEvent } from "../../trace/event.ts";
import { isReply, isRequest } from "../../trace/requests.ts";

/** Tells the first write, the first read and the first time-out of each period. */
export function sampler(): (event: RecordedEvent) => boolean {
  const firsts = new Map<string, number>();
  return (event) => {
    if (!isOperation(event) && !(isReply(event) && event.detail?.["error"] === "timeout")) return false;
    const name = `${Math.floor(event.at / periodMs)} ${isReply(event) || event.op}`;
    if (!firsts.has(name)) firsts.set(name, event.id);
    return firsts.get(name) === event.id;
  };
}

/** A crowded story tells one write and one read of each such period. */
export const periodMs = 4_000;

export const isOperation = (event: RecordedEvent): boolean => isRequest(event) && event.op !== "internal";
