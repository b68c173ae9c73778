/** The topics of who is in the cluster. Beliefs count only in lessons that expect something of them. */
import type { NodeId } from "../../../../ids.ts";
import {
  byNode,
  inEither,
  localsOf,
  type Runs,
  type SettledRun,
  type Topic,
  topic,
  upInBoth,
} from "../../../../pictures/slides/what-if/topic.ts";
import { timesText } from "../../../../pictures/slides/what-if/words.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { tellerOf } from "../../trace/beliefs.ts";
import { rumourOf } from "../spread/rounds.ts";

const statusIn = (event: RecordedEvent | undefined) => detailOf(event, "member").status ?? "alive";

function beliefTopics(runs: Runs, node: NodeId, about: NodeId): Topic[] {
  const turnsIn = (run: SettledRun) =>
    localsOf(run, "member", node)
      .filter((event) => detailOf(event, "member").about === about)
      .filter((event, index, all) => statusIn(event) !== statusIn(all[index - 1]));
  const label = (event: RecordedEvent) => `“${about} is ${statusIn(event)}”`;
  const verdicts = topic({
    about: { kind: "verdicts", nodes: [node, about] },
    name: `${node} declares ${about} dead`,
    isMain: true,
    read(run) {
      const events = turnsIn(run).filter((event) => event.id > run.start.id && statusIn(event) === "dead");
      return { value: events.length, events };
    },
    cell: timesText,
    caveat: "A node suspects another when its pings get no response in time. Most pings are not drawn.",
    sentence: (count) =>
      count === 0
        ? `${node} never declares ${about} dead`
        : `${node} declares ${about} dead ${timesText(count)}`,
    instead: (count) => (count === 0 ? "it never does" : `it does so ${timesText(count)}`),
    label,
  });
  const last = topic({
    about: { kind: "belief", nodes: [node, about] },
    name: `in the end, ${node} sees ${about} as`,
    read: (run) => ({ value: statusIn(turnsIn(run).at(-1)), events: turnsIn(run).slice(-1) }),
    cell: String,
    sentence: (status) => `In the end, ${node} sees ${about} as ${status}`,
    instead: (status) => `it sees ${about} as ${status}`,
    label,
  });
  return upInBoth(runs).includes(node) ? [verdicts, last] : [verdicts];
}

/** For all nodes together, and for each node that a what-if has hit. */
function spreadTopics({ hits }: Runs, about: NodeId): Topic[] {
  const rumourIn = ({ scenario, eventLog, start }: SettledRun) =>
    rumourOf({ scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined }, about);
  const all = topic({
    about: { kind: "spread", key: about },
    name: `nodes that hear of ${about}`,
    caveat: "Peers are picked at random, so the rounds also vary by chance.",
    isMain: true,
    read(run) {
      const { hearers, listeners, counts } = rumourIn(run);
      const events = hits.every(({ name }) => name === "kill") ? [hearers.at(-1)?.event] : [];
      return { value: { heard: hearers.length, listeners, rounds: counts.length }, events };
    },
    cell: ({ heard, listeners, rounds }) => `${heard} of ${listeners}, in ${plural(rounds, "round")}`,
    sentence: ({ heard, listeners, rounds }) =>
      heard === 0
        ? `No node hears of ${about}`
        : `${heard} of ${listeners} nodes hear of ${about}, in ${plural(rounds, "round")}`,
    instead: ({ heard, rounds }) =>
      heard === 0 ? "none does" : `${plural(heard, "node does", "nodes do")}, in ${plural(rounds, "round")}`,
  });
  const hit = new Set(hits.map((event) => (event.peer ?? fieldOf(event, "node")) as NodeId));
  const each = [...hit]
    .filter((node) => node !== about)
    .map((node) =>
      topic({
        about: { kind: "hearing", key: about, nodes: [node] },
        name: `${node} hears of ${about}`,
        isMain: true,
        read(run) {
          const heard = rumourIn(run).hearers.find(({ event }) => event.node === node);
          const teller = heard && tellerOf(run.eventLog, heard.event);
          return {
            value: heard?.round ?? null,
            quorum: teller ? [teller] : undefined,
            events: [heard?.event],
          };
        },
        cell: (round) => (round === null ? "never" : `in round ${round}`),
        sentence: (round) =>
          round === null ? `${node} never hears of ${about}` : `${node} hears of ${about} in round ${round}`,
        instead: (round) => (round === null ? "it never does" : `it does in round ${round}`),
        quorumWords: "from",
        label: () => `hears of ${about}`,
      }),
    );
  return [all, ...each];
}

const awaitedBy = ({ record, up }: SettledRun, node: NodeId) => {
  const move = record.events.findLast(
    (event) => event.node === node && detailOf(event, "move").about === node,
  );
  const { phase, waitingFor = [] } = detailOf(move, "move");
  return { value: phase === "done" ? [] : waitingFor.filter((other) => !up.includes(other as NodeId)) };
};

/** A bootstrap that waits for a node that stays down: of a new node, or of one that has lost its data. */
function bootstrapTopics(runs: Runs): Topic[] {
  // A bootstrap brings only eventual keys. Without any, it holds nothing up.
  if (localsOf(runs.left, "stored").length === 0) return [];
  const waiting = inEither(runs, (run) =>
    upInBoth(runs).filter((node) => awaitedBy(run, node).value.length > 0),
  );
  return byNode(runs, waiting, awaitedBy, (nodes) => ({
    about: { kind: "bootstrap", nodes },
    name: `the bootstrap of ${listed(nodes)}`,
    cell: (down) => (down.length === 0 ? "not blocked" : `waits for ${listed(down)}`),
    sentence: (down) =>
      `The bootstrap of ${listed(nodes)} ${down.length === 0 ? "is not blocked" : `waits for ${listed(down)}`}`,
    instead: (down) => (down.length === 0 ? "it is not blocked" : `it waits for ${listed(down)}`),
  }));
}

export const membershipTopics = (runs: Runs): Topic[] => [
  ...runs.left.scenario.expect.flatMap((expectation) => {
    if ("spread" in expectation) return spreadTopics(runs, expectation.spread.about);
    return "same-view" in expectation
      ? beliefTopics(runs, expectation["same-view"].node, expectation["same-view"].about)
      : [];
  }),
  ...bootstrapTopics(runs),
];
