/** Counts what the clients of a history did, and asks ./missing.ts what a pass would still need. */
import { countErrors } from "./error-counts.ts";
import { errorsAsReads } from "../answers/errors.ts";
import { isOfFinalClient } from "./final-reads.ts";
import type { Evidence, History, Operation, Tally } from "../types.ts";
import { testedFaults } from "./faults.ts";
import { missingIn, type Observed, openFinalReads } from "./missing.ts";
import type { Circumstances } from "./types.ts";

function tallies(history: History, nameOf: (operation: Operation) => string | undefined): Tally[] {
  const byName = new Map<string, { name: string; ok: number; failed: number; unknown: number }>();
  for (const operation of history) {
    const name = nameOf(operation);
    if (name === undefined) continue;
    if (!byName.has(name)) byName.set(name, { name, ok: 0, failed: 0, unknown: 0 });
    byName.get(name)![operation.outcome === "fail" ? "failed" : operation.outcome] += 1;
  }
  return [...byName.values()];
}

const byName = (a: Tally, b: Tally) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1);

function phasesOf({ history, faults }: Observed): Tally[] {
  if (faults.length === 0) return [];
  const from = faults.reduce((first, fault) => Math.min(first, fault.from), Infinity);
  const to = faults.reduce((last, fault) => Math.max(last, fault.to), -Infinity);
  const caught = new Set(faults.flatMap((fault) => fault.caught ?? []));
  const found = tallies(history, ({ invoked }) =>
    invoked < from && !caught.has(invoked) ? "before" : invoked < to ? "during" : "after",
  );
  return ["before", "during", "after"].map(
    (name) => found.find((tally) => tally.name === name) ?? { name, ok: 0, failed: 0, unknown: 0 },
  );
}

export function observe(model: string, history: History, circumstances: Circumstances): Observed {
  const { faults = [], others = [] } = circumstances;
  const answers = errorsAsReads(history, model);
  const tested = new Set([answers, ...others].flatMap((each) => testedFaults(each, faults, circumstances)));
  return { ...circumstances, model, history, answers, faults, tested };
}

export function evidenceOf(model: string, history: History, circumstances: Circumstances = {}): Evidence {
  const observed = observe(model, history, circumstances);
  const { answers, faults, tested, leftOut = [] } = observed;
  // A run reads each key at each node, which would hide a node that has answered little else.
  const load = history.filter((each) => !isOfFinalClient(each));
  const [finalReads] = tallies(history.filter(isOfFinalClient), () => "final reads");
  const errors = countErrors(history);
  return {
    operations: tallies(history, ({ f }) => f),
    nodes: tallies(load, ({ node }) => node).sort(byName),
    phases: phasesOf({ ...observed, history: load }),
    faults: [...Map.groupBy(faults, ({ name }) => name)].map(([name, same]) => ({
      name,
      times: same.length,
      tested: same.filter((fault) => tested.has(fault)).length,
      ...(same.some(({ isByHand }) => isByHand) && { isByHand: true }),
    })),
    readFinally: [...openFinalReads(answers)].flatMap(([reader, open]) => (open.length === 0 ? reader : [])),
    ...(finalReads && { finalReads }),
    ...(errors.length > 0 && { errors }),
    leftOut: [...Map.groupBy(leftOut, String)].map(([name, { length }]) => ({ name, count: length })),
    missing: missingIn(observed),
  };
}
