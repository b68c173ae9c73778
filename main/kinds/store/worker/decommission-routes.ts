/** The routes of a decommission while the node is still a member. main/worker/decommission.ts answers afterwards. */
import { z } from "zod";
import { decommissionPath, type DecommissionView } from "../../../worker/decommission.ts";
import { HttpError } from "../../../worker/http/http.ts";
import type { HandlerWith, Routes } from "../../../worker/http/router.ts";
import { readBody } from "./raft-routes.ts";
import type { Service } from "./service.ts";

function view(service: Service): DecommissionView {
  const { localModules } = service.subject.replica;
  return { ...stateOf(service), ...(localModules.length > 0 && { local_tables: localModules }) };
}

function stateOf({ subject: { node, replica }, store }: Service): DecommissionView {
  const mark = store.decommission;
  if (mark === null) return { node_id: node, status: "member" };
  if (mark.phase === "failed") return { node_id: node, status: "member", failure: mark.reason };
  if (replica.leave === null) return { node_id: node, status: "decommissioning" };
  const { keys, unsent, waitingFor } = replica.leave.progress;
  const progress = { keys, keys_to_send: unsent, waiting_for: waitingFor };
  return { node_id: node, status: "decommissioning", progress };
}

const body = z.strictObject({ force: z.boolean().default(false) });

const begin: HandlerWith<Service> = async (service, _query, request) => {
  const { force } = await readBody(request, body, `{"force": true}, or empty`);
  await service.decommission.begin(force);
  return view(service);
};

const rejoin: HandlerWith<Service> = (service) => {
  const now = view(service);
  if (now.status === "member") return now;
  throw new HttpError("refused", `${now.node_id} is being decommissioned: wait until that is over.`);
};

export const decommissionRoutes: Routes<HandlerWith<Service>> = {
  [decommissionPath]: { GET: ["read", view], POST: ["operate", begin], DELETE: ["operate", rejoin] },
};
