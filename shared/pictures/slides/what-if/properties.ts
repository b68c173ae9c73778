/** The topics of properties. Those that a lesson expects to hold or to fail are judged in both runs. */
import { judge } from "../../../scenario/expectations/judge.ts";
import type { Expectation } from "../../../scenario/schema/expectations.ts";
import { judgeStatesMax } from "../../../simulation/simulation.ts";
import { capitalised } from "../../../text/phrases.ts";
import { type Result, type Runs, type SettledRun, type Topic, topic } from "./topic.ts";

export interface Property {
  /** A clause that is true when it holds. */
  readonly name: string;
  /** A clause that is true when it does not. */
  readonly denial: string;
  /** Shorter forms of the two, for the lesson's result beside a headline. */
  readonly short?: readonly [holds: string, isBroken: string];
}

/** A value of null is not decided. */
export const propertyTopic = (
  { name, denial, short = [name, denial] }: Property,
  read: (run: SettledRun) => Result<boolean | null>,
): Topic =>
  topic({
    about: { kind: "property", key: name },
    name,
    read,
    cell: (holds) => (holds === null ? "cannot be judged" : holds ? "yes" : "no"),
    sentence: (holds) =>
      holds === null ? `It is not decided whether ${name}` : capitalised(holds ? name : denial),
    instead: (holds) => (holds === null ? "that is not decided" : short[holds ? 0 : 1]),
    answers: () => false,
    isBad: (holds) => holds === false,
  });

const limits = { states: judgeStatesMax, isTimeUp: () => false };

/** The property holds if the expectation has the verdict `whenTrue`. */
export function judgedIn(
  { scenario, record, eventLog }: SettledRun,
  expectation: Expectation,
  whenTrue: "holds" | "violated" = "holds",
): Result<boolean | null> {
  const { verdict, proof } = judge({ ...scenario, expect: [expectation] }, record, limits).results[0]!;
  const value = verdict === "unknown" ? null : verdict === whenTrue;
  return { value, events: value === false ? proof.map((id) => eventLog.event(id)) : [] };
}

/** `expectation` is met when the property holds. */
export const judgedTopic = (property: Property, expectation: Expectation): Topic =>
  propertyTopic(property, (run) => judgedIn(run, expectation));

export const historyTopics = ({ left }: Runs): Topic[] =>
  left.scenario.expect.flatMap((expectation) => {
    if (!("check" in expectation) || expectation.check.is === "any") return [];
    const { model } = expectation.check;
    const quality =
      model === "kv" || model === "register" ? "linearizable" : `valid under the model ${model}`;
    // The row is about this run alone, so it needs no evidence that the system is right.
    return propertyTopic(
      { name: `this run is ${quality}`, denial: `this run is not ${quality}`, short: ["it is", "it is not"] },
      (run) => judgedIn(run, { check: { ...expectation.check, is: "invalid" } }, "violated"),
    );
  });
