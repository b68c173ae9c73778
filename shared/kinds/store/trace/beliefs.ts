/**
 * What nodes believe about each other, and which moves of the ring they carry out, according to their own events. A new
 * process begins without beliefs.
 */
import type { NodeId } from "../../../ids.ts";
import { texts } from "../../../events/detail.ts";
import type { RecordedEvent, TraceEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";

export interface Belief {
  /** Status by node; the node itself is not among them. */
  readonly members: ReadonlyMap<string, string>;
  /** For each unfinished move: its phase, by the node that moves. */
  readonly moves: ReadonlyMap<string, string>;
}

interface MutableBelief extends Belief {
  readonly members: Map<string, string>;
  readonly moves: Map<string, string>;
}

const names: ReadonlySet<string> = new Set(["start", "present", "member", "move"]);

export class Beliefs {
  readonly #held = new Map<string, MutableBelief>();

  /** Null when this node has no events yet, not even a start. */
  of(node: string): Belief | null {
    return this.#held.get(node) ?? null;
  }

  /** Assumes that the node believes these nodes to be alive, and nothing else. */
  assume(node: string, alive: readonly string[]): void {
    this.#held.set(node, { members: new Map(alive.map((other) => [other, "alive"])), moves: new Map() });
  }

  /** Whether `observe` uses events of this kind. */
  usesEvent({ type, name }: Pick<TraceEvent, "type" | "name">): boolean {
    return type === "local" && names.has(name);
  }

  observe(event: TraceEvent): void {
    if (!this.usesEvent(event)) return;
    const { node, name } = event;
    if (name === "start" || name === "present") return this.assume(node, []);
    const { about } = detailOf(event, "member", "move");
    if (about === undefined) return;
    if (!this.#held.has(node)) this.assume(node, []);
    const held = this.#held.get(node)!;
    const [{ status }, { phase }] = [detailOf(event, "member"), detailOf(event, "move")];
    if (status !== undefined && about !== node) held.members.set(about, status);
    if (phase === "done" || phase === "given up") held.moves.delete(about);
    else if (phase !== undefined) held.moves.set(about, phase);
  }
}

/** Whether a message of the membership protocol says that this node has this status. */
export const carries = (event: RecordedEvent, about: string, status: string): boolean =>
  [...(fieldOf(event, "rumours") ?? []), ...texts(fieldOf(event, "members"))].some((claim) =>
    claim.startsWith(`${about} ${status} `),
  );

/** The node whose message led to this "member" event; null when the node found it out itself. */
export function tellerOf(eventLog: EventLog, event: RecordedEvent): NodeId | null {
  const lane = eventLog.lane(event.node);
  const before = lane.slice(0, lane.indexOf(event)).findLast(({ type }) => type !== "local");
  if (before?.type !== "receive") return null;
  const { about = "", status = "alive" } = detailOf(event, "member");
  return carries(before, about, status) ? (before.peer ?? null) : null;
}
