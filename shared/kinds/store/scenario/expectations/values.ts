/**
 * Compares the answers that clients got with the data of the nodes, value by value.
 *
 * Other expectations use dots and contexts, like the store. If these are wrong, for example after a lost disk, the
 * store and the expectation would make the same mistake. This one uses neither. So it can decide less: a write that
 * overlaps another write of its key, or is followed by one, may rightly be gone.
 */
import { capitalised } from "../../../../text/phrases.ts";
import { processName } from "../../../../checks/describe.ts";
import type { Operation } from "../../../../checks/types.ts";
import type { KeyState } from "../../../../clock/dotted.ts";
import type { Key } from "../../../../ids.ts";
import { behaviourOf, Strategies } from "../../replication/strategies/behaviours.ts";
import { storeHistoryOf } from "../client.ts";
import type { CallRecord } from "../../../../scenario/run.types.ts";
import { isWrite } from "../../../../scenario/expectations/clients.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";

/** Whether another write of the key may have taken effect after this one began. */
const mayReplace = (other: Operation, write: Operation) =>
  other !== write && other.outcome !== "fail" && other.returned >= write.invoked;

export const judgeLatestValues: Judge<"latest-values"> = (_, subject) => {
  const text = "the last value written to a key is still there";
  if (subject.running.length === 0) return result(text, "unknown", "No node was running at the end.");
  const calls: CallRecord[] = subject.record.calls.filter(isWrite).sort((a, b) => a.invoked - b.invoked);
  const byKey = Map.groupBy(storeHistoryOf({ ...subject.record, calls }), ({ key }) => key);
  const strategies = new Strategies(subject.scenario.cluster.replication?.conflicts ?? {});
  let looked = 0;
  for (const [key, writes] of byKey) {
    const last = writes.find(
      (write) =>
        write.outcome === "ok" &&
        typeof write.input === "string" &&
        !writes.some((other) => mayReplace(other, write)),
    );
    if (last === undefined || key === null) continue;
    looked += 1;
    const states = subject.running.flatMap(({ keys }) => new Map<string, KeyState>(keys).get(key) ?? []);
    const isKept = states.some(({ versions }) => versions.some(({ value }) => value === last.input));
    // One replica's copy is not enough if the others have taken it for an overwritten one.
    const { merge, values } = behaviourOf(strategies.of(key as Key));
    const isHidden =
      isKept &&
      strategies.of(key as Key) === "siblings" &&
      !values(states.reduce(merge)).includes(last.input as string);
    if (isKept && !isHidden) continue;
    const found = `${capitalised(processName(last.process))} wrote ${JSON.stringify(last.input)} to ${key} and was acknowledged; nobody wrote the key after it, and ${isHidden ? "a read of all running nodes does not find" : "no running node has"} the value.`;
    return result(text, "violated", found);
  }
  if (looked === 0)
    return result(text, "unknown", "No key had an acknowledged write that was certainly its last.");
  return result(text, "holds", `${looked} keys were looked at.`);
};
