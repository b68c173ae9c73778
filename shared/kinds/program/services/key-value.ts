/** The requests read, write and cas on one key. The three key-value services differ only in which value they see. */
import { canonical, inShort, type Value } from "../../../checks/value.ts";
import { errorBody } from "../errors.ts";
import type { Body } from "../types.ts";

export const keyValueRequests = ["read", "write", "cas"] as const;

/** The value of a key. Undefined when the key does not exist; null is a value. */
export type Held = Value | undefined;

interface Effect {
  readonly reply: Body;
  /** The value to store. Absent for a read and for an error. */
  readonly written?: Value;
}

/** Keys are any JSON, and are compared by structure. A missing field counts as null, as in Maelstrom. */
export const keyOf = ({ key = null }: Body): string => canonical(key);

export const isSame = (held: Held, value: Value): boolean =>
  held === value || (held !== undefined && canonical(held) === canonical(value));

/** The effect of a request on a key that holds this value. */
export function effectOf(body: Body, held: Held): Effect {
  const { type, value = null, from = null, to = null } = body;
  if (type === "write") return { reply: { type: "write_ok" }, written: value };
  const creates = type === "cas" && body["create_if_not_exists"] === true;
  if (held === undefined && !creates) return { reply: errorBody("key-does-not-exist", "key does not exist") };
  if (type === "read") return { reply: { type: "read_ok", value: held! } };
  if (held === undefined || isSame(held, from)) return { reply: { type: "cas_ok" }, written: to };
  return {
    reply: errorBody("precondition-failed", `current value ${inShort(held)} is not ${inShort(from)}`),
  };
}
