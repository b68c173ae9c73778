/** Acknowledgements of writes that say more than "ok". A checker judges them, or reports that it has not. */
import { plural } from "../../text/phrases.ts";
import { did } from "../describe.ts";
import { isAcknowledgement } from "../models/model.ts";
import type { History, Operation } from "../types.ts";

export const saysMore = (write: Operation): boolean => write.outcome === "ok" && !isAcknowledgement(write);

/** The note about the answers of these writes, if any of them says more. */
export function unjudgedAnswers(writes: History): string[] {
  const telling = writes.filter(saysMore);
  if (telling.length === 0) return [];
  return [
    `${plural(telling.length, "response was", "responses were")} not judged, because the model does not know what such a response means: ${did(telling[0]!)}.`,
  ];
}
