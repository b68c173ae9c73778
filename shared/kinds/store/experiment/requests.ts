/**
 * Makes the requests of an experiment independent of their answers.
 *
 * A client has one request under way. So under a setting with many time-outs it would fall behind, and make its requests
 * after the fault has ended ("coordinated omission"). Therefore each request gets a client of its own, unless it needs
 * an earlier answer.
 */
import { badInput } from "../../../contract/errors.ts";
import { experimentLimits } from "../../../contract/experiment.ts";
import type { Warn } from "../../../formats/saved-scenario/types.ts";
import type { Action, Plan } from "../../../scenario/schema.ts";
import { isData } from "../../../scenario/workload/retrying-load.ts";
import { withCommas } from "../../../text/phrases.ts";

type Operation = Plan["operations"][number];
export type RequestOptions = Partial<Action<"delete">["value"]>;

/** A write that comes this soon after the request whose answer it uses waits for that answer. */
const followsMs = 1_000;

export const isRequest = (action: Action): boolean =>
  isData(action) || ["transaction", "append", "reduce", "query"].includes(action.name);

export function assertFewEnough(requests: number, advice: string): void {
  if (requests <= experimentLimits.requests) return;
  throw badInput(
    `An experiment plays at most ${withCommas(experimentLimits.requests)} requests, and there are more: ${advice}.`,
  );
}

function neededBy({ context, if: condition }: RequestOptions): string | undefined {
  if (condition !== undefined && "read" in condition) return condition.read;
  return context === "blind" ? undefined : context;
}

/** Returns them in the order of time. */
export function independent(operations: readonly Operation[], warn: Warn): Operation[] {
  const needed = new Set(operations.map((each) => neededBy(each.do.value as RequestOptions)));
  const unfollowed = new Map<string | undefined, Pick<Operation, "at" | "client">>();
  return operations
    .toSorted((a, b) => a.at - b.at)
    .map((operation, index) => {
      const { at, do: action } = operation;
      if (!isRequest(action)) return operation;
      const { client: named = operation.client, as, ...options } = action.value as RequestOptions;
      const needs = neededBy(options);
      const source = unfollowed.get(needs);
      unfollowed.delete(needs);
      let client = `r${index + 1}`;
      if (options.consistency === "causal") {
        client = /^r\d+$/.test(named) ? `${named} (causal)` : named;
        warn(
          "A causal request waits for its client's previous one, so it may begin later under some settings.",
        );
      } else if (source !== undefined && at - source.at <= followsMs) {
        client = source.client;
        warn(
          "A write that directly follows its read waits for that read, so the write may begin later under some settings.",
        );
      }
      const hasContext = needs !== undefined && options.if === undefined;
      if (hasContext)
        warn("If a request fails, a write that would use its context is sent with an empty context.");
      else if (needs !== undefined || action.name === "append")
        warn("A compare-and-set or an append is left out when its read fails.");
      const isNeeded = as !== undefined && needed.has(as);
      if (isNeeded) unfollowed.set(as, { at, client });
      const value = { ...options, ...(hasContext && { orBlind: true }), ...(isNeeded && { as }) };
      return { ...operation, client, do: { name: action.name, value } as Action };
    });
}
