/** Facts about who is in the cluster. Beliefs count only in lessons that expect something of them. */
import type { NodeId } from "../../../../ids.ts";
import { arrivalOf } from "../../../../pictures/slides/what-if/coping.ts";
import {
  type Fact,
  localsOf,
  type SettledRun,
  withoutRepeats,
} from "../../../../pictures/slides/what-if/facts.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { detailOf } from "../../../../trace/typed.ts";
import { tellerOf } from "../../trace/beliefs.ts";
import { type Rumour, rumourOf } from "../spread/rounds.ts";

function beliefFact(run: SettledRun, node: NodeId, about: NodeId): Fact {
  const own = localsOf(run, "member").filter((event) => event.node === node && event.id > run.start.id);
  const statuses = withoutRepeats(
    own
      .map((event) => detailOf(event, "member"))
      .filter((belief) => belief.about === about)
      .map(({ status }) => status!),
  );
  const deaths = statuses.filter((status) => status === "dead").length;
  const verdicts =
    deaths === 0
      ? `never declares ${about} dead`
      : `declares ${about} dead ${deaths === 1 ? "once" : `${deaths} times`}, from its silence alone`;
  const end = run.up.includes(node)
    ? `In the end, it sees ${about} as ${statuses.at(-1) ?? "alive"}.`
    : "After its own crash, it sees nothing.";
  return { topic: `${node} about ${about}`, sentence: `${node} ${verdicts}. ${end}`, role: "answer" };
}

const rumourIn = ({ scenario, eventLog, start }: SettledRun, about: NodeId): Rumour =>
  rumourOf({ scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined }, about);

const carrierOf = ({ eventLog }: SettledRun, { node, id }: RecordedEvent): string | undefined =>
  eventLog.lane(node).findLast((event) => event.id < id && event.type === "receive")?.name;

function spreadFacts(run: SettledRun, about: NodeId): Fact[] {
  const { hearers, listeners } = rumourIn(run, about);
  const hasHeard = (node: NodeId) => hearers.some(({ event }) => event.node === node);
  const down = run.scenario.cluster.nodes.filter((node) => node !== about && !run.up.includes(node));
  const running = listeners - down.length;
  const knowing = run.up.filter(hasHeard).length;
  const who = `${knowing === running ? "All" : `${knowing} of`} ${running} ${down.length > 0 ? "running " : ""}nodes`;
  const rounds = Math.max(...hearers.map(({ round }) => round));
  const sentence =
    hearers.length === 0
      ? `No node hears of “${about}”.`
      : `${who} know of “${about}” after ${plural(rounds, "round")}.`;
  // Without this, a crash would seem to speed up gossip for no reason.
  const probed = hearers.filter(({ event }) => carrierOf(run, event) === "PING_REQ").length;
  const probes = `The crash causes extra probes, which bring the news to ${plural(probed, "node")}.`;
  return [
    { topic: `news of ${about}`, sentence, role: "answer" },
    ...(probed > 0 && down.length > 0 ? [{ topic: "probes", sentence: probes, role: "aside" } as const] : []),
    ...down.map((node): Fact => ({
      topic: `news at ${node}`,
      sentence: `${node} crashes ${hasHeard(node) ? "after" : "before"} it has heard the news.`,
      role: "aside",
    })),
  ];
}

/** In a lesson about a rumour: how the receiver of a lost or late message gets the news. */
export function gossipInstead(run: SettledRun, send: RecordedEvent): string | null {
  const [about] = run.scenario.expect.flatMap((each) => ("spread" in each ? each.spread.about : []));
  if (about === undefined) return null;
  const heard = rumourIn(run, about).hearers.find(({ event }) => event.node === send.peer)?.event;
  if (heard === undefined || heard.id > arrivalOf(run, send)) return null;
  if (heard.id < send.id) return `${send.peer} has heard the news already.`;
  const teller = tellerOf(run.eventLog, heard);
  return teller ? `${send.peer} hears the news in another message, from ${teller}.` : null;
}

/** The nodes that have stopped by themselves. */
const exitFacts = ({ eventLog }: SettledRun): Fact[] =>
  eventLog.lab.flatMap((event): Fact[] => {
    const { node, expected } = detailOf(event, "exited");
    if (expected !== false) return [];
    return [
      {
        topic: `exit of ${node}`,
        sentence: `${node} stops when its disk fails.`,
        otherwise: `${node} never gets as far as the failure of its disk.`,
        events: [event],
      },
    ];
  });

/** The joins that have not ended. */
const joinFacts = (run: SettledRun): Fact[] =>
  run.up
    .filter((node) => !run.scenario.cluster.nodes.includes(node))
    .flatMap((node): Fact[] => {
      const move = run.record.events.findLast(
        (event) => event.node === node && detailOf(event, "move").about === node,
      );
      const { phase, waitingFor = [] } = detailOf(move, "move");
      const down = waitingFor.filter((other) => !run.up.includes(other as NodeId));
      if (phase === "done" || down.length === 0) return [];
      return [
        {
          topic: `join of ${node}`,
          sentence: `Before it takes over any keys, ${node} waits for an answer from ${listed(down)}.`,
          role: "wait",
        },
      ];
    });

export function membershipFacts(run: SettledRun): Fact[] {
  const expected = run.scenario.expect.flatMap((expectation) => {
    if ("spread" in expectation) return spreadFacts(run, expectation.spread.about);
    return "same-view" in expectation
      ? beliefFact(run, expectation["same-view"].node, expectation["same-view"].about)
      : [];
  });
  return [...expected, ...exitFacts(run), ...joinFacts(run)];
}
