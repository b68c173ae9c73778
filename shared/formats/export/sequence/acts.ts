/** The rows for what the lab did: faults in the words of the window's chips, a scenario's steps, and notes. */
import type { NodeId } from "../../../ids.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { faultLabel, nodesLabel } from "../../../trace/faults/labels.ts";
import { type Fault, standingAt } from "../../../trace/faults/in-force.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { labNotes } from "../../../events/names.ts";
import { isDown, isProcessStart } from "../../../trace/faults/processes.ts";
import { sentenceOf, stepText } from "../../../trace/words/sentences.ts";
import { isSketched, laneName } from "../../../trace/imported/sketched.ts";
import { detailOf } from "../../../events/typed.ts";
import type { CaptionRow, FaultRow } from "./types.ts";
import { changesFaults, faultIntervals } from "../../../trace/faults/intervals.ts";

/** The marks and the faults say all that these events do. */
const silent: ReadonlySet<string> = new Set([
  "cluster",
  "sketch",
  "effect",
  "pace",
  "hand-choice",
  "hand-all",
  ...labNotes,
]);

function describeBegin(eventLog: EventLog, fault: Fault): string {
  if (fault.kind === "process")
    return `${laneName(eventLog, fault.node)} ${fault.status === "failed" ? "crashed" : fault.status}`;
  if (fault.kind !== "partition" || fault.partition.zone !== undefined) return faultLabel(fault);
  const { groups, cut } = fault.partition;
  const all = groups.flat().length;
  const across = groups.reduce((sum, { length }) => sum + length * (all - length), 0);
  return `partition: ${cut.length === across ? groups.map(nodesLabel).join(" | ") : faultLabel(fault)}`;
}

/**
 * Null when another row tells it: the mark of a restart, or the fault that takes its place. A program or a server has
 * that mark at its spawn, and is ready later.
 */
function describeEnd(
  eventLog: EventLog,
  fault: Fault,
  standing: readonly Fault[],
  by: number,
): string | null {
  if (fault.kind === "partition")
    return standing.some(({ kind }) => kind === "partition") ? null : "network healed";
  if (fault.kind === "rule") return `rule ended: ${fault.how}`;
  if (fault.kind !== "process") return `ended: ${faultLabel(fault)}`;
  const isReplaced = standing.some((other) => other.kind === "process" && other.node === fault.node);
  if (isReplaced) return null;
  const name = laneName(eventLog, fault.node);
  if (fault.status === "paused") return `${name} resumes`;
  const ended = faultIntervals(eventLog).find(({ endEvent }) => endEvent === by);
  return ended?.kind === "down" && ended.spawn !== undefined && isProcessStart(eventLog.event(by)!)
    ? `${name} is ready`
    : null;
}

/** Follows the lab's events in their order. */
export class Acts {
  readonly #eventLog: EventLog;
  #standing: readonly Fault[] = [];
  #step = "";

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  /** The row for all that has changed since the last one, if anything has. */
  faultsAt(moment: Pick<RecordedEvent, "at" | "id">): FaultRow[] {
    const eventLog = this.#eventLog;
    const [before, standing] = [this.#standing, standingAt(eventLog, moment)];
    this.#standing = standing;
    const without = (some: readonly Fault[], others: readonly Fault[]) => {
      const known = new Set(others.map((fault) => describeBegin(eventLog, fault)));
      return some.filter((fault) => !known.has(describeBegin(eventLog, fault)));
    };
    const changes = [
      ...without(before, standing).map((fault) => ({
        fault,
        phrase: describeEnd(eventLog, fault, standing, moment.id),
      })),
      ...without(standing, before).map((fault) => ({ fault, phrase: describeBegin(eventLog, fault) })),
    ].filter(({ phrase }) => phrase !== null);
    if (changes.length === 0) return [];
    const nodes = new Set(changes.map(({ fault }) => ("node" in fault ? (fault.node as NodeId) : null)));
    const node = nodes.size === 1 ? [...nodes][0]! : null;
    const down = standing.flatMap((fault) =>
      fault.kind === "process" && isDown(fault.status) ? (fault.node as NodeId) : [],
    );
    return [{ kind: "fault", node, lines: changes.map(({ phrase }) => phrase!), down }];
  }

  /** `caption` takes the place of a step's actions, which the rows below it show. */
  captionOf(event: RecordedEvent, caption: string | undefined): CaptionRow[] {
    const { name, detail } = event;
    if (name === "step") {
      this.#step = caption ?? stepText(detail);
      return [{ kind: "caption", text: `Step ${detailOf(event, "step").number ?? "?"}: ${this.#step}` }];
    }
    const isSaid =
      name === "note" && this.#step.includes((detailOf(event, "note").text ?? "").replace(/\.$/, ""));
    const isSingleAct =
      name === "node-removed" || detailOf(event, "disk")["power-cut"] === true || !changesFaults(event);
    if (isSaid || !isSingleAct || silent.has(name) || isSketched(this.#eventLog)) return [];
    return [{ kind: "caption", text: sentenceOf(event, this.#eventLog) }];
  }
}
