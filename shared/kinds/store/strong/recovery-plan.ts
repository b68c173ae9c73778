/**
 * Decides what a recovery does, from the answers of the nodes in reach, and describes it.
 *
 * A group that can go on by itself is kept. Any other is bootstrapped again, with the member that has its best copy as
 * the only voter. Rivals in reach are replaced, because the operator has chosen the side that was asked.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { type Charter, type GroupCharter, nodeOfMember, originOf } from "./charter.ts";
import { bestOf, canGoOn, type Copy } from "./copy.ts";
import type { Hello } from "./types.ts";

export interface Answer extends Pick<Hello, "charter" | "hasData" | "copies"> {
  readonly node: NodeId;
}

export interface Findings {
  readonly charter: Charter;
  /** The first is that of the node that was asked. */
  readonly answers: readonly Answer[];
  readonly silent: readonly NodeId[];
  readonly wall: TimeMs;
}

/** `next` is null for a refusal. */
export interface RecoveryPlan {
  readonly next: Omit<Charter, "id"> | null;
  readonly text: string;
}

/** Lost nodes have not written this many entries more than the nodes in reach. */
const indexGap = 1_000_000_000;
/** Leaves room for as many entries again below the largest safe integer, whatever a wall clock says. */
const wallIndexMax = 2 ** 52;

export function planRecovery({ charter, answers, silent, wall }: Findings): RecoveryPlan {
  const side = answers.filter((answer) => answer.charter?.id === charter.id);
  const rivals = answers.filter((answer) => answer.charter !== null && !side.includes(answer));
  const copies = charter.groups.map((_, group) => side.flatMap((answer) => answer.copies?.[group] ?? []));
  const sources = copies.map((ofGroup) => (canGoOn(ofGroup) ? null : bestOf(ofGroup)));

  const isNeeded = rivals.length > 0 || sources.some((source) => source !== null);
  const refusal = isNeeded
    ? obstacleIn([...side, ...rivals])
    : "Every Raft group has a leader or a reachable quorum, so there is nothing to recover.";
  const unanswered = `There is no response from ${listed(silent)}.`;
  if (refusal !== null) return { next: null, text: silent.length > 0 ? `${refusal} ${unanswered}` : refusal };

  const groups = charter.groups.map(({ from }, group): GroupCharter => {
    const source = sources[group]!;
    return source === null
      ? { from, voters: [], index: 1, keptFrom: originOf(charter, group)! }
      : { from, voters: [source.member], index: firstIndex(answers, source, wall) };
  });
  const replaced = [charter, ...rivals.map((rival) => rival.charter!)];
  const sentences = sources.map(groupSentence);
  if (rivals.length > 0) sentences.push(rivalSentence(rivals));
  if (silent.length > 0) sentences.push(unanswered);
  if (silent.length > 0 && sources.some((source) => source !== null))
    sentences.push("Writes to a recovered group that only those nodes have are lost, even if they return.");
  return {
    next: {
      generation: Math.max(...replaced.map(({ generation }) => generation)) + 1,
      replaces: [...new Set(replaced.flatMap(({ id, replaces = [] }) => [...replaces, id]))],
      groups,
    },
    text: sentences.join(" "),
  };
}

/** Why the node of the first answer must not recover; null when it may. */
function obstacleIn(answers: readonly Answer[]): string | null {
  const holder = answers.find(({ copies = [] }) =>
    copies.some(({ rows, openWrites }) => rows + openWrites > 0),
  );
  if (holder === undefined || holder === answers[0]) return null;
  return `${answers[0]!.node} has no data, but ${holder.node} has strong keys. Recover at ${holder.node}, or evict that node first.`;
}

/**
 * Versions are indexes, and a client may still have one that only the lost nodes knew. The wall clock, in microseconds,
 * covers an earlier recovery of which no node in reach has heard. The offset of a restore counts towards it, or each
 * recovery after a restore would add the whole clock again.
 */
function firstIndex(answers: readonly Answer[], { versionOffset }: Copy, wall: TimeMs): number {
  const copies = answers.flatMap((answer) => answer.copies ?? []);
  const highest = Math.max(...copies.map(({ lastIndex, version }) => Math.max(lastIndex, version)));
  return Math.max(highest + indexGap, Math.min(Math.floor(wall) * 1_000, wallIndexMax) - versionOffset);
}

function groupSentence(source: Copy | null, group: number): string {
  if (source === null) return `Raft group ${group} has a leader or a reachable quorum, and stays as it is.`;
  const { member, lastIndex, lastTerm, rows, openWrites } = source;
  const log = lastIndex === 0 ? "no log" : `log up to entry ${lastIndex} of term ${lastTerm}`;
  const open = openWrites === 0 ? "" : `, unconfirmed writes that take effect: ${openWrites}`;
  return `Raft group ${group} starts again from the replica on ${nodeOfMember(member)} (${log}, keys and rows: ${rows}${open}).`;
}

function rivalSentence(rivals: readonly Answer[]): string {
  const counts = rivals.map(({ copies = [] }) => copies.reduce((sum, { rows }) => sum + rows, 0));
  return `The groups of ${nodesOf(rivals)} were formed separately, and their data is deleted (keys and rows: ${Math.max(...counts)}).`;
}

const nodesOf = (answers: readonly Answer[]): string => listed(answers.map(({ node }) => node).sort());
