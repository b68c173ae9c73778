/** Facts about the store's small application: its messages, broadcasts, timestamps, ids and snapshots. */
import { filledInWords } from "../../../../pictures/slides/diagram/fill-in.ts";
import { quoted } from "../../../../pictures/slides/what-if/client-facts.ts";
import { triggerOf } from "../../../../pictures/slides/what-if/coping.ts";
import {
  type Fact,
  localsOf,
  type SettledRun,
  stating,
  withVerb,
} from "../../../../pictures/slides/what-if/facts.ts";
import { labelled } from "../../../../scenario/match.ts";
import { listed } from "../../../../text/listed.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { detailOf, fieldOf, isLocal } from "../../../../trace/typed.ts";

/** An event's text, as the lesson's diagram has it. */
const textIn =
  ({ scenario, eventLog }: SettledRun) =>
  (event: RecordedEvent): string => {
    const text = String(fieldOf(event, "text"));
    const words = scenario.picture?.diagram?.words ?? {};
    return quoted((Object.hasOwn(words, text) && filledInWords(words[text]!, event, eventLog)) || text);
  };

const arrivalsOf = ({ eventLog }: SettledRun, name: string): RecordedEvent[] =>
  eventLog.all.filter((event) => event.type === "receive" && event.name === name);

/** For the pairs of the application's events that the lesson expects to be concurrent. */
const concurrencyFacts = ({ scenario, eventLog, verdict }: SettledRun): Fact[] =>
  scenario.expect.flatMap((expectation, index): Fact[] => {
    if (!("concurrent" in expectation)) return [];
    const labels = expectation.concurrent.map((name) => ({ name, match: scenario.label[name]! }));
    const named = labels.flatMap(({ name, match }) => {
      if ("action" in match || match.text === undefined) return [];
      const words = `${match.node}'s ${match.type === "send" || match.type === "receive" ? `${match.type} of` : "event"} ${match.text}`;
      return { words, event: labelled(eventLog.all, scenario.label, name) };
    });
    if (named.length < labels.length) return [];
    const absent = named.filter(({ event }) => event === undefined).map(({ words }) => words);
    const sentence =
      absent.length > 0
        ? `${withVerb(absent, "never happens")}, so there is nothing to order.`
        : `${listed(named.map(({ words }) => words))} are ${verdict.results[index]!.verdict === "holds" ? "" : "not "}concurrent.`;
    const events = named.flatMap(({ event }) => event ?? []);
    const isConcurrent = absent.length === 0 && verdict.results[index]!.verdict === "holds";
    const reasons = () => (isConcurrent ? stating("No chain of messages leads from one to the other.") : []);
    return [{ topic: `concurrent ${index}`, sentence, role: "answer", events, reasons }];
  });

/** Only a run with a wrong clock has it. */
function timestampFacts(run: SettledRun): Fact[] {
  const textOf = textIn(run);
  const sent = localsOf(run, "broadcast");
  if (sent.length < 2 || !run.eventLog.lab.some(({ name }) => name === "clock")) return [];
  const sorted = sent.toSorted((a, b) => Number(fieldOf(a, "wall")) - Number(fieldOf(b, "wall")));
  return [
    {
      topic: "timestamps",
      sentence: `By their timestamps, ${sorted.map(textOf).join(" comes before ")}.`,
      otherwise: "Fewer than two messages are sent, so there is nothing to sort.",
      events: sent,
      role: "answer",
    },
  ];
}

function deliveryFacts(run: SettledRun): Fact[] {
  const textOf = textIn(run);
  const sent = localsOf(run, "broadcast");
  if (sent.length === 0) return [];
  return run.record.nodes.flatMap((node): Fact[] => {
    const events = run.eventLog.lane(node).filter((event) => isLocal(event, "broadcast", "delivered"));
    const shown = events.map(textOf);
    const missing = sent.map(textOf).filter((text) => !shown.includes(text));
    const never = shown.length > 0 && missing.length > 0 ? `, and never ${missing.join(" or ")}` : "";
    const arrivals = arrivalsOf(run, "BROADCAST").filter((event) => event.node === node);
    // The order of one sender's messages may be guaranteed.
    const isInOrder =
      new Set(arrivals.map(({ peer }) => peer)).size > 1 && arrivals.map(textOf).join() === shown.join();
    const held = arrivals.map(textOf).filter((text) => missing.includes(text));
    const awaited = sent.find((event) => missing.includes(textOf(event)) && !held.includes(textOf(event)));
    const missed = run.eventLog.all
      .filter(({ type, name, peer }) => type === "send" && name === "BROADCAST" && peer === node)
      .filter((send) => missing.includes(textOf(send)))
      .filter(({ message }) => detailOf(run.eventLog.lost(message!), "lost").reason === "unreachable");
    const facts: Fact[] = [
      {
        topic: `shown at ${node}`,
        sentence: `${node} shows ${shown.join(", then ") || "nothing"}${never}.`,
        otherwise: `${node} shows nothing.`,
        reasons: () => [
          ...(isInOrder
            ? stating(
                `${node} shows the messages in the order of their arrival, and holds none back.`,
                ...arrivals,
              )
            : []),
          ...(missed.length > 1
            ? stating(
                `${listed(missed.map(textOf))} ${missed.length === 2 ? "both" : "all"} come too late for ${node}.`,
                ...missed,
                run.eventLog.lab.findLast(({ name }) => name === "kill"),
              )
            : []),
        ],
        events,
      },
    ];
    if (held.length > 0 && awaited !== undefined && run.up.includes(node))
      facts.push({
        topic: `held at ${node}`,
        sentence: `${node} holds back ${listed(held)}, and waits for ever for ${textOf(awaited)} from ${awaited.node}.`,
        events: arrivals,
        role: "wait",
      });
    return facts;
  });
}

const messageFacts = (run: SettledRun): Fact[] =>
  [
    ...localsOf(run, "broadcast").map((event) => ({ event, verb: "sends" })),
    ...arrivalsOf(run, "TELL").map((event) => ({ event, verb: "receives" })),
  ].map(({ event, verb }) => {
    const sentence = `${event.node} ${verb} ${textIn(run)(event)}.`;
    return { topic: sentence, sentence, otherwise: `${event.node} never ${verb} ${textIn(run)(event)}.` };
  });

const idFacts = (run: SettledRun): Fact[] =>
  [...Map.groupBy(localsOf(run, "minted"), ({ node }) => node)].map(([node, events]) => {
    const lives = [...Map.groupBy(events, ({ life }) => life).values()];
    const ids = lives.map((own) => own.map((event) => String(fieldOf(event, "id"))).join(", "));
    const end = lives.length === 1 ? ", and no number twice" : "";
    return {
      topic: `ids of ${node}`,
      sentence: `${node} gives out ${ids.join(", and after its restart ")}${end}.`,
      otherwise: `${node} gives out no number.`,
      events,
    };
  });

/** A node saves its state just before it handles the first message that tells of the snapshot. */
const messageBehind = ({ eventLog }: SettledRun, cut: RecordedEvent): RecordedEvent | undefined =>
  eventLog
    .lane(cut.node)
    .find(
      ({ type, seq, peer }) =>
        type === "receive" && seq === cut.seq + 1 && peer === detailOf(cut, "snapshot-cut").from,
    );

/** For a snapshot that is asked for, and whose entry no majority stores. */
function unbegunFacts(run: SettledRun): Fact[] {
  const appends = localsOf(run, "raft-append").filter((event) =>
    detailOf(event, "raft-append").entries?.some(({ text }) => text?.endsWith("cluster snapshot")),
  );
  const holders = [...new Set(appends.map(({ node }) => node))];
  if (holders.length === 0 || holders.length > run.record.nodes.length / 2) return [];
  const reasons = () => [
    ...stating(
      "Nodes save their state only when a majority has stored the request as an entry of Raft's log.",
    ),
    ...stating(`Only ${withVerb(holders, "stores")} that entry.`),
  ];
  return [{ topic: "snapshot", sentence: "No snapshot is taken.", role: "answer", reasons }];
}

/** On which side of the snapshot each message is sent and received. */
function snapshotFacts(run: SettledRun): Fact[] {
  const textOf = textIn(run);
  const cuts = localsOf(run, "snapshot-cut");
  if (cuts.length === 0) return unbegunFacts(run);
  const sideOf = ({ node, id }: RecordedEvent) =>
    cuts.some((cut) => cut.node === node && cut.id < id) ? "after" : "before";
  const crossings = arrivalsOf(run, "TELL").map((arrival) => {
    const send = run.eventLog.send(arrival.message!)!;
    if (cuts.some((cut) => messageBehind(run, cut) === arrival))
      return `${send.node} sends ${textOf(send)} after saving its state, so ${arrival.node} saves its own before it takes the message.`;
    return `${send.node} sends ${textOf(send)} ${sideOf(send)} saving its state, and ${arrival.node} receives it ${sideOf(arrival)} saving its own.`;
  });
  const missing = run.record.nodes.filter((node) => !cuts.some((cut) => cut.node === node));
  const isToldOtherwise = cuts.some((cut) => messageBehind(run, cut)?.op === "membership");
  const carrier = "Any message from a node that has saved makes its receiver save first.";
  const gap = `The snapshot is never complete: ${withVerb(missing, "never saves its", "never save their")} state.`;
  return [
    {
      topic: "snapshot",
      sentence:
        missing.length > 0
          ? gap
          : (crossings[0] ?? "All nodes save their state, and no message crosses the snapshot."),
      otherwise: "No snapshot is taken.",
      role: "answer",
      events: [
        ...cuts.flatMap((cut) => triggerOf(run, cut) ?? messageBehind(run, cut) ?? []),
        ...cuts,
        ...arrivalsOf(run, "TELL"),
      ],
      reasons: () =>
        missing.length === 0
          ? stating(
              "A node saves when it learns that the request is committed, or before it takes a message from a node that has saved.",
            )
          : missing.flatMap((node) =>
              stating(
                run.up.includes(node)
                  ? `No message that tells of the snapshot reaches ${node}.`
                  : `A snapshot needs the state of every node, and ${node} stays down.`,
              ),
            ),
    },
    ...(isToldOtherwise ? [{ topic: "carrier", sentence: carrier }] : []),
  ];
}

export const applicationFacts = (run: SettledRun): Fact[] =>
  [concurrencyFacts, timestampFacts, snapshotFacts, messageFacts, deliveryFacts, idFacts].flatMap((factsOf) =>
    factsOf(run),
  );
