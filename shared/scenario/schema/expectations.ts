/** The expectations by which a run is judged. */
import { z } from "zod";
import { modelNames } from "../../checks/model-table.ts";
import { duration } from "../../text/duration.ts";
import { kindFormat } from "../../kinds/formats.ts";
import { key, label, nodeId, share } from "../../text/settings/terms.ts";
import { eventMatchSchema, isolationLevels, numbers, oneOf } from "./terms.ts";

export const operationNames = ["put", "get", "delete", "call", ...kindFormat.operations] as const;

const labels = z.array(label).min(2);

export const expectationSchemas = {
  event: z
    .strictObject({ ...eventMatchSchema.shape, ...numbers })
    .describe("The number of events that match."),
  order: labels.describe(
    "The labelled events happened in this order. For concurrent events, the lab's clock decides.",
  ),
  before: labels.describe("Each labelled event happened before the next: a chain of messages leads there."),
  concurrent: labels.describe(
    "The labelled events are concurrent: no chain of messages leads from one to another.",
  ),
  past: z
    .strictObject({ of: label, is: z.array(label) })
    .describe("Of all labelled events, exactly these are in the causal past of the given event."),
  operations: z
    .strictObject({
      f: z
        .union([z.enum(operationNames), z.string().min(1)])
        .optional()
        .describe("Real servers also have the operations of their driver, and of your workload."),
      key: key.optional(),
      node: nodeId.optional(),
      client: z.string().optional(),
      outcome: z.enum(["ok", "fail", "unknown"]).optional().describe('"fail": it certainly had no effect.'),
      error: z.string().optional().describe("The code of the error, such as compare_failed."),
      value: z.string().optional().describe("The value of a put, or one of the values that a get returns."),
      values: z
        .array(z.string())
        .optional()
        .describe("The operation succeeds with exactly these values, in any order."),
      result: z
        .json()
        .optional()
        .describe(
          "A call, a reducer or a query succeeds with this result. An object may have other fields too.",
        ),
      as: label.optional().describe("The name that an action gave to the operation."),
      share: share
        .optional()
        .describe(
          "The minimum fraction of requests with this outcome or result, as an alternative to a count. Final reads and retries do not count.",
        ),
      ...numbers,
    })
    .describe("The number of operations of clients that match."),
  check: z
    .strictObject({
      model: z.enum([...modelNames, "workload"]),
      is: z.enum(["valid", "invalid", "any"]).default("valid").describe('"any" turns the check off.'),
      only: z.literal("strong").optional().describe("Leaves eventual and causal operations out."),
      consistency: isolationLevels,
    })
    .describe(
      'Checks the history of the clients against any model that knows their operations. The usual ones follow. "kv": each key is linearizable. "list-append": the transactions of append are strictly serializable. "set-full": no node of real servers has lost an element of the set. "workload": the model and the checks in the file of the load. After a load, every node makes final reads, and "valid" needs evidence.',
    ),
  "next-write": z
    .strictObject({ after: label, within: duration })
    .describe(
      "A write that begins after the labelled event is acknowledged within this time from that event.",
    ),
  ...kindFormat.expectations,
} as const;

export const expectationSchema = oneOf(expectationSchemas);
export type Expectation = z.infer<typeof expectationSchema>;
export type ExpectationName = keyof typeof expectationSchemas;

export type Check = Extract<Expectation, { check: unknown }>["check"];
