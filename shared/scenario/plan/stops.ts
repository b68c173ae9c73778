/** Faults in which nodes stop gracefully. They get time to hand their data over, if their kind does that. */
import { restart } from "../../faults/process.ts";
import type { NodeId } from "../../ids.ts";
import type { Action } from "../schema.ts";
import type { Draw } from "../../draw.ts";
import type { StormFault } from "./fault.ts";

/** Time for a leave. A node can only come back after it has left. */
export const moveMs = 3_000;
/** Pause between two changes of the ring. */
export const ringRestMs = 2_000;

/** Returns null when there are too few nodes. */
export function stopFault(
  kind: "stop" | "stop-all" | "stop-several",
  nodes: readonly NodeId[],
  draw: Draw,
): StormFault | null {
  switch (kind) {
    case "stop": {
      const node = draw.one(nodes);
      return ringFault(node, { name: "stop", value: node }, restart(node));
    }
    case "stop-all":
      return stopTogether(draw.shuffled(nodes), []);
    case "stop-several":
      if (nodes.length < 3) return null;
      return stopTogether(draw.shuffled(nodes).slice(0, draw.between(2, nodes.length - 1)), []);
  }
}

/** The nodes are stopped gracefully at the same moment, and started again. */
export const stopTogether = (nodes: readonly NodeId[], meanwhile: readonly Action[]): StormFault => ({
  places: ["ring", "network", ...nodes.map((node) => `process ${node}`)],
  rest: ringRestMs,
  least: moveMs,
  isAway: true,
  begin: nodes.map((node) => ({ name: "stop", value: node })),
  end: [...meanwhile, ...nodes.map(restart)],
});

/** One change of the ring at a time, followed by a pause in which its keys can move. */
export const ringFault = (node: NodeId, begin: Action, end: Action): StormFault => ({
  places: ["ring", `process ${node}`],
  rest: ringRestMs,
  least: moveMs,
  isAway: true,
  begin: [begin],
  end: [end],
});
