/**
 * The judge of the clients' record: compares each read with the promises of docs/clusters.md. It shares no code with the
 * store, and looks at no context or dot.
 *
 * The requests of one key follow each other, and no value is written twice. A counter is judged as the list of the
 * amounts that make up its sum.
 */
export interface Write {
  readonly kind: "write";
  readonly key: string;
  /** Null for a delete. */
  readonly value: string | null;
  /** The values of the read whose context was sent. */
  readonly replaces: readonly string[];
  /** False when it may or may not have had an effect. A write that was definitely refused is not recorded. */
  readonly isAcknowledged: boolean;
}

interface Read {
  readonly kind: "read";
  readonly key: string;
  readonly values: readonly string[];
  readonly node: string;
}

/** A documented loss: the writes at these indexes of the record are undone. It includes `from` and excludes `to`. */
interface Loss {
  readonly kind: "loss";
  readonly from: number;
  readonly to: number;
}

export type Entry = Write | Read | Loss;

export interface Finding {
  readonly anomaly: "missing" | "deleted, but read" | "replaced, but read" | "not written" | "read twice";
  readonly value: string;
  readonly read: Read;
}

export function judge(record: readonly Entry[]): Finding[] {
  const writes = new Map<string, Set<Write>>();
  const findings: Finding[] = [];
  for (const entry of record) {
    if (entry.kind === "write") writes.set(entry.key, (writes.get(entry.key) ?? new Set<Write>()).add(entry));
    else if (entry.kind === "read") findings.push(...judgeRead(entry, [...(writes.get(entry.key) ?? [])]));
    else {
      for (const lost of record.slice(entry.from, entry.to))
        if (lost.kind === "write") writes.get(lost.key)?.delete(lost);
    }
  }
  return findings;
}

function* judgeRead(read: Read, writes: readonly Write[]): Generator<Finding> {
  /** The values that the read must not show, each with the write that has replaced it. */
  const replaced = new Map<string, Write>();
  /** The values that the read need not show. */
  const excused = new Set<string>();
  for (const write of writes.toReversed()) {
    const { value, isAcknowledged } = write;
    const isCertain =
      isAcknowledged || (value !== null && (read.values.includes(value) || replaced.has(value)));
    for (const earlier of write.replaces) {
      if (isCertain) replaced.set(earlier, write);
      if (isCertain || value === null || excused.has(value)) excused.add(earlier);
    }
    if (isAcknowledged && value !== null && !read.values.includes(value) && !excused.has(value))
      yield { anomaly: "missing", value, read };
  }
  for (const [index, value] of read.values.entries()) {
    const by = replaced.get(value);
    if (read.values.indexOf(value) < index) yield { anomaly: "read twice", value, read };
    else if (!writes.some((write) => write.value === value)) yield { anomaly: "not written", value, read };
    else if (by !== undefined)
      yield { anomaly: by.value === null ? "deleted, but read" : "replaced, but read", value, read };
  }
}

/** One line for each anomaly, with the number of its keys and the first wrong read. */
export function summarise(findings: readonly Finding[]): string[] {
  return [...Map.groupBy(findings, ({ anomaly }) => anomaly)].map(([anomaly, all]) => {
    const keys = new Set(all.map(({ read }) => read.key)).size;
    const { value, read } = all[0]!;
    return `${anomaly}: values of ${keys} keys, first ${value} of ${read.key}. ${read.node} answered [${read.values.join(", ")}].`;
  });
}
