/** The topics of keys that are not strong: who repairs their copies, and what these are in the end. */
import type { NodeId } from "../../../../ids.ts";
import { copyTopics } from "../../../../pictures/slides/what-if/copies.ts";
import type { QuorumName } from "../../../../pictures/slides/what-if/requests.ts";
import {
  inEither,
  localsOf,
  type Runs,
  type SettledRun,
  topic,
  type Topic,
} from "../../../../pictures/slides/what-if/topic.ts";
import { listedOr } from "../../../../pictures/slides/what-if/words.ts";
import { listed } from "../../../../text/listed.ts";
import { capitalised, plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { eventsOfKey } from "../../../../trace/search/subjects.ts";
import { detailOf, fieldOf, isLocal } from "../../../../events/typed.ts";
import type { Replica } from "../../replica/replica.ts";
import { isStrong } from "../../scenario/strong.ts";

export const quorumName: QuorumName = ({ scenario, eventLog }, request) => {
  if (isStrong(request, scenario.cluster)) return null;
  const name = request.op === "get" ? "r" : "w";
  const size =
    request.quorum?.[name] ?? eventLog.lab.find((event) => event.name === "cluster")?.detail?.[name];
  return typeof size === "number" ? `${name.toUpperCase()} = ${size}` : null;
};

/** True for the end of a comparison that a step has asked for. The periodic ones never stop. */
export const isAskedFor = (event: RecordedEvent): boolean =>
  detailOf(event, "exchange-ended").exchange?.startsWith("compare-") === true;

const exchangeText = (keys: readonly string[] | null) =>
  keys === null ? "does not finish" : `finds ${plural(keys.length, "differing key")}`;

const exchangeTopics = (runs: Runs): Topic[] =>
  localsOf(runs.left, "exchange-ended")
    .filter(isAskedFor)
    .map((usual) => {
      const { exchange, peer } = detailOf(usual, "exchange-ended");
      const name = `the comparison of ${usual.node} and ${peer}`;
      return topic({
        about: { kind: "exchange" },
        name,
        read(run) {
          const end = localsOf(run, "exchange-ended").find(
            (event) => fieldOf(event, "exchange") === exchange,
          );
          const { outcome = "given up", keys = [] } = detailOf(end, "exchange-ended");
          return { value: outcome === "given up" ? null : keys.toSorted(), events: [end] };
        },
        cell: exchangeText,
        sentence: (keys) => `${capitalised(name)} ${exchangeText(keys)}`,
        label: (end) => (fieldOf(end, "outcome") === "given up" ? "gives up" : "done"),
      });
    });

const targetOf = (event: RecordedEvent) => detailOf(event, "hint-kept").target as NodeId;

const hintText = ({ keepers, arrives }: { keepers: NodeId[]; arrives: boolean }) =>
  keepers.length === 0 ? "not kept" : `kept by ${listed(keepers)}, ${arrives ? "and" : "but not"} handed off`;

function hintTopics(runs: Runs): Topic[] {
  return inEither(runs, (run) => localsOf(run, "hint-kept").map(targetOf)).map((target) =>
    topic({
      about: { kind: "hint", nodes: [target] },
      name: `a hint for ${target}`,
      read(run) {
        const kept = localsOf(run, "hint-kept").filter((event) => targetOf(event) === target);
        const arrival = run.eventLog
          .lane(target)
          .find(({ type, name }) => type === "receive" && name === "HINTS");
        const keepers = [...new Set(kept.map(({ node }) => node))].sort();
        return { value: { keepers, arrives: arrival !== undefined }, events: [...kept, arrival] };
      },
      cell: hintText,
      sentence: (value) => `A hint for ${target} is ${hintText(value)}`,
    }),
  );
}

const repairsIn = (run: SettledRun) =>
  localsOf(run, "stored").filter((event) => fieldOf(event, "reason") === "read repair");

function readRepairTopics(runs: Runs): Topic[] {
  if (inEither(runs, repairsIn).length === 0) return [];
  return [
    topic({
      about: { kind: "read repair" },
      name: "read repair updates",
      read: (run) => ({
        value: [...new Set(repairsIn(run).map(({ node }) => node))].sort(),
        events: repairsIn(run),
      }),
      cell: (nodes) => listedOr(nodes, "no node"),
      sentence: (nodes) => `Read repair updates ${listedOr(nodes, "no node")}`,
    }),
  ];
}

const handoverTopics = (runs: Runs): Topic[] =>
  inEither(runs, (run) => localsOf(run, "handover").map(({ node }) => node)).map((node) =>
    topic({
      about: { kind: "handover", nodes: [node] },
      name: `${node} takes over`,
      read(run) {
        const events = localsOf(run, "handover", node);
        const details = events.map((event) => detailOf(event, "handover"));
        const givers = [...new Set(details.map(({ from }) => from!))].sort();
        return { value: new Set(details.flatMap(({ keys = [] }) => keys)).size, quorum: givers, events };
      },
      cell: (count) => plural(count, "key"),
      sentence: (count) => `${node} takes over ${plural(count, "key")}`,
      quorumWords: "from",
    }),
  );

function keysAt(
  { record }: SettledRun,
  node: NodeId,
): NonNullable<Partial<ReturnType<Replica["view"]>>["keys"]> {
  const view = record.final.find((each) => each.node === node) as
    | Partial<ReturnType<Replica["view"]>>
    | undefined;
  return view?.keys ?? [];
}

const finalCopies = (runs: Runs): Topic[] =>
  inEither(runs, (run) => run.up.flatMap((node) => keysAt(run, node).map(([key]) => key))).flatMap((key) =>
    copyTopics(runs, key, (run, node) => {
      const versions = keysAt(run, node).find(([name]) => name === key)?.[1].versions ?? [];
      const last = eventsOfKey(run.eventLog, key).findLast(
        (event) => event.node === node && isLocal(event, "stored", "discarded"),
      );
      return { value: versions.flatMap(({ value }) => value ?? []).sort(), events: [last] };
    }),
  );

export const replicaTopics = (runs: Runs): Topic[] =>
  [exchangeTopics, handoverTopics, readRepairTopics, finalCopies, hintTopics].flatMap((topicsOf) =>
    topicsOf(runs),
  );
