/** The words for how many replicas stood behind the answer to a request. */
import type { RecordedEvent } from "../../events/event.ts";
import { beginsStrong } from "../../trace/clients/requests.ts";
import { detailOf } from "../../events/typed.ts";

export function quorumLabel(request: RecordedEvent, reply: RecordedEvent): string | null {
  const { replicas: owners = [], options } = detailOf(request, "request");
  const { answered = [], ok } = detailOf(reply, "reply");
  // Only the leader knows who has a strong write. The reply of another node names just the two of them.
  if (beginsStrong(request)) return ok === true && request.op !== "get" ? "committed" : null;
  if (owners.length === 0 || answered.length === 0) return null;
  // The replicas that respond to a read need not have the value that it returns.
  const verb = request.op === "get" ? "responded" : "acknowledged";
  // "2 of 2 copies" would hide that the key has further owners.
  if (ok === true && options?.["n"] === answered.length)
    return `${answered.length} ${verb}; the request set N = ${answered.length}`;
  // The key may have got more owners while the request was under way.
  const count = answered.length > owners.length ? answered.length : `${answered.length} of ${owners.length}`;
  // A failed write may have copies whose acknowledgements were lost.
  return `${count} ${verb}`;
}
