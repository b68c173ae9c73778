/** The crash of a server in a recording: its stack, and the steps that led to it. */
import type { Failure } from "../../../explain/failure.types.ts";
import { foldSteps } from "../../../explain/steps/fold.ts";
import { gatherSteps } from "../../../explain/steps/list.ts";
import type { Candidate } from "../../../explain/steps/source.ts";
import { faultSteps } from "../../../explain/steps/surroundings.ts";
import type { StepList } from "../../../explain/steps/types.ts";
import { crashLine } from "../../../text/log.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { systemSteps } from "./steps.ts";
import { operationText } from "./words.ts";

/** The lab hears of an end only when all output has been read. What a process printed this long before is its last. */
const lastWordsMs = 2_000;
/** Lines within this time are one report. Python prints its stack above the error, and most others below it. */
const togetherMs = 20;
const linesMax = { above: 20, below: 20 };
const stepsMax = 8;

export const isCrash = (event: RecordedEvent): boolean => detailOf(event, "misbehaved").crashed !== undefined;

const textOf = (line: RecordedEvent): string => detailOf(line, "log").text ?? "";

/** The errors of the package pg have a name in lower case. */
const isError = (line: RecordedEvent): boolean =>
  crashLine.test(textOf(line)) || textOf(line).startsWith("error: ");

interface LastWords {
  /** The line that names the error, if there is one. */
  readonly error: string | undefined;
  /** The lines around it, or else the last ones. */
  readonly stack: readonly string[];
  /** Their events, and those of all later lines. */
  readonly events: readonly RecordedEvent[];
}

export function lastWordsOf(eventLog: EventLog, crash: RecordedEvent): LastWords {
  const { crashed } = detailOf(crash, "misbehaved");
  const lines = eventLog
    .lane(crash.node)
    .filter(({ life, at }) => life === crash.life && crash.at - at <= lastWordsMs)
    .filter((event) => detailOf(event, "log").process === crashed);
  const error = lines.findLast(isError);
  const middle = error === undefined ? lines.length : lines.indexOf(error);
  const above = lines
    .slice(Math.max(0, middle - linesMax.above), middle)
    .filter(({ at }) => error === undefined || error.at - at <= togetherMs);
  const events = [...above, ...lines.slice(middle)];
  return {
    error: error && textOf(error),
    stack: events.slice(0, above.length + linesMax.below).map(textOf),
    events,
  };
}

/** The last requests, statements and log lines of the node, but those in `omitted`. */
function lastSteps(
  eventLog: EventLog,
  { node, at }: RecordedEvent,
  omitted: ReadonlySet<number>,
): Candidate[] {
  const span = { topic: { keys: [], elements: [] }, from: at - lastWordsMs, to: at, operations: [] };
  const requests = eventLog
    .lane(node)
    .filter((event) => isLocal(event, "request") && span.from <= event.at && event.at <= at)
    .map((event): Candidate => ({
      kind: "operation",
      events: [event.id],
      lane: node,
      text: operationText(eventLog, event),
      touches: true,
    }));
  return [...requests, ...gatherSteps(eventLog, span, systemSteps)]
    .filter(({ kind, events }) => kind !== "fault" && !omitted.has(events[0]!))
    .filter(({ lane, arrow }) => lane === node || arrow?.to === node)
    .sort((a, b) => timeOrder(eventLog.event(a.events[0]!)!, eventLog.event(b.events[0]!)!))
    .map((step, index, all) => ({
      ...step,
      touches: index >= all.length - stepsMax || step.arrow?.lost !== undefined,
    }));
}

/** Null for any other failure. */
export function listCrash(eventLog: EventLog, { proof, stored }: Failure): StepList | null {
  const named = eventLog.withIds(proof);
  const crash = named.find(isCrash);
  if (crash === undefined || stored === undefined) return null;
  const { stack, events } = lastWordsOf(eventLog, crash);
  const steps: Candidate[] = [
    ...faultSteps(eventLog, { from: named[0]!.at, to: crash.at }),
    ...lastSteps(eventLog, crash, new Set([crash, ...events].map(({ id }) => id))),
    {
      kind: "local",
      events: [crash.id],
      lane: crash.node,
      text: stored.headline,
      notes: stack,
      verdict: "wrong",
      touches: true,
    },
  ];
  const rule = `These are the last steps of ${crash.node}, and the faults before its end.`;
  return foldSteps(eventLog, rule, steps, { landmarks: new Set(proof) });
}
