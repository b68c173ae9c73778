/** Dots and contexts as events write them. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";

/** The writes that a reader or replica has seen, as a counter for each node. */
export type Context = ReadonlyMap<string, number>;

/** The versions that a node has, and the writes that it has seen. */
export interface Holding {
  readonly dots: readonly string[];
  readonly context: Context;
}

export const noContext: Context = new Map();

export function partsOf(dot: string): readonly [node: string, counter: number] {
  const colon = dot.lastIndexOf(":");
  return [dot.slice(0, colon), Number(dot.slice(colon + 1))];
}

export function isSeen(dot: string, context: Context): boolean {
  const [node, counter] = partsOf(dot);
  return counter <= (context.get(node) ?? 0);
}

export function merged(contexts: readonly Iterable<readonly [string, number]>[]): Context {
  const all = new Map<string, number>();
  for (const context of contexts)
    for (const [node, counter] of context) all.set(node, Math.max(counter, all.get(node) ?? 0));
  return all;
}

/** What the client said it had read; null when it left that to the coordinator. */
export function seenOf(request: RecordedEvent): Context | null {
  const { context } = detailOf(request, "request");
  return context === undefined ? null : new Map(context.map(partsOf));
}
