/** Describes matches for events. */
import type { EventMatch } from "../schema.ts";

/** "C receives BROADCAST m2 from A": the fields of a match in a natural order. */
export function describeMatch(match: Omit<EventMatch, "nth">): string {
  const { node, type, op, name, peer, key, text, about, status, detail } = match;
  const label: string[] = [];
  if (node !== undefined) label.push(node);
  if (type === "send" || type === "receive") label.push(node === undefined ? type : `${type}s`);
  if (type === "lost") label.push("loses");
  label.push(name ?? (op === undefined ? "any event" : `any ${op} event`));
  if (text !== undefined) label.push(`"${text}"`);
  if (key !== undefined) label.push(`of key ${key}`);
  if (about !== undefined) label.push(`about ${about}`);
  if (status !== undefined) label.push(`as ${status}`);
  if (peer !== undefined) label.push(`${type === "receive" ? "from" : "to"} ${peer}`);
  for (const [field, value] of Object.entries(detail ?? {})) label.push(`with ${field} ${value}`);
  return label.join(" ");
}
