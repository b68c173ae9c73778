/** What a node of the store shows to a lab that joins it. */
import { type StoreSettings, storeTimers } from "../../../../shared/kinds/store/lab/settings.ts";
import { presentDetail, restatedEvents } from "../../../../shared/kinds/store/replica/present.ts";
import type { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import type { LabView } from "../../../worker/adapter.ts";
import type { StoreOptions } from "./options.ts";

export function storeLabView(replica: Replica, options: StoreOptions): LabView {
  const { nodeId, preset, n, r, w, virtualNodes, replication, gossip, membership } = options;
  const settings: StoreSettings = {
    preset,
    quorum: { n, r, w },
    virtualNodes,
    replication,
    // Their files are on the node's machine.
    merges: {},
    gossip,
    membership,
    requestTimeoutMs: options.requestTimeout,
  };
  return {
    settings,
    timers: storeTimers(settings),
    zone: options.zone,
    members: () =>
      replica
        .members()
        .flatMap(({ node, address, status }) =>
          node === nodeId ? [] : { node, address, status, zone: replica.ring.zones?.[node] },
        ),
    presentDetail: () => presentDetail(replica),
    restated: (at) => restatedEvents(replica, at),
  };
}
