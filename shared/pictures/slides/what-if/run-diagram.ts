/** The diagram of one run of a what-if: on one axis with the other run, and with a line at their first difference. */
import type { Both } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { Diagram, type DrawnDiagram, type Fitting } from "../diagram/diagram.ts";
import type { Script } from "../diagram/script.ts";
import type { Canvas } from "../types.ts";
import { commonAxis } from "./common-axis.ts";

/** On the axis: the distance of the line from the last column before a crash, and from the first of all. */
const behind = 0.3;
const ahead = -0.8;

export class RunDiagram extends Diagram {
  /** The run up to the end of what is drawn. */
  readonly eventLog: EventLog;
  #fitting: Fitting = {};

  constructor(eventLog: EventLog, script: Script) {
    super(eventLog, { ...script, whole: eventLog });
    this.eventLog = eventLog;
    // A message or request that an earlier slide began is drawn from its beginning again.
    const earlier = this.story.marks.findLast(({ events }) => timeOrder(events[0]!, script.from!) < 0);
    if (earlier !== undefined) this.#fitting = { divider: { x: earlier.x + behind, text: "continues here" } };
  }

  /** Puts both on one axis. `split`: the send or the kill behind which the runs differ. */
  static align({ left, right }: Both<RunDiagram>, split: RecordedEvent): void {
    const axis = commonAxis({ left: left.story, right: right.story });
    const x = Math.min(axis.left(left.#placeOf(split)), axis.right(right.#placeOf(split)));
    const span = Math.max(axis.left(left.length), axis.right(right.length));
    left.#fitting = { other: right, span, placing: axis.left, divider: { x, text: null } };
    right.#fitting = { other: left, span, placing: axis.right, divider: { x, text: "first difference" } };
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

  override draw(canvas: Canvas, selected: number | null): DrawnDiagram {
    return this.drawFitted(canvas, selected, this.#fitting);
  }

  #placeOf(split: RecordedEvent): number {
    const { markOf, columns } = this.story;
    const before = columns.findLast((column) => timeOrder(column, split) < 0);
    const sender = split.node === labLane ? undefined : markOf.get(split.id);
    return sender?.x ?? (before === undefined ? ahead : before.x + behind);
  }
}
