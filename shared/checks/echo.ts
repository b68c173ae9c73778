/** Checks that every answer repeats its request. */
import { asSentence, plural } from "../text/phrases.ts";
import { blamed, processName, verdictsOf } from "./describe.ts";
import { inTime } from "./in-time.ts";
import { placeOf } from "./models/model.ts";
import type { History, Limits, Operation, Refutation, Verdict } from "./types.ts";
import { canonical, inShort, isMap, type Value } from "./value.ts";

/** Maelstrom records the whole body of the reply. Undefined when that lacks the field. */
const echoOf = ({ output }: Operation): Value | undefined =>
  isMap(output) && output["type"] === "echo_ok" ? output["echo"] : output;

const isRight = (operation: Operation): boolean =>
  [operation.output, echoOf(operation)].some(
    (echo) => echo !== undefined && canonical(echo) === canonical(operation.input),
  );

export function checkEcho(history: History, limits: Limits): Verdict {
  const verdicts = verdictsOf("echo", history.length);
  const answered = history.filter(({ outcome }) => outcome === "ok");
  if (answered.length === 0)
    return verdicts.unknown("No echo got a response, so there is nothing to compare.");
  return inTime(verdicts, limits, (tick) => {
    const wrong = answered.filter((operation) => {
      tick();
      return !isRight(operation);
    });
    if (wrong.length > 0) return verdicts.refuted(changed(wrong[0]!, wrong.length));
    if (answered.every(({ input }) => input === null))
      return verdicts.unknown("No successful request has a value, so there is nothing to compare.");
    const unanswered = history.length - answered.length;
    return verdicts.valid(
      unanswered === 0
        ? `Every request came back unchanged: ${plural(answered.length, "response")}.`
        : `${answered.length} of ${history.length} requests came back unchanged, and ${unanswered} got an error or no response.`,
    );
  });
}

function changed(operation: Operation, count: number): Refutation {
  const [expected, echo] = [operation.input, echoOf(operation)];
  return {
    summary:
      echo === undefined
        ? `The reply to ${inShort(expected)} lacks the field "echo".`
        : `The echo of ${inShort(expected)} was ${inShort(echo)}.`,
    proof: [operation],
    why: [
      asSentence(`${processName(operation.process)} sent ${inShort(expected)} (${placeOf(operation)})`),
      `The answer was ${inShort(echo === undefined ? operation.output : echo)}, which is not the same.`,
    ],
    anomaly: { kind: "unexpected", key: null, value: echo ?? null, expected, saw: operation.id, count },
    blame: blamed(
      operation,
      echo === undefined
        ? 'was answered without the field "echo"'
        : `sent ${inShort(expected)}, but got ${inShort(echo)} back`,
    ),
  };
}
