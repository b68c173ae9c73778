/**
 * Checks each reason of a shipped algorithm against the recorded states and messages. A sentence that no claim here
 * matches counts as false.
 */
import { labLane, type RecordedEvent } from "../../../../shared/events/event.ts";
import { detailOf, isLocal } from "../../../../shared/events/typed.ts";
import { inOrder } from "../../../../shared/kinds/algorithm/members.ts";
import { firstSnapshot } from "../../../../shared/kinds/algorithm/snapshot.ts";
import type { LoadedAlgorithm } from "../../../../shared/kinds/algorithm/types.ts";

type Values = Readonly<Record<string, unknown>>;

/** A step of a node, and what came before it. */
interface Facts {
  readonly id: string;
  readonly all: readonly string[];
  /** Such as "VOTE", "start", or the name of a timer or an action. */
  readonly cause: string;
  readonly from: string | undefined;
  readonly body: Values;
  readonly at: number;
  /** The fields of state and disk together. */
  readonly before: Values;
  readonly after: Values;
  readonly outputs: readonly unknown[];
  /** The node's events since its start, up to the cause of this step. */
  readonly life: readonly RecordedEvent[];
  /** The events of all nodes, up to the end of this step. */
  readonly past: readonly RecordedEvent[];
  /** True also where the node has crashed before the message left. */
  readonly sends: (type: string, fields?: Values) => boolean;
}

type Claim = readonly [RegExp, (facts: Facts, ...parts: string[]) => boolean];

const has = ({ detail }: RecordedEvent, fields: Values): boolean =>
  Object.entries(fields).every(([name, value]) => detail?.[name] === value);
const got = ({ life }: Facts, type: string, fields: Values = {}): RecordedEvent[] =>
  life.filter((event) => event.type === "receive" && event.name === type && has(event, fields));
const senders = (events: readonly RecordedEvent[]): Set<unknown> => new Set(events.map(({ peer }) => peer));
const hasMajority = (facts: Facts, type: string, ballot: unknown): boolean =>
  senders(got(facts, type, { ballot })).size > facts.all.length / 2;
const hasOutput = ({ past }: Facts, node: string, value: string): boolean =>
  past.some((event) => event.node === node && isLocal(event, "output") && has(event, { value }));
const rank = ({ all }: Facts, node: unknown): number => all.indexOf(node as string);
const isTraitor = ({ past, id }: Facts): boolean =>
  past.some((event) => event.node === id && isLocal(event, "traitor"));

/** What the node has got since it last sent a message of this type. */
const sinceSending = (facts: Facts, type: string): Facts => ({
  ...facts,
  life: facts.life.slice(facts.life.findLastIndex((event) => event.type === "send" && event.name === type)),
});

const aborts = (f: Facts): boolean => f.after["phase"] === "abort" && f.before["phase"] !== "abort";

const twoPhaseCommit: Claim[] = [
  [
    /^aborts: it has restarted without a decision$/,
    (f) => aborts(f) && f.cause === "start" && f.before["phase"] === "collecting",
  ],
  [/^aborts: it is not willing to commit$/, (f) => aborts(f) && f.before["willing"] === false],
  [
    /^votes no: it has already aborted$/,
    (f) => f.before["phase"] === "abort" && f.sends("VOTE", { yes: false }),
  ],
  [
    /^votes yes: it is willing to commit$/,
    (f) => f.before["willing"] === true && f.sends("VOTE", { yes: true }),
  ],
  [/^aborts: (\w+) has voted no$/, (f, who) => aborts(f) && senders(got(f, "VOTE", { yes: false })).has(who)],
  [
    /^commits: all have voted yes$/,
    (f) => f.outputs.includes("commit") && senders(got(f, "VOTE", { yes: true })).size === f.all.length - 1,
  ],
  [
    /^aborts: (\w+) asks about a transaction that it does not know$/,
    (f, who) => aborts(f) && f.cause === "ASK" && f.from === who && f.before["phase"] === "idle",
  ],
  [
    /^(\w+)s: (\w+) has decided to \1$/,
    (f, outcome, who) => f.outputs.includes(outcome) && hasOutput(f, who, outcome),
  ],
  [
    /^aborts: its time is up, and it has no vote from (.+)$/,
    (f, who) =>
      aborts(f) &&
      f.cause === "timeout" &&
      who ===
        f.all
          .slice(1)
          .filter((node) => !senders(got(sinceSending(f, "PREPARE"), "VOTE")).has(node))
          .join(" or "),
  ],
  [
    /^asks for the decision: it is prepared, and may not decide alone$/,
    (f) => f.after["phase"] === "prepared" && f.sends("ASK"),
  ],
];

const reportedVotes = (f: Facts): Values[] =>
  got(f, "PROMISE", { ballot: f.after["ballot"] }).flatMap<Values>(
    ({ detail }) => (detail!["accepted"] as Values | null) ?? [],
  );

const paxos: Claim[] = [
  [
    /^starts ballot (\d+): it wants to propose (\w+)$/,
    (f, ballot, value) =>
      f.sends("PREPARE", { ballot: +ballot }) &&
      f.life.some((event) => has(event, { action: "propose", value })),
  ],
  [
    /^starts ballot (\d+): its ballot (\d+) was rejected$/,
    (f, ballot, old) =>
      f.sends("PREPARE", { ballot: +ballot }) && got(f, "REJECT", { ballot: +old }).length > 0,
  ],
  [
    /^starts ballot (\d+): its time for ballot (\d+) is up$/,
    (f, ballot, old) =>
      f.sends("PREPARE", { ballot: +ballot }) && f.before["ballot"] === +old && f.cause === "prepare",
  ],
  [
    /^rejects ballot (\d+): it has promised ballot (\d+)$/,
    (f, ballot, promised) =>
      f.sends("REJECT", { ballot: +ballot }) && f.before["promised"] === +promised && +promised > +ballot,
  ],
  [
    /^promises ballot (\d+): it remembers no higher promise$/,
    (f, ballot) => f.sends("PROMISE", { ballot: +ballot }) && Number(f.before["promised"]) <= +ballot,
  ],
  [
    /^proposes (\w+): a majority has promised, and reports no accepted value$/,
    (f, value) =>
      f.sends("ACCEPT", { value }) &&
      hasMajority(f, "PROMISE", f.after["ballot"]) &&
      f.after["highest"] === 0,
  ],
  [
    /^proposes (\w+): a majority has promised, and reports \1 from ballot (\d+)$/,
    (f, value, ballot) =>
      f.sends("ACCEPT", { value }) &&
      hasMajority(f, "PROMISE", f.after["ballot"]) &&
      reportedVotes(f).some((vote) => vote["ballot"] === +ballot && vote["value"] === value),
  ],
  [
    /^accepts (\w+): it remembers no promise above ballot (\d+)$/,
    (f, value, ballot) =>
      f.body["value"] === value &&
      f.sends("ACCEPTED", { ballot: +ballot }) &&
      Number(f.before["promised"]) <= +ballot,
  ],
  [
    /^chooses (\w+): a majority has accepted ballot (\d+)$/,
    (f, value, ballot) => f.after["chosen"] === value && hasMajority(f, "ACCEPTED", +ballot),
  ],
  [
    /^learns (\w+): (\w+) has chosen it$/,
    (f, value, who) => f.outputs.includes(value) && hasOutput(f, who, value),
  ],
];

const saves = (f: Facts, amount: string): boolean =>
  f.before["saved"] === null && f.after["saved"] === +amount;
const addedInTransit = (f: Facts): number => Number(f.after["inTransit"]) - Number(f.before["inTransit"]);

const chandyLamport: Claim[] = [
  [/^saves \$(\d+): it is asked for a snapshot$/, (f, amount) => saves(f, amount) && f.cause === "snapshot"],
  [
    /^saves \$(\d+): a marker has come from (\w+)$/,
    (f, amount, who) => saves(f, amount) && f.cause === "MARKER" && f.from === who,
  ],
  [
    /^leaves \$(\d+) out of the snapshot: the marker from (\w+) came first$/,
    (f, amount, who) =>
      f.body["amount"] === +amount &&
      addedInTransit(f) === 0 &&
      f.from === who &&
      senders(got(f, "MARKER")).has(who),
  ],
  [
    /^counts \$(\d+) as in transit: it has saved, and has no marker from (\w+) yet$/,
    (f, amount, who) =>
      addedInTransit(f) === +amount &&
      f.before["saved"] !== null &&
      f.from === who &&
      !senders(got(f, "MARKER")).has(who),
  ],
];

const answers = (f: Facts, action: string): boolean =>
  action === `says OK to ${f.from}` ? f.sends("OK") : action === `makes ${f.from} wait` && !f.sends("OK");

const ricartAgrawala: Claim[] = [
  [/^(.+): it is (idle|inside)$/, (f, action, mode) => answers(f, action) && f.before["mode"] === mode],
  [
    /^(.+): its request \((\d+), (\w+)\) is (before|after) \((\d+), (\w+)\)$/,
    (f, action, own, id, order, other, from) =>
      answers(f, action) &&
      [f.before["asked"], f.id, f.body["at"], f.from].join() === [own, id, other, from].join() &&
      (+own - +other || id.localeCompare(from)) < 0 === (order === "before") &&
      f.sends("OK") === (order === "after"),
  ],
  [
    /^enters: its count of OKs has reached (\d+)$/,
    (f, count) => f.after["mode"] === "inside" && got(sinceSending(f, "ASK"), "OK").length >= +count,
  ],
];

const bullyElection: Claim[] = [
  [/^wins: no node is higher$/, (f) => f.after["leader"] === f.id && f.all.at(-1) === f.id],
  [
    /^wins: its time is up, and it has no answer from a higher node$/,
    (f) =>
      f.after["leader"] === f.id && f.cause === "win" && got(sinceSending(f, "ELECT"), "ALIVE").length === 0,
  ],
  [/^calls an election: it has just started$/, (f) => f.sends("ELECT") && f.cause === "start"],
  [/^calls an election: it suspects the leader$/, (f) => f.sends("ELECT") && f.cause === "suspect"],
  [
    /^calls an election: the lower node (\w+) has called one$/,
    (f, who) => f.sends("ELECT") && f.cause === "ELECT" && f.from === who && rank(f, who) < rank(f, f.id),
  ],
  [
    /^calls an election: (\w+) claims to lead, but (\w+) is higher$/,
    (f, who, higher) =>
      f.sends("ELECT") && f.cause === "LEADER" && f.from === who && rank(f, who) < rank(f, higher),
  ],
  [
    /^calls an election: it got an answer, but then heard of no higher leader in time$/,
    (f) =>
      f.sends("ELECT") &&
      got(sinceSending(f, "ELECT"), "ALIVE").length > 0 &&
      got(sinceSending(f, "ELECT"), "LEADER").every(({ peer }) => rank(f, peer) < rank(f, f.id)),
  ],
  [
    /^follows (\w+): it knows of no higher leader$/,
    (f, who) => f.after["leader"] === who && rank(f, f.before["leader"]) <= rank(f, who),
  ],
];

const listIn = (values: Values, name: string): readonly unknown[] => values[name] as unknown[];

const primaryBackup: Claim[] = [
  [
    /^ignores (\w+): it is not the primary$/,
    (f, value) => f.after["primary"] === false && f.body["value"] === value && !f.sends("COPY"),
  ],
  [
    /^acknowledges (\w+): it works alone, and waits for no copy$/,
    (f, value) => f.outputs.includes(value) && f.before["alone"] === true,
  ],
  [
    /^ignores the copy of (\w+): it is a primary itself$/,
    (f, value) => f.before["primary"] === true && f.body["value"] === value && !f.sends("ACK"),
  ],
  [
    /^acknowledges (\w+): the backup has confirmed a copy$/,
    (f, value) => f.outputs.includes(value) && f.cause === "ACK",
  ],
  [
    /^goes on alone: its time is up, and an ACK is missing$/,
    (f) => f.after["alone"] === true && f.cause === "silence" && listIn(f.before, "pending").length > 0,
  ],
  [
    /^takes over: it has had no heartbeat for (\d+) ms$/,
    (f, ms) =>
      f.before["primary"] === false &&
      f.after["primary"] === true &&
      got(f, "BEAT").every(({ at }) => f.at - at > +ms - 0.01),
  ],
];

const reliableBroadcast: Claim[] = [
  [
    /^ignores (\w+): it has delivered it already$/,
    (f, text) => f.outputs.length === 0 && hasOutput(f, f.id, text),
  ],
  [
    /^delivers (\w+): its first copy has come, from (\w+)$/,
    (f, text, who) => f.outputs.includes(text) && f.from === who && got(f, "NEWS", { text }).length === 1,
  ],
];

const messagesMeant = ({ past }: Facts): number => {
  const { settings } = detailOf(
    past.find(({ name }) => name === "cluster"),
    "cluster",
  );
  return Number((settings?.["options"] as Values | undefined)?.["messages"] ?? 3);
};

const twoGenerals: Claim[] = [
  [
    /^waits: it expects message (\d+)$/,
    (f, number) =>
      f.after["plan"] === "waits" &&
      f.sends("ATTACK", { number: +number - 1 }) &&
      +number <= messagesMeant(f),
  ],
  [/^attacks: it expects no answer$/, (f) => f.after["plan"] === "attacks" && messagesMeant(f) === 1],
  [
    /^attacks: message (\d+) is the last that it can expect$/,
    (f, number) =>
      f.after["plan"] === "attacks" && f.body["number"] === +number && +number + 2 > messagesMeant(f),
  ],
];

const heardFor = (f: Facts, order: string): number =>
  senders([...got(f, "ORDER", { order }), ...got(f, "HEARD", { order })]).size;

const byzantineGenerals: Claim[] = [
  [
    /^(\w+)s: it has heard (\d+) for attack and (\d+) for retreat$/,
    (f, plan, attack, retreat) =>
      f.after["plan"] === plan &&
      heardFor(f, "attack") === +attack &&
      heardFor(f, "retreat") === +retreat &&
      heardFor(f, plan) > (+attack + +retreat) / 2,
  ],
  [
    /^retreats: it has heard (\d+) for attack and \1 for retreat, and a tie means retreat$/,
    (f, count) =>
      f.after["plan"] === "retreat" && heardFor(f, "attack") === +count && heardFor(f, "retreat") === +count,
  ],
  [
    /^reverses every second order: it is a traitor$/,
    (f) => isTraitor(f) && f.sends("ORDER", { order: "attack" }) && f.sends("ORDER", { order: "retreat" }),
  ],
  [
    /^reports (\w+): it is a traitor, and has heard (\w+)$/,
    (f, order, heard) => isTraitor(f) && f.sends("HEARD", { order }) && f.body["order"] === heard,
  ],
];

const claims: Readonly<Record<string, readonly Claim[]>> = {
  "two-phase-commit": twoPhaseCommit,
  paxos,
  "chandy-lamport": chandyLamport,
  "ricart-agrawala": ricartAgrawala,
  "bully-election": bullyElection,
  "primary-backup": primaryBackup,
  "reliable-broadcast": reliableBroadcast,
  "two-generals": twoGenerals,
  "byzantine-generals": byzantineGenerals,
};

function textOf(decided: RecordedEvent): string {
  const { action, reason } = detailOf(decided, "decided");
  return `${action}: ${reason}`;
}

const isCause = (event: RecordedEvent): boolean =>
  event.type === "receive" || isLocal(event, "start", "action", "timer", "traitor");

function factsOf(
  { definition }: LoadedAlgorithm,
  events: readonly RecordedEvent[],
  decided: RecordedEvent,
): Facts {
  const id = decided.node;
  const lane = events.filter(({ node, type }) => node === id && type !== "lost");
  const begin = lane.findLastIndex((event) => event.id < decided.id && isCause(event));
  const end = lane.findIndex((event) => event.id > decided.id && isCause(event));
  const step = lane.slice(begin, end === -1 ? undefined : end);
  const cause = step[0]!;
  const valuesAfter = (earlier: readonly RecordedEvent[]): Values => {
    const last = earlier.findLast((event) => isLocal(event, "state"));
    const { state, disk } = last === undefined ? firstSnapshot(definition, id) : detailOf(last, "state");
    return { ...state, ...disk };
  };
  const started = events.filter((event) => event.node !== labLane && isLocal(event, "start"));
  return {
    id,
    all: inOrder(definition, [...new Set(started.map(({ node }) => node))]),
    cause: detailOf(cause, "timer").timer ?? detailOf(cause, "action").action ?? cause.name,
    from: cause.peer,
    body: cause.detail ?? {},
    at: cause.at,
    before: valuesAfter(lane.slice(0, begin)),
    after: valuesAfter(lane.slice(0, begin + step.length)),
    outputs: step.filter((event) => isLocal(event, "output")).map((event) => detailOf(event, "output").value),
    life: lane.slice(0, begin + 1).filter(({ life }) => life === cause.life),
    past: events.filter((event) => event.id <= step.at(-1)!.id),
    sends: (type, fields = {}) =>
      step.some(
        (event) =>
          isLocal(event, "crash") || (event.type === "send" && event.name === type && has(event, fields)),
      ),
  };
}

export function falseReasonsIn(algorithm: LoadedAlgorithm, events: readonly RecordedEvent[]): string[] {
  const isTrue = (decided: RecordedEvent) =>
    claims[algorithm.kind]!.some(([pattern, holds]) => {
      const parts = pattern.exec(textOf(decided))?.slice(1);
      return parts !== undefined && holds(factsOf(algorithm, events, decided), ...parts);
    });
  return events
    .filter((event) => isLocal(event, "decided") && !isTrue(event))
    .map((event) => `${event.node} ${textOf(event)} (event ${event.id})`);
}

/** The claims that no sentence of these events has put to the test. */
export function unusedClaims(kind: string, events: readonly RecordedEvent[]): string[] {
  const texts = events.filter((event) => isLocal(event, "decided")).map(textOf);
  return claims[kind]!.filter(([pattern]) => !texts.some((text) => pattern.test(text))).map(
    ([{ source }]) => source,
  );
}
