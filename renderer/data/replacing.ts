/** Says before a write which values it will replace. */
import type { DataAnswer } from "../../shared/contract/contract.ts";
import { ellipsise } from "../../shared/text/abbreviate.ts";
import { listed } from "../../shared/text/listed.ts";
import type { WriteMode } from "./answers.ts";
import { contextFor, type Memory, mergesValues } from "./memory.ts";

export interface PlannedWrite {
  readonly key: string;
  readonly strategy: string;
  readonly mode: WriteMode;
  /** Null while there is only one. */
  readonly client: string | null;
  readonly memory: Memory;
  readonly isCausal: boolean;
  /** The values of the node that will coordinate. Null when they do not decide alone, or are not known. */
  readonly held: { readonly node: string; readonly values: readonly string[] } | null;
}

const namedMax = 4;

function named(values: readonly string[]): string {
  const first = values.slice(0, namedMax).map((value) => `“${ellipsise(value, 24)}”`);
  return listed(values.length > namedMax ? [...first, `${values.length - namedMax} more`] : first);
}

const valuesOf = (answer: DataAnswer | undefined) => answer?.values.map(({ value }) => value) ?? [];

export function describeReplacing(write: PlannedWrite): string {
  const { key, strategy, mode, memory, isCausal } = write;
  if (strategy === "last-write-wins")
    return "The last write wins: only the value with the highest timestamp stays.";
  if (mergesValues(strategy) && contextFor(mode, memory, key, strategy).context === undefined)
    return `It reads the key first, and then replaces the value that it has read. The strategy “${strategy}” merges concurrent writes.`;
  if (strategy !== "siblings") return `The strategy “${strategy}” decides what becomes of the other values.`;
  const plain = withoutSession(write);
  if (!isCausal || memory.session === undefined) return plain;
  const known = memory.keys.get(key);
  const values = valuesOf(known?.causal);
  if (values.length === 0)
    return `${plain} If the causal session depends on a value, the write replaces that value ${mode === "coordinator" ? "instead" : "too"}.`;
  const source = mode === "answer" || mode === "read" ? known?.[mode] : undefined;
  if (source === known?.causal) return plain;
  const replacing = `replaces ${named(values)}, which the causal session has seen.`;
  return source === undefined ? `It ${replacing}` : `${plain} It also ${replacing}`;
}

function withoutSession({ key, mode, client, memory, held }: PlannedWrite): string {
  if (mode === "blind") return "Nothing is overwritten: any existing value becomes its sibling.";
  if (mode === "coordinator") {
    if (held === null) return "It replaces every value that its coordinator finds.";
    if (held.values.length === 0) return `Nothing is overwritten: ${held.node} has no value for this key.`;
    return `It replaces ${named(held.values)}, which ${held.node} holds now.`;
  }
  const seen = `${client === null ? "you have" : `${client} has`} ${mode === "read" ? "read" : "seen"}`;
  const values = valuesOf(memory.keys.get(key)?.[mode]);
  return values.length === 0
    ? `Nothing is overwritten: ${seen} no value.`
    : `It replaces ${named(values)}, which ${seen}.`;
}
