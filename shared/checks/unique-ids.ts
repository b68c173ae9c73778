/** Checks that no two answers hand out the same id, whoever asked and whenever. */
import { asSentence, capitalised, plural } from "../text/phrases.ts";
import { blamed, blamedBoth, did, processName, verdictsOf } from "./describe.ts";
import { inTime } from "./in-time.ts";
import { placeOf } from "./models/model.ts";
import type { History, Limits, ModelOptions, Operation, Refutation, Verdict } from "./types.ts";
import { identityOf, inShort } from "./value.ts";

export const uniqueIdsFunctions = ["generate", "mint"] as const;

/** Every acknowledged operation hands out the id in its answer. */
export function checkUniqueIds(
  history: History,
  limits: Limits = { states: Infinity, isTimeUp: () => false },
  { maelstromRules = false, onGap }: ModelOptions = {},
): Verdict {
  const verdicts = verdictsOf("unique-ids", history.length);
  return inTime(verdicts, limits, (tick) => {
    const first = new Map<number | string, Operation>();
    for (const operation of history) {
      tick();
      if (operation.outcome !== "ok") continue;
      const id = identityOf(operation.output);
      const other = first.get(id);
      if (other !== undefined)
        return verdicts.refuted(operation.output === null ? missing(other) : doubled(other, operation));
      first.set(id, operation);
    }
    const empty = first.get(identityOf(null));
    if (first.size < (maelstromRules ? 1 : 2)) {
      return first.size === 0 || empty
        ? verdicts.unknown("No id was handed out, so there is nothing to compare.")
        : verdicts.withGap("Only one id was handed out, so there is nothing to compare.", onGap);
    }
    if (empty !== undefined && !maelstromRules) return verdicts.refuted(missing(empty));
    return verdicts.valid(`All ${plural(first.size, "id")} differ.`);
  });
}

const doubled = (first: Operation, second: Operation): Refutation => ({
  summary: `The id ${inShort(second.output)} was handed out twice.`,
  proof: [first, second],
  why: [asSentence(did(first)), asSentence(`${did(second)}, the same id`)],
  anomaly: { kind: "doubled", key: null, value: second.output, wrote: first.id, saw: second.id },
  blame: blamedBoth(second, `got the id ${inShort(second.output)}, which another request got too`, first),
});

const missing = (operation: Operation): Refutation => ({
  summary: "A request was answered with null, which is not an id.",
  proof: [operation],
  why: [
    `${capitalised(processName(operation.process))} asked for an id (${placeOf(operation)}), and the answer has none.`,
  ],
  anomaly: { kind: "unexpected", key: null, value: null, saw: operation.id },
  blame: blamed(operation, "was answered without an id"),
});
