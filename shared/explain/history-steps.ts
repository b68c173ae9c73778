/** The steps of a history without a recording: the operations on the violated key, and the faults. Each process is a lane. */
import { placeInFile } from "../checks/place.ts";
import type { CounterExample, FaultInterval, History, Operation } from "../checks/types.ts";
import { type Focus, focusOn, describeFocus } from "./steps/focus.ts";
import { foldSteps } from "./steps/fold.ts";
import { describeOperationStep, describeReturn } from "./steps/operations.ts";
import type { Candidate } from "./steps/source.ts";
import type { Step, StepList } from "./steps/types.ts";

/** A fault with its positions among the operations, and its times. */
export interface TimedFault extends FaultInterval {
  readonly fromMs: number;
  readonly toMs: number;
}

/** In a longer list only the checker's operations and the faults are open, because no other row can show a cause. */
const shortRows = 20;

interface Row {
  readonly position: number;
  readonly ms: number;
  readonly operation?: Operation;
  readonly step: Omit<Candidate, "events" | "touches">;
}

/** Without times, the steps are numbered. */
export function listHistory(
  example: CounterExample,
  history: History,
  faults: readonly TimedFault[],
  isTimed: boolean,
): StepList {
  const focus = focusOn(example, history);
  const rows = rowsOf(focus, faults);
  const cited = new Set([...focus.cited, focus.lastRight, focus.priorWrite]);
  // While the list is folded, the number of a row stands for its event and its time.
  const rowsWhere = (test: (operation: Operation) => boolean) =>
    new Set(rows.flatMap(({ operation }, index) => (operation && test(operation) ? index : [])));
  const list = foldSteps(
    { first: 0, event: (id) => ({ id, at: id }) },
    `${describeFocus(focus)}.`,
    rows.map(({ step }, index) => ({ ...step, events: [index], touches: true })),
    { landmarks: rowsWhere((each) => cited.has(each)) },
  );
  const isLong = rows.length > shortRows;
  const steps = list.steps.map((step): Step => {
    const { ms, operation } = rows[step.at]!;
    const isSpare = isLong && operation !== undefined && !cited.has(operation);
    return { ...step, events: [], at: isTimed ? ms : step.at + 1, ...(isSpare && { fold: "stretch" }) };
  });
  return { ...list, unit: isTimed ? "ms" : "step", steps };
}

function rowsOf(focus: Focus, faults: readonly TimedFault[]): Row[] {
  const ends = focus.operations
    .flatMap(({ invoked, returned }) => [invoked, returned])
    .filter(Number.isFinite);
  const from = ends[0] ?? Infinity;
  const to = ends.reduce((latest, position) => Math.max(latest, position), -Infinity);
  const ofFaults = faults
    .filter((fault) => fault.to > from)
    .flatMap(faultRows)
    .filter(({ position }) => position < to);
  const positions = [...ends, ...ofFaults.map(({ position }) => position)].sort((a, b) => a - b);
  const next = new Map(positions.map((position, index) => [position, positions[index + 1]]));
  const ofOperations = focus.operations.flatMap((each) =>
    operationRows(each, focus, each.returned !== Infinity && next.get(each.invoked) !== each.returned),
  );
  const rows = [...ofOperations, ...ofFaults].sort((a, b) => a.position - b.position);
  // The time of a fault may be that of the last call before it, which is earlier than a return between them.
  let latest = -Infinity;
  return rows.map((row) => {
    latest = Math.max(latest, row.ms);
    return row.operation === undefined ? { ...row, ms: latest } : row;
  });
}

/** Jepsen's plain nemesis calls every fault "start", and its value says what it is. */
const withoutStart = (name: string): string => name.replace(/^start (?=\[)/, "");

const faultRows = ({ name, from, to, fromMs, toMs }: TimedFault): Row[] => [
  {
    position: from,
    ms: fromMs,
    step: { kind: "fault", lane: null, text: `A fault begins: ${withoutStart(name)}` },
  },
  {
    position: to,
    ms: toMs,
    step: { kind: "fault", lane: null, text: `A fault ends: ${withoutStart(name)}` },
  },
];

/** One row, or the call and the return if other rows lie between them. */
function operationRows(operation: Operation, focus: Focus, isSplit: boolean): Row[] {
  const { id, process, node, invoked, returned, invokedNs, returnedNs } = operation;
  const words = describeOperationStep(operation, focus);
  const lane = /^\d+$/.test(process) ? `process ${process}` : process;
  const common = { kind: "operation", lane, group: String(id) } as const;
  const fields = [placeInFile(operation), node && `at ${node}`].filter(Boolean).join(", ");
  const called = isSplit ? { text: `${words.text} is called` } : words;
  const call = {
    operation,
    position: invoked,
    ms: invokedNs / 1e6,
    step: { ...common, ...called, ...(fields && { fields }) },
  };
  if (!isSplit) return [call];
  const step = { ...common, ...words, text: describeReturn(operation) };
  return [call, { operation, position: returned, ms: (returnedNs ?? invokedNs) / 1e6, step }];
}
