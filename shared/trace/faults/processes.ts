/**
 * What an event says about a node's process: whether it starts, runs, is paused or has ended, and how. Views read the
 * lab's reports of processes only through this module, so that they agree on each node's state.
 */
import type { NodeId } from "../../ids.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab, type DetailOf } from "../../events/typed.ts";

export interface ProcessTurn {
  readonly node: NodeId;
  readonly status: ModelNodeStatus;
}

export const exitEvent = "exited";

/** The lab's events that report a process instead of acting on it. */
export const processReports: readonly string[] = ["node-started", exitEvent];

/** The lab reports that a process is ready to serve. */
export const isProcessStart = (event: RecordedEvent): boolean => isLab(event, "node-started");

/** Empty for any other event. */
export const processStartOf = (event: RecordedEvent | undefined): DetailOf<"node-started"> =>
  detailOf(event, "node-started");

export interface ProcessExit {
  readonly node: NodeId;
  readonly status: "killed" | "stopped" | "failed";
  /** "error" and "success": the process ended itself, with such an exit code. */
  readonly cause: "SIGTERM" | "signal" | "error" | "success";
  /** False when the lab did not ask for it. */
  readonly isExpected: boolean;
  /** The reason that the process gave, if it ended before it was ready. */
  readonly startFailure?: string;
}

export const isExit = (event: TraceEvent): boolean => isLab(event, exitEvent);

export function exitOf(event: RecordedEvent | undefined): ProcessExit | undefined {
  if (event === undefined || !isExit(event)) return undefined;
  const { node = "a node", signal, code, expected, startFailure } = detailOf(event, "exited");
  // A simulated node that ends itself with a failure, as an algorithm's does in a crash, counts as expected.
  const isClean = code === 0 || (expected === true && code !== 1);
  const ownCause = code === 0 ? "success" : "error";
  return {
    node: node as NodeId,
    status: signal === "SIGKILL" ? "killed" : isClean ? "stopped" : "failed",
    cause: signal == null ? ownCause : signal === "SIGTERM" ? signal : "signal",
    isExpected: expected !== false,
    ...(startFailure !== undefined && { startFailure }),
  };
}

export const isUnexpectedExit = (event: RecordedEvent | undefined): boolean =>
  exitOf(event)?.isExpected === false;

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
  const exit = exitOf(event);
  if (exit !== undefined) return { node, status: statusAfter(exit, before(node)) };
  if (name === "disconnected") return { node, status: silenceOf(event, before(node)) };
  return Object.hasOwn(ofLab, name) ? { node, status: ofLab[name]! } : null;
}

/** A node that has reported its end is known to be down. Of any other, the lab knows only that it hears nothing. */
function silenceOf(event: RecordedEvent, before: ModelNodeStatus | undefined): ModelNodeStatus {
  if (before !== undefined && isDown(before)) return before;
  return detailOf(event, "disconnected").ended === true ? "stopped" : "unreachable";
}

/** A removed node stays removed, and a failed leave stays failed, however the process ended. */
const statusAfter = ({ status }: ProcessExit, before: ModelNodeStatus | undefined): ModelNodeStatus =>
  before === "removed" || before === "leave failed" || before === "killed" ? before : status;

const down = ["killed", "stopped", "leave failed", "failed", "removed"] as const;
export type DownStatus = (typeof down)[number];

/** Whether the node ended in good order. Every other end is drawn as an alarm. */
export const isOrderly = (status: ModelNodeStatus): boolean => status === "stopped" || status === "removed";

/** Whether the node has no process, and none is being started. */
export const isDown = (status: ModelNodeStatus): status is DownStatus =>
  (down as readonly string[]).includes(status);

/** "unreachable": the lab has no connection to a node of a joined cluster, and does not know whether it runs. */
export type ModelNodeStatus = "starting" | "running" | "paused" | "unreachable" | DownStatus;
