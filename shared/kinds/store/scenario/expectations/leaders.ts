/** Expectations about the progress of Raft groups: their leaders, terms and logs. */
import { timeOrder } from "../../../../trace/event-log.ts";
import { raftEventOf, RaftGroups } from "../raft-groups.ts";
import { ofGroup } from "../describe.ts";
import { amountOf, rangeOf, verdictOn } from "../../../../scenario/expectations/ranges.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import type { Judge, Subject } from "./subject.ts";

/** A world stops its nodes after the run. So only the nodes that did not run at its last look count as ended. */
function groupsAtEnd({ scenario, record, running }: Subject): RaftGroups {
  const groups = new RaftGroups(scenario.cluster);
  const nodes = new Set(running.map(({ node }) => node));
  for (const event of record.events) if (nodes.has(event.node)) groups.see(event);
  return groups;
}

export const judgeLeader: Judge<"leader"> = (value, subject) => {
  const text = `at the end ${[value.is].flat().join(" or ")} is the leader${ofGroup(value)}`;
  const groups = groupsAtEnd(subject);
  const amiss = groups.unled(value.is, value.group);
  if (amiss !== null) return result(text, "violated", `${amiss}.`);
  const { node, term } = groups.leaderOf(value.group)!;
  return result(text, "holds", `${node} leads term ${term}.`);
};

export const judgeCaughtUp: Judge<"caught-up"> = (_, subject) => {
  const text = "at the end every running node has the whole Raft log";
  const lag = groupsAtEnd(subject).lag(subject.running.map(({ node }) => node));
  return lag === null
    ? result(text, "holds", "All of it is committed.")
    : result(text, "violated", `${lag}.`);
};

export const judgeNewTerms: Judge<"new-terms"> = (value, subject) => {
  const { after, group = 0 } = value;
  const range = rangeOf(value);
  const text = `${amountOf(range, "new term")}${ofGroup(value)} after "${after}"`;
  const since = subject.labelled(after);
  if ("found" in since) return result(text, since.verdict, since.found);
  let [before, highest] = [0, 0];
  const rises: number[] = [];
  for (const recorded of subject.inTime) {
    const event = raftEventOf(recorded);
    if (event?.name !== "raft-role" || event.detail.group !== group || event.detail.term <= highest) continue;
    highest = event.detail.term;
    if (timeOrder(recorded, since) <= 0) before = highest;
    else rises.push(recorded.id);
  }
  if (highest === 0) return result(text, "unknown", `Raft group ${group} never had an election.`);
  const found =
    highest === before ? `The term stayed ${before}.` : `The term rose from ${before} to ${highest}.`;
  return result(text, verdictOn(range, highest - before), found, rises);
};
