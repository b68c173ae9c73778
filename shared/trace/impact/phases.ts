/**
 * The phases of a session. A phase is a time in which nothing was changed: no fault began or ended, and nobody changed
 * the load, client, capacity, speed, zone latency, membership or leader, or ordered work such as a repair. The outline finds their beginnings
 * (../outline/changes.ts), ./phase-figures.ts measures them, and ./phase-table.ts words them.
 *
 * A request belongs to the phase in which it was sent. Nothing in a phase depends on what comes after the change that
 * ends it, apart from the outcomes of its own requests.
 */
import type { TimeMs } from "../../ids.ts";
import type { TimeSpan } from "../search/subject.ts";
import type { PhaseFigures, PhaseTally, Side } from "./phase-figures.ts";
import { describeRecoveryMs, type Recovery, recoveryAfter } from "./recovery.ts";

/** Changes within this time of a first one count with it, like the kills of several nodes. */
export const togetherMs = 500;

const settingKinds = ["load", "client", "capacity", "speed", "zone-latency", "membership", "leader"] as const;
export type SettingKind = (typeof settingKinds)[number];

/** What somebody can change apart from faults, each in a few words: "load 30/s", "no capacity limit". */
type Settings = { readonly [Kind in SettingKind]?: string };

export type ChangeKind = "fault" | "fault-end" | "load-stop" | "capacity-off" | "operation" | SettingKind;

const ends: Readonly<Record<ChangeKind, string>> = {
  fault: "the next fault began",
  "fault-end": "the next fault ended",
  load: "the load was changed",
  "load-stop": "the load was stopped",
  client: "the client was changed",
  capacity: "the capacity was changed",
  "capacity-off": "the limit was removed",
  operation: "the next operation began",
  speed: "the speed was changed",
  "zone-latency": "the zone latency was changed",
  membership: "the membership was changed",
  leader: "the leader was moved",
};

/** "when the limit was removed". */
export const describeEnd = (change: ChangeKind): string => `when ${ends[change]}`;

/** How many more nodes may fail before some key loses its quorum. "lost": one has none already. */
export type PhaseMargin =
  | { readonly is: "spare"; readonly nodes: number; readonly isLowerBound: boolean }
  | { readonly is: "lost" | "unknown" };

/** It is plain JSON. */
export interface Phase {
  /** What is in force: "normal", "eu-c and node-1 down", "load 30/s". */
  readonly name: string;
  /** On the clock of the events. `to` is null for the last phase. */
  readonly from: TimeMs;
  readonly to: TimeMs | null;
  /** Since the session began. */
  readonly startMs: number;
  readonly faults: readonly string[];
  /** The settings that differ from those with which the requests, or the lab's load, began. */
  readonly changed: Settings;
  /** The kinds of the changes that began it, and of the first change of the next phase. */
  readonly begunBy: readonly ChangeKind[];
  readonly endedBy: ChangeKind | null;
  /** Null if a very long recording has more requests since then than its index keeps. */
  readonly figures: PhaseFigures | null;
  /** The members that did not run when it began. */
  readonly unavailable: readonly string[];
  /** It adds a fault to a cluster whose requests were failing already. */
  readonly isAlreadyFailing?: true;
  /** Only after a fault has ended, or after a failing phase. Absent where the requests do not tell. */
  readonly recovery?: Recovery;
  /** For most of its time. Absent for a kind of node without a model of availability, and in a brief phase. */
  readonly margin?: PhaseMargin;
  /** It ran in slow motion. */
  readonly isSlow?: true;
  /** The recording of a joined cluster lacks events of this time. */
  readonly hasGap?: true;
}

/** The faults in force. */
export interface Broken {
  /** One for each broken link, process, disk, clock and rule. */
  readonly keys: readonly string[];
  readonly labels: readonly string[];
  /** The groups of nodes that they set apart. */
  readonly sides: readonly Side[];
  readonly unavailable: readonly string[];
}

export interface Change {
  readonly kind: ChangeKind;
  readonly event: number;
  /** The id of its row in the outline, if it has one. */
  readonly row?: string;
  /** Of its row, or of the row that it would get. */
  readonly title?: string;
}

/** The beginning of a phase, and what is in force after its changes. */
export interface PhaseStart {
  readonly from: TimeMs;
  /** Empty at the beginning of the session. */
  readonly changes: readonly Change[];
  readonly broken: Broken;
  readonly settings: Settings;
  readonly members: readonly string[];
  readonly isLoaded: boolean;
  readonly isLimited: boolean;
  readonly isSlow: boolean;
  readonly isByHand: boolean;
}

export interface Tallied {
  readonly start: PhaseStart;
  readonly span: TimeSpan;
  /** Null if its requests are forgotten. */
  readonly tally: PhaseTally | null;
  readonly hasGap: boolean;
}

/** A phase without the figures that only its table needs. The rows of the outline are worded from it. */
export interface JudgedPhase extends Tallied {
  readonly phase: Omit<Phase, "figures">;
  /** Of the phase before it: requests were still failing at its end, and a fault was in force. */
  readonly wasFailing: boolean;
  readonly followsFault: boolean;
}

/** Fewer successes do not show that a failing cluster works again. */
const successesMin = 10;

const differences = (settings: Settings, usual: Settings): Settings =>
  Object.fromEntries(
    settingKinds.flatMap((kind) => {
      const words = settings[kind];
      return words === undefined || words === usual[kind] ? [] : [[kind, words]];
    }),
  );

export const byHandWords = "by hand";

const namedMax = 3;

/** A client has many settings, of which usually one is changed. */
function describeChanged(changed: Settings, usual: Settings): string[] {
  const parts = changed.client?.split(", ");
  const own = parts?.filter((part) => usual.client?.split(", ").includes(part) !== true) ?? [];
  return Object.values({ ...changed, ...(own.length > 0 && { client: own.join(", ") }) });
}

/** An operation, and a fault that is over within half a second or does not last, are not in force. They are named too. */
function nameOf(
  start: PhaseStart,
  settings: readonly string[],
  addsFault: boolean,
  isFirst: boolean,
): string {
  const { labels } = start.broken;
  const faults =
    labels.length > namedMax
      ? [...labels.slice(0, namedMax - 1), `${labels.length - namedMax + 1} more faults`]
      : labels;
  const mode = start.isByHand ? [byHandWords] : [];
  const name = [...new Set([...faults, ...settings, ...mode])].join("; ") || "normal";
  // The first phase is the baseline, and a moved leader is among the settings.
  const namesOperation = !isFirst && !start.changes.some(({ kind }) => kind === "leader");
  const brief = start.changes.find(
    ({ kind }) => (kind === "operation" && namesOperation) || (kind === "fault" && !addsFault),
  )?.title;
  return brief === undefined ? name : `${name} (after: ${brief})`;
}

/** The change that ends it only takes something away, so it has not made a request fail. */
const endsWithRelief = ({ endedBy }: Pick<Phase, "endedBy">): boolean =>
  endedBy === "fault-end" || endedBy === "load-stop";

/** Whether requests failed through what was in force in it, and not just because the next change met them. */
export const hasOwnFailures = (phase: Pick<Phase, "endedBy">, tally: PhaseTally): boolean =>
  tally.failed > tally.failedLater || tally.isFailing || (tally.failed > 0 && endsWithRelief(phase));

/**
 * The phases from the first one with a request on. `all` are those of the whole session. `capacityDuring` gives the
 * requests a second that the nodes admit together.
 */
export function judgePhases(
  all: readonly Tallied[],
  capacityDuring: (span: TimeSpan) => number | null,
): JudgedPhase[] {
  const first = all.findIndex(({ tally }) => tally?.requests !== 0);
  if (first === -1) return [];
  let usual = all[first]!.start;
  let isFailing = false;
  // The nodes of one change resume one after the other.
  const capacityOnceBegun = ({ from, to }: TimeSpan) => capacityDuring({ from: from + togetherMs, to });
  return all.slice(first).map((each, index) => {
    const { start, span, tally, hasGap } = each;
    const [before, next] = [all[first + index - 1]?.start.broken.keys ?? [], all[first + index + 1]];
    if (start.isLoaded && !usual.isLoaded) usual = start;
    const { keys, labels, unavailable } = start.broken;
    const begunBy = [...new Set(start.changes.map(({ kind }) => kind))];
    const [wasFailing, addsFault] = [isFailing, keys.some((key) => !before.includes(key))];
    isFailing =
      tally !== null &&
      (tally.isFailing || (wasFailing && tally.failed > 0 && tally.requests - tally.failed < successesMin));
    const isAftermath =
      !addsFault &&
      (begunBy.includes("fault-end") ||
        (wasFailing && begunBy.includes("operation")) ||
        (keys.length === 0 && (wasFailing || begunBy.includes("fault"))));
    const recovery =
      isAftermath && tally !== null && !hasGap ? recoveryAfter(tally, span.from, capacityOnceBegun) : null;
    const changed = differences(start.settings, usual.settings);
    const phase: JudgedPhase["phase"] = {
      name: nameOf(start, describeChanged(changed, usual.settings), addsFault, index === 0),
      from: span.from,
      to: next === undefined ? null : span.to,
      startMs: span.from - all[0]!.span.from,
      faults: labels,
      changed,
      begunBy,
      endedBy: next?.start.changes[0]!.kind ?? null,
      unavailable,
      ...(wasFailing && (addsFault || begunBy.includes("fault")) && { isAlreadyFailing: true }),
      ...(recovery !== null && { recovery }),
      ...(start.isSlow && { isSlow: true }),
      ...(hasGap && { hasGap }),
    };
    return { ...each, phase, wasFailing, followsFault: before.length > 0 };
  });
}

/**
 * "recovery took 400 ms". `since` is the change that began the phase. `isLast`: no requests have followed it, as when a
 * run ends by removing its limit. Null if the requests do not tell.
 */
export function describeRecovery(
  { recovery, from, to, endedBy }: Omit<Phase, "figures">,
  since: string,
  isLast: boolean,
): string | null {
  if (recovery === undefined) return null;
  const { isRecovered, ms, overload = 0 } = recovery;
  if (isRecovered) return ms === 0 ? "recovery was immediate" : `recovery took ${describeRecoveryMs(ms)}`;
  const isEnded = endedBy !== null && !(isLast && endedBy === "capacity-off");
  const time = isEnded
    ? `${describeEnd(endedBy)}, ${describeRecoveryMs(to! - from)}`
    : describeRecoveryMs(ms);
  const load = overload > 1.05 ? `, with attempts at ${overload.toFixed(1)} times its capacity` : "";
  return `the cluster had not recovered ${time} after ${since}${load}`;
}

const isEventful = ({ figures }: Phase): boolean =>
  figures === null || figures.requests > 0 || Object.values(figures.anomalies).some((count) => count > 0);

/**
 * Those with requests or anomalies. Each run ends by removing its limit, so that change is not named unless requests
 * have followed it.
 */
export function eventfulOf(phases: readonly Phase[]): Phase[] {
  const last = phases.findLast(({ figures }) => figures?.requests !== 0);
  return phases
    .filter(isEventful)
    .map((phase) =>
      phase === last && phase.endedBy === "capacity-off" ? { ...phase, endedBy: null } : phase,
    );
}

/** From 0 to below 1. It is a half at `half`. */
const squeezed = (value: number, half: number): number => value / (value + half);

/**
 * Orders phases by how bad they were: by lost writes, failures, a fault in force, and last by latency and anomalies.
 * It is below 1 if nothing was lost or has failed.
 */
export function harmOf({ figures, recovery, faults }: Phase): number {
  if (figures === null) return 0;
  const { failed, anomalies, reads, writes } = figures;
  const isGrave = anomalies.loss > 0 || recovery?.isRecovered === false;
  const slowness = squeezed(Math.max(reads?.p99Ms ?? 0, writes?.p99Ms ?? 0), 100);
  const oddness = squeezed(anomalies["stale read"] + anomalies.conflict, 10);
  return (isGrave ? 1e9 : 0) + failed + (faults.length > 0 ? 1 / 2 : 0) + (slowness + oddness) / 4;
}

/** For an export: at most `max`, in their order. The first is the baseline and stays, and the others are the worst. */
export function worstOf<Each>(all: readonly Each[], max: number, harm: (each: Each) => number): Each[] {
  const worst = new Set(
    all
      .slice(1)
      .sort((a, b) => harm(b) - harm(a))
      .slice(0, max - 1),
  );
  return all.filter((each, index) => index === 0 || worst.has(each));
}
