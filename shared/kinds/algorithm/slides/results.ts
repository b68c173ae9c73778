/**
 * The results of the shipped algorithms, in the terms of their papers. Outputs alone would mislead: in Paxos, for
 * example, a value can be chosen although no node ever learns it.
 */
import type { NodeId } from "../../../ids.ts";
import {
  localsOf,
  type Result,
  type Runs,
  type SettledRun,
  type Topic,
} from "../../../pictures/slides/what-if/topic.ts";
import {
  clauseAbout,
  inTurn,
  listedOr,
  sentenceAbout,
  withPronoun,
  withVerb,
} from "../../../pictures/slides/what-if/words.ts";
import { canonicalText, isSameJson } from "../../../text/canonical.ts";
import { isRecord, texts } from "../../../events/detail.ts";
import type { Detail, RecordedEvent } from "../../../events/event.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";

/** The field `text` of an output has only its beginning. */
function textOf(event: RecordedEvent): string {
  const whole = fieldOf(event, event.name === "output" ? "value" : "text");
  return typeof whole === "string" ? whole : JSON.stringify(whole);
}

export const textsOf = (run: SettledRun, node: NodeId, name: "label" | "output"): string[] =>
  localsOf(run, name, node).map(textOf);

const labelOf = (run: SettledRun, node: NodeId) => textsOf(run, node, "label").at(-1);
const stateOf = (run: SettledRun, node: NodeId): Detail =>
  detailOf(localsOf(run, "state", node).at(-1), "state").state ?? {};
const lastLabels = (run: SettledRun, nodes = run.record.nodes) =>
  nodes.map((node) => localsOf(run, "label", node).at(-1));

const main = <Value>(own: Omit<Topic<Value>, "about">): Topic => ({
  about: { kind: "result" },
  isMain: true,
  ...own,
});

/** The nodes that take this label, in turn. */
const turnsAs =
  (label: string) =>
  (run: SettledRun): Result<NodeId[]> => {
    const events = localsOf(run, "label").filter(
      (event) => event.id > run.start.id && textOf(event) === label,
    );
    return {
      value: events.map(({ node }) => node).filter((node, index, all) => node !== all[index - 1]),
      events,
    };
  };

/** "A and B commit; C stays blocked". `verbOf` gives a regular verb. A node whose value is null is left out. */
function ofAll<Value>(
  { left: { record } }: Runs,
  name: string,
  valueAt: (run: SettledRun, node: NodeId) => Value | null,
  verbOf: (value: Value) => string,
): Topic {
  type All = readonly { readonly node: NodeId; readonly value: Value }[];
  const groupsOf = (all: All) =>
    [...Map.groupBy(all, ({ value }) => canonicalText(value)).values()].map((alike) => ({
      nodes: alike.map(({ node }) => node),
      verb: verbOf(alike[0]!.value),
    }));
  const clauses = (all: All, worded = clauseAbout): string =>
    groupsOf(all)
      .map(({ nodes, verb }) => worded(nodes, record.nodes, verb))
      .join("; ");
  /** It names only the nodes that end otherwise. */
  const instead = (all: All, now: All): string => {
    const [before, after] = [groupsOf(all), groupsOf(now)];
    if (before.length === 1 && after.length === 1 && isSameJson(before[0]!.nodes, after[0]!.nodes))
      return withPronoun(before[0]!.nodes, before[0]!.verb);
    const changed = all.filter((each) => !now.some((other) => isSameJson(each, other)));
    return clauses(changed.length > 0 ? changed : all) || "no node is left";
  };
  return main<All>({
    name,
    read: (run) => ({
      value: run.record.nodes.flatMap((node) => {
        const value = valueAt(run, node);
        return value === null ? [] : { node, value };
      }),
      events: [...localsOf(run, "output"), ...lastLabels(run)],
    }),
    cell: (all) => clauses(all) || "no node is left",
    sentence: (all) => clauses(all, sentenceAbout) || "No node is left",
    instead,
  });
}

/** The first value that a majority has accepted in one ballot. */
function choiceIn(run: SettledRun): Result<{ value: string; ballot: number } | null> {
  const acceptances = new Map<number, RecordedEvent[]>();
  for (const event of localsOf(run, "state")) {
    const vote = detailOf(event, "state").disk?.["accepted"];
    if (!isRecord(vote)) continue;
    const ballot = vote["ballot"] as number;
    const earlier = acceptances.get(ballot) ?? [];
    if (earlier.some(({ node }) => node === event.node)) continue;
    const events = [...earlier, event];
    acceptances.set(ballot, events);
    if (events.length > run.record.nodes.length / 2)
      return {
        value: { value: vote["value"] as string, ballot },
        quorum: events.map(({ node }) => node).sort(),
        events,
      };
  }
  return { value: null, events: lastLabels(run) };
}

function snapshotIn(run: SettledRun): Result<{ parts: number[] } | { open: NodeId[] }> {
  const { nodes } = run.record;
  const markers = run.eventLog.all.filter(({ type, name }) => type === "receive" && name === "MARKER");
  const open = nodes.filter(
    (node) => markers.filter((marker) => marker.node === node).length < nodes.length - 1,
  );
  const states = nodes.map((node) => stateOf(run, node));
  const inTransit = states.reduce((sum, state) => sum + Number(state["inTransit"]), 0);
  return {
    value: open.length > 0 ? { open } : { parts: [...states.map(({ saved }) => Number(saved)), inTransit] },
    events: [...localsOf(run, "output"), ...markers],
  };
}

const snapshotText = (snapshot: ReturnType<typeof snapshotIn>["value"]): string =>
  "open" in snapshot
    ? `incomplete: ${withVerb(snapshot.open, "lacks")} a marker`
    : `$${snapshot.parts.join(" + $")} in transit = $${snapshot.parts.reduce((a, b) => a + b)}`;

const undecided: Readonly<Record<string, string>> = {
  prepared: "stays blocked",
  down: "stays down, undecided",
  none: "never decides",
  waits: "never decides",
};

const results: Readonly<Record<string, (runs: Runs) => Topic>> = {
  "two-phase-commit": (runs) =>
    ofAll(
      runs,
      "the transaction",
      (run, node) =>
        textsOf(run, node, "output")[0] ??
        (!run.up.includes(node) ? "down" : labelOf(run, node) === "prepared" ? "prepared" : "none"),
      (decision) => undecided[decision] ?? `${decision}s`,
    ),
  paxos: ({ quoted }) =>
    main({
      name: "the chosen value",
      read: choiceIn,
      cell: (choice) => (choice === null ? "none" : `${quoted(choice.value)} in ballot ${choice.ballot}`),
      sentence: (choice) =>
        choice === null
          ? "Nothing is chosen"
          : `${quoted(choice.value)} is chosen in ballot ${choice.ballot}`,
      instead: (choice) =>
        choice === null
          ? "nothing is chosen"
          : `${quoted(choice.value)} is chosen in ballot ${choice.ballot}`,
      quorumWords: "accepted by",
      label: ({ name }) => (name === "state" ? "accepts" : undefined),
    }),
  "chandy-lamport": () =>
    main({
      name: "the snapshot",
      read: snapshotIn,
      cell: snapshotText,
      sentence: (snapshot) => `The snapshot is ${snapshotText(snapshot)}`,
      instead: (snapshot) => `it is ${snapshotText(snapshot)}`,
    }),
  "ricart-agrawala": () =>
    main({
      name: "who enters",
      read: turnsAs("inside"),
      cell: (nodes) => inTurn(nodes, "nobody"),
      sentence: ([first, ...later]) =>
        first === undefined
          ? "Nobody enters"
          : later.length === 0
            ? `Only ${first} enters`
            : inTurn([`${first} enters first`, ...later]),
      instead: ([first = "nobody", ...later]) => inTurn([`${first} enters`, ...later]),
    }),
  "bully-election": () =>
    main({
      name: "who becomes the leader",
      read: turnsAs("leader"),
      cell: (nodes) => inTurn(nodes, "nobody"),
      sentence: ([first = "Nobody", ...later]) => inTurn([`${first} becomes the leader`, ...later]),
      instead: ([first = "nobody", ...later]) => inTurn([`${first} does`, ...later]),
    }),
  "primary-backup": (runs) =>
    ofAll(
      runs,
      "roles and logs",
      (run, node) =>
        run.up.includes(node) ? { role: labelOf(run, node), log: texts(stateOf(run, node)["log"]) } : null,
      ({ role, log }) => `ends as ${role} with ${listedOr(log.map(runs.quoted), "an empty log")}`,
    ),
  "reliable-broadcast": (runs) =>
    ofAll(
      runs,
      "the nodes that survive",
      (run, node) => (run.up.includes(node) ? textsOf(run, node, "output") : null),
      (delivered) => `delivers ${listedOr(delivered.map(runs.quoted))}`,
    ),
  "two-generals": () =>
    main({
      name: "who attacks",
      read: (run) => ({
        value: run.up.filter((node) => labelOf(run, node) === "attacks"),
        events: lastLabels(run),
      }),
      cell: (nodes) => listedOr(nodes, "nobody"),
      sentence: (nodes) => ["Nobody attacks", `${nodes[0]} attacks alone`][nodes.length] ?? "Both attack",
      instead: (nodes) => ["nobody attacks", `${nodes[0]} attacks alone`][nodes.length] ?? "both attack",
    }),
  "byzantine-generals": (runs) =>
    ofAll(
      runs,
      "the loyal lieutenants",
      (run, node) =>
        node === run.record.nodes[0] || labelOf(run, node) === "lies" ? null : labelOf(run, node)!,
      (plan) => undecided[plan] ?? `${plan}s`,
    ),
};

export const paperTopics = (runs: Runs): Topic[] => [results[runs.left.record.kind!]?.(runs) ?? []].flat();
