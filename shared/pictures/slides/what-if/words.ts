/** The phrases that the topics of all kinds share. */
import { listed } from "../../../text/listed.ts";
import { capitalised, withCommas } from "../../../text/phrases.ts";

const inPlural = (predicate: string): string => predicate.replace(/s\b/, "");

/** "A holds", or "A and B hold". */
export const withVerb = (nodes: readonly string[], one: string, many = inPlural(one)): string =>
  `${listed(nodes)} ${nodes.length === 1 ? one : many}`;

/** "it holds", or "they hold". */
export const withPronoun = (nodes: readonly string[], predicate: string): string =>
  nodes.length === 1 ? `it ${predicate}` : `they ${inPlural(predicate)}`;

const wholes = ["both", "all three", "all four", "all five", "all six", "all seven"];

const areAll = (nodes: readonly string[], all: readonly string[]): boolean =>
  nodes.length > 1 && nodes.length === all.length && all.every((node) => nodes.includes(node));

/** "A and B abort", or "all three abort" when no node of the cluster is missing. */
export const clauseAbout = (nodes: readonly string[], all: readonly string[], predicate: string): string =>
  areAll(nodes, all)
    ? `${wholes[nodes.length - 2] ?? `all ${nodes.length} nodes`} ${inPlural(predicate)}`
    : withVerb(nodes, predicate);

/** The same at the start of a sentence. A node's name keeps its case. */
export const sentenceAbout = (nodes: readonly string[], all: readonly string[], predicate: string): string =>
  areAll(nodes, all) ? capitalised(clauseAbout(nodes, all, predicate)) : withVerb(nodes, predicate);

export const listedOr = (items: readonly string[], none = "nothing"): string =>
  items.length === 0 ? none : listed(items);

export const inTurn = (items: readonly string[], none = "nothing"): string => items.join(", then ") || none;

export const timesText = (count: number): string => ["never", "once", "twice"][count] ?? `${count} times`;

export const waitText = (waitedMs = 0): string => `after ${withCommas(Math.round(waitedMs))}\u00a0ms`;
