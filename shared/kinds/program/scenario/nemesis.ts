/**
 * The nemesis: the storm of a scenario of programs. Faults and healing alternate, after random waits whose mean is
 * `every`. Cuts and faults of processes have a schedule each, so they overlap.
 *
 * Guarantee: each wanted kind of fault happens within the storm. If the storm is too short for that, the first waits
 * shrink in proportion. A fault that is still in force at the end is repaired with everything else (../../../scenario/run/planned.ts).
 *
 * Guarantee: a cut heals while the load runs, because some bugs need a write after a heal. Others need a cut that lasts
 * to the end, where no later write can repair them. So a plan without such a heal keeps all its faults, and gets one
 * more cut before its first. Under Maelstrom's rules it does not.
 *
 * Source: Kingsbury, Jepsen, `jepsen.nemesis.combined`, for the alternation and the shapes of partitions.
 *
 * Waits of the nemesis vary only by half of their mean. A wait near 0 would make a fault that meets no message. For the
 * same reason, the first partition is a true split and never a ring, and a one-way cut takes all links of a node.
 */
import { restart } from "../../../faults/process.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { Draw } from "../../../draw.ts";
import type { Action, Plan, Scenario } from "../../../scenario/schema.ts";
import { cutFaults, type NemesisFault, processFaults } from "./format.ts";

type Storm = NonNullable<Scenario["storm"]>;

interface NemesisActions {
  readonly begin: readonly Action[];
  readonly end: readonly Action[];
}

type Span = readonly [from: TimeMs, to: TimeMs];

interface ScheduledFault extends NemesisActions {
  readonly span: Span;
}

/** A later fault is left out when the storm has less time left for it than this, and than half of `every`. */
const worthMs = 1_000;

/** The faults in the order of their times. */
export function nemesisOf(scenario: Scenario, draw: Draw): Plan["faults"] {
  const { storm, cluster } = scenario;
  const wanted = (group: readonly NemesisFault[]) =>
    draw.shuffled(group.filter((kind) => storm!.faults.includes(kind)));
  const [cutKinds, processKinds] = [wanted(cutFaults), wanted(processFaults)];
  const cuts = scheduleOf(cutKinds, storm!, cluster.nodes, draw);
  const others = scheduleOf(processKinds, storm!, cluster.nodes, draw);
  // The additional cut is drawn last, so that it changes no other fault.
  const span = additionalSpan(cuts, scenario);
  const additional = span === null ? [] : [{ span, ...faultOf(cutKinds[0]!, cluster.nodes, true, draw) }];
  return [...additional, ...cuts, ...others]
    .flatMap(({ span: [from, to], begin, end }) => [
      ...begin.map((action) => ({ at: from, do: action })),
      ...(to < storm!.for ? end : []).map((action) => ({ at: to, do: action })),
    ])
    .sort((a, b) => a.at - b.at);
}

function scheduleOf(
  kinds: readonly NemesisFault[],
  storm: Storm,
  nodes: readonly NodeId[],
  draw: Draw,
): ScheduledFault[] {
  if (kinds.length === 0) return [];
  return spansOf(kinds.length, storm, draw).map((span, round) => {
    const isFirst = round < kinds.length;
    return { span, ...faultOf(isFirst ? kinds[round]! : draw.one(kinds), nodes, isFirst, draw) };
  });
}

/** The middle third of the load before the first cut. Null if a planned heal is followed by as much load as that. */
function additionalSpan(cuts: readonly ScheduledFault[], { storm, load, expect }: Scenario): Span | null {
  const isMaelstrom = expect.some((each) => "workload" in each && each.workload.maelstromRules === true);
  if (cuts.length === 0 || load === undefined || isMaelstrom) return null;
  const thirdMs = Math.floor(Math.min(cuts[0]!.span[0], load.for) / 3);
  const hasHeal = cuts.some(({ span: [, to] }, index) => {
    const wholeUntil = Math.min(cuts[index + 1]?.span[0] ?? Infinity, load.for);
    return wholeUntil - Math.min(to, storm!.for) >= thirdMs;
  });
  return hasHeal || thirdMs === 0 ? null : [thirdMs, 2 * thirdMs];
}

/** When each fault begins and ends. There are at least `count`. */
function spansOf(count: number, { for: length, every }: Storm, draw: Draw): Span[] {
  const wait = () => Math.max(1, draw.between(every / 2, every * 1.5));
  const firstWaits = Array.from({ length: 2 * count }, wait);
  const scale = Math.min(1, length / firstWaits.reduce((sum, ms) => sum + ms));
  let at = 0;
  const nextTime = () => {
    const first = firstWaits.shift();
    at += first === undefined ? wait() : first * scale;
    return Math.round(at);
  };
  const spans: Span[] = [];
  const latest = length - Math.min(worthMs, every / 2);
  for (let from = nextTime(); spans.length < count || from < latest; from = nextTime())
    spans.push([from, nextTime()]);
  return spans;
}

const cut = (action: Action): NemesisActions => ({ begin: [action], end: [{ name: "heal", value: "cuts" }] });

function faultOf(kind: NemesisFault, nodes: readonly NodeId[], isFirst: boolean, draw: Draw): NemesisActions {
  const mixed = draw.shuffled(nodes);
  const node = mixed[0]!;
  switch (kind) {
    case "partition":
      return cut(partitionOf(mixed, isFirst, draw));
    case "isolate":
      return cut({ name: "isolate", value: node });
    case "one-way":
      // A single link may carry no messages, so all links from or to the node are cut.
      return cut({ name: "link", value: { ...draw.one([{ from: node }, { to: node }]), blocked: true } });
    case "pause":
    case "kill": {
      const hit = mixed.slice(0, draw.one([1, minorityOf(nodes)]));
      const back = (value: NodeId): Action => (kind === "pause" ? { name: "resume", value } : restart(value));
      return { begin: hit.map((value) => ({ name: kind, value })), end: hit.map(back) };
    }
  }
}

/** The size of the largest minority, but at least 1. */
const minorityOf = ({ length }: readonly NodeId[]) => Math.max(1, Math.floor((length - 1) / 2));

/**
 * One node alone, less than a third, a minority, or a ring of majorities. A ring leaves a way between any two nodes,
 * and may miss the links that a program uses. So the first partition is never a ring.
 */
function partitionOf(mixed: readonly NodeId[], isFirst: boolean, draw: Draw): Action {
  const { length } = mixed;
  const sizes = [1, Math.max(1, Math.floor((length - 1) / 3)), minorityOf(mixed)];
  const size = draw.one([...sizes, ...(isFirst || length < 4 ? [] : ["ring" as const])]);
  if (size !== "ring")
    return { name: "partition", value: { groups: [mixed.slice(0, size), mixed.slice(size)] } };
  // Each node reaches so many neighbours on each side, which make a majority with it.
  const reach = Math.ceil(Math.floor(length / 2) / 2);
  const groups = mixed.map((_, first) => [...mixed, ...mixed].slice(first, first + reach + 1));
  return { name: "partition", value: { groups, partial: true } };
}
