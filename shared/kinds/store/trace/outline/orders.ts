/** The rows of orders that get no answer: to start an election, to recover Raft's groups, and to compare two replicas. */
import { detailOf, isLab, isLocal } from "../../../../events/typed.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { comparisonTitle } from "../../../../trace/outline/acts.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { rowOf } from "../../../../trace/outline/rows.ts";

export const orderNames = ["ordered", "exchange"] as const;

export function orderWatcher({ journal, rows }: Parts): Watcher {
  /** The nodes whose next comparison has its row from the step of a scenario. */
  const announced = journal.table<string, true>();
  const add = (event: RecordedEvent, title: string, isStrong: boolean) =>
    rows.add({ ...rowOf("note", event, title, { isStrong }), chosenAt: event.at });
  return {
    take(event) {
      const { node } = event;
      const { reason, peer } = detailOf(event, "exchange");
      if (isLab(event, "compare")) announced.set(detailOf(event, "compare").node ?? "", true);
      else if (reason === "command" && !announced.delete(node))
        add(event, comparisonTitle(node, peer), false);
      else if (isLocal(event, "ordered")) {
        const { action, options: { group = 0 } = {} } = detailOf(event, "ordered");
        const order = action === "recover" ? "recover the Raft groups" : "start an election";
        add(event, `${order}${group === 0 ? "" : ` in group ${group}`}, at ${node}`, true);
      }
    },
  };
}
