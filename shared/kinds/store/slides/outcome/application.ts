/** The topics of the store's small application: its messages, broadcasts, timestamps, ids and snapshots. */
import type { NodeId } from "../../../../ids.ts";
import { judgedIn } from "../../../../pictures/slides/what-if/properties.ts";
import {
  byNode,
  inEither,
  localsOf,
  nodeWords,
  type Result,
  type Runs,
  type SettledRun,
  topic,
  type Topic,
} from "../../../../pictures/slides/what-if/topic.ts";
import { inTurn, listedOr, withVerb } from "../../../../pictures/slides/what-if/words.ts";
import { withOtherEnds } from "../../../../pictures/story/chosen.ts";
import { labelled } from "../../../../scenario/match.ts";
import { listed } from "../../../../text/listed.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { fieldOf, isLocal } from "../../../../events/typed.ts";

const textOf = (event: RecordedEvent): string => String(fieldOf(event, "text"));
const textsIn = (events: readonly RecordedEvent[]): Result<string[]> => ({
  value: events.map(textOf),
  events,
});

/** As the lesson's diagram has it. */
function worded({ left: { scenario }, quoted }: Runs, text: string): string {
  const words = scenario.picture?.diagram?.words ?? {};
  return quoted((Object.hasOwn(words, text) && !words[text]!.includes("{") && words[text]) || text);
}

const isTell = ({ type, name }: RecordedEvent): boolean => type === "receive" && name === "TELL";

/** "B's send of m2" */
function eventName(
  node: string | undefined,
  { type, text }: { readonly type?: string | undefined; readonly text?: string | undefined },
): string {
  const owner = node === undefined ? "the" : `${node}'s`;
  return `${owner} ${type === "send" || type === "receive" ? `${type} of` : "event"} ${text}`;
}

/** `entries`: null when the event does not happen. */
const clockCell = (entries: readonly number[] | null): string =>
  entries === null ? "never happens" : `⟨${entries.join(",")}⟩`;
const clockPredicate = (entries: readonly number[] | null): string =>
  `${entries === null ? "" : "has the clock "}${clockCell(entries)}`;

/** For a lesson whose answer computes the vector clock of an event. */
function clockTopics({ left }: Runs): Topic[] {
  const { label, proof } = left.scenario;
  const table = proof?.picture?.diagram?.table;
  if (table === undefined || !("clock" in table)) return [];
  const eventIn = ({ eventLog }: SettledRun) => labelled(eventLog.all, label, table.clock);
  const asked = eventIn(left);
  if (asked === undefined || fieldOf(asked, "vector") === undefined || fieldOf(asked, "text") === undefined)
    return [];
  const name = eventName(asked.node, { type: asked.type, text: textOf(asked) });
  return [
    topic({
      about: { kind: "clock", key: table.clock },
      name: `the clock of ${name}`,
      isMain: true,
      read(run) {
        const event = eventIn(run);
        const clock = event && fieldOf(event, "vector");
        return { value: clock ? run.record.nodes.map((node) => clock[node] ?? 0) : null, events: [event] };
      },
      cell: clockCell,
      sentence: (entries) => `${name} ${clockPredicate(entries)}`,
      instead: (entries) => `it ${clockPredicate(entries)}`,
    }),
  ];
}

/** For the application's events that the lesson expects to be concurrent. */
const concurrencyTopics = ({ left: { scenario, eventLog } }: Runs): Topic[] =>
  scenario.expect.flatMap((expectation) => {
    if (!("concurrent" in expectation)) return [];
    const names = expectation.concurrent.flatMap((label) => {
      const match = scenario.label[label]!;
      if ("action" in match || match.text === undefined) return [];
      return eventName(match.node ?? labelled(eventLog.all, scenario.label, label)?.node, match);
    });
    if (names.length < expectation.concurrent.length) return [];
    return topic({
      about: { kind: "order", key: expectation.concurrent.join() },
      name: listed(names),
      isMain: true,
      read(run) {
        const events = expectation.concurrent.map((label) =>
          labelled(run.eventLog.all, scenario.label, label),
        );
        const absent = [...events.keys()].filter((index) => events[index] === undefined);
        return { value: { absent, areConcurrent: judgedIn(run, expectation).value === true }, events };
      },
      cell: ({ absent, areConcurrent }) =>
        absent.length > 0 ? "do not both happen" : areConcurrent ? "concurrent" : "ordered",
      sentence: ({ absent, areConcurrent }) =>
        absent.length > 0
          ? withVerb(
              absent.map((index) => names[index]!),
              "never happens",
            )
          : `${listed(names)} are ${areConcurrent ? "" : "not "}concurrent`,
      instead: ({ absent, areConcurrent }) =>
        absent.length > 0
          ? withVerb(
              absent.map((index) => names[index]!),
              "never happens",
            )
          : `${listed(names)} are ${areConcurrent ? "concurrent" : "ordered"}`,
    });
  });

/** Only a lesson with a wrong clock has it. */
function timestampTopics(runs: Runs): Topic[] {
  if (
    localsOf(runs.left, "broadcast").length < 2 ||
    !runs.left.eventLog.lab.some(({ name }) => name === "clock")
  )
    return [];
  const cell = (texts: readonly string[]) => inTurn(texts.map((text) => worded(runs, text)));
  return [
    topic({
      about: { kind: "timestamps" },
      name: "the messages, sorted by timestamp",
      isMain: true,
      read: (run) =>
        textsIn(
          localsOf(run, "broadcast").sort((a, b) => Number(fieldOf(a, "wall")) - Number(fieldOf(b, "wall"))),
        ),
      cell,
      sentence: (texts) =>
        texts.length < 2
          ? `${texts.length === 0 ? "Nothing" : `Only ${cell(texts)}`} is sent`
          : `The timestamps give the order ${cell(texts)}`,
      instead: (texts) => `the timestamps give the order ${cell(texts)}`,
    }),
  ];
}

/** The texts of a node's events, in order. A node that has none in either run has no topic. */
function textTopics(
  runs: Runs,
  verb: "shows" | "holds back" | "receives",
  eventsOf: (lane: readonly RecordedEvent[]) => RecordedEvent[],
): Topic[] {
  const read = ({ eventLog }: SettledRun, node: NodeId) => textsIn(eventsOf(eventLog.lane(node)));
  const cell = (texts: readonly string[]) => inTurn(texts.map((text) => worded(runs, text)));
  const busy = inEither(runs, (run) => run.record.nodes.filter((node) => read(run, node).value.length > 0));
  return byNode(runs, busy, read, (nodes) => ({
    about: { kind: verb, nodes },
    name: withVerb(nodes, verb),
    cell,
    ...nodeWords(runs, nodes, (texts: string[]) => `${verb} ${cell(texts)}`),
  }));
}

/** A sender shows its own broadcast at once. In a total order, it waits for the delivery as all others do. */
const shownIn = (lane: readonly RecordedEvent[]): RecordedEvent[] =>
  lane.filter(
    (event) =>
      isLocal(event, "delivered") || (isLocal(event, "broadcast") && fieldOf(event, "order") !== "total"),
  );

/** Two broadcasts may have the same text. */
const broadcastOf = (event: RecordedEvent): string =>
  `${fieldOf(event, "origin")} ${fieldOf(event, "number")}`;

/** The broadcasts that have arrived, each once, and are not delivered. A restart loses them. */
function heldIn(lane: readonly RecordedEvent[]): RecordedEvent[] {
  const shown = new Set(shownIn(lane).map(broadcastOf));
  const arrivals = lane.filter(
    ({ type, name, life }) => type === "receive" && name === "BROADCAST" && life === lane.at(-1)!.life,
  );
  return [...Map.groupBy(arrivals, broadcastOf)].flatMap(([broadcast, [first]]) =>
    shown.has(broadcast) ? [] : first!,
  );
}

const idTopics = (runs: Runs): Topic[] =>
  inEither(runs, (run) => localsOf(run, "minted").map(({ node }) => node)).map((node) =>
    topic({
      about: { kind: "ids", nodes: [node] },
      name: `${node} gives out`,
      read(run) {
        const events = localsOf(run, "minted", node);
        return { value: events.map((event) => String(fieldOf(event, "id"))), events };
      },
      cell: (ids) => ids.join(", ") || "no id",
      sentence: (ids) => `${node} gives out ${ids.join(", ") || "no id"}`,
      instead: (ids) => `it gives out ${ids.join(", ") || "no id"}`,
    }),
  );

const crossingText = (ends: readonly boolean[]) =>
  ends.length === 0
    ? "never received"
    : ends
        .map((isAfter, end) => `${end === 0 ? "sent" : "received"} ${isAfter ? "after" : "before"} saving`)
        .join(" and ");

/** Who saves its state, and on which side of that each message is sent and received. */
function snapshotTopics(runs: Runs): Topic[] {
  if (inEither(runs, (run) => localsOf(run, "snapshot-cut")).length === 0) return [];
  const savers = topic({
    about: { kind: "snapshot" },
    name: "the snapshot has the state of",
    isMain: true,
    read(run) {
      const events = localsOf(run, "snapshot-cut");
      return { value: [...new Set(events.map(({ node }) => node))].sort(), events };
    },
    cell: (nodes) => listedOr(nodes, "no node"),
    sentence: (nodes) =>
      `The snapshot has the state of ${nodes.length > 0 && nodes.length < runs.left.record.nodes.length ? "only " : ""}${listedOr(nodes, "no node")}`,
    instead: (nodes) => `it has the state of ${listedOr(nodes, "no node")}`,
  });
  const crossings = inEither(runs, ({ eventLog }) => eventLog.all.filter(isTell).map(textOf)).map((text) =>
    topic({
      about: { kind: "crossing", key: text },
      name: `the message ${worded(runs, text)}`,
      isMain: true,
      read(run) {
        const ends = withOtherEnds(
          run.eventLog,
          run.eventLog.all.find((event) => isTell(event) && textOf(event) === text),
        ).slice(0, 2);
        const cuts = ends.map(({ node }) => localsOf(run, "snapshot-cut", node)[0]);
        return {
          value: ends.map(({ id }, end) => (cuts[end]?.id ?? Infinity) < id),
          events: [...ends, ...cuts],
        };
      },
      cell: crossingText,
      sentence: (ends) => `The message ${worded(runs, text)} is ${crossingText(ends)}`,
      instead: (ends) => `it is ${crossingText(ends)}`,
    }),
  );
  return [savers, ...crossings];
}

export const applicationTopics = (runs: Runs): Topic[] => [
  ...[clockTopics, concurrencyTopics, timestampTopics, snapshotTopics, idTopics].flatMap((topicsOf) =>
    topicsOf(runs),
  ),
  ...textTopics(runs, "shows", shownIn),
  ...textTopics(runs, "holds back", heldIn),
  ...textTopics(runs, "receives", (lane) => lane.filter(isTell)),
];
