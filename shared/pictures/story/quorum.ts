/** The words for how many replicas stood behind the answer to a request. */
import type { RecordedEvent } from "../../trace/event.ts";
import { detailOf } from "../../trace/typed.ts";

export function quorumLabel(request: RecordedEvent, reply: RecordedEvent): string | null {
  const { replicas: owners = [] } = detailOf(request, "request");
  const { answered = [] } = detailOf(reply, "reply");
  return owners.length === 0 || answered.length === 0
    ? null
    : `${answered.length} of ${owners.length} copies`;
}
