/** Histories as Jepsen's tools see them. The reader and the rules share no code with the lab's own. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { writers } from "../../../../shared/formats/export/writers.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import type { RunRecord } from "../../../../shared/scenario/run.types.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import type { RecordedEvent, TraceEvent } from "../../../../shared/events/event.ts";
import { recorded } from "../../trace/events.ts";

export interface Op {
  readonly index: number;
  readonly time: number;
  readonly process: number | "nemesis";
  readonly type: string;
  readonly f: string;
  readonly value: unknown;
  readonly [more: string]: unknown;
}

export const scenarioText = (path: string): string =>
  readFileSync(join(import.meta.dirname, "../../../..", path), "utf8");

export const runOf = (text: string, seed = 1): RunRecord =>
  simulate({
    scenario: parseScenario(text, "test.yaml"),
    seed,
    version: "test",
    buggify: false,
    hasher: null,
  }).record;

/** Faults of every sort, with repeated writes, compare-and-set and, if `more` asks for them, other workloads. */
export const stormText = (consistency: string, more = ""): string => `
name: storm
cluster: { nodes: 3, requestTimeout: 300ms, replication: { consistency: ${consistency} } }
network: { latency: { min: 1ms, max: 15ms } }
load: { clients: 4, rate: 30, for: 2s, keys: 2, retries: 0.3, mix: { put: 3, get: 4, delete: 1${more} } }
storm: { for: 2s, every: 200ms, longest: 600ms, faults: [kill, pause, partition, isolate, loss, delay] }
`;

export function exported(
  format: "edn" | "knossos",
  events: readonly TraceEvent[],
  isWanted: (event: RecordedEvent) => boolean = () => true,
): { text: string; warnings: string[] } {
  const warnings: string[] = [];
  const source = {
    name: "run",
    ...recorded(events),
    isWanted,
    warn: (sentence: string) => void warnings.push(sentence),
  };
  return { text: [...writers[format](source)].join(""), warnings };
}

/** Reads one map of EDN on each line. */
export function ednOps(text: string): Op[] {
  return text
    .trimEnd()
    .split("\n")
    .map((line) => {
      const tokens = line.match(/"(?:[^"\\]|\\.)*"|[[\]{}]|[^\s,[\]{}]+/g)!;
      const term = (): unknown => {
        const token = tokens.shift()!;
        if (token !== "[" && token !== "{")
          return token === "nil" ? null : token.startsWith(":") ? token.slice(1) : JSON.parse(token);
        const items: unknown[] = [];
        while (tokens[0] !== (token === "[" ? "]" : "}")) items.push(term());
        tokens.shift();
        return token === "["
          ? items
          : Object.fromEntries(items.flatMap((name, at) => (at % 2 === 0 ? [[name, items[at + 1]]] : [])));
      };
      return term() as Op;
    });
}

/** Asserts the conventions, and returns each invocation of a client with its completion. */
export function pairsOf(ops: readonly Op[]): (readonly [Op, Op])[] {
  const pairs: (readonly [Op, Op])[] = [];
  const open = new Map<Op["process"], Op>();
  const crashed = new Set<Op["process"]>();
  for (const [index, op] of ops.entries()) {
    const { process, type, f, value, time } = op;
    expect([op.index, Number.isSafeInteger(time), time >= (ops[index - 1]?.time ?? 0)]).toEqual([
      index,
      true,
      true,
    ]);
    const invocation = open.get(process);
    if (invocation === undefined) open.set(process, op);
    else open.delete(process);
    if (process === "nemesis") {
      expect([type, f]).toEqual(["info", invocation?.f ?? f]);
      continue;
    }
    expect([Number.isSafeInteger(process), crashed.has(process), type === "invoke"]).toEqual([
      true,
      false,
      invocation === undefined,
    ]);
    if (invocation === undefined) continue;
    expect(f).toBe(invocation.f);
    if (type !== "ok" || !["get", "read", "txn", "mint"].includes(f)) expect(value).toEqual(invocation.value);
    if (type === "info") crashed.add(process);
    pairs.push([invocation, op]);
  }
  expect([...open.values()]).toEqual([]);
  return pairs;
}

/**
 * The verdict that Knossos's rules give on a register: failed operations are dropped, a value is that of the
 * completion, an operation that ends with `info` may take effect at any later time, and a read of nil fits every state.
 */
export function isValidRegister(ops: readonly Op[]): boolean {
  const all = pairsOf(ops).map(([{ index }, { type, f, value, index: end }]) => {
    expect(["read", "write"]).toContain(f);
    return { type, f, value: JSON.stringify(value), start: index, end: type === "ok" ? end : Infinity };
  });
  const reads = all.filter(({ type, f, value }) => type === "ok" && f === "read" && value !== "null");
  const isSeen = (value: string) => reads.some((read) => read.value === value);
  const writes = all.filter(
    ({ type, f, value }) => f === "write" && (type === "ok" || (type === "info" && isSeen(value))),
  );
  const calls = [...reads, ...writes];
  const tried = new Set<string>();
  const explains = (state: string, left: readonly number[]): boolean => {
    const deadline = Math.min(...left.map((at) => calls[at]!.end));
    if (deadline === Infinity) return true;
    if (tried.size === tried.add(`${state} ${left.join()}`).size) return false;
    return left.some((at) => {
      const { f, value, start } = calls[at]!;
      return (
        start < deadline &&
        (f === "write" || value === state) &&
        explains(
          value,
          left.filter((other) => other !== at),
        )
      );
    });
  };
  return explains("null", [...calls.keys()]);
}
