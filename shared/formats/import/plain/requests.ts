/**
 * Infers the order of a log that has only times and request ids.
 *
 * Where a request goes on in another lane, a message is drawn. Clocks may be wrong and a request may fork, so each such
 * message is marked as a guess. Only the order in which one process wrote its lines into one file is a fact.
 */
import { inferredOrder } from "../../../trace/imported/imported.ts";
import { asRequestId, type RequestId } from "../../../ids.ts";
import { plural } from "../../../text/phrases.ts";
import type { Problems } from "../problems.ts";
import type { ForeignStep } from "../steps.ts";

export interface LineStep extends ForeignStep {
  readonly process: string;
}

const reasons = {
  message: `${inferredOrder} from times: the log has only the request's id in both lanes, and no message.`,
  sameTime: `${inferredOrder} from the order of two lines with the same time and request id: the log has no message.`,
  file: `${inferredOrder} from times: this line and the one before it are in different files.`,
  sorted: `${inferredOrder} from times: in the file, this line does not follow the one before it.`,
  process: `${inferredOrder} from times: this line and the one before it are from different processes.`,
} as const;

/** Of the ids on a line, the one that most lanes know is its request. */
export function requestChooser(
  lines: readonly { readonly host: string; readonly line: { readonly requests: readonly string[] } }[],
): (ids: readonly string[]) => RequestId | undefined {
  const hosts = new Map<string, Set<string>>();
  if (lines.some(({ line }) => line.requests.length > 1))
    for (const { host, line } of lines)
      for (const id of line.requests) hosts.set(id, (hosts.get(id) ?? new Set<string>()).add(host));
  const reach = (id: string) => hosts.get(id)?.size ?? 0;
  return (ids) =>
    ids.length === 0 ? undefined : asRequestId(ids.reduce((a, b) => (reach(b) > reach(a) ? b : a)));
}

/** Returns the steps in the order of their times, with their causes. `files` has those of each file, as it has them. */
export function inferredSteps(files: readonly (readonly LineStep[])[], problems: Problems): LineStep[] {
  const steps = files
    .flatMap((own) => withMoments(isNewestFirst(own) ? own.toReversed() : own))
    .sort((a, b) => a.moment - b.moment)
    .map(({ step }) => step);
  markLanes(steps, files.flat(), problems);
  const linkable = steps.filter(({ request, at }) => request !== undefined && !Number.isNaN(at));
  for (const own of Map.groupBy(linkable, ({ request }) => request).values()) link(own, problems);
  const arrows = steps.filter(({ causes }) => causes.length > 0).length;
  const unknown = "Events that no arrows connect may still be ordered.";
  if (arrows > 0)
    problems.say(
      `The log has no messages, so the order between lanes is inferred from request ids and times: ${plural(arrows, "arrow is a guess", "arrows are guesses")}. ${unknown}`,
    );
  else if (linkable.length === 0)
    problems.say(
      "No request id was found, so no arrows are drawn: if the lines have one, give a pattern with the group request.",
    );
  else problems.say(`No request continues in another lane, so no arrows are drawn. ${unknown}`);
  return steps;
}

/** As a search in a log server lists them. */
function isNewestFirst(steps: readonly LineStep[]): boolean {
  let trend = 0;
  for (let index = 1; index < steps.length; index++)
    trend += Math.sign(steps[index]!.at - steps[index - 1]!.at) || 0;
  return trend < 0;
}

/** A line without a time stays behind the line before it. */
function withMoments(steps: readonly LineStep[]) {
  let moment = steps.find(({ at }) => !Number.isNaN(at))?.at ?? 0;
  return steps.map((step) => ({ step, moment: (moment = Number.isNaN(step.at) ? moment : step.at) }));
}

/** Times that step back may show that several processes wrote the lane, so only neighbours in the file count. */
function markLanes(steps: readonly LineStep[], written: readonly LineStep[], problems: Problems): void {
  const above = new Map<LineStep, LineStep | undefined>();
  for (const lane of Map.groupBy(written, ({ host }) => host).values())
    for (const [index, step] of lane.entries()) above.set(step, lane[index - 1]);
  const latest = new Map<string, LineStep>();
  for (const step of steps) {
    const before = latest.get(step.host);
    latest.set(step.host, step);
    if (before === undefined) continue;
    if (before.place.file !== step.place.file) step.guessedOrder = reasons.file;
    else if (above.get(step) !== before) step.guessedOrder = reasons.sorted;
    else if (before.process !== step.process) step.guessedOrder = reasons.process;
    else continue;
    problems.add(
      step.place,
      "only timestamps order this line after the previous line of its lane, so that order is marked as a guess",
    );
  }
}

/** Draws the messages of one request. Nothing orders two lines with the same time in different files. */
function link(steps: readonly LineStep[], problems: Problems): void {
  /** The last step of each file, at the time before this one and at this one. */
  let [earlier, present]: [LineStep[], LineStep[]] = [[], []];
  for (const step of steps) {
    if (step.at !== present[0]?.at) [earlier, present] = [present, []];
    const above = present.at(-1)?.place.file === step.place.file ? present.pop() : undefined;
    if (above === undefined && present.some(({ host }) => host !== step.host))
      problems.add(
        step.place,
        "another file has a line of the request with the same time, so no arrow connects the two",
      );
    present.push(step);
    const cause = (above === undefined ? earlier : [above]).findLast(({ host }) => host !== step.host);
    if (cause === undefined) continue;
    step.causes.push(cause);
    step.guessedCauses = new Map([[cause, above === undefined ? reasons.message : reasons.sameTime]]);
  }
}
