/** The table that compares versions of a key: their version vectors, their dots and contexts, or their timestamps. */
import { nodeOf } from "../../../../clock/dotted.ts";
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { capitalised } from "../../../../text/phrases.ts";
import type { Compared } from "../../../../trace/decisions/decision.ts";
import { contentText } from "../../../../trace/keys/versions.ts";
import { stampText } from "../../../../trace/keys/write-stamps.ts";
import { isMerged } from "../../replication/strategies/behaviours.ts";
import { noContext, partsOf } from "../replicas/contexts.ts";
import type { KeyWrites } from "../replicas/key-writes.ts";
import type { Merge } from "./merges.ts";
import { dotText, inWriterOrder, vectorOf, versionNumbers, type VersionNumbers } from "./version-numbers.ts";

/** A version is compared with those of the other sides. */
export interface Contender {
  readonly dot: string;
  readonly role: string;
  readonly side: string;
}

/** A table of more versions would not fit beside a step. */
export const rowsMax = 6;

/** The versions that the node had, above those that it got. Undefined unless the recording has the numbers of each. */
export function tableOf(writes: KeyWrites, { event: { at }, had, got, has }: Merge): Compared | undefined {
  if (got.length === 0 || had.length + got.length > rowsMax) return undefined;
  const all = Object.entries({ had, got }).flatMap(([role, dots]) =>
    dots.map((dot) => ({ dot, role, side: role })),
  );
  if (writes.strategy === "last-write-wins") return stampTable(writes, all, has, at);
  return all.every(({ dot }) => versionNumbers(writes, dot, at) !== null)
    ? vectorTable(writes, all, at)
    : undefined;
}

const headOf = (writes: KeyWrites, { role, dot }: Contender, at: TimeMs) => ({
  role,
  value: contentText(writes.contentOf(dot, at)),
  dot,
});

/** Undefined unless every timestamp is recorded. */
export function stampTable(
  writes: KeyWrites,
  all: readonly Contender[],
  winners: readonly string[],
  at: TimeMs,
): Compared | undefined {
  const stamps = all.map(({ dot }) => stampText(writes.stampOf(dot, at)));
  if (stamps.includes(null)) return undefined;
  const differ = new Set(stamps).size > 1;
  return {
    title: `Writes of ${writes.key}`,
    columns: [{ name: "timestamp" }],
    rows: all.map((each, index) => ({
      ...headOf(writes, each, at),
      cells: [{ text: stamps[index]!, isDecisive: differ && winners.includes(each.dot) }],
    })),
  };
}

/** Of a version whose write is not recorded, such as one of an earlier session, only the raw dot is known. */
export function numbersOrDot(writes: KeyWrites, dot: string, at: TimeMs): VersionNumbers | null {
  const isUnrecorded = writes.get(dot) === undefined && !writes.isCountedAt(at) && writes.needsDotsAt(at);
  if (!isUnrecorded || isMerged(writes.strategy)) return versionNumbers(writes, dot, at);
  const [writer, counter] = partsOf(dot);
  return { writer, counter, context: noContext };
}

/** A new actor name is not the id of a node. Views give it its label. */
export const columnOf = (writer: string): Compared["columns"][number] =>
  nodeOf(writer) === writer ? { node: writer as NodeId } : { name: writer };

/** `numbersOrDot` must know each version. A node has a column if some version has an entry for it. */
export function vectorTable(writes: KeyWrites, contenders: readonly Contender[], at: TimeMs): Compared {
  const hasDots = writes.needsDotsAt(at);
  const all = contenders.map((contender) => {
    const numbers = numbersOrDot(writes, contender.dot, at)!;
    const entries = hasDots ? numbers.context : vectorOf(numbers);
    return { ...contender, ...numbers, entry: (name: string): number => entries.get(name) ?? 0 };
  });
  const names = inWriterOrder(
    writes,
    all.flatMap((each) => [...vectorOf(each).keys()]),
  );
  const notation = hasDots ? "dots and contexts" : "version vectors";
  return {
    title: writes.isCountedAt(at)
      ? `${capitalised(notation)} of ${writes.key}`
      : `Raw counters of ${writes.key}`,
    columns: [...(hasDots ? [{ name: "dot" }] : []), ...names.map(columnOf)],
    rows: all.map((own) => {
      const others = all.filter(({ side }) => side !== own.side);
      const holdsForOthers = (test: (other: typeof own) => boolean) =>
        others.length > 0 && others.every(test);
      const isUnseen = holdsForOthers(
        (other) => other.dot !== own.dot && other.entry(own.writer) < own.counter,
      );
      const isDecisive = (name: string): boolean =>
        hasDots
          ? others.some(({ writer, counter }) => writer === name && counter <= own.entry(name))
          : holdsForOthers((other) => own.entry(name) > other.entry(name));
      const isRecorded = writes.get(own.dot) !== undefined;
      return {
        ...headOf(writes, own, at),
        cells: [
          ...(hasDots ? [{ text: dotText(own), isDecisive: isUnseen }] : []),
          ...names.map((name) => ({
            text: isRecorded ? String(own.entry(name)) : "?",
            isDecisive: isDecisive(name),
          })),
        ],
      };
    }),
  };
}
