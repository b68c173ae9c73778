/** What the store promises of each part of a load, and which calls a check judges. */
import { plural } from "../../../text/phrases.ts";
import { checkedType, checksIn } from "../../../scenario/workload/named.ts";
import type { Dialect } from "../../../scenario/dialect.ts";
import type { Expectation, Scenario } from "../../../scenario/schema.ts";
import { checksOf, namesCheckOf } from "../../../scenario/workload/defaults.ts";
import { isStrong, isStrongCall } from "./strong.ts";
import { hasUnjudgedComparison } from "./transactions.ts";

/** Only strong keys are linearizable. Of the others, each read must follow from the writes, and none may be lost. */
export function storePromises(scenario: Scenario): Expectation[] {
  const { load, cluster, expect } = scenario;
  const { prefixes, consistency: asked } = load!;
  const consistency = asked === "any" ? undefined : asked;
  const strong = prefixes.filter((prefix) => isStrong({ key: `${prefix}1`, consistency }, cluster));
  const has = (name: string): boolean => expect.some((each) => name in each);
  const ofAllKeys = expect.filter((each) => "check" in each && each.check.only === undefined);
  const isEventualNamed = has("explained-reads") || has("lost-writes") || namesCheckOf(ofAllKeys, "keys");
  return checksIn(checksOf(load!)).flatMap((check): Expectation[] => {
    const isNamed =
      namesCheckOf(expect, checkedType(check)) || (check.model === "unique-ids" && has("unique-ids"));
    if (check.model !== "kv" || strong.length === prefixes.length) return isNamed ? [] : [{ check }];
    const ofStrong = isNamed || strong.length === 0 ? [] : [{ check: { ...check, only: "strong" as const } }];
    return isEventualNamed ? ofStrong : [...ofStrong, { "explained-reads": "unless-lost" }];
  });
}

export const checkedCalls: NonNullable<Dialect["checked"]> = ({ model, only }, all, cluster) => {
  const isOfKeys = checkedType({ model }) === "keys";
  const calls = only && isOfKeys ? all.filter((call) => isStrongCall(call, cluster)) : all;
  const { length } = isOfKeys ? calls.filter(hasUnjudgedComparison) : [];
  const unjudged = `The condition of ${plural(length, "transaction")} was not judged: a comparison is judged only if it succeeded and its key was then written.`;
  return { calls, unjudged: length === 0 ? null : unjudged };
};
