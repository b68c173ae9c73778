/** The phrases that the topics of all kinds share. */
import { listed } from "../../../text/listed.ts";

/** "A holds", or "A and B hold". */
export const withVerb = (nodes: readonly string[], one: string, many = one.replace(/s\b/, "")): string =>
  `${listed(nodes)} ${nodes.length === 1 ? one : many}`;

export const listedOr = (items: readonly string[], none = "nothing"): string =>
  items.length === 0 ? none : listed(items);

export const inTurn = (items: readonly string[], none = "nothing"): string => items.join(", then ") || none;

export const timesText = (count: number): string => ["never", "once", "twice"][count] ?? `${count} times`;
