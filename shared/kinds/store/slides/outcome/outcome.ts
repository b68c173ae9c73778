/** The store's part of a what-if. */
import type { TimeMs } from "../../../../ids.ts";
import { historyTopics } from "../../../../pictures/slides/what-if/properties.ts";
import { requestTopics } from "../../../../pictures/slides/what-if/requests.ts";
import type { KindOutcome } from "../../../../pictures/slides/what-if/topic.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { isLocal } from "../../../../events/typed.ts";
import { hasStoppedTimers } from "../../replication/strong-settings.ts";
import { reportOf } from "../../trace/replicas/reports.ts";
import { applicationTopics } from "./application.ts";
import { membershipTopics } from "./membership.ts";
import { storeProperties } from "./properties.ts";
import { appliedTopics, commitTopics, leaderTopics, raftSettledAt } from "./raft.ts";
import { isAskedFor, quorumName, replicaTopics } from "./replicas.ts";

/** A listing or a purge changes no value. */
function isNews(event: RecordedEvent): boolean {
  const reason = reportOf(event)?.reason;
  return reason === undefined
    ? isLocal(event, "delivered", "snapshot-cut")
    : reason !== "listing" && reason !== "purge";
}

function settledAt(events: readonly RecordedEvent[], from: TimeMs): TimeMs {
  const compared = events.findLast(
    (event) => isLocal(event, "exchange-ended") && event.at > from && isAskedFor(event),
  );
  return Math.max(raftSettledAt(events, from), events.findLast(isNews)?.at ?? from, compared?.at ?? from);
}

export const storeOutcome: KindOutcome = {
  // That is enough for several elections in a row.
  settlesWithin: ({ cluster }) => (hasStoppedTimers(cluster.replication?.raft) ? 10_000 : 3_000),
  settledAt,
  topics: (runs) => [
    ...applicationTopics(runs),
    ...membershipTopics(runs),
    ...leaderTopics(runs),
    ...requestTopics(runs, quorumName),
    ...historyTopics(runs),
    ...storeProperties(runs),
    ...commitTopics(runs),
    ...replicaTopics(runs),
    ...appliedTopics(runs),
  ],
  brokenAssumption: (_, whatIf) =>
    "drop" in whatIf && whatIf.drop.message === "BROADCAST" ? "no message is lost" : null,
};
