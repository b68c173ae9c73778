/**
 * Process lifetimes: when each node was running, paused, down or starting, and what ended each of its processes.
 * The fold of ./intervals.ts fills it. `lifetimesOf` there gives those of an event log.
 */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";
import type { Mutable } from "../../mutable.ts";
import { lowerBound, type Moment, timeOrder } from "../event-log.ts";
import type { TimeSpan } from "../search/subject.ts";
import { isDown, isExit, isProcessStart, type ProcessTurn } from "./processes.ts";

/** The state of a node for its clients. "unreachable": the lab has no connection to a node of a joined cluster. */
export type ProcessState = "down" | "starting" | "paused" | "unreachable" | "removed" | "running";

/** The lab's events about one process. Each is absent until it happens. */
interface Lifetime {
  /** The process is ready to serve. */
  readonly start?: RecordedEvent;
  /** The latest command to kill or stop it. */
  readonly order?: RecordedEvent;
  readonly powerCut?: RecordedEvent;
  /** The disk setting that makes a kill lose unflushed writes. Scenarios cut the power this way. */
  readonly tear?: RecordedEvent | undefined;
  readonly exit?: RecordedEvent;
}

export class Lifetimes {
  /** By node, oldest first. Only the last has no exit. */
  readonly #lifetimes = new Map<string, Mutable<Lifetime>[]>();
  readonly #changes = new Map<string, { readonly at: TimeMs; readonly state: ProcessState }[]>();

  /** Takes events in the order of time. */
  take(event: RecordedEvent, turn: ProcessTurn | null): void {
    if (turn !== null) this.#change(event, turn);
    const node = fieldOf(event, "node");
    if (event.node !== labLane || node === undefined) return;
    const all = this.#lifetimes.get(node) ?? this.#lifetimes.set(node, [{}]).get(node)!;
    const current = all.at(-1)!;
    const disk = detailOf(event, "disk");
    if (isProcessStart(event)) current.start = event;
    else if (isLab(event, "kill", "stop")) current.order = event;
    else if (disk["power-cut"] === true) current.powerCut = event;
    else if (disk.tear !== undefined) current.tear = disk.tear ? event : undefined;
    else if (isExit(event)) {
      current.exit = event;
      all.push({});
    }
  }

  #change(event: RecordedEvent, { node, status }: ProcessTurn): void {
    const changes = this.#changes.get(node) ?? this.#changes.set(node, []).get(node)!;
    const before = changes.at(-1)?.state;
    const state = status !== "removed" && isDown(status) ? "down" : status;
    // A server has its first event when it is spawned. It serves only when the lab reports it ready.
    const isSpawn = before === "starting" && state === "running" && event.node !== labLane;
    if (state !== before && !isSpawn) changes.push({ at: event.at, state });
  }

  of(node: string): readonly Lifetime[] {
    return this.#lifetimes.get(node) ?? [{}];
  }

  /** The process that the node has at a moment, its exit included. Between two processes, the next one. */
  at(node: string, moment: Moment): Lifetime {
    const all = this.of(node);
    return all[lowerBound(all, ({ exit }) => exit !== undefined && timeOrder(exit, moment) < 0)]!;
  }

  exitsOf(node: string): RecordedEvent[] {
    return this.of(node).flatMap(({ exit }) => exit ?? []);
  }

  /** Whether its latest process has ended, and no other is ready yet. */
  hasExited(node: string): boolean {
    const all = this.of(node);
    return all.length > 1 && all.at(-1)!.start === undefined;
  }

  /** "running" if the node ran throughout the span, and otherwise its first other state. The span excludes `to`. */
  stateDuring(node: string, { from, to }: TimeSpan): ProcessState {
    const changes = this.#changes.get(node) ?? [];
    const index = lowerBound(changes, ({ at }) => at <= from);
    const state = changes[index - 1]?.state ?? "running";
    const next = changes[index];
    return state === "running" && next !== undefined && next.at < to ? next.state : state;
  }
}
