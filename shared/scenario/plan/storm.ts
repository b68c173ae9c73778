/**
 * A storm: faults of the chosen kinds, on average one per `every`. Each ends within the storm.
 *
 * Faults may overlap if possible. Some cannot: a node can only be killed once at a time, and the lab has one partition
 * at a time. So the place of such a fault is reserved until the fault has ended, and meanwhile faults of other kinds
 * are chosen.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { FaultKind, Plan, Scenario } from "../schema.ts";
import type { Draw } from "../../draw.ts";
import { withEarlyHeal } from "./early-heal.ts";
import { type StormFault, type KindStorm, type StormMaker, timed, type TimedFault } from "./fault.ts";
import { isStormChoice, stormChoices } from "../../faults/table.ts";

/** How long a restarted process is left alone. */
const restMs = 250;
/** If all nodes can be reached for this long, all lost copies have been made again. */
const repairMs = 6_000;
/** A shorter fault would have no effect. */
const shortestMs = 10;

/** The faults in the order of their times. Empty when no node of the cluster can be hit. */
export function stormOf(scenario: Scenario, draw: Draw, ofKind?: StormMaker): Plan["faults"] {
  const { for: length, faults: all, every, kinds: count = all.length, longest = 3 * every } = scenario.storm!;
  const kinds = count < all.length ? draw.shuffled(all).slice(0, count) : all;
  const { crashes = Infinity, restarts = true } = scenario.storm!;
  let { nodes } = scenario.cluster;
  /** For each crash so far, the time at which its node is back. */
  const backAt: TimeMs[] = [];
  const planned: TimedFault[] = [];
  const takenUntil = new Map<string, TimeMs>();
  const repairs = new Repairs(draw);
  const own = ofKind?.(scenario, draw, repairMs);
  const least = Math.min(own?.leastMs ?? 0, longest) || shortestMs;
  let at = draw.between(0, Math.min(every, length / 2));
  for (; at < length - shortestMs; at += Math.max(1, draw.between(every / 2, every * 1.5))) {
    const fault = faultOf(draw.one(kinds), nodes, scenario, draw, own);
    const wanted = draw.between(Math.min(every / 2, longest), longest);
    if (fault === null || fault.places.some((place) => (takenUntil.get(place) ?? 0) > at)) continue;
    const end = Math.floor(Math.min(length, at + Math.max(fault.least ?? least, wanted)));
    if (fault.isCrash && backAt.filter((time) => time > at).length >= crashes) continue;
    if (own?.allows?.(fault, at) === false || !repairs.allows(fault, at, end)) continue;
    const isFinal = fault.isCrash === true && !restarts;
    const freeAt = isFinal ? Infinity : end + (fault.rest ?? restMs);
    if (fault.isCrash) backAt.push(freeAt);
    own?.note?.(fault, at, freeAt);
    planned.push(timed(fault, at, end, isFinal));
    for (const place of [...fault.places, ...(fault.spoils ?? [])])
      takenUntil.set(place, Math.max(takenUntil.get(place) ?? 0, freeAt));
    nodes = nodes.filter((node) => node !== fault.gone);
  }
  const faults = own?.needsHeal === true ? withEarlyHeal(planned, scenario.load?.for ?? 0) : planned;
  // The sort is stable, so faults that begin or end at the same time keep their order.
  return faults.flatMap(({ actions }) => actions).sort((a, b) => a.at - b.at);
}

/** Keeps losses apart. If a storm lost all copies of a write, a correct core would be accused. */
class Repairs {
  /** The time until which some node cannot be reached. */
  #awayUntil: TimeMs = 0;
  #isRepaired = true;
  /**
   * From this time on, no node is made unreachable until the copies have been made again. Otherwise a second loss would
   * hardly ever be possible.
   */
  #quietFrom: TimeMs = 0;
  readonly #draw: Draw;

  constructor(draw: Draw) {
    this.#draw = draw;
  }

  /** Must be called with the faults in the order of their beginnings. */
  allows({ isAway = false, isLoss = false }: StormFault, at: TimeMs, end: TimeMs): boolean {
    if (at >= this.#awayUntil + repairMs) this.#isRepaired = true;
    if (!this.#isRepaired && (isLoss || (isAway && at >= this.#quietFrom))) return false;
    if (isLoss) {
      this.#isRepaired = false;
      this.#quietFrom = end + this.#draw.between(0, 2 * repairMs);
    }
    if (isAway) this.#awayUntil = Math.max(this.#awayUntil, end);
    return true;
  }
}

/** Returns null when this kind of fault needs more nodes than there are. */
function faultOf(
  kind: FaultKind,
  nodes: readonly NodeId[],
  { network = {}, load }: Scenario,
  draw: Draw,
  own: KindStorm | undefined,
): StormFault | null {
  if (!isStormChoice(kind)) {
    if (own === undefined) throw new RangeError(`This kind of node has no fault "${kind}".`);
    return own.faultOf(kind, nodes);
  }
  const drawLink = () => {
    if (own?.link !== undefined) return own.link();
    const [from, to] = draw.two(nodes);
    return { from, to };
  };
  const instances = own?.instances ?? [];
  return stormChoices[kind].plan({
    draw,
    drawLink,
    nodes,
    instances,
    network,
    hasClients: load !== undefined,
  });
}
