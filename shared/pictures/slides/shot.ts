/** A shot: a run up to the moment that a slide shows. Figures see nothing later, so they cannot give it away. */
import { labelled } from "../../scenario/match.ts";
import type { Scenario } from "../../scenario/schema.ts";
import { stepOf } from "../../trace/steps.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { EventLog, timeOrder } from "../../trace/event-log.ts";
import { detailOf } from "../../events/typed.ts";
import { exitOf } from "../../trace/faults/processes.ts";
import { lifetimesOf } from "../../trace/faults/intervals.ts";

export interface Shot {
  readonly scenario: Scenario;
  /** The events up to the moment. */
  readonly eventLog: EventLog;
  /** The run up to the moment of its answer. A figure takes its scale from it, so that nothing moves between slides. */
  readonly whole: EventLog;
  /** The run that is drawn beside it, on the same scale. */
  readonly other?: EventLog;
  /** The replies to clients that the words of a what-if tell of. */
  readonly replies?: readonly RecordedEvent[];
  /** The first step that has a slide. What comes before it only sets the scene. */
  readonly start: RecordedEvent;
  /** The events that stand out. */
  readonly look: readonly RecordedEvent[];
  /** The event with this label in the whole run. It may lie after the moment. */
  labelled(name: string): RecordedEvent | undefined;
}

/** The events of a run, up to any moment. */
export class Moments {
  readonly eventLog: EventLog;
  protected readonly inTime: readonly RecordedEvent[];
  readonly #parts = new Map<number, EventLog>();

  constructor(eventLog: EventLog) {
    this.eventLog = eventLog;
    this.inTime = eventLog.all.toSorted(timeOrder);
  }

  /** The last event before the lab stopped the processes of a real run. A simulated run has no such end. */
  get #end(): RecordedEvent | undefined {
    const { lab } = this.eventLog;
    const isAsked = (exit: RecordedEvent) =>
      lifetimesOf(this.eventLog).at(exitOf(exit)!.node, exit).order !== undefined;
    const exit = lab
      .slice(lab.findLastIndex(({ name }) => name === "step"))
      .find((event) => exitOf(event)?.cause === "success" && !isAsked(event));
    return exit && this.inTime[this.inTime.indexOf(exit) - 1];
  }

  /** The run up to this event and the rest of its node's step. Without an event, the whole run. */
  until(event: RecordedEvent | undefined = this.#end): EventLog {
    if (event === undefined) return this.eventLog;
    const last = event.node === labLane ? event : stepOf(this.eventLog, event).at(-1)!;
    if (!this.#parts.has(last.id)) {
      // The sender's network drops a message at once, but the loss is recorded after the step that sent it.
      // One that has waited by hand is lost only in a later step.
      const waited = new Set(
        this.eventLog.lab.map((act) => detailOf(act, "waiting", "hand-choice").messageId),
      );
      const momentOf = (each: RecordedEvent): RecordedEvent =>
        each.type === "lost" && detailOf(each, "lost").reason !== "unreachable" && !waited.has(each.message)
          ? (this.eventLog.send(each.message!) ?? each)
          : each;
      const isIn = (each: RecordedEvent): boolean => timeOrder(momentOf(each), last) <= 0;
      this.#parts.set(last.id, EventLog.of(this.eventLog.all.filter(isIn)));
    }
    return this.#parts.get(last.id)!;
  }
}

/** A run as its slides read it. */
export class Run extends Moments {
  readonly scenario: Scenario;

  constructor(scenario: Scenario, eventLog: EventLog) {
    super(eventLog);
    this.scenario = scenario;
  }

  labelled(name: string): RecordedEvent | undefined {
    return labelled(this.inTime, this.scenario.label, name);
  }

  /** The event with which a step began; `index` counts from 0. */
  step(index: number): RecordedEvent | undefined {
    return this.eventLog.lab.find((event) => detailOf(event, "step").number === index + 1);
  }

  get start(): RecordedEvent {
    const first = this.scenario.steps.findIndex(({ caption }) => caption !== undefined);
    return this.step(Math.max(0, first)) ?? this.inTime[0]!;
  }
}
