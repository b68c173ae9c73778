/**
 * A storm: faults of the chosen kinds, on average one per `every`. Each ends within the storm.
 *
 * Faults may overlap if possible. Some cannot: a node can only be killed once at a time, and the lab has one partition
 * at a time. So the place of such a fault is reserved until the fault has ended, and meanwhile faults of other kinds
 * are chosen.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Action, FaultKind, KindFault, Plan, Scenario } from "../schema.ts";
import type { Draw } from "../../draw.ts";
import type { StormFault, KindStorm, StormMaker } from "./fault.ts";
import { stopFault } from "./stops.ts";
import { undoingOf } from "../../faults/table.ts";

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
  const planned: Plan["faults"] = [];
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
    const begin = typeof fault.begin === "function" ? fault.begin(end - at) : fault.begin;
    for (const action of begin) planned.push({ at, do: action });
    for (const action of isFinal ? [] : fault.end) planned.push({ at: end, do: action });
    for (const place of [...fault.places, ...(fault.spoils ?? [])])
      takenUntil.set(place, Math.max(takenUntil.get(place) ?? 0, freeAt));
    nodes = nodes.filter((node) => node !== fault.gone);
  }
  // The sort is stable, so faults that begin or end at the same time keep their order.
  return planned.sort((a, b) => a.at - b.at);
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
  { network = {} }: Scenario,
  draw: Draw,
  own: KindStorm | undefined,
): StormFault | null {
  switch (kind) {
    case "kill":
    case "pause":
    case "lose-clock":
    case "tear":
    case "slow-disk":
    case "disk-error":
    case "clock":
      return nodeFault(kind, draw.one(nodes), draw);
    case "stop":
    case "stop-all":
    case "stop-several":
      return stopFault(kind, nodes, draw);
    case "partition":
    case "isolate":
    case "one-way":
    case "flap":
    case "clog":
    case "loss":
    case "duplicate":
    case "reorder":
    case "delay":
      return nodes.length < 2
        ? null
        : networkFault(kind, nodes, network, draw, () => own?.link?.() ?? pair(nodes, draw));
    default:
      if (own === undefined) throw new RangeError(`This kind of node has no fault "${kind}".`);
      return own.faultOf(kind, nodes);
  }
}

type NodeFaultKind = "kill" | "pause" | "lose-clock" | "tear" | "slow-disk" | "disk-error" | "clock";

function nodeFault(kind: NodeFaultKind, node: NodeId, draw: Draw): StormFault {
  const process = `process ${node}`;
  const kill: Action = { name: "kill", value: node };
  const restart = (clock: "keep" | "lose"): Action => ({ name: "restart", value: { node, clock } });
  switch (kind) {
    case "kill":
      return { places: [process], isAway: true, isCrash: true, begin: [kill], end: [restart("keep")] };
    case "lose-clock":
      return { places: [process], isAway: true, isCrash: true, begin: [kill], end: [restart("lose")] };
    case "tear":
      return {
        places: [process],
        isAway: true,
        isCrash: true,
        begin: [{ name: "disk", value: { node, tear: true } }, kill],
        end: [restart("keep")],
      };
    case "pause": {
      const pause = { name: kind, value: node };
      return { places: [process], isAway: true, begin: [pause], end: [undoingOf(pause)] };
    }
    case "slow-disk":
      return {
        places: [`disk ${node}`],
        begin: [{ name: "disk", value: { node, slow: draw.between(5, 100) } }],
        end: [{ name: "disk", value: { node, slow: 0 } }],
      };
    case "disk-error": {
      const operation = draw.one(["write", "sync", null] as const);
      const error =
        operation === null
          ? { full: true }
          : { fail: { operation, nth: draw.between(1, 5), lasts: "once" as const } };
      return {
        // On a node that is down, the error would wait for its next life, and so outlast the fault.
        places: [process, `disk ${node}`, `running ${node}`],
        isAway: true,
        isCrash: true,
        begin: [{ name: "disk", value: { node, ...error } }],
        end: [{ name: "disk", value: { node, full: false } }, restart("keep")],
      };
    }
    case "clock": {
      const value = { node, offset: draw.between(-10_000, 10_000), drift: draw.between(-500, 500) };
      const clock = { name: kind, value };
      return { places: [`clock ${node}`], begin: [clock], end: [undoingOf(clock)] };
    }
  }
}

type NetworkFaultKind = Exclude<FaultKind, NodeFaultKind | KindFault | `stop${string}`>;

function networkFault(
  kind: NetworkFaultKind,
  nodes: readonly NodeId[],
  network: NonNullable<Scenario["network"]>,
  draw: Draw,
  link: () => Link,
): StormFault {
  switch (kind) {
    case "partition": {
      const mixed = draw.shuffled(nodes);
      const sides = draw.between(1, nodes.length - 1);
      return cut({ name: "partition", value: { groups: [mixed.slice(0, sides), mixed.slice(sides)] } });
    }
    case "isolate":
      return cut({ name: "isolate", value: draw.one(nodes) });
    case "one-way":
      return cut({ name: "cut", value: link() });
    case "flap": {
      const [up, down] = [draw.between(20, 500), draw.between(20, 500)];
      return cut({ name: "flap", value: { ...link(), up, down } });
    }
    case "clog":
      return cut({ name: "clog", value: link() });
    case "loss":
      return onLinks(kind, link, draw, { loss: draw.share(0.05, 0.5) }, { loss: network.loss ?? 0 });
    case "duplicate":
      return onLinks(
        kind,
        link,
        draw,
        { duplicate: draw.share(0.05, 0.5) },
        { duplicate: network.duplicate ?? 0 },
      );
    case "reorder":
      return onLinks(kind, link, draw, { reorder: draw.share(0.1, 0.5) }, { reorder: network.reorder ?? 0 });
    case "delay": {
      const slow = { kind: "uniform" as const, minMs: 0, maxMs: draw.between(20, 300) };
      return onLinks(kind, link, draw, { latency: slow }, { latency: network.latency ?? null });
    }
  }
}

type Link = Action<"cut">["value"];

const pair = (nodes: readonly NodeId[], draw: Draw): Link => {
  const [from, to] = draw.two(nodes);
  return { from, to };
};

/** One partition at a time, because healing cannot end a single one. */
const cut = (begin: Action<"partition" | "isolate" | "cut" | "flap" | "clog">): StormFault => ({
  places: ["network"],
  isAway: true,
  begin: [begin],
  end: [undoingOf(begin)],
});

type LinkValue = Extract<Action, { name: "link" }>["value"];

/** A fault on one link, or on all links. */
function onLinks(
  kind: FaultKind,
  link: () => Link,
  draw: Draw,
  begin: LinkValue,
  end: LinkValue,
): StormFault {
  const where = draw.below(2) === 0 ? {} : link();
  return {
    places: [kind],
    begin: [{ name: "link", value: { ...where, ...begin } }],
    end: [{ name: "link", value: { ...where, ...end } }],
  };
}
