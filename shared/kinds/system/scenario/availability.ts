/**
 * Availability of real servers: a pass needs nodes that take writes while no fault is in force, and after the last one.
 *
 * A refusal is an answer. A correct system refuses a seat that is sold, a transaction that conflicts, or a write at a
 * standby, and the lab cannot tell those from a refusal without cause. So only errors and time-outs count as failures.
 */
import { countErrors } from "../../../checks/evidence/error-counts.ts";
import { isRetry } from "../../../checks/evidence/final-reads.ts";
import { isWrite, kindOf } from "../../../checks/evidence/touches.ts";
import type { History, Operation } from "../../../checks/types.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import type { FaultCase } from "../../../trace/faults/cases.ts";

type Faults = readonly Pick<FaultCase, "kind" | "from" | "to">[];

/** Fewer failures may be bad luck: after a restart, each stale connection of a pool fails once. */
const failuresMin = 20;
const timeoutsMin = 10;
const nsPerMs = 1e6;

const isOk = ({ outcome }: Operation): boolean => outcome === "ok";
const nodesOf = (history: History) => new Set(history.map(({ node }) => node));

function commonestError(failed: History): string {
  const { error, text = error } = countErrors(failed)[0]!;
  return `The most common error was: ${text.replace(/\.?$/u, ".")}`;
}

/** The writes that met no fault. Recovery takes time, so after each fault a node counts from its first success. */
function undisturbedWrites(history: History, faults: Faults): History {
  /** For each node, the number of faults that had ended before its latest success. */
  const recoveredFrom = new Map<string | undefined, number>();
  return history.filter(isWrite).filter((write) => {
    const { node, invokedNs, returnedNs } = write;
    const begun = faults.filter(({ from }) => from * nsPerMs <= (returnedNs ?? Infinity));
    if (begun.some(({ to }) => to * nsPerMs >= invokedNs)) return false;
    if (isOk(write)) recoveredFrom.set(node, begun.length);
    return (recoveredFrom.get(node) ?? 0) === begun.length;
  });
}

/** All writes, those of each kind, and those at each node, so that a healthy part does not hide a broken one. */
function groupsOf(writes: History): [name: string, writes: History][] {
  return [
    ["writes", writes],
    ...Map.groupBy(writes, ({ f }) => `attempts at ${f}`),
    ...Map.groupBy(writes, ({ node }) => `writes at ${node}`),
  ];
}

function failuresIn(name: string, writes: History, when: string): string[] {
  // A kind or a node without any success has a sentence of its own.
  if (!writes.some(isOk)) return [];
  const failed = writes.filter(({ outcome }) => outcome === "unknown");
  const timeouts = failed.filter(({ error }) => error === "timeout").length;
  // One stall of the machine makes each client time out once.
  const clients = new Set(writes.map(({ process }) => process)).size;
  if (timeouts >= timeoutsMin && timeouts > clients && timeouts > writes.length / 4)
    return [
      `${timeouts} of ${writes.length} ${name} timed out ${when}: find out why they hang, or raise "timeout" in the system file.`,
    ];
  if (failed.length < failuresMin || failed.length <= writes.length / 2) return [];
  return [
    `${failed.length} of ${writes.length} ${name} failed ${when}: find out why, or throw lab.refused where a refusal is right. ${commonestError(failed)}`,
  ];
}

/** At most one sentence, about the largest group in which too many writes failed. */
export function failingWrites(history: History, faults: Faults): string[] {
  const writes = undisturbedWrites(history, faults);
  const healedNs = Math.max(...faults.map(({ to }) => to)) * nsPerMs;
  const last = writes.filter(({ invokedNs }) => invokedNs > healedNs);
  return [
    ...groupsOf(writes).flatMap(([name, some]) => failuresIn(name, some, "with no fault in force")),
    ...groupsOf(last).flatMap(([name, some]) => failuresIn(name, some, "after all faults had healed")),
  ].slice(0, 1);
}

/** A warning if most writes were refused, at nodes that take writes. */
export function refusedWrites(history: History, faults: Faults): string[] {
  const all = undisturbedWrites(history, faults);
  const writable = nodesOf(all.filter(isOk));
  const writes = all.filter(({ node }) => writable.has(node));
  const refused = writes.filter(({ error }) => error === "refused");
  if (refused.length < failuresMin || refused.length <= writes.length / 2) return [];
  return [
    `Warning: ${refused.length} of ${writes.length} writes were refused with no fault in force. If they should succeed, expect "workload: { availability: 0.9 }". ${commonestError(refused)}`,
  ];
}

/**
 * A sentence for each kind of write that some nodes took at the end, and others did not. A standby may refuse, and so
 * may a former leader. With `mustAccept`, as many nodes must take writes at the end as did before the faults.
 */
export function unrecoveredNodes(history: History, faults: Faults, mustAccept: boolean): string[] {
  // While a node stays down, the others may be unable to write.
  if (faults.some(({ kind, to }) => (kind === "kill" || kind === "down") && to === Infinity)) return [];
  const firstFaultNs = Math.min(...faults.map(({ from }) => from)) * nsPerMs;
  const when = faults.length === 0 ? "although there was no fault" : "after all faults had healed";
  return [...Map.groupBy(history.filter(isWrite), kindOf)].flatMap(([kind, all]) => {
    const retries = all.filter(isRetry);
    const before = nodesOf(all.filter((each) => isOk(each) && each.invokedNs < firstFaultNs));
    const after = nodesOf(retries.filter(isOk));
    const mayRefuse = ({ node }: Operation) => !mustAccept || !before.has(node) || after.size >= before.size;
    const refusing = nodesOf(retries.filter((each) => each.outcome === "fail" && mayRefuse(each)));
    const failed = retries.filter(({ node }) => !after.has(node) && !refusing.has(node));
    if (after.size === 0 || failed.length === 0) return [];
    const who = listed([...nodesOf(failed)].map(String));
    const isReadOnly = failed.every(({ node, error }) => !before.has(node) && error === "error");
    const advice = isReadOnly ? ", or throw lab.refused if it takes no writes by design" : "";
    return `No ${kind} succeeded at ${who} at the end, in ${plural(failed.length, "attempt")}, ${when}: find out why${advice}. ${commonestError(failed)}`;
  });
}
