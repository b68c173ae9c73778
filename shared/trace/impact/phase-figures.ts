/**
 * What the clients saw in one phase. A tally takes a few passes over the requests, so the outline of a live session can
 * keep it up to date. The figures also sort the latencies, and are made only for a table.
 */
import { naturalOrder } from "../event-log.ts";
import { nodesLabel } from "../faults/labels.ts";
import type { TimeSpan } from "../search/subject.ts";
import {
  type ClientOutcome,
  countOf,
  type Fact,
  type Figures,
  figuresOf,
  isOutcome,
  latenciesOf,
  type RequestCount,
  weakestWitness,
} from "./figures.ts";
import { failureCourseOf, withStuck } from "./recovery.ts";

export interface Side {
  readonly nodes: readonly string[];
  /** What is wrong with these nodes: "down", "paused". */
  readonly remark?: string;
}

interface LateCount {
  /** The part of `failed` that failed only after the next change. */
  readonly failedLater: number;
}

export interface PhaseTally extends LateCount, Pick<Figures, "requests" | "failed" | "failures" | "witness"> {
  readonly attempts?: number;
  /** Requests were still failing at its end. */
  readonly isFailing: boolean;
  /** How long the lab itself ran late among its requests. Absent if that is too short to matter. */
  readonly lateMs?: number;
}

export type NamedRequest = Pick<ClientOutcome, "at" | "endedAt" | "events">;

interface P99Requests {
  /** A request that took exactly the p99 latency. The index of an earlier release lacks it. */
  readonly p99Requests?: { readonly reads?: NamedRequest; readonly writes?: NamedRequest };
}

/** The requests that were sent to a zone, to a side of the faults in force, or to a node. */
export interface PhasePart extends RequestCount, LateCount, P99Requests, Pick<Figures, "reads" | "writes"> {
  readonly kind: "zone" | "side" | "node";
  /** "zone eu-a", "nodes 4, 5", "node-2 (down)", "node-1". */
  readonly name: string;
  readonly nodes: readonly string[];
}

export interface PhaseFigures
  extends Figures, LateCount, P99Requests, Pick<PhaseTally, "isFailing" | "lateMs"> {
  /** The longest request queue of any node. Null without a capacity. */
  readonly queue: number | null;
  /** The terms for which a member of a Raft group has asked for votes. */
  readonly elections: number;
  /** Each read was judged, so that no stale read means something. */
  readonly findsStaleReads: boolean;
  /** Only those that got a request. */
  readonly parts: readonly PhasePart[];
}

const lateCountOf = (outcomes: readonly ClientOutcome[], { to }: TimeSpan): LateCount => ({
  failedLater: outcomes.reduce((sum, { isOk, endedAt }) => sum + Number(!isOk && endedAt >= to), 0),
});

const lateMsMin = 500;

/** Only the time from the first request to the last outcome counts, and not the start of the nodes before it. */
function latenessOf(facts: readonly Fact[], outcomes: readonly ClientOutcome[]): Pick<PhaseTally, "lateMs"> {
  const late = facts.filter((fact) => fact.kind === "late");
  if (late.length === 0 || outcomes.length === 0) return {};
  const [from, to] = [outcomes[0]!.at, outcomes.reduce((last, { endedAt }) => Math.max(last, endedAt), 0)];
  const ms = late.reduce(
    (sum, each) => sum + Math.max(0, Math.min(to, each.to) - Math.max(from, each.at)),
    0,
  );
  return ms < lateMsMin ? {} : { lateMs: Math.round(ms) };
}

/** `facts` are those of the span, in the order of time. */
export function tallyOf(facts: readonly Fact[], { to }: TimeSpan): PhaseTally {
  const outcomes = facts.filter(isOutcome);
  const sums = { requests: outcomes.length, failed: 0, failedLater: 0, attempts: 0 };
  for (const { isOk, endedAt, attempts = 1 } of outcomes) {
    sums.attempts += attempts;
    if (isOk) continue;
    sums.failed += 1;
    sums.failedLater += Number(endedAt >= to);
  }
  const failures = withStuck(failureCourseOf(outcomes, to), outcomes, to);
  return {
    ...sums,
    ...(failures !== null && { failures }),
    isFailing: failures?.persists === true,
    witness: weakestWitness(outcomes),
    ...latenessOf(facts, outcomes),
  };
}

export interface Layout {
  readonly members: readonly string[];
  readonly sides: readonly Side[];
  /** By node. */
  readonly zones: ReadonlyMap<string, string>;
  readonly isLimited: boolean;
  /** Its times are then those of the user who delivered the messages, and are left out. */
  readonly isByHand?: boolean;
  readonly findsStaleReads: boolean;
}

type Group = Pick<PhasePart, "kind" | "name" | "nodes">;

/** A side that is a zone is listed as that zone. */
function groupsOf(asked: readonly string[], { members, sides, zones }: Layout): Group[] {
  const nodes = [...new Set([...members, ...asked])].sort(naturalOrder);
  const ofZones = [...Map.groupBy(nodes, (node) => zones.get(node))].flatMap(([zone, own]): Group[] =>
    zone === undefined ? [] : [{ kind: "zone", name: `zone ${zone}`, nodes: own }],
  );
  const ofSides = sides.map(({ nodes: own, remark }): Group => ({
    kind: "side",
    name: nodesLabel(own) + (remark === undefined ? "" : ` (${remark})`),
    nodes: own.toSorted(naturalOrder),
  }));
  return [
    ...ofZones,
    ...ofSides.filter((side) => !ofZones.some((zone) => zone.nodes.join() === side.nodes.join())),
    ...nodes.map((node): Group => ({ kind: "node", name: node, nodes: [node] })),
  ];
}

function withP99Requests<Latencies extends Pick<Figures, "reads" | "writes">>(
  latencies: Latencies,
  outcomes: readonly ClientOutcome[],
): Latencies & P99Requests {
  const named = (["read", "write"] as const).flatMap((kind) => {
    const ms = latencies[`${kind}s`]?.p99Ms;
    const found = outcomes.find((each) => each.isOk && each.kind === kind && each.endedAt - each.at === ms);
    return found
      ? [[`${kind}s`, { at: found.at, endedAt: found.endedAt, events: found.events }] as const]
      : [];
  });
  return { ...latencies, p99Requests: Object.fromEntries(named) };
}

const noTimes = { reads: null, writes: null, longestGapMs: null, longestStallMs: null };

/** `facts` are those of the span. */
export function phaseFiguresOf(
  facts: readonly Fact[],
  span: TimeSpan,
  { failedLater, isFailing, lateMs }: PhaseTally,
  layout: Layout,
): PhaseFigures {
  const outcomes = facts.filter(isOutcome);
  const byNode = Map.groupBy(outcomes, ({ node }) => node);
  const isByHand = layout.isByHand === true;
  const parts = groupsOf([...byNode.keys()], layout).flatMap((group) => {
    const own = ([] as ClientOutcome[]).concat(...group.nodes.map((node) => byNode.get(node) ?? []));
    return own.length === 0
      ? []
      : {
          ...group,
          ...countOf(own),
          ...lateCountOf(own, span),
          ...withP99Requests(latenciesOf(isByHand ? [] : own), own),
        };
  });
  const longest = facts.reduce(
    (most, fact) => (fact.kind === "queue" ? Math.max(most, fact.length) : most),
    0,
  );
  return {
    ...withP99Requests({ ...figuresOf(facts, span), ...(isByHand && noTimes) }, outcomes),
    failedLater,
    isFailing,
    ...(lateMs !== undefined && { lateMs }),
    queue: layout.isLimited ? longest : null,
    elections: facts.filter(({ kind }) => kind === "election").length,
    findsStaleReads: layout.findsStaleReads,
    parts,
  };
}
