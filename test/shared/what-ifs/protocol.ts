/** Checks of what a what-if does. They read the plain events, and share no code with the product. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { Tried } from "./offers.ts";
import { type Events, field, leads, runningIn } from "./results.ts";

type Said = Pick<Tried, "runs">;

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
  if (roles.length === 0 || able.length === 0 || able.some((node) => leads(events, node))) return [];
  return [`no leader: although a majority is reached by ${able.join(", ")}`];
}

/** The slides do not end before a leader commits an entry that they show in its log. */
export function commitsAreShown({ runs: { right } }: Said): string[] {
  const shown = right.eventLog.all;
  const isInLog = (commit: RecordedEvent) => {
    const append = shown.findLast(({ node, name }) => node === commit.node && name === "raft-append");
    const end = Number(field(append, "index")) + (field(append, "entries") as unknown[]).length;
    return Number(field(commit, "index")) < end;
  };
  return right.record.events
    .filter(({ name, node, at }) => name === "raft-commit" && at > right.eventLog.last && leads(shown, node))
    .filter(isInLog)
    .map((commit) => `not settled: ${commit.node} commits index ${String(field(commit, "index"))} later`);
}

export const reachesEnd = ({ runs: { right } }: Said): string[] =>
  right.verdict.broken === null ? [] : [`ends early: ${right.verdict.broken}`];
