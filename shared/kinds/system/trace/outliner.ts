/** The outline of real servers. The lab cannot see their copies, so a lost write shows only as a stale read. */
import type { Json, RecordedEvent } from "../../../events/event.ts";
import { EventLog } from "../../../trace/event-log.ts";
import type { Outliner, Parts, Watcher } from "../../../trace/outline/kind.ts";
import { RegisterReads, type RegisterValues } from "../../../trace/outline/register-reads.ts";
import type { Request } from "../../../trace/outline/requests.ts";
import { reaching, rowOf } from "../../../trace/outline/rows.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { valueText } from "../../../trace/words/words.ts";
import { writtenBy } from "./missed.ts";
import { isOfLoad, leadersIn, partNameIn } from "./session.ts";
import { outcomeText, requestText } from "./words.ts";

/** A recording has no larger set whole. */
const elementsMax = 5_000;
/** The span of a new leader begins at the fault of the last one, or else so long before it. */
const electionMs = 3_000;

const valueOf = (event: RecordedEvent, value: Json | undefined) =>
  fieldOf(event, "size") !== undefined ? undefined : value == null ? value : valueText(value);

const values: RegisterValues = {
  isFollowed: (asked) => fieldOf(asked, "f") !== "add",
  written: (asked) => valueOf(asked, writtenBy(asked)),
  read: (reply) => valueOf(reply, fieldOf(reply, "value") ?? null),
  hadNoEffect: (reply) => fieldOf(reply, "definite") === true || fieldOf(reply, "value") === false,
};

function setWatcher({ journal, requests, findings }: Parts): Watcher {
  const added = journal.table<number, Request>();
  return {
    take(event) {
      const request = event.name === "reply" ? requests.of(event) : undefined;
      if (request?.status !== "ok") return;
      const [f, { value, size }] = [fieldOf(request.asked, "f"), detailOf(event, "reply")];
      if (f === "add" && value !== false && added.all.size < elementsMax) added.set(event.id, request);
      if (f !== "read" || !Array.isArray(value) || size !== undefined) return;
      const seen = new Set(value.map(valueText));
      const missed = added.all
        .values()
        .find(
          ({ asked, to }) =>
            asked.key === event.key && to < request.at && !seen.has(valueText(writtenBy(asked))),
        );
      if (missed !== undefined) findings.staleRead(request, event, missed.asked);
    },
  };
}

function leaderWatcher({ journal, rows, faults, cluster }: Parts): Watcher {
  const system = EventLog.of([cluster!]);
  const roles = journal.table<string, string>();
  /** By part, its latest leader. */
  const leaders = journal.table<string, string>();
  return {
    take(event) {
      const [{ node, at }, { role }] = [event, detailOf(event, "role")];
      // A leader that did not answer for a while is not a new one.
      if (role == null || role === roles.get(node)) return;
      const isFirst = roles.get(node) === undefined;
      roles.set(node, role);
      if (!leadersIn(system, node).includes(role)) return;
      const part = partNameIn(system, node);
      const row = rowOf("leader", event, `${node} is the new ${role}`);
      const last = leaders.get(part);
      if (last !== undefined && !isFirst && !rows.isEmpty)
        rows.add(reaching(row, faults.since(last) ?? Math.max(cluster!.at, at - electionMs)));
      leaders.set(part, node);
    },
  };
}

export const systemOutliner: Outliner = {
  title: requestText,
  outcome: outcomeText,
  isOfLoad,
  names: new Set(["role", "limited"]),
  watchers: (parts) => [new RegisterReads(parts, values), setWatcher(parts), leaderWatcher(parts)],
};
