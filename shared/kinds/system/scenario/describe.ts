/** Describes the condition of real servers, for the player and for messages. */
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import type { RoleCondition } from "./format.ts";

export function describeRole({ role: { is, node, count } }: RoleCondition): string {
  const nodes = node === undefined ? null : listed([node].flat());
  if (count === undefined) return `${nodes ?? "a node"} to be ${is}`;
  if (nodes !== null) return `${count === 0 ? "none" : `exactly ${count}`} of ${nodes} to be ${is}`;
  return `${count === 0 ? "no node" : `exactly ${plural(count, "node")}`} to be ${is}`;
}
