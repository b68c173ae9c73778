/** `POST /api/v1/act`: requests to the broadcast application. The body is the act; the answer carries its stamp. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { z } from "zod";
import { type Act, broadcastOrders } from "../../../../shared/kinds/store/broadcast/types.ts";
import { isNodeId, type NodeId } from "../../../../shared/ids.ts";
import type { StoreOutcomes } from "../../../../shared/kinds/store/replica/types.ts";
import { readJson } from "../../../worker/http/body.ts";
import { HttpError, errorBody, sendJson, statusOf } from "../../../worker/http/http.ts";
import type { StoreHost } from "./ask-strong.ts";

/** Room for the longest text with every character escaped. */
const bodyBytesMax = 32 * 1024;

const text = z.string();
const node = z
  .string()
  .refine((name): boolean => isNodeId(name), "it is not a node id")
  .transform((name) => name as NodeId);
const actSchema = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("local"), text }),
  z.strictObject({ kind: z.literal("tell"), to: node, text }),
  z.strictObject({
    kind: z.literal("broadcast"),
    text,
    order: z.enum(broadcastOrders).default("unordered"),
  }),
  z.strictObject({ kind: z.literal("mint") }),
]);

/** Throws HttpError "bad_input". When the application refuses an act, the answer has the application's code. */
export async function handleAct(
  host: StoreHost,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const act = parseAct(await readJson(request, bodyBytesMax, expected));
  await new Promise<void>((resolve) => {
    host.ask<StoreOutcomes["act"]>({ kind: "act", act }, (outcome, id) => {
      resolve();
      const answer = outcome.ok ? outcome.result : outcome.error;
      if (answer.ok) sendJson(response, 200, { ...answer, request_id: id });
      else sendJson(response, statusOf[answer.code], errorBody(answer.code, answer.message));
    });
  });
}

function parseAct(written: unknown): Act {
  if (written === undefined) throw new HttpError("bad_input", expected);
  const act = actSchema.safeParse(written);
  if (act.success) return act.data;
  const { path, message } = act.error.issues[0]!;
  const where = path.length === 0 ? "" : ` at "${path.join(".")}"`;
  throw new HttpError("bad_input", `This is not an act${where} (${message}); send one like ${example}.`);
}

const example = `{"kind": "broadcast", "text": "hello", "order": "causal"}`;
const expected = `The body must be JSON like ${example}.`;
