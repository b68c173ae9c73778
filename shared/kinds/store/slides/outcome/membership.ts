/** Facts about who is in the cluster. Beliefs count only in lessons that expect something of them. */
import type { NodeId } from "../../../../ids.ts";
import { triggerOf } from "../../../../pictures/slides/what-if/coping.ts";
import {
  type Fact,
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  statingOfWhole,
  withoutRepeats,
  withVerb,
} from "../../../../pictures/slides/what-if/facts.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { detailOf, isLab } from "../../../../trace/typed.ts";
import { tellerOf } from "../../trace/beliefs.ts";
import { type Rumour, rumourOf } from "../spread/rounds.ts";

/** Without this, a fault would seem to speed up gossip. */
const chance = "Peers are picked at random, so the rounds vary by chance.";

const statusIn = (event: RecordedEvent) => detailOf(event, "member").status!;

const faultBefore = ({ eventLog }: SettledRun, { id }: RecordedEvent): RecordedEvent | undefined =>
  eventLog.lab.findLast((act) => act.id < id && isLab(act, "pause", "resume", "partition", "heal", "kill"));

function beliefFact(run: SettledRun, node: NodeId, about: NodeId): Fact {
  const own = localsOf(run, "member").filter((event) => event.node === node && event.id > run.start.id);
  const beliefs = own.filter((event) => detailOf(event, "member").about === about);
  const statuses = withoutRepeats(beliefs.map(statusIn));
  const deaths = statuses.filter((status) => status === "dead").length;
  const events = beliefs.filter((event) => statusIn(event) === "dead");
  // With a third node, a suspicion or a verdict may come by gossip.
  const cause = run.record.nodes.length === 2 ? ", as its pings get no answer in time" : "";
  const verdicts =
    deaths === 0
      ? `never declares ${about} dead`
      : `declares ${about} dead ${deaths === 1 ? "once" : deaths === 2 ? "twice" : `${deaths} times`}${cause}`;
  const last = statuses.at(-1) ?? "alive";
  const belief = last === "alive" ? "" : ` In the end, it sees ${about} as ${last}.`;
  const end = run.up.includes(node) ? belief : " After its own crash, it sees nothing.";
  const ping = run.eventLog
    .lane(node)
    .filter(({ type, name, id }) => type === "send" && name === "PING" && id > run.lastShared)
    .find(({ peer, id }) => peer === about && id < (events.at(-1)?.id ?? 0));
  return {
    topic: `${node} about ${about}`,
    sentence: `${node} ${verdicts}.${end}`,
    role: "answer",
    events,
    isOfEnd: true,
    reasons: () =>
      run.up.includes(node) && !run.up.includes(about)
        ? stating(`To ${node}, this crash looks like any other silence of ${about}.`, ping)
        : [],
  };
}

const rumourIn = ({ scenario, eventLog, start }: SettledRun, about: NodeId): Rumour =>
  rumourOf({ scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined }, about);

/** In a lesson about a rumour: the node that it is about. */
const newcomerIn = ({ scenario }: SettledRun): NodeId | undefined =>
  scenario.expect.flatMap((each) => ("spread" in each ? each.spread.about : []))[0];

/** Why the rounds differ from those of the lesson. With probes, more nodes hear the news than gossip alone can tell. */
function paceOf(run: SettledRun, about: NodeId, lesson: SettledRun): Statement[] {
  const { hearers, counts } = rumourIn(run, about);
  const { length } = hearers.filter(({ isByProbe }) => isByProbe);
  const uninformed = run.up.filter(
    (node) => node !== about && hearers.every(({ event }) => event.node !== node),
  );
  if (uninformed.length > 0) {
    const beliefs = run.record.events.filter((event) => detailOf(event, "member").about === about);
    const who = uninformed.length === 1 ? `${uninformed[0]} hears` : "The rest hear";
    return uninformed.every((node) => beliefs.some((event) => event.node === node))
      ? statingOfWhole(
          `${who} only that ${about} is suspected or dead: that newer rumour replaces the first.`,
        )
      : [];
  }
  const direct = hearers.some(({ from, round }) => from < 0 && round > 1)
    ? [
        {
          sentence: `${about} itself tells some nodes in later rounds too.`,
          isOfWhole: true,
          isOfFigure: true,
        },
      ]
    : [];
  const former = rumourIn(lesson, about);
  if (length === 0 && former.counts.join() === counts.join()) return direct;
  const isAsBefore = hearers.every(({ event, round }) =>
    former.hearers.some((each) => each.event.node === event.node && each.round === round),
  );
  if (length === 0 && isAsBefore)
    return statingOfWhole("The others hear it in the same rounds as in the lesson.");
  if (length === 0) return [...statingOfWhole(chance), ...direct];
  const sentence = `The failure detector's probes carry the news too, here to ${plural(length, "node")} (dashed).`;
  return [{ sentence, isOfWhole: true, isOfFigure: true }];
}

function spreadFacts(run: SettledRun, about: NodeId): Fact[] {
  const { hearers, listeners } = rumourIn(run, about);
  const hasHeard = (node: NodeId) => hearers.some(({ event }) => event.node === node);
  const down = run.scenario.cluster.nodes.filter((node) => node !== about && !run.up.includes(node));
  // The figure also counts a node that has heard the news before its crash.
  const gone = down.every(hasHeard) ? [] : down;
  const running = listeners - gone.length;
  const knowing = hearers.length - gone.filter(hasHeard).length;
  const who = `${knowing === running ? "All" : `${knowing} of`} ${running} ${gone.length > 0 ? "running " : ""}nodes`;
  const rounds = Math.max(...hearers.map(({ round }) => round));
  const sentence =
    hearers.length === 0
      ? `No node hears of “${about}”.`
      : `${who} have heard of “${about}” after ${plural(rounds, "round")}.`;
  return [
    {
      topic: `news of ${about}`,
      sentence,
      role: "answer",
      reasons: (lesson) => [
        ...down.flatMap((node) => gossipWithout(run, node, lesson)),
        ...paceOf(run, about, lesson),
      ],
    },
  ];
}

const hearingOf = (run: SettledRun, about: NodeId, node: NodeId): RecordedEvent | undefined =>
  rumourIn(run, about).hearers.find(({ event }) => event.node === node)?.event;

/** In a lesson about a rumour: whether a node has it when it crashes. */
export function gossipWithout(run: SettledRun, node: NodeId, lesson: SettledRun): Statement[] {
  const about = newcomerIn(run);
  if (about === undefined || rumourIn(run, about).hearers.length === 0) return [];
  if (about === node)
    return [
      ...statingOfWhole(`The news is out when ${node} crashes, and the others pass it on.`),
      ...paceOf(run, about, lesson),
    ];
  const heard = hearingOf(run, about, node);
  if (heard !== undefined && rumourIn(run, about).hearers.every(({ event }) => event.id <= run.lastShared))
    return statingOfWhole(`The news has spread already when ${node} crashes.`);
  return [
    ...statingOfWhole(
      `${node} crashes ${heard === undefined ? "before" : "after"} it has heard the news, and gossip goes on.`,
    ),
    ...paceOf(run, about, lesson),
  ];
}

/** How the receiver of a lost or late message gets the rumour. */
function rumourInstead(run: SettledRun, send: RecordedEvent, about: NodeId): Statement[] {
  if (send.peer === about)
    return stating(`This message goes to ${about} itself, so it spreads no news of it.`);
  const heard = hearingOf(run, about, send.peer!);
  if (heard === undefined) return [];
  if (heard.id < send.id)
    return stating(`${send.peer} has heard the news already, and does not need this message.`, heard);
  if (triggerOf(run, heard) === send)
    return stating(`The late message is still the first to tell ${send.peer}.`, heard);
  const teller = tellerOf(run.eventLog, heard);
  return teller ? stating(`${send.peer} hears the news in another message, from ${teller}.`, heard) : [];
}

const verdictIn = (each: SettledRun): RecordedEvent | undefined =>
  localsOf(each, "member").find(
    (event) => statusIn(event) === "dead" && faultBefore(each, event)?.name === "pause",
  );

/** Why the message does not matter, if both runs declare a paused node dead. */
function verdictInPause(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const verdict = verdictIn(run);
  if (verdict === undefined || verdictIn(lesson) === undefined) return [];
  const { about } = detailOf(verdict, "member");
  if (verdict.id < send.id)
    return stating(`${verdict.node} has declared the paused ${about} dead before this message is sent.`);
  const silence = send.peer === about ? "reads nothing and answers no ping" : "answers no ping";
  return stating(`With this message or without it, ${about} ${silence} while it is paused.`);
}

/** For a lost or late message about membership. */
export function gossipInstead(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const about = newcomerIn(run);
  const aside = send.name.startsWith("TOPOLOGY")
    ? stating("Messages about the topology settle who owns which keys. They are not gossip.")
    : [];
  if (about !== undefined) return [...rumourInstead(run, send, about), ...aside];
  if (run.scenario.picture?.diagram?.clocks !== undefined)
    return stating(
      "This message is the failure detector's. The lesson leaves it out of its order of events.",
    );
  if (!run.scenario.expect.some((each) => "same-view" in each))
    return stating("This message is only about which nodes are in the cluster and alive.");
  return [...verdictInPause(run, send, lesson), ...aside];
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

/** The bootstraps that have not ended: of a new node, or of one that has lost its data. */
const joinFacts = (run: SettledRun): Fact[] =>
  run.up.flatMap((node): Fact[] => {
    // Strong keys come back through Raft.
    if (run.eventLog.lane(node).some(({ op }) => op === "consensus")) return [];
    const move = run.record.events.findLast(
      (event) => event.node === node && detailOf(event, "move").about === node,
    );
    const { phase, waitingFor = [] } = detailOf(move, "move");
    const down = waitingFor.filter((other) => !run.up.includes(other as NodeId));
    if (phase === "done" || down.length === 0) return [];
    return [
      {
        topic: `join of ${node}`,
        sentence: run.scenario.cluster.nodes.includes(node)
          ? `${node} has lost its data, and passes reads on until all replicas confirm their handover. ${withVerb(down, "crashes", "crash")} before confirming.`
          : `Before it takes over any keys, ${node} waits for an answer from ${listed(down)}.`,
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
  return [...expected, ...exitFacts(run), ...(newcomerIn(run) === undefined ? joinFacts(run) : [])];
}
