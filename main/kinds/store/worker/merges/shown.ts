/** The values that a client is shown: those of the core, or for a custom strategy the result of its merge function. */
import type { OperationResult } from "../../../../../shared/kinds/store/replication/types.ts";
import { valuesShown } from "../../../../../shared/kinds/store/replication/shown.ts";
import type { Strategies } from "../../../../../shared/kinds/store/replication/strategies/behaviours.ts";
import type { Shown } from "../data-answer.ts";
import type { Merges } from "./merges.ts";

const custom = "custom:";

export function showing(strategies: Strategies, merges: Merges) {
  return (result: OperationResult): Shown | Promise<Shown> => {
    const values = valuesShown(result);
    const strategy = strategies.of(result.key);
    if (values.length < 2 || !strategy.startsWith(custom)) return { values };
    return merges
      .resolve(strategy.slice(custom.length), values)
      .then((merged) =>
        "value" in merged ? { values: [merged.value] } : { values, mergeError: merged.error },
      );
  };
}
