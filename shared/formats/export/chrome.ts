/**
 * Chrome's trace format. Each node is a thread. An event is a slice of a microsecond, because an arrow needs a slice at
 * both of its ends. An arrow cannot have two heads, so each receive has its own. Requests are asynchronous slices,
 * because they overlap.
 */
import { jsonOf } from "../../text/escape.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { requestEnds } from "./requests.ts";
import { conditionsText, inOrder, lanesOf, sendOf, slotsOf, type Source } from "./source.ts";
import { eventText, faultsField } from "./labels.ts";

const pid = 1;
const entry = (fields: object) => `,\n${jsonOf(fields)}`;

export function* chrome(source: Source): Generator<string> {
  const { name, eventLog } = source;
  const threads = new Map(lanesOf(eventLog).map((node, index) => [node, index + 1]));
  const events = inOrder(source);
  const slots = slotsOf(source, events);
  const ends = requestEnds(source.eventLog, events);
  const placeOf = ({ node, id }: RecordedEvent) => ({ pid, tid: threads.get(node), ts: slots.get(id) });

  yield `{"traceEvents":[\n${jsonOf({ ph: "M", name: "process_name", pid, args: { name } })}`;
  for (const [node, tid] of threads) {
    yield entry({ ph: "M", name: "thread_name", pid, tid, args: { name: laneName(eventLog, node) } });
    yield entry({ ph: "M", name: "thread_sort_index", pid, tid, args: { sort_index: tid } });
  }
  for (const event of events) {
    const { id, op, clock, detail } = event;
    const [place, end, send] = [placeOf(event), ends.get(id), sendOf(source, event)];
    const args = { id, clock, ...detail, ...faultsField(eventLog, event) };
    yield entry({ ph: "X", ...place, dur: 1, name: eventText(source.eventLog, event), cat: op, args });
    if (end !== undefined)
      yield entry({
        ph: end.end === "request" ? "b" : "e",
        cat: "request",
        id: end.id,
        name: end.name,
        ...place,
      });
    if (event.type !== "receive" || send === undefined) continue;
    const arrow = { cat: "message", name: event.name, id };
    yield entry({ ph: "s", ...arrow, ...placeOf(send) });
    yield entry({ ph: "f", bp: "e", ...arrow, ...place });
  }
  const conditions = conditionsText(source);
  yield `\n]${conditions && `,"otherData":${jsonOf({ conditions })}`}}\n`;
}
