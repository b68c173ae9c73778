/** The table of a merge: the numbers of the versions that the node had, above those that it got. */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import type { Compared } from "../../../../trace/decisions/decision.ts";
import { type EventLog, naturalOrder } from "../../../../trace/event-log.ts";
import { contentText } from "../../../../trace/keys/versions.ts";
import { stampText } from "../../../../trace/keys/write-stamps.ts";
import type { KeyWrites } from "../replicas/key-writes.ts";
import type { Merge } from "./merges.ts";
import { dotText, nodesAt, positionsMax, vectorOf, versionNumbers } from "./version-numbers.ts";

type Row = Omit<Compared["rows"][number], "cells"> & { readonly dot: string };

/** A table of more versions would not fit beside a step. */
const rowsMax = 6;

/** Undefined unless the recording has the numbers of every version. */
export function tableOf(eventLog: EventLog, writes: KeyWrites, merge: Merge): Compared | undefined {
  const { at } = merge.event;
  const rowsOf = (role: string, dots: readonly string[]): Row[] =>
    dots.map((dot) => ({ role, dot, value: contentText(writes.contentOf(dot, at)) }));
  const count = merge.had.length + merge.got.length;
  if (merge.got.length === 0 || count > rowsMax) return undefined;
  const rows = [...rowsOf("had", merge.had), ...rowsOf("got", merge.got)];
  return writes.strategy === "last-write-wins"
    ? stampTable(writes, rows, merge)
    : vectorTable(writes, rows, nodesAt(eventLog, at), at);
}

function stampTable(writes: KeyWrites, rows: readonly Row[], { has, event }: Merge): Compared | undefined {
  const stamps = rows.map(({ dot }) => stampText(writes.stampOf(dot, event.at)));
  if (stamps.includes(null)) return undefined;
  const differ = new Set(stamps).size > 1;
  return {
    title: `writes of ${writes.key}`,
    columns: [{ name: "stamp" }],
    rows: rows.map(({ dot, ...row }, index) => ({
      ...row,
      cells: [{ text: stamps[index]!, isDecisive: differ && has.includes(dot) }],
    })),
  };
}

/** If one version needs its dot and context, all rows show theirs. */
function vectorTable(
  writes: KeyWrites,
  rows: readonly Row[],
  nodes: readonly NodeId[],
  at: TimeMs,
): Compared | undefined {
  const all = rows.flatMap(({ dot }) => versionNumbers(writes, dot, at) ?? []);
  if (all.length < rows.length) return undefined;
  const isPlain = all.every((numbers) => numbers.isPlain);
  const vectors = all.map((numbers) => (isPlain ? vectorOf(numbers) : numbers.context));
  const writers = all.flatMap((numbers) => [...vectorOf(numbers).keys()]);
  const names = [...new Set([...(nodes.length <= positionsMax ? nodes : []), ...writers])].sort(naturalOrder);
  const entry = (index: number, name: string): number => vectors[index]!.get(name) ?? 0;
  const opposite = (index: number): number[] =>
    [...rows.keys()].filter((other) => rows[other]!.role !== rows[index]!.role);
  const isAhead = (index: number, name: string): boolean =>
    opposite(index).length > 0 && opposite(index).every((other) => entry(index, name) > entry(other, name));
  const coversDot = (index: number, name: string): boolean =>
    opposite(index).some((other) => all[other]!.writer === name && all[other]!.counter <= entry(index, name));
  const isUnseen = (index: number): boolean =>
    opposite(index).length > 0 &&
    opposite(index).every(
      (other) =>
        rows[other]!.dot !== rows[index]!.dot && entry(other, all[index]!.writer) < all[index]!.counter,
    );
  const title = isPlain ? `writes of ${writes.key}, by node` : `dot, and seen writes of ${writes.key}`;
  return {
    title: all[0]!.isCounted ? title : `${isPlain ? "vector" : "dot and context"}, in the nodes' counters`,
    columns: [
      ...(isPlain ? [] : [{ name: "dot" }]),
      ...names.map((name) => (nodes.includes(name as NodeId) ? { node: name as NodeId } : { name })),
    ],
    rows: rows.map(({ role, value }, index) => ({
      role,
      value: value!,
      cells: [
        ...(isPlain ? [] : [{ text: dotText(all[index]!), isDecisive: isUnseen(index) }]),
        ...names.map((name) => ({
          text: String(entry(index, name)),
          isDecisive: isPlain ? isAhead(index, name) : coversDot(index, name),
        })),
      ],
    })),
  };
}
