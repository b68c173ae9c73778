/**
 * An operator's orders to the store, each of which begins a phase. Those that get no answer also get their rows here: to
 * start an election, to recover Raft's groups, and to compare two replicas.
 */
import { detailOf, isLab, isLocal } from "../../../../events/typed.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { comparisonTitle } from "../../../../trace/outline/acts.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { rowOf } from "../../../../trace/outline/rows.ts";

export const orderNames = ["ordered", "exchange"] as const;

/** By the type of their request. */
const phaseTitles: Readonly<Record<string, string>> = {
  voters: "change of voters",
  transfer: "leadership transfer",
  snapshot: "cluster snapshot",
};

export function orderWatcher({ journal, rows, changes }: Parts): Watcher {
  /** The nodes whose next comparison has its row from the step of a scenario. */
  const announced = journal.table<string, true>();
  const generation = journal.cell(0);
  const add = (event: RecordedEvent, title: string, isStrong: boolean) =>
    rows.add({ ...rowOf("note", event, title, { isStrong }), chosenAt: event.at });
  function takeRequest(event: RecordedEvent): void {
    const { type = "", restore: of } = detailOf(event, "raft-request");
    if (of === undefined) {
      if (Object.hasOwn(phaseTitles, type)) changes.operate(event, phaseTitles[type]!);
    } else if (type === "snapshot") changes.operate(event, `restore of snapshot ${of}`);
  }
  return {
    take(event) {
      const { node } = event;
      const { reason, peer } = detailOf(event, "exchange");
      if (isLab(event, "compare")) announced.set(detailOf(event, "compare").node ?? "", true);
      else if (reason === "command" && !announced.delete(node)) {
        add(event, comparisonTitle(node, peer), false);
        changes.operate(event, comparisonTitle(node, peer));
      } else if (isLocal(event, "raft-request")) takeRequest(event);
      else if ((detailOf(event, "raft-recovery").generation ?? 0) > generation.value) {
        generation.value = detailOf(event, "raft-recovery").generation!;
        changes.operate(event, "forced Raft recovery");
      } else if (isLocal(event, "ordered")) {
        const { action, options: { group = 0 } = {} } = detailOf(event, "ordered");
        const order = action === "recover" ? "recover the Raft groups" : "start an election";
        add(event, `${order}${group === 0 ? "" : ` in group ${group}`}, at ${node}`, true);
      }
    },
  };
}
