/** Facts about who is in the cluster. Beliefs count only in lessons that expect something of them. */
import type { NodeId } from "../../../../ids.ts";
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
import { rumourOf } from "../spread/rounds.ts";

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

function spreadFact({ scenario, eventLog, start }: SettledRun, about: NodeId): Fact {
  const shot = { scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined };
  const { hearers, listeners } = rumourOf(shot, about);
  const who = hearers.length === listeners ? `All ${listeners}` : `${hearers.length} of ${listeners}`;
  const rounds = Math.max(...hearers.map(({ round }) => round));
  const sentence =
    hearers.length === 0
      ? `No node hears of “${about}”.`
      : `${who} nodes know of “${about}” after ${plural(rounds, "round")}.`;
  const carrierOf = ({ node, id }: RecordedEvent) =>
    eventLog.lane(node).findLast((event) => event.id < id && event.type === "receive")?.name;
  const isProbed = hearers.some(({ event }) => carrierOf(event) === "PING_REQ");
  const reason = isProbed ? " The probes for the silent node carry the news too." : "";
  return { topic: `news of ${about}`, sentence: sentence + reason, role: "answer" };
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
          sentence: `To take its place in the ring, ${node} still waits for ${listed(down)}.`,
          role: "wait",
        },
      ];
    });

export function membershipFacts(run: SettledRun): Fact[] {
  const expected = run.scenario.expect.flatMap((expectation) => {
    if ("spread" in expectation) return spreadFact(run, expectation.spread.about);
    return "same-view" in expectation
      ? beliefFact(run, expectation["same-view"].node, expectation["same-view"].about)
      : [];
  });
  return [...expected, ...exitFacts(run), ...joinFacts(run)];
}
