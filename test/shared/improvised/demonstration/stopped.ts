/** Compares the text that is shown at each step of a demonstration with that of the same one, stopped at that step. */
import { expect } from "vitest";
import { rowsAmong } from "../../../../renderer/outline/lines.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { explainRowAtStep } from "../../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { stepSlides } from "../../../../shared/pictures/slides/demonstration.ts";
import type { Diagram } from "../../../../shared/pictures/slides/diagram/diagram.ts";
import { Moments } from "../../../../shared/pictures/slides/shot.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import { scopeOf } from "../../../../shared/pictures/story/scope.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { latestRequest, subjectOfEvent } from "../../../../shared/trace/clients/latest-request.ts";
import { decisionsOfStep } from "../../../../shared/trace/decisions/choice.ts";
import { eventLogAt, outlineAt } from "../../../../shared/trace/demonstration/past.ts";
import { stepsOf } from "../../../../shared/trace/demonstration/steps.ts";
import { waitingAt } from "../../../../shared/trace/demonstration/waiting.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { noSubject } from "../../../../shared/trace/search/subject.ts";
import { Instructor, type Subject } from "../../lab/hand/instructor.ts";
import { simulatedLab } from "../../lab/hand/simulated.ts";
import { lecture } from "./lecture.ts";

interface Played {
  readonly events: readonly RecordedEvent[];
  /** The lengths of the recording at moments when the lab was at rest. */
  readonly sizes: readonly number[];
}

export async function playLecture(seed: number): Promise<Played> {
  const { steps, events } = await lecture(seed);
  return { events, sizes: steps.map(({ size }) => size) };
}

/** The instructor pauses before each command, as a person does. */
export async function playScript(script: (by: Instructor) => Promise<unknown>): Promise<Played> {
  const [lab, sizes] = [simulatedLab(1, "real"), [] as number[]];
  let hasCluster = false;
  const call: Subject["call"] = async (name, params) => {
    const answer = await lab.call(name, params);
    hasCluster ||= name === "cluster.new";
    if (hasCluster) await lab.pass(300);
    sizes.push(lab.recorded().length);
    return answer;
  };
  await script(
    new Instructor({
      call,
      send: (name, params) => lab.send(name, params),
      state: () => lab.state(),
      recorded: () => lab.recorded(),
      until: (check) => lab.until(check),
      talk: () => lab.talk(),
    }),
  );
  return { events: [...lab.recorded()], sizes };
}

/** All words and colours of a story's parts. The events that they stand for are left out. */
function labelsOf(story: Story): string[] {
  const found = [...(story.numbers?.values() ?? [])];
  const collect = (part: unknown, depth: number): void => {
    if (typeof part === "string") found.push(part);
    if (typeof part !== "object" || part === null || "lamport" in part || ("type" in part && "at" in part))
      return;
    if (depth > 0) for (const inner of Object.values(part)) collect(inner, depth - 1);
  };
  const { marks, arrows, stubs, bars, bands, roles, faults, breaches } = story;
  collect([marks, arrows, stubs, bars, bands, roles, faults, breaches], 5);
  return found;
}

function reader(events: readonly RecordedEvent[]) {
  const eventLog = EventLog.of(events);
  const [outline, causality] = [outlineOf(eventLog), new Causality(eventLog)];
  const [steps, slides] = [stepsOf(outline), stepSlides(new Moments(eventLog))];
  const textAt = (number: number) => {
    const [step, slide] = [steps[number - 1]!, slides[number - 1]!];
    const at = step.until;
    const { rows: known, counts } = outlineAt(eventLog, outline, at);
    const later = new Set(steps.slice(number).map(({ row }) => row.id));
    const own = new Set(steps.map(({ row }) => row.id));
    const rows = rowsAmong(steps, known);
    const request = latestRequest(eventLog, at ?? eventLog.last);
    const subject = request === undefined ? noSubject : subjectOfEvent(eventLog, request);
    const past = eventLogAt(eventLog, at)!;
    const chosen = choose(past, {
      ...scopeOf(past, subject),
      until: at,
      waiting: waitingAt(eventLog, at).map((each) => ({ ...each, id: String(each.id) })),
    });
    const inquiry = new Inquiry(eventLog, causality, at ?? Infinity);
    return {
      counts,
      rows: rows
        .filter(({ id }) => !later.has(id))
        .map(({ title, outcome, status }) => [title, outcome, status]),
      laterOutcomes: rows
        .filter(({ id }) => later.has(id))
        .flatMap(({ outcome, status }) => outcome ?? status ?? []),
      explanations: rows
        .filter(({ id, kind }) => !own.has(id) || (id === step.row.id && kind === "fault"))
        .map((row) => explainRowAtStep(inquiry, row)?.answer),
      story: labelsOf(storyOf(past, { ...chosen, countsHeld: "ended", clocks: "versions" })),
      decisions: decisionsOfStep(eventLog, step).all.map(({ action, reason, compared }) => [
        action,
        reason,
        JSON.stringify(compared),
      ]),
      slide: [slide.caption, slide.text, ...labelsOf((slide.panels()[0]!.figure as Diagram).story)],
    };
  };
  return { count: steps.length, textAt };
}

/** Returns the number of steps that were compared. */
export function expectSameAsStopped({ events, sizes }: Played, name: string): number {
  const whole = reader(events);
  const compared = new Set([0, whole.count]);
  // The last moment of a step counts.
  for (const size of [...new Set(sizes)].toReversed()) {
    const stopped = reader(events.slice(0, size));
    const number = stopped.count;
    if (compared.has(number)) continue;
    compared.add(number);
    expect(whole.textAt(number), `${name}, step ${number}`).toEqual(stopped.textAt(number));
  }
  expect(compared.size - 2, name).toBeGreaterThanOrEqual(whole.count - 2);
  return compared.size - 2;
}
