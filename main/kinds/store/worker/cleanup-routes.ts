/** The routes that begin, show and cancel this node's cleanup (shared/kinds/store/replication/cleanup). */
import type { NodeId } from "../../../../shared/ids.ts";
import type { CleanupObstacle, CleanupProgress } from "../../../../shared/kinds/store/replication/cleanup.ts";
import type { HandlerWith, Routes } from "../../../worker/http/router.ts";
import type { Service } from "./service.ts";

export const cleanupPath = "/api/v1/cleanup";

export interface CleanupView {
  readonly node_id: NodeId;
  readonly status: CleanupProgress["status"];
  readonly keys_awaiting_cleanup: number;
  /** The keys that it does not own, but that a cleanup leaves. */
  readonly extra_copies?: number;
  /** Since the node's start. */
  readonly keys_cleaned_up: number;
  /** The owners that did not confirm in the latest run. */
  readonly unconfirmed: readonly { readonly node_id: NodeId; readonly reason: CleanupObstacle }[];
}

function view({ subject: { node, replica } }: Service): CleanupView {
  const { status, unowned, extraCopies, dropped, obstacles } = replica.cleanup;
  return {
    node_id: node,
    status,
    keys_awaiting_cleanup: unowned.keys,
    extra_copies: extraCopies,
    keys_cleaned_up: dropped,
    unconfirmed: Array.from(obstacles, ([node_id, reason]) => ({ node_id, reason })),
  };
}

const commanding =
  (kind: "cleanup" | "cancel-cleanup"): HandlerWith<Service> =>
  (service) => {
    service.host.command({ kind });
    return view(service);
  };

export const cleanupRoutes: Routes<HandlerWith<Service>> = {
  [cleanupPath]: {
    GET: ["read", view],
    POST: ["operate", commanding("cleanup")],
    DELETE: ["operate", commanding("cancel-cleanup")],
  },
};
