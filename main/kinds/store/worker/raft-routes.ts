/** `POST /api/v1/transaction`, and the operator's routes under `/api/v1/raft`. */
import type { IncomingMessage } from "node:http";
import { z } from "zod";
import { isNodeId, keyBytesMax, type NodeId, valueBytesMax } from "../../../../shared/ids.ts";
import type { StrongAsk } from "../../../../shared/kinds/store/replica/types.ts";
import type { TransactionStep, TransactionResult } from "../../../../shared/kinds/store/strong/operations.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { admitted } from "../../../worker/http/admission.ts";
import { readJson } from "../../../worker/http/body.ts";
import { bodyBytesMax } from "../../../worker/http/keys.ts";
import { askStrong } from "./ask-strong.ts";
import { tokenOf } from "./data-request.ts";
import { HttpError } from "../../../worker/http/http.ts";
import { raftStatus } from "./raft-view.ts";
import type { HandlerWith, Routes } from "../../../worker/http/router.ts";
import type { Service } from "./service.ts";

type Route = HandlerWith<Service>;

const stepsMax = 128;

const text = (bytesMax: number) =>
  z
    .string()
    .refine((given) => Buffer.byteLength(given) <= bytesMax, `has more than ${bytesMax} bytes of UTF-8`);
const key = text(keyBytesMax).min(1);
const value = text(valueBytesMax);
const node = z.custom<NodeId>((given) => typeof given === "string" && isNodeId(given), "must be a node id");
const group = z.int().min(0).default(0);

const step = z
  .union(
    [z.strictObject({ get: key }), z.strictObject({ put: key, value }), z.strictObject({ delete: key })],
    'must be {"get": key}, {"put": key, "value": text} or {"delete": key}',
  )
  .transform((given): TransactionStep => {
    if ("put" in given) return { kind: "put", key: given.put, value: given.value };
    return "get" in given ? { kind: "get", key: given.get } : { kind: "delete", key: given.delete };
  });
const comparison = z.union(
  [z.strictObject({ key, value: value.nullable() }), z.strictObject({ key, version: z.int().min(0) })],
  'must have "key", and either "value" or "version"',
);
const steps = z.array(step).max(stepsMax).default([]);
const transactionBody = z.strictObject({
  compare: z.array(comparison).max(stepsMax).default([]),
  success: steps,
  failure: steps,
});

export async function readBody<Body>(
  request: IncomingMessage,
  schema: z.ZodType<Body>,
  example: string,
): Promise<Body> {
  const expected = `The body must be like ${example}.`;
  const parsed = schema.safeParse((await readJson(request, bodyBytesMax, expected)) ?? {});
  if (parsed.success) return parsed.data;
  const { path, message } = parsed.error.issues[0]!;
  throw new HttpError(
    "bad_input",
    `${expected} ${path.length === 0 ? "" : `${path.join(".")}: `}${message}.`,
  );
}

const transaction: Route = async ({ host }, _query, request) => {
  const example = `{"compare": [{"key": "a", "value": "1"}], "success": [{"put": "b", "value": "2"}], "failure": [{"get": "a"}]}`;
  const body = await readBody(request, transactionBody, example);
  const token = tokenOf(request);
  await admitted(host.queue, request.socket);
  const { result, index, repeated, id } = await askStrong(host, { kind: "transaction", ...body }, token);
  return { ...(result as TransactionResult), index, repeated, request_id: id };
};

const takeOver: Route = async ({ subject, host }) => {
  const { result } = await askStrong(host, { kind: "take-over" });
  return { node_id: subject.node, rows_taken_over: result };
};

/** A route that steers Raft, and answers with the state after that. */
function steering<Body>(schema: z.ZodType<Body>, example: string, asked: (body: Body) => StrongAsk): Route {
  return async ({ subject, host }, _query, request) => {
    await askStrong(host, asked(await readBody(request, schema, example)));
    return raftStatus(subject);
  };
}

const recoverBody = z.strictObject({ accept_data_loss: z.boolean().default(false) });

/** Without consent, the error says what a recovery would do. */
const recover: Route = async ({ subject, host }, _query, request) => {
  const body = await readBody(request, recoverBody, `{"accept_data_loss": true}`);
  if (body.accept_data_loss) {
    const { result } = await askStrong(host, { kind: "recover" });
    return { ...raftStatus(subject), recovery: result };
  }
  const plan = await askStrong(host, { kind: "recover", isDryRun: true }).then(
    ({ result }) => result as string,
    messageOf,
  );
  throw new HttpError(
    "bad_input",
    `This was a dry run. To recover, send {"accept_data_loss": true}: strong writes that no reachable node has will be lost. The result would be: ${plan}`,
  );
};

export const raftRoutes: Routes<Route> = {
  "/api/v1/transaction": { POST: ["write", transaction] },
  "/api/v1/raft": { GET: ["read", ({ subject }) => raftStatus(subject)] },
  "/api/v1/raft/transfer": {
    POST: [
      "operate",
      steering(z.strictObject({ group, to: node }), `{"to": "node-2"}`, (body) => ({
        kind: "transfer",
        ...body,
      })),
    ],
  },
  "/api/v1/raft/voters": {
    POST: [
      "operate",
      steering(
        z.strictObject({ group, nodes: z.array(node).min(1).max(9).nullable() }),
        `{"nodes": ["node-1", "node-2", "node-3"]}, or {"nodes": null} to let the cluster choose`,
        (body) => ({ kind: "voters", ...body }),
      ),
    ],
  },
  "/api/v1/raft/campaign": {
    POST: [
      "operate",
      steering(z.strictObject({ group }), `{"group": 0}, or empty`, (body) => ({
        kind: "campaign",
        ...body,
      })),
    ],
  },
  "/api/v1/raft/recover": { POST: ["operate", recover] },
  "/api/v1/raft/take-over": { POST: ["operate", takeOver] },
};
