/** The diagram of one run of a what-if: on one axis with the other run, and with a line at their first difference. */
import type { NodeId } from "../../../ids.ts";
import type { Both } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import type { Story } from "../../story/types.ts";
import { Diagram, type DrawnDiagram, type Fitting } from "../diagram/diagram.ts";
import type { Script } from "../diagram/script.ts";
import type { Canvas } from "../types.ts";
import { commonAxis } from "./common-axis.ts";
import { onBoth } from "./runs.ts";

/** On the axis: the distance of the line from the last column before a crash, and from the first of all. */
const behind = 0.3;
const ahead = -0.8;
/** On the axis: a late message arrives at least so far right of the punctual one. */
const lateness = 2;

/** The axis has steps and no times. So a delay in which nothing else is drawn needs room of its own. */
function lateArrival(stories: Both<Story>, { message }: RecordedEvent): Both<number> | undefined {
  const { left, right } = onBoth(
    (side) => stories[side].arrows.find(({ to }) => to.events[0]!.message === message)?.to.x,
  );
  if (left === undefined || right === undefined) return undefined;
  const axis = commonAxis(stories);
  return axis.right(right) < axis.left(left) + lateness ? { left: left + lateness, right } : undefined;
}

export class RunDiagram extends Diagram {
  /** The run up to the end of what is drawn. */
  readonly eventLog: EventLog;
  #fitting: Fitting = {};

  constructor(eventLog: EventLog, script: Script) {
    super(eventLog, { ...script, whole: eventLog });
    this.eventLog = eventLog;
  }

  /** Puts both on one axis. `split`: the send or the kill behind which the runs differ. */
  static align({ left, right }: Both<RunDiagram>, split: RecordedEvent): void {
    const stories = { left: left.story, right: right.story };
    const places = { left: left.#placeOf(split), right: right.#placeOf(split) };
    const axis = commonAxis(stories, split.node === labLane ? places : lateArrival(stories, split));
    const x = Math.min(axis.left(places.left), axis.right(places.right));
    const span = Math.max(axis.left(left.length), axis.right(right.length));
    left.#fitting = { other: right, span, placing: axis.left, divider: { x, text: null } };
    right.#fitting = { other: left, span, placing: axis.right, divider: { x, text: "first difference" } };
  }

  /** For a changed run that is drawn alone. */
  divideAt(split: RecordedEvent): void {
    this.#fitting = { divider: { x: this.#placeOf(split), text: "first difference" } };
  }

  /** On its own axis. */
  get length(): number {
    return this.story.columns.at(-1)?.x ?? 0;
  }

  /** Whether the event happens in the time that is drawn, and has no mark. */
  leavesOut(event: RecordedEvent): boolean {
    return (
      timeOrder(this.from!, event) <= 0 && event.at <= this.eventLog.last && !this.story.markOf.has(event.id)
    );
  }

  /** The nodes that look silent, although they send such messages as are drawn of others. */
  undrawnSenders(): NodeId[] {
    const { arrows, stubs } = this.story;
    const names = new Set(arrows.map(({ to }) => to.events[0]!.name));
    return this.nodes
      .filter((node) => [...arrows, ...stubs].every(({ from }) => from.node !== node))
      .filter((node) =>
        this.eventLog
          .lane(node)
          .some(
            (event) =>
              event.type === "send" &&
              names.has(event.name) &&
              this.eventLog.lost(event.message!) === undefined &&
              timeOrder(this.from!, event) <= 0,
          ),
      );
  }

  override draw(canvas: Canvas, selected: number | null): DrawnDiagram {
    return this.drawFitted(canvas, selected, this.#fitting);
  }

  #placeOf(split: RecordedEvent): number {
    const { markOf, columns } = this.story;
    const before = columns.findLast((column) => timeOrder(column, split) < 0);
    const own =
      split.node === labLane
        ? columns.find(({ id }) => this.eventLog.event(id) === split)
        : markOf.get(split.id);
    if (own !== undefined || before === undefined) return own?.x ?? ahead;
    const next = columns.find(({ x }) => x > before.x);
    return next === undefined ? before.x + behind : (before.x + next.x) / 2;
  }
}
