/** The workload that a scenario names: a shipped one, or a user's file. */
import { isCodeFile } from "../../text/code-file.ts";
import { type WorkloadName, workloadOfModel } from "../../workloads/all.ts";
import type { DataType } from "../../workloads/types.ts";
import type { Expectation, Scenario } from "../schema.ts";
import type { Check } from "../schema/expectations.ts";

type Loaded = { readonly load?: Scenario["load"] };

export const workloadFileOf = ({ load }: Loaded): string | undefined =>
  isCodeFile(load?.workload ?? "") ? load!.workload : undefined;

export const shippedWorkloadOf = (scenario: Loaded): WorkloadName | undefined =>
  workloadFileOf(scenario) === undefined ? (scenario.load?.workload as WorkloadName | undefined) : undefined;

/** The type of the operations that a check judges. */
export const checkedType = ({ model }: Pick<Check, "model">): DataType =>
  model === "workload" ? "own" : workloadOfModel(model).type;

/** True for `is: any`, which only turns the load's check off. */
export const isWaiver = (expectation: Expectation): boolean =>
  "check" in expectation && expectation.check.is === "any";

/** The checks that a run makes. */
export const checksIn = (expect: readonly Expectation[]): Check[] =>
  expect.flatMap((each) => ("check" in each && !isWaiver(each) ? each.check : []));
