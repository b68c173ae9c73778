/** A few words for each event of an algorithm. They are those of its file: "propose milk", "ACCEPT ballot=3". */
import { listed } from "../../../text/listed.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { valueText } from "../../../trace/words/words.ts";
import { typed } from "../../../events/typed.ts";

/** The words for a local event; null when it is not one of an algorithm, or has none. */
export function localText(event: RecordedEvent): string | null {
  if (event.type !== "local") return null;
  const { name, detail } = typed(event);
  switch (name) {
    case "action":
      return `${detail.action ?? "action"}${"value" in detail ? ` ${valueText(detail.value)}` : ""}`;
    case "timer":
      return `timer: ${detail.timer ?? "?"}`;
    case "output":
      return `output: ${valueText(detail.value)}`;
    case "label":
      return `now ${detail.text || "without a label"}`;
    case "print":
      return `prints ${detail.text ?? ""}`;
    case "decided":
      return `${detail.action ?? "decides"}: ${detail.reason ?? "?"}`;
    case "traitor":
      return "becomes a traitor";
    case "crash":
      return `crashed before sending to ${listed([...new Set(detail.unsent ?? [])])}`;
    case "error":
      return `mistake in ${detail.handler ?? "a handler"}`;
    default:
      return null;
  }
}
