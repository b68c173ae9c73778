/** A few words for each event of an algorithm. They are those of its file: "propose milk", "ACCEPT ballot=3". */
import { listed } from "../../../text/listed.ts";
import { text, texts } from "../../../trace/detail.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { valueText } from "../../../trace/words.ts";

/** The words for a local event; null when it is not one of an algorithm, or has none. */
export function localText({ type, name, detail = {} }: RecordedEvent): string | null {
  if (type !== "local") return null;
  switch (name) {
    case "action":
      return `${text(detail["action"]) ?? "action"}${"value" in detail ? ` ${valueText(detail["value"])}` : ""}`;
    case "timer":
      return `timer: ${text(detail["timer"]) ?? "?"}`;
    case "output":
      return `output: ${valueText(detail["value"])}`;
    case "label":
      return `now ${text(detail["text"]) || "without a label"}`;
    case "print":
      return `prints ${text(detail["text"]) ?? ""}`;
    case "traitor":
      return "becomes a traitor";
    case "crash":
      return `crashed before sending to ${listed([...new Set(texts(detail["unsent"]))])}`;
    case "error":
      return `mistake in ${text(detail["handler"]) ?? "a handler"}`;
    default:
      return null;
  }
}
