/**
 * The results of the shipped algorithms, in the terms of their papers. Outputs alone would mislead: in Paxos, for
 * example, a value can be chosen although no node ever learns it.
 */
import type { NodeId } from "../../../ids.ts";
import { triggerOf } from "../../../pictures/slides/what-if/coping.ts";
import {
  byPredicate,
  type Fact,
  firstOf,
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  withoutRepeats,
  withVerb,
} from "../../../pictures/slides/what-if/facts.ts";
import { broadcastOf } from "../../../pictures/slides/what-if/rounds.ts";
import { formatDuration } from "../../../scenario/phrases.ts";
import { listed } from "../../../text/listed.ts";
import { isRecord, texts } from "../../../trace/detail.ts";
import type { Detail, RecordedEvent } from "../../../trace/event.ts";
import { detailOf, fieldOf, isLocal } from "../../../trace/typed.ts";
import { answersBefore, ballotOf } from "./coping.ts";

const textOf = (event: RecordedEvent): string => String(fieldOf(event, "text"));

export const textsOf = (run: SettledRun, node: NodeId, name: "label" | "output"): string[] =>
  localsOf(run, name)
    .filter((event) => event.node === node)
    .map(textOf);

const labelOf = (run: SettledRun, node: NodeId) => textsOf(run, node, "label").at(-1);
const upWith = (run: SettledRun, label: string) => run.up.filter((node) => labelOf(run, node) === label);
const stateOf = (run: SettledRun, node: NodeId): Detail =>
  detailOf(
    localsOf(run, "state").findLast((event) => event.node === node),
    "state",
  ).state ?? {};

/** Each time that a node has taken this label since the lesson began. */
const turnsAs = (run: SettledRun, label: string): RecordedEvent[] =>
  localsOf(run, "label").filter((event) => event.id > run.start.id && textOf(event) === label);

/** The other nodes from which no such message has come. */
const silentTo = ({ record, eventLog }: SettledRun, node: NodeId, ...names: string[]): NodeId[] =>
  record.nodes.filter(
    (other) =>
      other !== node &&
      !eventLog
        .lane(node)
        .some(({ type, name, peer }) => type === "receive" && names.includes(name) && peer === other),
  );

const listedOr = (items: readonly string[], none: string): string =>
  items.length === 0 ? none : listed(items);

const answer = (sentence: string, topic = "result"): Fact => ({ topic, sentence, role: "answer" });

const waits = (nodes: readonly NodeId[], what: (node: NodeId) => string): Fact[] =>
  nodes.length === 0
    ? []
    : [
        {
          topic: "waits",
          sentence: `${byPredicate(nodes, (node) => `waits for ever for ${what(node)}`)}.`,
          role: "wait",
        },
      ];

/** Why a coordinator aborts although nobody has voted no. */
function abortIn(run: SettledRun, coordinator: NodeId): Statement[] {
  const decision = localsOf(run, "state").find(
    (event) =>
      event.node === coordinator && Object.values(detailOf(event, "state").disk ?? {}).includes("abort"),
  );
  const { handler } = detailOf(decision, "state");
  if (handler === "timers.timeout")
    return stating(`${coordinator} times out before it has all votes, so it decides to abort.`, decision);
  return handler === "start"
    ? stating(`${coordinator} finds no decision on its disk, so it aborts.`, decision)
    : [];
}

function twoPhaseCommit(run: SettledRun): Fact[] {
  const { nodes } = run.record;
  const coordinator = nodes[0]!;
  const decided = nodes.filter((node) => textsOf(run, node, "output").length > 0);
  const blocked = upWith(run, "prepared");
  const restart = localsOf(run, "start").find(({ node, id }) => node === coordinator && id > run.start.id);
  const freed = decided.filter(
    (node) =>
      restart !== undefined &&
      turnsAs(run, "prepared").some((turn) => turn.node === node && turn.id < restart.id) &&
      localsOf(run, "output").some((output) => output.node === node && output.id > restart.id),
  );
  // What follows "Then" must not have happened before the restart.
  const isFreed = freed.length > 0 && blocked.length === 0;
  const told = decided.filter((node) => !isFreed || node !== coordinator);
  const decisions =
    told.length === 0
      ? "Nothing is decided"
      : byPredicate(told, (node) => `${textsOf(run, node, "output")[0]}s`);
  const before = !isFreed
    ? ""
    : `${withVerb(freed, "is", "are")} blocked until ${coordinator} is back. Then `;
  const after =
    blocked.length === 0
      ? ""
      : ` ${withVerb(blocked, "has voted yes, and stays", "have voted yes, and stay")} blocked.`;
  const bound = nodes
    .filter((node) => !run.up.includes(node) && labelOf(run, node) === "prepared")
    .flatMap((node) => stating(`${node} has voted yes, so it must follow the decision if it returns.`));
  return [
    { ...answer(`${before}${decisions}.${after}`), reasons: () => [...abortIn(run, coordinator), ...bound] },
    ...waits(blocked, () => `the decision of ${coordinator}`),
  ];
}

/** Why a proposer asks for its value, in the first ballot from `chosen` on that can have an earlier one. */
function proposalIn(run: SettledRun, chosen: number): Statement[] {
  const proposal = run.eventLog.all.find(
    (event) => event.name === "ACCEPT" && ballotOf(event) >= Math.max(chosen, 2),
  );
  if (proposal === undefined) return [];
  const ballot = ballotOf(proposal);
  const value = proposal.detail!["value"] as string;
  const promises = answersBefore(run, proposal, "PROMISE", ballot);
  const report = promises.find(
    ({ detail }) => isRecord(detail?.["accepted"]) && detail["accepted"]["value"] === value,
  );
  // A proposer that keeps its own value needs no reason.
  if (report?.peer === proposal.node) return [];
  const promisers = listed(promises.map(({ peer }) => peer!).sort());
  return stating(
    report === undefined
      ? `For ballot ${ballot}, ${promisers} report no accepted value, so ${proposal.node} proposes its own.`
      : `In ballot ${ballot}, ${proposal.node} must propose “${value}”, which ${report.peer} reports as accepted.`,
    ...promises.filter(({ node, peer }) => node !== peer),
  );
}

/** The first proposer that hears of two accepted values. */
function preferenceIn(run: SettledRun): Statement[] {
  for (const proposal of run.eventLog.all.filter(({ type, name }) => type === "send" && name === "ACCEPT")) {
    const [best, other] = answersBefore(run, proposal, "PROMISE", ballotOf(proposal))
      .flatMap((promise) => {
        const vote = promise.detail?.["accepted"];
        return isRecord(vote)
          ? { promise, ballot: vote["ballot"] as number, value: vote["value"] as string }
          : [];
      })
      .sort((a, b) => b.ballot - a.ballot);
    if (best !== undefined && other !== undefined && best.value !== other.value)
      return stating(
        `Later ${proposal.node} must propose ${best.promise.peer}'s “${best.value}” of ballot ${best.ballot}, not ${other.promise.peer}'s “${other.value}” of ballot ${other.ballot}.`,
        broadcastOf(run.eventLog, proposal).find(
          ({ node, peer }) => node !== peer && peer === best.promise.peer,
        ),
      );
  }
  return [];
}

/** The first value that a majority has accepted in one ballot. */
function choiceIn(run: SettledRun): Fact | null {
  const acceptances = new Map<number, RecordedEvent[]>();
  for (const event of localsOf(run, "state")) {
    const vote = detailOf(event, "state").disk?.["accepted"];
    if (!isRecord(vote)) continue;
    const ballot = vote["ballot"] as number;
    const earlier = acceptances.get(ballot) ?? [];
    if (earlier.some(({ node }) => node === event.node)) continue;
    const events = [...earlier, event];
    acceptances.set(ballot, events);
    if (events.length <= run.record.nodes.length / 2) continue;
    const isOwn = (each: RecordedEvent) => triggerOf(run, each)?.node === each.node;
    const names = events.map((each) => (isOwn(each) ? `the proposer ${each.node}` : each.node));
    const acceptors = withVerb(names.sort(), "accepts");
    const sentence = `“${vote["value"] as string}” is chosen: ${acceptors} it in ballot ${ballot}.`;
    const hasRival = localsOf(run, "action").some(
      ({ detail, id }) => id < event.id && detail?.["value"] !== vote["value"],
    );
    const undisturbed = hasRival
      ? stating(`No higher ballot reaches ${event.node} before it accepts ballot ${ballot}.`, event)
      : [];
    return {
      ...answer(sentence),
      // The lesson decides whether a proposer's messages to itself are drawn, and it does so for all ballots.
      events: events.filter((each) => !isOwn(each)),
      reasons: () =>
        ballot === 1
          ? [...undisturbed, ...proposalIn(run, ballot)]
          : [
              ...firstOf(proposalIn(run, ballot), undisturbed),
              ...firstOf(preferenceIn(run), proposalIn(run, ballot + 1)),
            ],
    };
  }
  return null;
}

/** A proposer's last ballot would seem to begin for no reason, unless the one before is told. */
function learningText(run: SettledRun, output: RecordedEvent): string {
  const { node } = output;
  const learns = `Only now does ${node} learn that “${textOf(output)}” is chosen.`;
  const prepares = run.eventLog
    .lane(node)
    .filter(({ type, name, id }) => type === "send" && name === "PREPARE" && id < output.id);
  const [last, before] = [...new Set(prepares.map(ballotOf))].toReversed();
  return before === undefined
    ? learns
    : `${node}'s ballot ${before} does not finish in time, so it starts ballot ${last}. ${learns}`;
}

function paxos(run: SettledRun): Fact[] {
  const choice = choiceIn(run);
  const { nodes, events, span } = run.record;
  const learners = nodes.filter((node) => textsOf(run, node, "output").length > 0);
  const proposers = run.up.filter(
    (node) => !learners.includes(node) && stateOf(run, node)["phase"] !== "idle",
  );
  const lateArrivals = events.filter(
    ({ type, at }) => type === "receive" && at > (span!.from + span!.to) / 2,
  );
  const refusals = run.eventLog.all.filter(
    ({ type, name, id }) => type === "receive" && name === "REJECT" && id > run.lastShared,
  );
  if (choice === null && lateArrivals.some(({ name }) => name === "REJECT"))
    return [
      {
        ...answer(`Nothing is chosen: ${listed(proposers)} keep outbidding each other.`),
        events: refusals.slice(0, 2),
      },
    ];
  const unheard = (node: NodeId) =>
    nodes.filter(
      (other) => other !== node && !lateArrivals.some((event) => event.node === node && event.peer === other),
    );
  const waiting = waits(proposers, (node) => `a majority, as it cannot reach ${unheard(node).join(" or ")}`);
  if (choice === null)
    return [
      {
        ...answer(
          `Nothing is chosen: ${proposers.length === 0 ? "no running node proposes a value" : "no proposer reaches a majority"}.`,
        ),
        events: [],
      },
      ...waiting,
    ];
  const learning =
    learners.length === 0 ? "No node learns that" : `${withVerb(learners, "learns")} the value`;
  return [
    {
      ...choice,
      sentence: `${choice.sentence} ${learning}.`,
      events: [...choice.events!, ...localsOf(run, "output")],
      steps: localsOf(run, "output").flatMap((output) => stating(learningText(run, output), output)),
      ...(learners.length === 0 && {
        reasons: () => stating("“Accepted” goes only to the proposer, which never gets it from a majority."),
      }),
    },
    ...waiting,
  ];
}

function chandyLamport(run: SettledRun): Fact[] {
  const states = run.record.nodes.map((node) => stateOf(run, node));
  if (states.every(({ saved }) => saved === null)) return [answer("No snapshot begins.")];
  const lacking = (node: NodeId) => silentTo(run, node, "MARKER");
  const open = run.record.nodes.filter((node) => lacking(node).length > 0);
  if (open.length > 0) {
    const waiting = run.up.filter((node) => texts(stateOf(run, node)["open"]).length > 0);
    return [
      answer(`The snapshot is never complete: ${withVerb(open, "misses", "miss")} a marker.`),
      ...waits(waiting, (node) => `the marker of ${listed(lacking(node))}`),
    ];
  }
  const inTransit = states.reduce((sum, state) => sum + Number(state["inTransit"]), 0);
  const parts = [...states.map(({ saved }) => Number(saved)), inTransit];
  const sentence = `The snapshot has $${parts.join(" + $")} in transit = $${parts.reduce((a, b) => a + b)}.`;
  // It is complete only with the last marker.
  const markers = run.eventLog.all.filter(({ type, name }) => type === "receive" && name === "MARKER");
  return [{ ...answer(sentence), events: [...localsOf(run, "output"), ...markers] }];
}

function ricartAgrawala(run: SettledRun): Fact[] {
  const [first, ...later] = turnsAs(run, "inside").map(({ node }) => node);
  const order =
    later.length === 0 ? `Only ${first} enters.` : `${first} enters first, then ${later.join(", then ")}.`;
  return [
    { ...answer(first === undefined ? "Nobody enters." : order), events: turnsAs(run, "inside") },
    ...waits(
      upWith(run, "wanting"),
      (node) => `the OK of ${listedOr(silentTo(run, node, "OK"), "another node")}`,
    ),
  ];
}

/** The pairs of nodes that lead at the same time. */
function rivalsIn(run: SettledRun): Fact[] {
  const reigns = turnsAs(run, "leader").map(({ node, id, at }) => {
    const ends = (event: RecordedEvent) =>
      (isLocal(event, "label") ? event.node : detailOf(event, "exited").node) === node;
    return {
      node,
      at,
      until: run.eventLog.all.find((event) => event.id > id && ends(event))?.at ?? Infinity,
    };
  });
  return reigns.flatMap((later, index) =>
    reigns
      .slice(0, index)
      .filter(({ until }) => until > later.at)
      .map(({ node, until }): Fact => {
        const pair = listed([node, later.node].sort());
        const ms = Math.round((Math.min(until, later.until) - later.at) / 100) * 100;
        const length = ms === Infinity ? "ever" : ms === 0 ? "a moment" : formatDuration(ms);
        return {
          topic: `${later.node} has a rival for ${length}`,
          sentence: `${pair} both lead, for ${length}.`,
          role: "alarm",
        };
      }),
  );
}

function bullyElection(run: SettledRun): Fact[] {
  const [first, ...later] = withoutRepeats(turnsAs(run, "leader").map(({ node }) => node));
  const order = [`${first ?? "Nobody"} becomes the leader`, ...later].join(", then ");
  const beliefs = byPredicate(run.up, (node) =>
    labelOf(run, node)!.replace("leader", "leads").replace("electing", "knows no leader"),
  );
  const isUnnoticed = run.up.length > 0 && run.up.every((node) => labelOf(run, node)!.startsWith("follows"));
  const isRestarted = localsOf(run, "start").some(
    ({ node, id }) => id > run.start.id && node === (later.at(-1) ?? first),
  );
  const [turn] = turnsAs(run, "leader");
  const labels = localsOf(run, "label").filter(({ id }) => id < (turn?.id ?? 0));
  const waiting = run.up.filter(
    (node) =>
      node !== first &&
      detailOf(
        labels.findLast((label) => label.node === node),
        "label",
      ).text === "electing",
  );
  const reasons = () =>
    isRestarted && later.length === 0 && waiting.length === 1
      ? stating(
          `Until the restart nobody leads: ${waiting[0]} still waits for its timeout, after which it would go on with the election.`,
        )
      : [];
  return [
    {
      reasons,
      ...answer(`${order}${isRestarted ? " after its restart" : ""}.`),
      events: turnsAs(run, "leader"),
    },
    ...rivalsIn(run),
    ...(isUnnoticed
      ? [
          {
            topic: "waits",
            sentence: "No new election begins until a node suspects the crashed leader.",
            role: "wait" as const,
          },
        ]
      : []),
    { topic: "beliefs", sentence: `In the end, ${beliefs}.` },
  ];
}

function primaryBackup(run: SettledRun): Fact[] {
  const confirmed = localsOf(run, "output").map(textOf);
  const logs = run.up.map((node) => texts(stateOf(run, node)["log"]));
  const isKept = logs.length > 0 && logs.every((log) => confirmed.every((value) => log.includes(value)));
  const values = withVerb(
    confirmed.map((value) => `“${value}”`),
    "is",
    "are",
  );
  const opening =
    confirmed.length === 0 ? "No write is confirmed" : `${values} confirmed${isKept ? ", and not lost" : ""}`;
  const ends = byPredicate(
    run.up,
    (node) =>
      `ends as ${labelOf(run, node)} with ${listedOr(texts(stateOf(run, node)["log"]), "an empty log")}`,
  );
  const silences = localsOf(run, "state").filter(
    (event) => detailOf(event, "state").handler === "timers.silence",
  );
  const orphans = upWith(run, "primary").length === 0 ? run.up : [];
  return [
    answer(`${opening}.`),
    {
      ...answer(`${ends}.`, "roles"),
      reasons: () =>
        silences.length > 1
          ? stating("Each takes the other's silence for a crash.", ...silences)
          : silences
              .filter(({ node }) => node === run.record.nodes[0])
              .flatMap((silence) => stating(`${silence.node} times out, and goes on alone.`, silence)),
    },
    ...waits(orphans, () => "a first heartbeat, which would start its timer"),
  ];
}

function reliableBroadcast(run: SettledRun): Fact[] {
  if (run.up.length === 0) return [answer("No node survives.")];
  const delivers = (node: NodeId) => `delivers ${listedOr(textsOf(run, node, "output"), "nothing")}`;
  const gone = run.record.nodes.filter(
    (node) => !run.up.includes(node) && textsOf(run, node, "output").length > 0,
  );
  const survivors = run.up.length === 1 ? "As the only survivor" : "Of the nodes that survive";
  return [
    {
      ...answer(`${survivors}, ${byPredicate(run.up, delivers)}.`),
      reasons: () => (gone.length === 0 ? [] : stating(`${byPredicate(gone, delivers)} before crashing.`)),
    },
  ];
}

function twoGenerals(run: SettledRun): Fact[] {
  const attackers = upWith(run, "attacks");
  const result = ["Nobody attacks.", `${attackers[0]} attacks alone.`, "Both attack."][attackers.length]!;
  return [
    answer(result),
    ...waits(
      upWith(run, "waits"),
      (node) => `a message from ${run.record.nodes.find((other) => other !== node)}`,
    ),
  ];
}

function byzantineGenerals(run: SettledRun): Fact[] {
  // A later crash does not take a decision back.
  const loyal = run.record.nodes
    .slice(1)
    .filter((node) => labelOf(run, node) !== "lies")
    .filter((node) => run.up.includes(node) || labelOf(run, node) !== "waits");
  if (loyal.length === 0) return [answer("No loyal lieutenant is left.")];
  const waiting = loyal.filter((node) => labelOf(run, node) === "waits");
  const order = labelOf(run, run.record.nodes[0]!);
  const plans = byPredicate(loyal, (node) => {
    if (waiting.includes(node)) return "never decides";
    return `${labelOf(run, node)}s${order === "lies" || order === labelOf(run, node) ? "" : ", against the order of a loyal general"}`;
  });
  const caveat = waiting.length === 0 ? "" : ": this version has no timer that counts silence as “retreat”";
  return [
    answer(`${plans}${caveat}.`),
    ...waits(waiting, (node) => listed(silentTo(run, node, "ORDER", "HEARD"))),
  ];
}

const results: Readonly<Record<string, (run: SettledRun) => Fact[]>> = {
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

/** Unless it names its own events, an answer rests on the outputs and on the last state of each node. */
export function resultsOf(run: SettledRun): Fact[] {
  const labels = localsOf(run, "label").filter(({ id }) => id > run.start.id);
  const events = [
    ...localsOf(run, "output").filter(({ id }) => id > run.start.id),
    ...run.record.nodes.flatMap((node) => labels.findLast((label) => label.node === node) ?? []),
  ];
  return (results[run.record.kind!]?.(run) ?? []).map((fact) =>
    fact.role === "answer" ? { events, ...fact } : fact,
  );
}
