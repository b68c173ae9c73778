/** A few words for each event of an algorithm. They are those of its file: "propose milk", "ACCEPT ballot=3". */
import { listed } from "../../../text/listed.ts";
import { isRecord, text, texts } from "../../../trace/detail.ts";
import type { Json, RecordedEvent } from "../../../trace/event.ts";

/** A value without the quotes of JSON: {ballot: 3, value: milk}. */
export function valueText(value: Json | undefined): string {
  if (typeof value === "string") return value === "" ? "“”" : value;
  if (Array.isArray(value)) return `[${value.map(valueText).join(", ")}]`;
  if (!isRecord(value)) return JSON.stringify(value ?? null);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${valueText(field)}`);
  return `{${fields.join(", ")}}`;
}

/** The type of a message, and as many fields of its body as fit into `most` letters. A single text needs no name. */
export function messageText({ name, type, detail = {} }: RecordedEvent, most: number): string {
  // The detail of a loss is its reason.
  const fields = type === "lost" ? [] : Object.entries(detail).filter(([, value]) => value !== null);
  const parts = fields.map(([field, value]) =>
    fields.length === 1 && typeof value === "string" ? valueText(value) : `${field}=${valueText(value)}`,
  );
  const fitting = parts.filter((_, index) => parts.slice(0, index + 1).join(" ").length <= most);
  return [name, ...fitting, ...(fitting.length > 0 && fitting.length < parts.length ? ["…"] : [])].join(" ");
}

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
