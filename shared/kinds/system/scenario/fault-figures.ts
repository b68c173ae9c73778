/** Fault figures: sums up what the faults of a run of real servers hit, for its report and for `--json`. */
import { isWrite } from "../../../checks/evidence/touches.ts";
import type { History } from "../../../checks/types.ts";
import type { TimeMs } from "../../../ids.ts";
import { roughDuration } from "../../../text/settings/phrases.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { bytesText } from "../../../text/size.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type FaultCase, type RecordedRun, startOf } from "../../../trace/faults/cases.ts";
import { type Hits, isLostAnswer } from "../../../trace/faults/hits.ts";
import { detailOf } from "../../../events/typed.ts";

/** All cases of one fault. */
export interface FaultEffect extends Hits {
  /** "partition A | B C", "kill B". */
  readonly fault: string;
  readonly times: number;
  /** How long they lasted together. */
  readonly ms: TimeMs;
  /** The operations that were under way meanwhile. */
  readonly operations: number;
  /** The recording was limited, so the amounts are lower bounds. */
  readonly isPartial?: true;
  /** Nothing in the whole run used its node or its links. */
  readonly isUnused?: true;
  /** The requests whose answers it has lost, the commonest first. */
  readonly lostRequests?: readonly LostRequests[];
}

interface LostRequests {
  readonly request: string;
  readonly count: number;
  /** As in the event "answer-lost". */
  readonly effect: string;
  /** How many of these writes changed nothing, by their replies. */
  readonly noOps?: number;
}

const requestsShownMax = 4;
const effectNotes: Record<string, string> = {
  none: " that committed nothing",
  refused: " that the server refused",
  unknown: " that may or may not have written",
};

function countRequests(lost: readonly RecordedEvent[]): LostRequests[] {
  const details = lost.map((event) => detailOf(event, "answer-lost"));
  return [...Map.groupBy(details, ({ request, effect }) => `${effect} ${request}`).values()]
    .map((same) => {
      const { request = "a request", effect = "unknown" } = same[0]!;
      const noOps = same.filter(({ actualEffect }) => actualEffect === "none").length;
      return { request, count: same.length, effect, ...(noOps > 0 && { noOps }) };
    })
    .sort((a, b) => b.count - a.count);
}

function describeRequests({ request, count, effect, noOps }: LostRequests): string {
  if (noOps === undefined) return `${count} × ${request}${effectNotes[effect] ?? ""}`;
  return `${count} × ${request} ${noOps === count ? "that" : `of which ${noOps}`} changed nothing`;
}

/** "lost 3 answers (2 × COMMIT, 1 × INSERT)". */
function describeLost({ lostRequests = [] }: FaultEffect): string {
  const total = lostRequests.reduce((sum, { count }) => sum + count, 0);
  const shown = lostRequests.slice(0, requestsShownMax).map(describeRequests);
  if (lostRequests.length > requestsShownMax) shown.push("and others");
  return `lost ${plural(total, "response")}${shown.length > 0 ? ` (${shown.join(", ")})` : ""}`;
}

/** In the order of their first cases. A fault that was not undone lasts until `end`, a time of the events. */
export function faultEffectsOf(faults: readonly FaultCase[], end: TimeMs): FaultEffect[] {
  return [...Map.groupBy(faults, ({ name }) => name)].map(([fault, cases]) => {
    const sum = (count: (each: FaultCase) => number) => cases.reduce((all, each) => all + count(each), 0);
    const counts = Object.keys(cases[0]!.hits) as (keyof Hits)[];
    const lostRequests = countRequests(cases.flatMap(({ lost = [] }) => lost));
    return {
      fault,
      times: cases.length,
      ms: Math.round(sum(({ from, to, event }) => Math.min(to - from, end - event.at))),
      operations: sum(({ operations }) => operations),
      ...Object.fromEntries(counts.map((name) => [name, sum(({ hits }) => hits[name] ?? 0)])),
      ...(cases.some(({ isPartial }) => isPartial) && { isPartial: true }),
      ...(cases.every(({ isUnused }) => isUnused) && { isUnused: true }),
      ...(lostRequests.length > 0 && { lostRequests }),
    };
  });
}

/** "partition A | B C for 3.1 s: held 12 kB". */
export function describeFaultEffect(effect: FaultEffect): string {
  const { fault, times, ms } = effect;
  const length = ms === 0 ? "" : ` for ${roughDuration(ms)}`;
  const when = times === 1 ? length : `, ${times} times${length === "" ? "" : `,${length} in all`}`;
  return [`${fault}${when}`, describeHits(effect) ?? []].flat().join(": ");
}

function describeHits(effect: FaultEffect): string | null {
  const { messages, heldBytes, passedBytes, droppedDatagrams, clientRequests, isPartial } = effect;
  if (effect.lostAnswers !== undefined) return describeLost(effect);
  if (effect.resetConnections !== undefined) return `ended ${plural(effect.resetConnections, "connection")}`;
  // Only a fault of links has this count.
  const isOfLinks = clientRequests !== undefined;
  if (effect.isUnused && !isOfLinks) return "the application never used this node";
  if (effect.isUnused && messages) return "the application never used these links";
  if (messages === undefined) return null;
  const amount = (bytes: number) => `${isPartial ? "at least " : ""}${bytesText(bytes)}`;
  const parts = [
    heldBytes ? `held ${amount(heldBytes)}` : [],
    passedBytes ? `${amount(passedBytes)} passed` : [],
    droppedDatagrams ? `dropped ${plural(droppedDatagrams, "datagram")}` : [],
    clientRequests ? `affected ${plural(clientRequests, "client request")}` : [],
  ].flat();
  if (parts.length > 0) return listed(parts) + (effect.operations > 0 ? "" : ", with no operation in flight");
  if (messages > 0) return `stopped ${plural(messages, "message")}`;
  if (!isOfLinks) return `${plural(effect.operations, "operation")} in flight`;
  return isPartial ? "its traffic was not recorded" : "affected no traffic between nodes";
}

/**
 * A warning that names the writes which never lost an answer, if enough answers were lost for each to get one.
 *
 * The lab cannot see for which operation a server sent a statement. The candidates are the writes under way at the
 * caller. An answer counts for all of them, unless one is known to lose answers because it was once the only candidate.
 */
export function sparedWrites(record: RecordedRun, history: History): string[] {
  const start = startOf(record);
  const writes = history.filter(isWrite);
  const candidates = record.events.filter(isLostAnswer).map((event) => {
    const { caller } = detailOf(event, "answer-lost");
    const ns = (event.at - start) * 1e6;
    const underWay = writes.filter(
      ({ node, invokedNs, returnedNs }) =>
        node === caller && invokedNs <= ns && ns <= (returnedNs ?? Infinity),
    );
    return [...new Set(underWay.map(({ f }) => f))];
  });
  const certain = new Set(candidates.filter(({ length }) => length === 1).flat());
  const possible = new Set(candidates.filter((names) => !names.some((f) => certain.has(f))).flat());
  const all = [...new Set(writes.map(({ f }) => f))].sort();
  const spared = all.filter((f) => !certain.has(f) && !possible.has(f));
  if (spared.length === 0 || candidates.filter(({ length }) => length > 0).length < all.length) return [];
  return [
    `No lost response was traced to ${listed(spared, "or")}, so an unsafe retry there may go undetected: lose more responses, or name the operation's request with "after".`,
  ];
}
