/**
 * The topics of keys that are not strong: who repairs their copies, and what these are in the end.
 * What a replica holds, and what has changed it, comes only from the model in ../../trace/replicas.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import { oncePer } from "../../../../memoise.ts";
import { copyTopics, finalCopy } from "../../../../pictures/slides/what-if/copies.ts";
import type { QuorumName } from "../../../../pictures/slides/what-if/requests.ts";
import {
  inEither,
  localsOf,
  type Result,
  type Runs,
  type SettledRun,
  topic,
  type Topic,
} from "../../../../pictures/slides/what-if/topic.ts";
import { listedOr } from "../../../../pictures/slides/what-if/words.ts";
import { isSameJson } from "../../../../text/canonical.ts";
import { capitalised, plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { sides } from "../../../../trace/compare/comparison.ts";
import type { Carrier } from "../../../../trace/keys/versions.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { isStrong } from "../../scenario/strong.ts";
import { dottedVersionsAt } from "../../trace/replicas/key-history.ts";
import { type Change, ledgerOf } from "../../trace/replicas/ledger.ts";
import { hintTopics } from "./hints.ts";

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

/** "3 keys". Where the other run has as many, it names one that the other lacks. */
function keysText(
  { short }: Runs,
  keys: readonly string[],
  all: readonly (readonly string[])[],
  noun: string,
): string {
  if (keys.length === 0) return `no ${noun}`;
  const other = all.find((each) => each.length === keys.length && !isSameJson(each, keys));
  const own = other && keys.find((key) => !other.includes(key));
  return own === undefined ? plural(keys.length, noun) : `${plural(keys.length, noun)}, with ${short(own)}`;
}

function exchangeTopic(runs: Runs, exchange: string): Topic {
  const eventOf = (run: SettledRun, name: string) =>
    localsOf(run, name).find((event) => fieldOf(event, "exchange") === exchange);
  const read = (run: SettledRun): Result<string[] | null> => {
    const end = eventOf(run, "exchange-ended");
    const { outcome = "given up", keys = [] } = detailOf(end, "exchange-ended");
    return { value: outcome === "given up" ? null : keys.toSorted(), events: [end] };
  };
  const both = sides.map((side) => read(runs[side]).value ?? []);
  const cell = (keys: readonly string[] | null): string =>
    keys === null ? "does not finish" : `finds ${keysText(runs, keys, both, "differing key")}`;
  const end = (eventOf(runs.left, "exchange-ended") ?? eventOf(runs.right, "exchange-ended"))!;
  const name = `the comparison of ${end.node} and ${detailOf(end, "exchange-ended").peer}`;
  return topic({
    about: { kind: "exchange", key: exchange },
    name,
    read,
    cell,
    sentence: (keys) => `${capitalised(name)} ${cell(keys)}`,
    instead: (keys) => `it ${cell(keys)}`,
    label: (event) => (fieldOf(event, "outcome") === "given up" ? "gives up" : "done"),
  });
}

const exchangeTopics = (runs: Runs): Topic[] =>
  inEither(runs, (run) =>
    localsOf(run, "exchange-ended")
      .filter(isAskedFor)
      .map((event) => detailOf(event, "exchange-ended").exchange!),
  ).map((exchange) => exchangeTopic(runs, exchange));

const changesBy = ({ eventLog }: SettledRun, carrier: Carrier): Change[] =>
  ledgerOf(eventLog)
    .mendsBetween(-Infinity, Infinity)
    .filter(({ by }) => by === carrier);

const distinct = <Text extends string>(texts: readonly Text[]): Text[] => [...new Set(texts)].sort();

const readRepairTopics = (runs: Runs): Topic[] =>
  inEither(runs, (run) => changesBy(run, "read repair").map(({ key }) => key)).map((key) =>
    topic({
      about: { kind: "read repair", key },
      name: `read repair of ${runs.short(key)} updates`,
      read(run) {
        const events = changesBy(run, "read repair").flatMap((change) =>
          change.key === key ? change.event : [],
        );
        return { value: distinct(events.map(({ node }) => node)), events };
      },
      cell: (nodes) => listedOr(nodes, "no node"),
      sentence: (nodes) => `Read repair of ${runs.short(key)} updates ${listedOr(nodes, "no node")}`,
      instead: (nodes) => `it updates ${listedOr(nodes, "no node")}`,
    }),
  );

function handoverTopic(runs: Runs, node: NodeId): Topic {
  const read = (run: SettledRun): Result<Key[]> => {
    const changes = changesBy(run, "handover").filter(({ event }) => event.node === node);
    return {
      value: distinct(changes.map(({ key }) => key)),
      quorum: distinct(changes.flatMap(({ from }) => from ?? [])),
      events: [...new Set(changes.map(({ event }) => event))],
    };
  };
  const both = sides.map((side) => read(runs[side]).value);
  const cell = (keys: readonly Key[]): string => keysText(runs, keys, both, "key");
  return topic({
    about: { kind: "handover", nodes: [node] },
    name: `${node} takes over`,
    read,
    cell,
    sentence: (keys) => `${node} takes over ${cell(keys)}`,
    instead: (keys) => `it takes over ${cell(keys)}`,
    quorumWords: "from",
  });
}

const handoverTopics = (runs: Runs): Topic[] =>
  inEither(runs, (run) => changesBy(run, "handover").map(({ event }) => event.node)).map((node) =>
    handoverTopic(runs, node),
  );

/** None for a key that no running node has in the end. */
function finalCopies(runs: Runs, key: Key): Topic[] {
  const versionsIn = oncePer(({ eventLog }: SettledRun) => dottedVersionsAt(eventLog, key, null));
  const isHeld = (run: SettledRun): boolean =>
    run.up.some((node) => ledgerOf(run.eventLog).heldAt(key, node, Infinity) !== "");
  if (!isHeld(runs.left) && !isHeld(runs.right)) return [];
  return copyTopics(runs, key, (run, node) => finalCopy(run, versionsIn(run), node));
}

export function replicaTopics(runs: Runs): Topic[] {
  const keys = inEither(runs, ({ eventLog }) => [...ledgerOf(eventLog).keys]);
  return [
    ...[exchangeTopics, handoverTopics, readRepairTopics].flatMap((topicsOf) => topicsOf(runs)),
    ...keys.flatMap((key) => finalCopies(runs, key)),
    ...keys.flatMap((key) => hintTopics(runs, key)),
  ];
}
