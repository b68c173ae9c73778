/** The store's put, get and delete over HTTP, with their options. */
import { z } from "zod";
import type { DataAnswer, NodeState } from "../../../../shared/contract/contract.ts";
import { shownBeside } from "../../../../shared/lab/answers.ts";
import type { DataRequest } from "../../../../shared/lab/types.ts";
import { NodeClient } from "../../../http/node-client.ts";
import { dataRequest, type HttpRequest, type HttpResult, httpRequest, readBody } from "../../../lab/http.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";

/** The part of a node's answer to a data request that is used here and by the clients of scenarios. */
export const answerSchema = z.object({
  key: z.string(),
  values: z.array(z.string()),
  siblings: z.array(z.object({ value: z.string(), dot: z.string() })),
  dots: z.array(z.string()),
  /** For a put or delete: the dot of the new version. */
  dot: z.string().optional(),
  context: z.record(z.string(), z.number()),
  coordinator: z.string(),
  replication_nodes: z.array(z.string()),
  replication_result: z.object({
    successful_nodes: z.array(z.string()),
    failed_nodes: z.array(z.string()),
  }),
  request_id: z.string(),
  session: z.string().optional(),
  repeated: z.literal(true).optional(),
  merge_error: z.string().optional(),
});

const raftSchema = z.object({ group: z.number(), term: z.number(), index: z.number(), version: z.number() });

/** For a node that no lab has started. Rejects with LabError. */
export const sendData = async (
  { id, address }: Pick<NodeState, "id" | "address">,
  request: DataRequest,
): Promise<DataAnswer> =>
  dataAnswerOf(id, await httpRequest({ id, client: new NodeClient(address) }, storeDataRequest(request)));

/** The answer in the form of the contract. Throws LabError. */
export function dataAnswerOf(node: string, { body, headers, ms }: HttpResult): DataAnswer {
  const answer = readBody(node, body, answerSchema);
  const { key, values, siblings, context, coordinator, session, repeated, merge_error: mergeError } = answer;
  const { successful_nodes: successful, failed_nodes: failed } = answer.replication_result;
  const sealed = headers["x-lightcone-context"] as string | undefined;
  return {
    key,
    values: siblings,
    ...shownBeside(siblings, values),
    context,
    coordinator,
    replicas: answer.replication_nodes,
    successful,
    failed,
    ...withoutAbsent({ mergeError, sealed, session, repeated, raft: raftSchema.safeParse(body).data }),
    latencyMs: ms,
  };
}

export function storeDataRequest(request: DataRequest): HttpRequest {
  const { op, value, context, n, r, w, sloppy, token, consistency, session, forward } = request;
  const plain = dataRequest(request);
  const options = Object.entries(withoutAbsent({ n, r, w, sloppy, consistency, forward }));
  const query = options.map(([name, option]) => `${name}=${option}`).join("&");
  const shown = typeof context === "string" ? undefined : context;
  return {
    ...plain,
    path: `${plain.path}${query && `?${query}`}`,
    ...(op !== "get" &&
      (shown ?? request.if) !== undefined && { body: { value, context: shown, if: request.if } }),
    headers: {
      ...plain.headers,
      ...(typeof context === "string" && { "X-Lightcone-Context": context }),
      ...(token !== undefined && { "Idempotency-Key": token }),
      ...(session !== undefined && { "X-Lightcone-Session": session }),
    },
  };
}
