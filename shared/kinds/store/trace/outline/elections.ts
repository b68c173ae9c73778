/**
 * Raft's elections, for the table of phases. Each term that a candidate begins counts as one, and a pre-vote does not.
 * An election begins a phase only if an operator has ordered it, and it has moved the leader.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { TimeMs } from "../../../../ids.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { isRestated } from "../../../../trace/state/present.ts";
import { decidedIn } from "../raft/decisions/decisions.ts";

export function electionWatcher({ journal, facts, changes, requests }: Parts): Watcher {
  /** By group. */
  const [terms, leaders] = [journal.table<number, number>(), journal.table<number, string>()];
  /** The requests for a transfer or for other voters. A leader also hands over by itself, to spread the groups. */
  const orders = journal.table<string, true>();
  /** By node and group: when its ordered election began. */
  const ordered = journal.table<string, TimeMs>();

  function takeRole(event: RecordedEvent): void {
    const [{ node, at, id }, { group = 0, role, term = 0 }] = [event, detailOf(event, "raft-role")];
    const [member, decided] = [`${node} ${group}`, decidedIn(event)];
    const cause = decided?.kind === "campaign" ? decided.cause : undefined;
    orders.deleteIf((_, request) => requests.withId(request)?.status !== "pending");
    if (cause === "ordered" || (cause === "handover" && orders.all.size > 0)) ordered.set(member, at);
    else if (role === "follower" || (cause ?? "pre-vote") !== "pre-vote") ordered.delete(member);
    if (term > (terms.get(group) ?? 0)) {
      terms.set(group, term);
      if ((role === "candidate" || role === "leader") && !isRestated(event))
        facts.put(`election-${id}`, { kind: "election", at });
    }
    if (role !== "leader") return;
    const since = ordered.delete(member);
    if (leaders.get(group) === node) return;
    leaders.set(group, node);
    if (since === undefined) changes.leaderElected();
    else changes.leaderMoved(event, since, `${node} leads${terms.all.size > 1 ? ` group ${group}` : ""}`);
  }

  return {
    take(event) {
      const { request, type } = detailOf(event, "raft-request");
      if (request !== undefined && (type === "transfer" || type === "voters")) orders.set(request, true);
      else if (event.name === "raft-role") takeRole(event);
    },
  };
}
