/** The rows of Raft's new leaders and broken invariants. The first leader of a group is not a new one. */
import type { TimeMs } from "../../../../ids.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { rowOf } from "../../../../trace/outline/rows.ts";
import { isRestated } from "../../../../trace/present.ts";
import { detailOf } from "../../../../trace/typed.ts";

export function leaderWatcher({ journal, rows, faults }: Parts): Watcher {
  const leaders = journal.table<number, string>();
  /** By node and group, when its latest campaign began. */
  const campaigns = journal.table<string, TimeMs>();
  return {
    take(event) {
      const { name, node, at } = event;
      if (name === "raft-violation") {
        const title = `${node} found an invariant of Raft broken: ${detailOf(event, name).invariant ?? "?"}`;
        faults.add(event, { kind: "violation", title });
      }
      if (name !== "raft-role") return;
      const { group = 0, role, term = 0 } = detailOf(event, name);
      const [member, leader, before] = [`${node} ${group}`, `${node} ${term}`, leaders.get(group)];
      const from = campaigns.delete(member) ?? at;
      if (role === "pre-candidate" || role === "candidate")
        campaigns.set(member, role === "candidate" ? from : at);
      if (role !== "leader" || leader === before) return;
      leaders.set(group, leader);
      if (before === undefined || rows.isEmpty || isRestated(event)) return;
      const how = before.startsWith(`${node} `) ? "re-elected as" : "the new";
      const title = `${node} is ${how} leader${leaders.all.size > 1 ? ` of group ${group}` : ""}`;
      rows.add({
        ...rowOf("leader", event, title, { isStrong: true, span: { from, to: at } }),
        outcome: `term ${term}`,
      });
    },
  };
}
