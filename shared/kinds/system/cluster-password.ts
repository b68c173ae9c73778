/**
 * The password of one cluster of real servers: `{password}`. The lab chooses it, and keeps it out of all that it records.
 * All parts of a cluster share it.
 */
import type { System } from "../../node/system-file.ts";
import { hidden } from "./passwords.ts";

/** A shortened text may end inside the password, so this much of its beginning is enough to recognise it. */
const leadLength = 8;

/** The variables in which the clients of this system, and of the systems that it includes, look for the password. */
export function loginVariablesOf({ login, included = {} }: System, password: string): Record<string, string> {
  const inner = Object.values(included).flatMap(({ system }) =>
    Object.entries(loginVariablesOf(system, password)),
  );
  return { ...Object.fromEntries(inner), ...(login && { [login.variable]: password }) };
}

/** `password` is hexadecimal. It is hidden in all texts of a value, and a value without it is returned as it is. */
export function withoutPassword<Value>(value: Value, password: string): Value {
  const lead = password.slice(0, leadLength);
  if (!contains(value, lead)) return value;
  const pattern = new RegExp(`${lead}[\\da-f]{0,${password.length - leadLength}}`, "gu");
  const hide = (part: unknown): unknown => {
    if (!contains(part, lead)) return part;
    if (typeof part === "string") return part.replaceAll(pattern, hidden);
    if (Array.isArray(part)) return part.map(hide);
    return Object.fromEntries(Object.entries(part as object).map((entry) => entry.map(hide)));
  };
  return hide(value) as Value;
}

function contains(value: unknown, lead: string): boolean {
  if (typeof value === "string") return value.includes(lead);
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value)) return value.some((item) => contains(item, lead));
  return Object.entries(value).some(([name, field]) => name.includes(lead) || contains(field, lead));
}
