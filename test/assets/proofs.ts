/** Checks that the events which an answer shows are those that its expectations are about. */
import type { RunRecord, RunVerdict } from "../../shared/scenario/run.types.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { Run } from "../../shared/pictures/slides/shot.ts";
import { stepOf } from "../../shared/trace/steps.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import { EventLog, timeOrder } from "../../shared/trace/event-log.ts";
import { isReply, requestOf } from "../../shared/trace/clients/requests.ts";

const textsIn = (value: unknown): unknown[] =>
  typeof value === "object" && value !== null ? Object.values(value).flatMap(textsIn) : [value];

/** One sentence for each event of the proof that is missing, comes too late, or is tied to no expectation. */
export function unproven(scenario: Scenario, record: RunRecord, verdict: RunVerdict): string[] {
  const eventLog = new EventLog();
  eventLog.append(record.events);
  const run = new Run(scenario, eventLog);
  const judged = [
    ...textsIn(scenario.expect).flatMap((name) => run.labelled(String(name)) ?? []),
    ...verdict.results.flatMap(({ proof }) => proof.map((id) => eventLog.event(id)!)),
    ...repliesJudged(scenario, record),
  ];
  const stepAround = (event: RecordedEvent) => (event.node === labLane ? [event] : stepOf(eventLog, event));
  const steps = new Set(judged.flatMap(stepAround));
  const requests = new Set(judged.flatMap((event) => requestOf(event) ?? []));
  const { look, until } = scenario.proof!;
  const moment = until === undefined ? undefined : run.labelled(until);
  return look.flatMap((name) => {
    const event = run.labelled(name);
    if (event === undefined) return `"${name}" is not in the run`;
    if (
      moment !== undefined &&
      timeOrder(event, moment) > 0 &&
      run.until(moment).event(event.id) === undefined
    )
      return `"${name}" comes after the moment that is shown`;
    return steps.has(event) || requests.has(requestOf(event)!) ? [] : `no expectation is about "${name}"`;
  });
}

/** The recorded replies that say what an expectation says of a named operation. */
function repliesJudged({ expect }: Scenario, { calls, events }: RunRecord): RecordedEvent[] {
  return expect.flatMap((expectation) => {
    if (!("operations" in expectation) || expectation.operations.count === 0) return [];
    const { as, outcome, value, values = value === undefined ? [] : [value] } = expectation.operations;
    const made = calls.find((record) => as !== undefined && record.as === as);
    if (made?.call.request.kind !== "data") return [];
    const [{ node }, { op, key }] = [made.call, made.call.request];
    const id = made.answer?.ok === true ? made.answer.request : undefined;
    return events.filter(
      (event) =>
        isReply(event) &&
        (id === undefined
          ? event.node === node && event.op === op && event.key === key
          : requestOf(event) === id) &&
        (event.detail?.["ok"] === true) === ((outcome ?? made.outcome) === "ok") &&
        (op !== "get" || values.every((each) => textsIn(event.detail?.["values"]).includes(each))),
    );
  });
}
