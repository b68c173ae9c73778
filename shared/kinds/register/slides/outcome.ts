/** The register's part of a what-if: the answers of its clients, and the copies in the end. */
import { writtenBy } from "../../../pictures/slides/what-if/call-events.ts";
import { copyTopics } from "../../../pictures/slides/what-if/copies.ts";
import { historyTopics } from "../../../pictures/slides/what-if/properties.ts";
import { requestTopics } from "../../../pictures/slides/what-if/requests.ts";
import {
  inEither,
  type KindOutcome,
  localsOf,
  type Runs,
  type Topic,
} from "../../../pictures/slides/what-if/topic.ts";
import { fieldOf } from "../../../events/typed.ts";

const registerCopies = (runs: Runs): Topic[] =>
  inEither(runs, (run) => localsOf(run, "stored").map(({ key }) => key!)).flatMap((key) =>
    copyTopics(runs, key, (run, node) => {
      const last = localsOf(run, "stored", node).findLast((event) => event.key === key);
      // The version is first stored for the request that has written it.
      const first =
        last &&
        localsOf(run, "stored").find(
          (event) => event.key === key && fieldOf(event, "version") === fieldOf(last, "version"),
        );
      return { value: writtenBy(run, first?.request), events: [last] };
    }),
  );

export const registerOutcome: KindOutcome = {
  settlesWithin: () => 3_000,
  settledAt: (events, from) => Math.max(from, events.findLast(({ name }) => name === "stored")?.at ?? from),
  topics: (runs) => [
    ...requestTopics(runs, ({ record }) => `needs ${Math.floor(record.nodes.length / 2) + 1}`),
    ...historyTopics(runs),
    ...registerCopies(runs),
  ],
};
