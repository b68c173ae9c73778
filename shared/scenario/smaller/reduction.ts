/** A reduction of a scenario on real processes: some of the faults that one seed has drawn, and a part of its load. */
import type { Callers } from "../../faults/row.ts";
import {
  aimedAt,
  faultNamed,
  type FaultWith,
  type ActionOf,
  isAimedAtAll,
  isByChance,
  isEndOfFault,
  isFault,
  undoingOf,
  withoutChance,
} from "../../faults/table.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { planOf } from "../plan.ts";
import { playedPart } from "../played-part.ts";
import type { Action, Plan, Scenario } from "../schema.ts";
import type { Replayed } from "../schema/replay.ts";

/** Times of the whole scenario. */
export interface Span {
  readonly from: TimeMs;
  readonly to: TimeMs;
}

export const distance = (a: Span, b: Span): TimeMs => Math.max(0, a.from - b.to, b.from - a.to);

/** The run of a reduction begins at `from`, and its load ends at `to`. Its faults keep their lengths and distances. */
export interface Reduction extends Span {
  /** Positions among the whole scenario's faults, in ascending order. */
  readonly faults: readonly number[];
  /** The load repeats these, instead of drawing its own. */
  readonly operations?: Replayed[] | undefined;
  /** How the operations that overlapped were arranged (./margins.ts). Without it, all have the times at which they ran. */
  readonly overlaps?: Overlaps | undefined;
  /** A constant delay on all links. */
  readonly delayMs?: TimeMs | undefined;
  /** A fault that loses a share of the answers loses just the first one to these callers instead. */
  readonly losesFirstTo?: Callers | undefined;
  /** With `losesFirstTo`: the request whose answer is lost. By default any write. */
  readonly losesAfter?: string | undefined;
  /** A reset of all connections resets just those of this node instead. */
  readonly resetsOnly?: string | undefined;
}

export type Overlaps = "together" | "in-turn";

export interface FaultSpan extends Span {
  /** Set when chance decides what it does: how long it delays a message, or which answers it loses. */
  readonly random?: "delay" | "answers" | undefined;
  readonly resetsAll?: boolean;
}

type Entry = Plan["faults"][number];

interface WholeFault extends FaultSpan {
  /** True when only the end of the plan ends it. */
  readonly isOpen: boolean;
  /** Entries of the plan. The first begins the fault. One heal may end several faults. */
  readonly entries: readonly Entry[];
}

/**
 * The faults of a plan, each with the actions that end it. A kill without its restart would be another fault.
 * In the order of their beginnings. A fault that nothing ends lasts until the plan's calm.
 */
function wholeFaultsOf({ faults, until }: Plan): WholeFault[] {
  const all: Entry[][] = [];
  const open = new Set<Entry[]>();
  for (const entry of faults.toSorted((a, b) => a.at - b.at)) {
    const ended = [...open].filter(([first]) => ends(entry.do, first!.do));
    for (const entries of ended) {
      entries.push(entry);
      // A wiped node is still down.
      if (entry.do.name !== "wipe") open.delete(entries);
    }
    if (ended.length > 0) continue;
    all.push([entry]);
    if (lengthOf(entry.do) === null) open.add(all.at(-1)!);
  }
  return all.map((entries) => {
    const [first, last] = [entries[0]!, entries.at(-1)!];
    const to = open.has(entries) ? Math.max(last.at, until ?? 0) : last.at + (lengthOf(last.do) ?? 0);
    return {
      from: first.at,
      to,
      entries,
      isOpen: open.has(entries),
      random: randomIn(first.do),
      resetsAll: isFault(first.do) && isAimedAtAll(first.do),
    };
  });
}

function randomIn(action: Action): FaultSpan["random"] {
  if (isFault(action) && isByChance(action)) return "answers";
  if (action.name !== "link") return undefined;
  const { from: _from, to: _to, latency, ...others } = action.value;
  return latency && latency.kind !== "constant" && Object.keys(others).length === 0 ? "delay" : undefined;
}

/** The action as the reduction plays it. */
function actionIn({ delayMs, losesFirstTo, losesAfter, resetsOnly }: Reduction, action: Action): Action {
  if (!isFault(action)) return action;
  if (resetsOnly !== undefined && isAimedAtAll(action)) return aimedAt(action, resetsOnly as NodeId);
  if (losesFirstTo !== undefined && isByChance(action))
    return withoutChance(action, losesFirstTo, losesAfter);
  if (action.name === "link" && action.value.latency === null && delayMs !== undefined)
    return { name: "link", value: { ...action.value, latency: { kind: "constant", ms: delayMs } } };
  return action;
}

/** The shortest time-out of a program's clients. */
const programTimeoutMs = 1_000;

/** How long an action lasts that needs no other to end it. */
function lengthOf({ name, value }: Action): TimeMs | null {
  if (faultNamed(name)?.isInstant) return 0;
  return typeof value === "object" && "for" in value && typeof value.for === "number" ? value.for : null;
}

function ends(action: Action, begin: Action): boolean {
  if (action.name === "wipe") return begin.name === "kill" && begin.value === action.value;
  if (begin.name === "link") {
    if (action.name === "heal") return action.value === "all" || begin.value.blocked === true;
    return action.name === "link" && settingsOf(action.value) === settingsOf(begin.value);
  }
  if (action.name === begin.name) return isFault(action) && isEndOfFault(action);
  if (!("undo" in (faultNamed(begin.name) ?? {}))) return false;
  const undoing = undoingOf(begin as ActionOf<FaultWith<"undo">>);
  if (undoing.name !== action.name) return false;
  return action.name === "heal"
    ? [undoing.value, "all"].includes(action.value)
    : nodeOf(undoing) === nodeOf(action);
}

/** Which links are changed, and which of their settings. */
const settingsOf = ({ from, to, ...settings }: Action<"link">["value"]) =>
  JSON.stringify([from, to, Object.keys(settings).sort()]);

const nodeOf = ({ value }: Action) => (typeof value === "object" && "node" in value ? value.node : value);

export class Reducible {
  readonly faults: readonly WholeFault[];
  readonly whole: Reduction;
  /** False when steps or planned requests have times of their own, so that the run cannot begin later. */
  readonly canBeginLater: boolean;
  /** How long a client waits for an answer. */
  readonly timeoutMs: TimeMs;
  /** False when there are no links, or the scenario has given them a latency of its own. */
  readonly canDelay: boolean;
  readonly #scenario: Scenario;
  readonly #plan: Plan;

  constructor(scenario: Scenario, seed: number) {
    this.#scenario = scenario;
    this.#plan = planOf(scenario, seed);
    this.faults = wholeFaultsOf(this.#plan);
    const operations = scenario.load?.replay;
    this.whole = {
      faults: [...this.faults.keys()],
      from: 0,
      to: scenario.load?.for ?? 0,
      ...(operations && { operations }),
    };
    this.canBeginLater = scenario.steps.length === 0 && this.#plan.operations.length === 0;
    const { cluster, network } = scenario;
    this.timeoutMs = cluster.system?.timeoutMs ?? programTimeoutMs;
    this.canDelay = cluster.nodes.length > 1 && !network?.latency;
  }

  /** The reduction as a scenario with a plan instead of a storm. It is no longer a lesson. */
  scenarioOf(reduction: Reduction): Scenario {
    const { name, load, label, expect } = this.#scenario;
    const { storm: _storm, planned: _planned, ...played } = playedPart(this.#scenario);
    const { delayMs } = reduction;
    const planned = this.#planOf(reduction);
    const replay = reduction.operations?.map((each) => ({ ...each, at: each.at - reduction.from }));
    return {
      ...played,
      name,
      ...(delayMs !== undefined && {
        network: { ...played.network, latency: { kind: "constant", ms: delayMs } },
      }),
      ...(load && {
        load: {
          ...load,
          for: reduction.to - reduction.from,
          minOperations: undefined,
          ...(replay && { replay }),
        },
      }),
      ...(planned.faults.length + planned.operations.length > 0 && { planned }),
      label,
      expect,
    };
  }

  #planOf(reduction: Reduction): Plan {
    const { faults, from, delayMs } = reduction;
    const kept = faults.map((index) => this.faults[index]!);
    const entries = new Set(kept.flatMap((fault) => fault.entries));
    const { until, ...plan } = this.#plan;
    // The end of a plan heals everything, also the delay. Without an end, that happens after the last answer.
    const hasEnd = until !== undefined && (delayMs === undefined || kept.some(({ isOpen }) => isOpen));
    return {
      ...plan,
      faults: plan.faults
        .filter((each) => entries.has(each))
        .map((each) => ({ ...each, at: each.at - from, do: actionIn(reduction, each.do) })),
      ...(hasEnd && { until: Math.max(from, ...kept.map(({ to }) => to)) - from }),
    };
  }
}
