/** Checks that no two answers hand out the same id, whoever asked and whenever. */
import { asSentence, plural } from "../text/phrases.ts";
import { canonical, inShort } from "./value.ts";
import type { History, Operation, Verdict } from "./types.ts";
import { did, invalid, valid } from "./describe.ts";

const checker = "unique-ids";
export const uniqueIdsFunctions = ["generate", "mint"] as const;

/** Every acknowledged operation hands out the id in its answer. */
export function checkUniqueIds(history: History): Verdict {
  const first = new Map<string, Operation>();
  for (const operation of history) {
    if (operation.outcome !== "ok") continue;
    const id = canonical(operation.output);
    const other = first.get(id);
    if (other !== undefined) {
      return invalid(
        checker,
        history.length,
        `The id ${inShort(operation.output)} was handed out twice.`,
        [other, operation],
        [asSentence(did(other)), asSentence(`${did(operation)}, the same id`)],
      );
    }
    first.set(id, operation);
  }
  return valid(checker, history.length, `All ${plural(first.size, "id")} differ.`);
}
