/** The outline of an algorithm. Its actions are its requests: they have no answer, and are done when they have run. */
import { downAct } from "../../../trace/outline/acts.ts";
import type { Outliner, Parts, Watcher } from "../../../trace/outline/kind.ts";
import { plainOutliner } from "../../../trace/outline/plain.ts";
import { fieldOf, isLocal } from "../../../events/typed.ts";
import { localText } from "./words.ts";

const stepWatcher = ({ rows, requests, faults }: Parts): Watcher => ({
  take(event) {
    const { node, at } = event;
    const words = localText(event);
    if (words === null) return;
    if (isLocal(event, "crash")) faults.add(event, downAct(node, words));
    else if (isLocal(event, "traitor")) faults.add(event, { kind: "fault", title: `${node} ${words}` });
    else if (isLocal(event, "error"))
      faults.add(event, { kind: "violation", title: fieldOf(event, "text") ?? words });
    else if (isLocal(event, "action")) {
      const id = faults.add(event, { kind: "request", title: `${words}, at ${node}` });
      rows.change(id, (row) => ({ ...row, status: "ok" }));
      requests.buckets.count("requests", at, 1);
    }
  },
});

export const algorithmOutliner: Outliner = {
  ...plainOutliner,
  names: new Set(["action", "crash", "traitor", "error"]),
  watchers: (parts) => [stepWatcher(parts)],
};
