/**
 * A load's own checks. `expect` adds to them, because otherwise a run with wrong responses would hold as soon as its
 * scenario asked for anything else. Only an expectation that names a check of the same data replaces one.
 */
import { workloads } from "../../workloads/all.ts";
import type { DataType } from "../../workloads/types.ts";
import type { Expectation, Scenario } from "../schema.ts";
import type { Check } from "../schema/expectations.ts";
import { checkedType, shippedWorkloadOf } from "./named.ts";
import { typesIn } from "./generator.ts";

type Load = NonNullable<Scenario["load"]>;
type CheckedModel = Check["model"];

const modelOfType = { keys: "kv", set: "set-full", ids: "unique-ids", lists: "list-append" } as const;

/** The models that judge the operations of a load. */
function modelsOf(load: Load): CheckedModel[] {
  if (load.actions !== undefined) return [];
  const name = shippedWorkloadOf({ load });
  if (load.workload !== undefined) return [name ? workloads[name].model : "workload"];
  return [...typesIn(load)].map((type) => modelOfType[type as keyof typeof modelOfType]);
}

export const checksOf = (load: Load): Expectation[] =>
  modelsOf(load).map((model) => ({ check: { model, is: "valid" } }));

/** Whether one of the expectations is a `check` of this type of data. */
export const namesCheckOf = (expect: readonly Expectation[], type: DataType): boolean =>
  expect.some((each) => "check" in each && checkedType(each.check) === type);

/** The load's checks that no expectation replaces. */
export function addedChecks({ load, expect }: Scenario): Expectation[] {
  return modelsOf(load!)
    .filter((model) => !namesCheckOf(expect, checkedType({ model })))
    .map((model) => ({ check: { model, is: "valid" } }));
}

/** One expectation alone. The load's check stays off where the scenario has replaced it, also in a file of the result. */
export function onlyExpectation({ load, expect }: Scenario, index: number): Expectation[] {
  const kept = expect[index]!;
  const own = load === undefined ? [] : modelsOf(load);
  const waivers = expect.flatMap((each): Expectation[] => {
    if (!("check" in each) || namesCheckOf([kept], checkedType(each.check))) return [];
    const { model, is } = each.check;
    const replaces = own.some((usual) => checkedType({ model: usual }) === checkedType({ model }));
    return replaces && (is !== "valid" || !own.includes(model)) ? [{ check: { model, is: "any" } }] : [];
  });
  return [kept, ...waivers];
}
