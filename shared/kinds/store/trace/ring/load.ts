/** The load of each node: the keys that it owns, the keys that it stores, and the requests that it has served. */
import type { NodeId, RequestId, TimeMs } from "../../../../ids.ts";
import { oncePer } from "../../../../memoise.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, Following, insertSorted, lowerBound } from "../../../../trace/event-log.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { detailOf } from "../../../../events/typed.ts";
import { ledgerOf } from "../replicas/ledger.ts";
import { type Replication, ringIn } from "../owners.ts";
import { countedKeys } from "./counted-keys.ts";

/** Unless `isExact`, there may be more. */
export interface Count {
  readonly count: number;
  readonly isExact: boolean;
}

interface NodeLoad {
  readonly node: NodeId;
  /** Of the keys that any node stores, those that have this node among their N owners. */
  readonly owned: Count;
  /** With tombstones, and without hints. */
  readonly stored: Count;
  readonly served: Count;
}

/** Whether a request for a key of the ring reaches its coordinator or a replica. Passing it on is not serving it. */
function isServing(event: RecordedEvent): boolean {
  const { type, name, node } = event;
  if (type === "receive") return name === "FORWARD" || name === "REPLICATE" || name === "READ";
  const { coordinator, replicas = [], consistency } = detailOf(event, "request");
  return coordinator === node && replicas.includes(node) && consistency !== "strong";
}

/** For each node, when it served each request. A retry or a read repair does not count again. */
const servedIn = oncePer((eventLog: EventLog) => {
  const byNode = new Map<NodeId, { readonly requests: Set<RequestId>; readonly times: TimeMs[] }>();
  const following = new Following(eventLog, {
    again: () => byNode.clear(),
    later(event) {
      const { node, request, at } = event;
      if (request === undefined || !isServing(event)) return;
      if (!byNode.has(node)) byNode.set(node, { requests: new Set(), times: [] });
      const { requests, times } = byNode.get(node)!;
      if (!requests.has(request)) insertSorted(times, at, (a, b) => a - b);
      requests.add(request);
    },
  });
  return (node: NodeId, at: TimeMs): number => {
    following.catchUp();
    return lowerBound(byNode.get(node)?.times ?? [], (time) => time <= at);
  };
});

/** Of all nodes that are not removed, at the model's moment. */
export function loadOf(
  eventLog: EventLog,
  model: SessionModel,
  { n, virtualNodes }: Replication,
): NodeLoad[] {
  const ledger = ledgerOf(eventLog);
  const ring = ringIn(model, virtualNodes);
  const { keys, isAll } = countedKeys(ledger);
  const rows = [...model.nodes.values()]
    .filter(({ status }) => status !== "removed")
    .map(({ node }) => ({ node, owned: 0, stored: 0, isExact: isAll && ledger.isListed(node, model.at) }));
  for (const key of keys) {
    let isStored = false;
    for (const row of rows) {
      const held = ledger.heldAt(key, row.node, model.at);
      if (held === null) row.isExact = false;
      if (!held) continue;
      row.stored += 1;
      isStored = true;
    }
    const owners = isStored ? ring.owners(key, n) : [];
    for (const row of rows) if (owners.includes(row.node)) row.owned += 1;
  }
  const areKeysKnown = rows.every(({ node, isExact }) => isExact || !ring.nodes.includes(node));
  return rows.map(({ node, owned, stored, isExact }) => ({
    node,
    owned: { count: owned, isExact: areKeysKnown },
    stored: { count: stored, isExact },
    served: { count: servedIn(eventLog)(node, model.at), isExact: !eventLog.isPart },
  }));
}
