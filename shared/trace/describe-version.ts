/** Names a version of a key as people know it: by its value. Its dot means nothing to them. */
import type { Write } from "./store/copies.ts";
import { text } from "./detail.ts";
import type { RecordedEvent } from "./event.ts";
import { type History, lowerBound } from "./history.ts";
import { eventsOfKey, eventsOfRequest } from "./subjects.ts";

/** The trace does not have long values. */
export const versionWords = ({ op, value, node }: Pick<Write, "op" | "value" | "node">): string =>
  op === "delete" ? "the deletion" : value === null ? `the value written at ${node}` : `“${value}”`;

/** What the client did. */
export const deedWords = ({ op, value }: Pick<Write, "op" | "value">): string =>
  op === "delete" ? "deleted the key" : value === null ? "wrote a value" : `wrote “${value}”`;

/** A busy key has very many events, and a table asks for each of its rows. */
const searchedMax = 2_000;

/** The version with this dot, which `event` speaks of. Null when its write is not among the recent events of the key. */
export function versionAt(history: History, event: RecordedEvent, dot: string | null): string | null {
  if (event.key === undefined || dot === null) return null;
  const events = eventsOfKey(history, event.key);
  const end = lowerBound(events, ({ at }) => at <= event.at);
  for (let index = end - 1; index >= Math.max(0, end - searchedMax); index--) {
    const { name, node, detail, request } = events[index]!;
    if (name !== "stored" || detail?.["dot"] !== dot || request === undefined) continue;
    // Only at its writer is a version stored for the request that made it.
    if (!dot.startsWith(`${node}:`) && !dot.startsWith(`${node}._`)) continue;
    const asked = eventsOfRequest(history, request).find((each) => each.name === "request");
    if (asked?.op === "put" || asked?.op === "delete")
      return versionWords({ op: asked.op, value: text(asked.detail?.["value"]), node });
  }
  return null;
}
