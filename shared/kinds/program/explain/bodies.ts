/**
 * Reads the bodies of programs, and finds a value together with its key. Values of keys are small numbers, which occur
 * everywhere, so only the usual forms count: `["w", key, value]`, `{"key": key, "value": value}` and `{key: value}`.
 */
import { canonical, isList, isMap, isShallow, parseJson, type Value } from "../../../checks/value.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { Entry } from "../../../explain/anomalies/anomalies.ts";
import { bodyTextOf, isCut } from "../trace/atoms.ts";
import type { Body } from "../types.ts";

/** The parsed body of an event. Null when it has none, or when that was cut. */
export function bodyOf(event: RecordedEvent | undefined): Body | null {
  if (event === undefined || isCut(event)) return null;
  try {
    const body = parseJson(bodyTextOf(event)!);
    return isMap(body) && isShallow(body) ? body : null;
  } catch {
    // A number that is out of any range explains nothing.
    return null;
  }
}

/** A body without the fields that differ between the copies of a message. */
export const contentOf = (send: RecordedEvent): string =>
  `${send.name} ${(bodyTextOf(send) ?? "").replaceAll(/"(?:msg_id|in_reply_to)"\s*:\s*[^,}]*/g, "")}`;

const keyField = /^(?:k|key)$/i;
const valueField = /^(?:v|val|value|to|msg|message|element)s?$/i;

/** Programs put words before a key: "log-3". */
const isKey = (name: Value | undefined, key: string): boolean =>
  (typeof name === "string" || typeof name === "number") &&
  String(name).endsWith(key) &&
  !/[\dn]$/.test(String(name).slice(0, -key.length));

/** The value itself, an item of a list, the last of a pair in a list, or a field that is named like a value. `wanted` is canonical. */
export function holds(held: Value, wanted: string): boolean {
  if (isList(held)) return held.some((item) => holds(isList(item) ? (item.at(-1) ?? null) : item, wanted));
  if (isMap(held))
    return Object.entries(held).some(([name, item]) => valueField.test(name) && holds(item, wanted));
  return canonical(held) === wanted;
}

function hasEntry(part: Value, key: string, wanted: string): boolean {
  if (isList(part)) {
    const [verb, name, value = null] = part;
    const isStep = typeof verb === "string" && verb !== "r" && isKey(name, key) && holds(value, wanted);
    return isStep || part.some((item) => hasEntry(item, key, wanted));
  }
  if (!isMap(part)) return false;
  return Object.entries(part).some(
    ([name, item]) =>
      (keyField.test(name) && isKey(item, key) && holds(part, wanted)) ||
      (isKey(name, key) && holds(item, wanted)) ||
      (name !== "from" && hasEntry(item, key, wanted)),
  );
}

export function mentions(send: RecordedEvent, { key, value }: Entry): boolean {
  const wanted = canonical(value);
  return bodyTextOf(send)?.includes(wanted) === true && hasEntry(bodyOf(send), key, wanted);
}
