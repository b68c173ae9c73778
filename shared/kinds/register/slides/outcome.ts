/** The register's part of a what-if: the answers of its clients, and the copies in the end. */
import { clientFacts, valuesText } from "../../../pictures/slides/what-if/client-facts.ts";
import { quorumAround, type QuorumSize } from "../../../pictures/slides/what-if/quorums.ts";
import {
  byPredicate,
  type Fact,
  type KindOutcome,
  localsOf,
  type SettledRun,
} from "../../../pictures/slides/what-if/facts.ts";
import { fieldOf } from "../../../trace/typed.ts";

const majority: QuorumSize = ({ record }) => Math.floor(record.nodes.length / 2) + 1;

const copyFacts = (run: SettledRun): Fact[] =>
  [...Map.groupBy(localsOf(run, "stored"), ({ key }) => key)].map(([key, stored]) => {
    const copies = byPredicate(run.up, (node) => {
      const last = stored.findLast((event) => event.node === node);
      const value = last && fieldOf(last, "value");
      return `holds ${valuesText(typeof value === "string" ? [value] : [])}`;
    });
    return { topic: `copies of ${key}`, sentence: `In the end, ${copies}.`, isOfEnd: true };
  });

export const registerOutcome: KindOutcome = {
  settlesWithin: () => 3_000,
  settledAt: (events, from) => Math.max(from, events.findLast(({ name }) => name === "stored")?.at ?? from),
  copingWith: (run, send) => quorumAround(run, send, majority),
  facts: (run) => [...clientFacts(run, majority), ...copyFacts(run)],
};
