/**
 * The replicas that each node would send, receive and give up if a node joined or left at a moment of a session.
 *
 * It applies the rule of ../../replication/handover.ts to the keys that the nodes have reported (../replicas/ledger.ts).
 * Every owner sends a key to its new owner, so more replicas are sent than received.
 */
import type { NodeId } from "../../../../ids.ts";
import { withCommas } from "../../../../text/phrases.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { faultIntervals } from "../../../../trace/faults/intervals.ts";
import { nodesLabel } from "../../../../trace/faults/labels.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { isLastChance } from "../../replication/rebalance/last-chance.ts";
import type { ChangedRing } from "../../ring/change.ts";
import type { Replication } from "../owners.ts";
import { ledgerOf } from "../replicas/ledger.ts";
import { openMoves } from "./changes.ts";
import { countedKeys, countedKeysMax } from "./counted-keys.ts";

export interface NodeTransfers {
  readonly node: NodeId;
  readonly sends: number;
  /** Without the replicas that it has already, as from an earlier time as their owner. */
  readonly receives: number;
  /** The replicas that it stores, and would no longer own. */
  readonly givesUp: number;
}

export interface Transfers {
  /** The nodes that take part. */
  readonly nodes: readonly NodeTransfers[];
  /** Why the numbers are an estimate, as a clause. Null when they are exact. */
  readonly doubt: string | null;
}

export function transfersOf(
  eventLog: EventLog,
  model: SessionModel,
  cluster: Replication,
  changed: ChangedRing,
): Transfers {
  const { change, before, after, n } = changed;
  const ledger = ledgerOf(eventLog);
  const { keys, isAll } = countedKeys(ledger);
  const isWhatIf = before.virtualNodes !== cluster.virtualNodes;
  const sendsToAll = change.kind === "leave" && isLastChance(after.nodes.length, cluster);
  const down = before.nodes.filter((node) => model.nodes.get(node)?.status !== "running");
  const rows = new Map(
    [...new Set([...model.nodes.keys(), change.node])].map((node) => [
      node,
      { node, sends: 0, receives: 0, givesUp: 0 },
    ]),
  );
  let isKnown = before.nodes.every((node) => ledger.isListed(node, model.at));
  let isInSync = true;
  for (const key of keys) {
    const stored = ledger.heldBy(key, before.nodes, model.at);
    if (stored.includes(null)) isKnown = false;
    const any = stored.find(Boolean);
    if (!any) continue;
    const position = before.position(key);
    const [old, now] = [before.ownersAt(position, n), after.ownersAt(position, n)];
    const heldAt = (node: NodeId): string =>
      isWhatIf ? (old.includes(node) ? any : "") : (stored[before.nodes.indexOf(node)] ?? "");
    const holders = old.filter((node) => heldAt(node) !== "");
    for (const node of holders) if (!now.includes(node)) rows.get(node)!.givesUp += 1;
    for (const target of now) {
      const senders = holders.filter(
        (node) => !down.includes(node) && (!old.includes(target) || (sendsToAll && node === change.node)),
      );
      for (const node of senders) rows.get(node)!.sends += 1;
      if (senders.some((node) => heldAt(node) !== heldAt(target))) rows.get(target)!.receives += 1;
    }
    if (old.some((node) => heldAt(node) !== any) || now.some((node) => heldAt(node) && heldAt(node) !== any))
      isInSync = false;
  }
  const scale = isAll ? 1 : Iterator.from(ledger.keys).reduce((count) => count + 1, 0) / keys.length;
  const nodes = [...rows.values()]
    .filter(({ sends, receives, givesUp }) => sends + receives + givesUp > 0)
    .map(({ node, sends, receives, givesUp }) => ({
      node,
      sends: Math.round(sends * scale),
      receives: Math.round(receives * scale),
      givesUp: Math.round(givesUp * scale),
    }));
  const doubts = [
    isWhatIf && "this cluster has another number of virtual nodes",
    !isKnown && "the nodes may store keys that this recording does not show",
    !isAll && `the numbers are scaled up from ${withCommas(countedKeysMax)} keys`,
    down.length > 0 && `${nodesLabel(down)} ${down.length === 1 ? "is" : "are"} not running`,
    hasFaults(eventLog, model) && "a fault may hold up the transfer",
    openMoves(model).length > 0 && "a join, leave or resync is in progress",
    model.load?.running === true && "the load keeps writing",
    !isInSync && "some replicas differ, and may be repaired first",
  ];
  return { nodes, doubt: doubts.find((doubt) => doubt !== false) ?? null };
}

const hindrances: ReadonlySet<string> = new Set(["partition", "link", "rule", "disk"]);

const hasFaults = (eventLog: EventLog, { at }: SessionModel): boolean =>
  faultIntervals(eventLog).some(
    ({ kind, from, to }) => hindrances.has(kind) && from <= at && (to ?? Infinity) > at,
  );
