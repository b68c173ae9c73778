/** The store's part of a what-if. */
import type { TimeMs } from "../../../../ids.ts";
import { clientFacts } from "../../../../pictures/slides/what-if/client-facts.ts";
import type { KindOutcome } from "../../../../pictures/slides/what-if/facts.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { isLocal } from "../../../../trace/typed.ts";
import { hasStoppedTimers } from "../../replication/strong-settings.ts";
import { applicationFacts } from "./application.ts";
import { copingWith, remarkOnCrash } from "./coping.ts";
import { membershipFacts } from "./membership.ts";
import { raftFacts, raftSettledAt, remarkOnSnapshot } from "./raft.ts";
import { bystandersOf, remarkOnDiagram } from "./remarks.ts";
import { copyFacts, isAskedFor, quorumSize, repairFacts, withLostCopies } from "./replicas.ts";

const isNews = (event: RecordedEvent): boolean =>
  isLocal(event, "stored", "delivered", "handover", "hints-delivered", "snapshot-cut");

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
  facts: (run) => [
    ...applicationFacts(run),
    ...membershipFacts(run),
    ...clientFacts(run, quorumSize).map((fact) => withLostCopies(run, fact)),
    ...raftFacts(run),
    ...repairFacts(run),
    ...copyFacts(run),
  ],
  bystandersOf,
  copingWith,
  remarkOnCrash,
  remarkOnDiagram,
  remarkOnEnd: remarkOnSnapshot,
  brokenAssumption: (_, whatIf) =>
    "drop" in whatIf && whatIf.drop.message === "BROADCAST" ? "no message is lost" : null,
};
