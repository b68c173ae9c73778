/** The register's part of a what-if: the answers of its clients, and the copies in the end. */
import { oncePer } from "../../../memoise.ts";
import { copyTopics, finalCopy } from "../../../pictures/slides/what-if/copies.ts";
import { historyTopics } from "../../../pictures/slides/what-if/properties.ts";
import { requestTopics } from "../../../pictures/slides/what-if/requests.ts";
import {
  inEither,
  type KindOutcome,
  localsOf,
  type Runs,
  type SettledRun,
  type Topic,
} from "../../../pictures/slides/what-if/topic.ts";
import { orderedVersionsAt } from "../../../trace/keys/versions.ts";

const registerCopies = (runs: Runs): Topic[] =>
  inEither(runs, (run) => localsOf(run, "stored").map(({ key }) => key!)).flatMap((key) => {
    const versionsIn = oncePer(({ eventLog }: SettledRun) => orderedVersionsAt(eventLog, key, null));
    return copyTopics(runs, key, (run, node) => finalCopy(run, versionsIn(run), node));
  });

export const registerOutcome: KindOutcome = {
  settlesWithin: () => 3_000,
  settledAt: (events, from) => Math.max(from, events.findLast(({ name }) => name === "stored")?.at ?? from),
  topics: (runs) => [
    ...requestTopics(runs, ({ record }) => `needs ${Math.floor(record.nodes.length / 2) + 1}`),
    ...historyTopics(runs),
    ...registerCopies(runs),
  ],
};
