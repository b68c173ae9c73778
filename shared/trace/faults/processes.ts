/**
 * What an event says about a node's process: whether it starts, runs, is paused or has ended, and how. All views use
 * this module, so that a node is never down on the timeline while it runs on the map.
 */
import type { NodeId } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";

export interface ProcessTurn {
  readonly node: NodeId;
  readonly status: ModelNodeStatus;
}

const ofLab: Readonly<Record<string, ModelNodeStatus>> = {
  "node-added": "starting",
  "node-started": "running",
  connected: "running",
  kill: "killed",
  crash: "failed",
  pause: "paused",
  resume: "running",
  restart: "starting",
  "node-removed": "removed",
};

/** Returns null when the event is not about a process. `before` returns the node's status until then. */
export function turnOf(
  event: RecordedEvent,
  before: (node: NodeId) => ModelNodeStatus | undefined,
): ProcessTurn | null {
  const { name } = event;
  if (event.node !== labLane) {
    if (event.type !== "local" || (name !== "start" && name !== "stop")) return null;
    const ended = detailOf(event, "stop").failure === undefined ? "stopped" : "leave failed";
    return { node: event.node, status: name === "start" ? "running" : ended };
  }
  const node = fieldOf(event, "node") as NodeId | undefined;
  if (node === undefined) return null;
  if (name === "exited") return { node, status: exitOf(event, before(node)) };
  if (name === "disconnected") return { node, status: silenceOf(event, before(node)) };
  return Object.hasOwn(ofLab, name) ? { node, status: ofLab[name]! } : null;
}

/** A node that has reported its end is known to be down. Of any other, the lab knows only that it hears nothing. */
function silenceOf(event: RecordedEvent, before: ModelNodeStatus | undefined): ModelNodeStatus {
  if (before !== undefined && isDown(before)) return before;
  return detailOf(event, "disconnected").ended === true ? "stopped" : "unreachable";
}

/** A removed node stays removed, and a failed leave stays failed, however the process ended. */
function exitOf(event: RecordedEvent, before: ModelNodeStatus | undefined): ModelNodeStatus {
  const { signal, code, expected } = detailOf(event, "exited");
  if (before === "removed" || before === "leave failed") return before;
  if (signal === "SIGKILL" || before === "killed") return "killed";
  // A simulated node that ends itself with a failure, as an algorithm's does in a crash, counts as expected.
  if (code === 1) return "failed";
  return expected === true || code === 0 ? "stopped" : "failed";
}

const down = ["killed", "stopped", "leave failed", "failed", "removed"] as const;
export type DownStatus = (typeof down)[number];

/** Whether the node ended in good order. Every other end is drawn as an alarm. */
export const isOrderly = (status: ModelNodeStatus): boolean => status === "stopped" || status === "removed";

/** Whether the node has no process, and none is being started. */
export const isDown = (status: ModelNodeStatus): status is DownStatus =>
  (down as readonly string[]).includes(status);

/** "unreachable": the lab has no connection to a node of a joined cluster, and does not know whether it runs. */
export type ModelNodeStatus = "starting" | "running" | "paused" | "unreachable" | DownStatus;
