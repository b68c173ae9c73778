/** The misbehaviour of programs: a fatal one fails every scenario at once, and the others are warnings. */
import { fatalIn, warningsIn } from "../../../trace/misbehaviour.ts";
import { countsIn } from "../counts.ts";
import { withNotes } from "../../../scenario/expectations/subject.ts";
import type { ExpectationResult, RunRecord } from "../../../scenario/run.types.ts";
import { proveCrash, proveStorm } from "./breakdowns.ts";
import { resultFieldsOf } from "../../../trace/proof.ts";
import { detailOf } from "../../../events/typed.ts";

export function programMistake(record: RunRecord): ExpectationResult | null {
  const event = record.events.find((each) => fatalIn(each) !== null);
  if (event === undefined) return null;
  const { kind } = detailOf(event, "misbehaved");
  // That says nothing about the program, so the run ends without a verdict.
  if (kind === "ended-from-outside") return null;
  const summary = fatalIn(event)!;
  const isStorm = kind === "storm";
  const proof = isStorm ? proveStorm(record.events, summary) : proveCrash(record.events, summary, event);
  const words = "every node runs and keeps to the protocol";
  return withNotes({ words, verdict: "violated", ...resultFieldsOf(proof) }, warningsOf(record));
}

/** One for each kind. Only a node that runs has the counts, so without one the events give the first cases. */
export function warningsOf({ events, final }: RunRecord): string[] {
  const counted = countsIn(final)?.misbehaviours.filter(({ isFatal }) => !isFatal);
  if (counted !== undefined)
    return counted.map(({ text: first, count }) =>
      count === 1 ? first : `${first} This happened ${count} times.`,
    );
  return warningsIn(events);
}
