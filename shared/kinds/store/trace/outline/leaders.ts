/**
 * The rows of Raft's new leaders and broken invariants. The first leader of a group is not a new one. The span of a new
 * leader begins at the fault that struck the last one, or else when that one stepped down or was first missed.
 */
import type { TimeMs } from "../../../../ids.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { rowOf } from "../../../../trace/outline/rows.ts";
import { isRestated } from "../../../../trace/state/present.ts";
import { detailOf } from "../../../../events/typed.ts";

interface Office {
  readonly node: string;
  readonly term: number;
  readonly from: TimeMs;
  /** Infinity while it lasts. */
  readonly to: TimeMs;
}

export function leaderWatcher({ journal, rows, faults }: Parts): Watcher {
  /** By group, the latest one. */
  const offices = journal.table<number, Office>();
  /** By node and group, since when a candidate has been without its leader. */
  const vacancies = journal.table<string, TimeMs>();
  const troubleOf = ({ node, from }: Office, now: TimeMs) => Math.max(from, faults.since(node) ?? now);
  const end = (group: number, office: Office, now: TimeMs) =>
    office.to === Infinity && offices.set(group, { ...office, to: troubleOf(office, now) });

  function takeRole(event: RecordedEvent): void {
    const [{ node, at }, { group = 0, role, term = 0, leader }] = [event, detailOf(event, "raft-role")];
    const [member, last] = [`${node} ${group}`, offices.get(group)];
    const missed = vacancies.delete(member);
    if (role !== "leader") {
      if (last?.node === node) end(group, last, at);
      const isMissing =
        role === "pre-candidate" || role === "candidate" || (missed !== undefined && leader == null);
      if (last !== undefined && isMissing) vacancies.set(member, missed ?? troubleOf(last, at));
      return;
    }
    if (last?.node === node && last.term === term) return;
    offices.set(group, { node, term, from: at, to: Infinity });
    if (last === undefined || rows.isEmpty || isRestated(event)) return;
    const how = last.node === node ? "re-elected as" : "the new";
    const title = `${node} is ${how} leader${offices.all.size > 1 ? ` of group ${group}` : ""}`;
    const span = { from: Math.max(last.from, Math.min(last.to, missed ?? at)), to: at };
    rows.add({ ...rowOf("leader", event, title, { isStrong: true, span }), outcome: `term ${term}` });
  }

  return {
    take(event) {
      const { name, node, at } = event;
      if (name === "raft-role") takeRole(event);
      else if (name === "raft-violation") {
        const title = `${node} found an invariant of Raft broken: ${detailOf(event, name).invariant ?? "?"}`;
        faults.add(event, { kind: "violation", title });
      } else if (node === labLane)
        for (const [group, office] of offices.all) if (faults.isDown(office.node)) end(group, office, at);
    },
  };
}
