/** Checks of what a what-if does and says. They read the plain events, and share no code with the product. */
import type { RecordedEvent } from "../../../shared/trace/event.ts";
import type { Tried } from "./offers.ts";

type Said = Pick<Tried, "runs" | "outcome">;
type Events = readonly RecordedEvent[];

const field = (event: RecordedEvent | undefined, name: string): unknown => event?.detail?.[name];

function runningIn(events: Events): string[] {
  const running = new Set<string>();
  for (const event of events) {
    if (event.name === "node-started") running.add(field(event, "node") as string);
    if (event.name === "exited") running.delete(field(event, "node") as string);
  }
  return [...running].sort();
}

/** The links that are cut in the end, as "A>B". */
function cutsIn(events: Events): string[] {
  const acts = events.slice(events.findLastIndex(({ name }) => name === "heal") + 1);
  const blocked = acts.filter(
    (act) => act.name === "link" && JSON.stringify(act.detail).includes('"blocked":true'),
  );
  const parted = field(
    acts.findLast(({ name }) => name === "partition"),
    "cut",
  ) as string[] | undefined;
  return [...(parted ?? []), ...blocked.map((act) => [field(act, "from"), field(act, "to")].join(">"))];
}

/** If a running node reaches a majority, the run that the slides show ends with such a node as a leader. */
export function majorityElects({ runs }: Said): string[] {
  const events = runs.right.eventLog.all;
  const roles = events.filter(({ name }) => name === "raft-role");
  // A member that finds its own vote or log lost, or two leaders in one term, votes no more.
  const withdrawn: string[] = events
    .filter(({ name }) => name === "raft-amnesia" || name === "raft-violation")
    .map(({ node }) => node);
  const running = runningIn(events).filter((node) => !withdrawn.includes(node));
  const cuts = cutsIn(events);
  const reached = (node: string) =>
    running.filter((peer) => !cuts.includes(`${node}>${peer}`) && !cuts.includes(`${peer}>${node}`));
  const able = running.filter((node) => reached(node).length > runs.scenario.cluster.nodes.length / 2);
  const leads = (node: string) =>
    field(
      roles.findLast((event) => event.node === node),
      "role",
    ) === "leader";
  if (roles.length === 0 || able.length === 0 || able.some(leads)) return [];
  return [`no leader: although a majority is reached by ${able.join(", ")}`];
}

/** The slides do not end before a leader commits an entry that they show in its log. */
export function commitsAreShown({ runs: { right } }: Said): string[] {
  const shown = right.eventLog.all;
  const leads = (node: string) =>
    field(
      shown.findLast((event) => event.node === node && event.name === "raft-role"),
      "role",
    ) === "leader";
  const isInLog = (commit: RecordedEvent) => {
    const append = shown.findLast(({ node, name }) => node === commit.node && name === "raft-append");
    const end = Number(field(append, "index")) + (field(append, "entries") as unknown[]).length;
    return Number(field(commit, "index")) < end;
  };
  return right.record.events
    .filter(({ name, node, at }) => name === "raft-commit" && at > right.eventLog.last && leads(node))
    .filter(isInLog)
    .map((commit) => `not settled: ${commit.node} commits index ${String(field(commit, "index"))} later`);
}

/** For each node, in order: its outputs, deliveries, ids, labels and terms as the leader. */
function coursesIn(events: Events): unknown {
  const courses = new Map<string, unknown[]>();
  for (const event of events) {
    const isWin = event.name === "raft-role" && field(event, "role") === "leader";
    if (!isWin && !["output", "delivered", "minted", "label"].includes(event.name)) continue;
    const name = `${event.node} ${event.name}`;
    const course = courses.get(name) ?? [];
    const value = field(event, "text") ?? field(event, "id") ?? field(event, "term");
    if (course.at(-1) !== value) courses.set(name, [...course, value]);
  }
  return [...courses].sort(([a], [b]) => a.localeCompare(b));
}

interface View {
  readonly keys?: [string, { versions: { value: string | null }[] }][];
}

function aspectsOf({ record, eventLog, verdict }: Said["runs"]["left"]): Record<string, unknown> {
  const applied = eventLog.all.filter(({ name }) => name === "raft-apply");
  return {
    answers: record.calls.flatMap(({ call: { request }, answer }) => {
      if (request.kind !== "data") return [];
      return [answer?.ok === true && request.op === "get" ? answer.values.toSorted() : answer?.ok];
    }),
    courses: coursesIn(eventLog.all),
    "running nodes": runningIn(eventLog.all),
    copies: record.final.map((view) =>
      (view as View).keys
        ?.flatMap(([key, { versions }]) => versions.map(({ value }) => `${key}=${value}`))
        .sort(),
    ),
    commits: [
      ...new Set(applied.map((event) => JSON.stringify([field(event, "keys"), field(event, "values")]))),
    ].sort(),
    properties: verdict.results
      .filter(({ words }) => /^".*" is (always|true|false)|invariant|the history is/.test(words))
      .map((result) => result.verdict),
  };
}

export function sameIsTrue({ runs, outcome }: Said): string[] {
  if (!/same outcome/i.test(outcome.headline)) return [];
  const before = aspectsOf(runs.left);
  return Object.entries(aspectsOf(runs.right))
    .filter(([name, now]) => JSON.stringify(now) !== JSON.stringify(before[name]))
    .map(([name]) => `not the same: the ${name} differ`);
}

export function speaksOfNodes({ runs, outcome: { headline, text } }: Said): string[] {
  const words = `${headline} ${text ?? ""}`;
  const { broken } = runs.right.verdict;
  return [
    ...(/\b(step \d|script|scenario|rule|lesson stops|in vain|so far|a request at)/i.test(words)
      ? [`speaks of the script: ${words}`]
      : []),
    ...(/^ |undefined|null|NaN|Infinity|[{}_]| [ .,]/.test(words) ? [`broken sentence: ${words}`] : []),
    ...(headline.length > 140 || (text ?? "").length > 200 ? [`too long: ${words}`] : []),
    ...(broken === null ? [] : [`ends early: ${broken}`]),
  ];
}
