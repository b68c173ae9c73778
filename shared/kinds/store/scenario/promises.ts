/** What the store promises of each part of a load, and which calls a check judges. */
import { plural } from "../../../text/phrases.ts";
import { checkedType } from "../../../scenario/workload/named.ts";
import type { Dialect } from "../../../scenario/dialect.ts";
import type { Expectation, Scenario } from "../../../scenario/schema.ts";
import { checksOf } from "../../../scenario/workload/defaults.ts";
import { isStrong, isStrongCall } from "./strong.ts";
import { hasUnjudgedComparison } from "./transactions.ts";

/** Only strong keys are linearizable. Of the others, each read must follow from the writes, and none may be lost. */
export function storePromises({ load, cluster }: Scenario): Expectation[] {
  const { prefixes, consistency: asked } = load!;
  const consistency = asked === "any" ? undefined : asked;
  const strong = prefixes.filter((prefix) => isStrong({ key: `${prefix}1`, consistency }, cluster));
  return checksOf(load!).flatMap((expectation): Expectation[] => {
    const isOfKeys = "check" in expectation && expectation.check.model === "kv";
    if (!isOfKeys || strong.length === prefixes.length) return [expectation];
    const ofStrong =
      strong.length === 0 ? [] : [{ check: { ...expectation.check, only: "strong" as const } }];
    return [...ofStrong, { "explained-reads": "unless-lost" }];
  });
}

export const checkedCalls: NonNullable<Dialect["checked"]> = ({ model, only }, all, cluster) => {
  const isOfKeys = checkedType({ model }) === "keys";
  const calls = only && isOfKeys ? all.filter((call) => isStrongCall(call, cluster)) : all;
  const { length } = isOfKeys ? calls.filter(hasUnjudgedComparison) : [];
  const unjudged = `The condition of ${plural(length, "transaction")} was not judged: a comparison is judged only if it succeeded and its key was then written.`;
  return { calls, unjudged: length === 0 ? null : unjudged };
};
