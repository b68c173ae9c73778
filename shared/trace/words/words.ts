/** Values and messages in a few words, for any kind of node. */
import { isRecord } from "../../events/detail.ts";
import type { Json, RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import type { Format } from "../clients/operation-words.ts";
import { truncated } from "../../text/phrases.ts";

/** A value without the quotes of JSON: {ballot: 3, value: milk}. */
export function valueText(value: Json | undefined): string {
  if (typeof value === "string") return value === "" ? "“”" : value;
  if (Array.isArray(value)) return `[${value.map(valueText).join(", ")}]`;
  if (!isRecord(value)) return JSON.stringify(value ?? null);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${valueText(field)}`);
  return `{${fields.join(", ")}}`;
}

/** The format of recorded operations in labels. */
export const asLabel: Format<Json> = { key: valueText, value: valueText, isCompact: true };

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

/** The lines of a "log". */
export const linesOf = (event: RecordedEvent): string[] =>
  (fieldOf(event, "text") ?? "").split("\n").filter((line) => line.trim() !== "");

const lettersMax = 160;

export const cut = (phrase: string): string => truncated(phrase, lettersMax);

export function reasonOf(event: RecordedEvent): string {
  const { reason } = detailOf(event, "lost");
  if (reason === "blocked") return "the link was blocked";
  if (reason === "loss") return "the link drops a share of its messages";
  if (reason === "rule") return "a message rule dropped it";
  if (reason === "hand") return "it was dropped by hand";
  if (reason === "unreachable") return "the receiver was unreachable";
  return reason ?? "no reason was recorded";
}
