/** Writes docs/errors.md from the tables of error codes and their comments. */
import { callErrorKinds } from "../../../main/kinds/store/worker/call-errors.ts";
import { notDurable } from "../../../main/worker/host.ts";
import { statusOf } from "../../../main/worker/http/http.ts";
import { labErrorCodes } from "../../../shared/contract/errors.ts";
import type { PublisherMessage } from "../../../shared/kinds/store/tables/subscription-messages.ts";
import { readComments, requireComment } from "./comments.ts";
import { code, generatedNote } from "./fields.ts";

const labComments = readComments("shared/contract/errors.ts", "labErrorCodes");
const nodeComments = new Map([
  ...readComments("main/worker/http/http.ts", "statusOf"),
  ...readComments("main/kinds/store/worker/call-errors.ts", "callErrorKinds"),
  [notDurable.code, notDurable.message],
  // Single routes answer with these, so no table has them.
  ["decommissioned", "The node is decommissioned. Ask another."],
  ["bad_snapshot", "A file of the cluster snapshot is missing or altered."],
  ["cancelled", "The restore was cancelled."],
]);

const statuses: Readonly<Record<string, number>> = {
  ...statusOf,
  ...Object.fromEntries(Object.entries(callErrorKinds).map(([name, kind]) => [name, statusOf[kind]])),
  decommissioned: statusOf.unavailable,
  bad_snapshot: statusOf.refused,
  cancelled: statusOf.refused,
};

/** The source has these codes only as a type, which keeps this table complete. */
const subscriptionErrors: Record<(PublisherMessage & { kind: "error" })["code"], string> = {
  no_such_module: requireComment(nodeComments, "no_such_module"),
  no_such_table: requireComment(nodeComments, "no_such_table"),
  replaying: requireComment(nodeComments, "replaying"),
  compacted: "The log no longer has the changes after that position.",
  ahead: "The position lies beyond the end of the log.",
  another_log: "The position is from another log than the node has now.",
  damaged: "The log is damaged, so the changes cannot be read.",
  id_in_use: "The connection already has a subscription with that id.",
  too_many: "The connection has too many subscriptions.",
  no_such_subscription: "The connection has no subscription with that id.",
  bad_message: "The frame is not a valid `subscribe` or `unsubscribe`.",
};

const nodeRows = Object.entries(statuses)
  .map(([name, status]) => ({ name, status, meaning: requireComment(nodeComments, name) }))
  // The built-in modules use this code too, and a module's refusal has its own status.
  .concat({
    name: "too_large",
    status: statusOf.refused,
    meaning: "A transaction reads too much data, or a counter or account would overflow.",
  })
  .toSorted((one, other) => one.status - other.status)
  .map(({ name, status, meaning }) => `| ${status} | ${code(name)} | ${meaning} |`);
const subscriptionRows = Object.entries(subscriptionErrors).map(
  ([name, meaning]) => `| ${code(name)} | ${meaning} |`,
);
const labRows = labErrorCodes.map((name) => `| ${code(name)} | ${requireComment(labComments, name)} |`);

export const errorReference = `# Error codes

An error has a \`code\` for programs and a \`message\` for people. If \`definite\` is true, the request certainly had no effect. Later versions [may add codes](stability.md#lists-that-may-grow).

\`\`\`json
{"error":{"code":"not_found","message":"There is no value under the key \\"cart\\".","definite":true}}
\`\`\`

${generatedNote}

## A node

These are the errors of [the HTTP API](http-api.md). A module can also refuse a call with the status 409 and a code of its own, such as the bank's \`no_such_account\`.

| status | code | meaning |
|---|---|---|
${nodeRows.join("\n")}

## Subscriptions

On [\`/api/v1/subscribe\`](http-api.md#subscriptions), an error is a frame with \`"kind": "error"\`, a \`code\` and a \`message\`.

| code | meaning |
|---|---|
${subscriptionRows.join("\n")}

## The lab

A [lab command](lab-commands.md) that fails throws a \`LabError\`. For an import of a file in an unsupported format, it has the code \`bad_input\` and the \`reason\` \`unsupported_format\`.

| code | meaning |
|---|---|
${labRows.join("\n")}

Maelstrom programs have [numeric codes](workloads.md#replies), and the command line has [exit codes](commands.md#exit-codes).
`;
