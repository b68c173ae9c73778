/** The ring of a shot: its keys, the node that has joined, and the keys that this node has received so far. */
import type { Key, NodeId } from "../../../../ids.ts";
import { turnOf } from "../../ring/arcs.ts";
import { moduloOwner, Ring } from "../../ring/ring.ts";
import { nodeTone } from "../../../../pictures/story/tones.ts";
import { listed } from "../../../../text/listed.ts";
import { bands } from "../../../../trace/faults/bands.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { ledgerOf } from "../../trace/replicas/ledger.ts";

export interface PlacedKey {
  readonly turn: number;
  /** Its first owner before the join. */
  readonly owner: NodeId;
  /** True when the newcomer is its first owner now, and has received it. */
  readonly hasMoved: boolean;
  /** Its owners by the hash modulo the number of nodes, before and after the join. */
  readonly byModulo: readonly [NodeId, NodeId];
  /** The handover, or else the last write. */
  readonly event: RecordedEvent;
}

export interface Join {
  readonly before: Ring;
  readonly after: Ring;
  readonly newcomer: { readonly node: NodeId; readonly added: RecordedEvent } | null;
  readonly keys: readonly PlacedKey[];
  readonly down: readonly NodeId[];
  readonly toneOf: (node: string) => string;
}

export function joinOf({ scenario, eventLog }: Shot): Join {
  const { nodes: founders, virtualNodes } = scenario.cluster;
  const additions = eventLog.lab.filter(({ name }) => name === "node-added");
  const nodes = [...new Set([...founders, ...additions.map(holderOf)])];
  const added = additions.findLast((event) => !founders.includes(holderOf(event)));
  const newcomer = added === undefined ? null : { node: holderOf(added), added };
  const after = Ring.of(nodes, virtualNodes);
  const before = newcomer === null ? after : after.without(newcomer.node);
  const ledger = ledgerOf(eventLog);
  const storing = (key: Key, node: NodeId) => ledger.changeAt(key, node, eventLog.last)?.event;
  const keys = [...ledger.keys].flatMap((key): PlacedKey | [] => {
    const [stored] = nodes.flatMap((node) => storing(key, node) ?? []);
    if (stored === undefined) return [];
    const position = after.position(key);
    const first = after.owners(key, 1)[0]!;
    const hasArrived = first === newcomer?.node && ledger.heldAt(key, first, eventLog.last) !== "";
    const handover = hasArrived ? storing(key, first) : undefined;
    return {
      turn: turnOf(position),
      owner: before.owners(key, 1)[0]!,
      hasMoved: handover !== undefined,
      byModulo: [moduloOwner(position, before.nodes)!, moduloOwner(position, after.nodes)!],
      event: handover ?? stored,
    };
  });
  keys.sort((a, b) => a.turn - b.turn);
  const down = bands(eventLog).flatMap((band) => (band.kind === "down" && band.to === null ? band.node : []));
  return { before, after, newcomer, keys, down, toneOf: (node) => nodeTone(node, nodes) };
}

export const movesByModulo = ({ byModulo: [from, to] }: PlacedKey): boolean => from !== to;

/** "5 of 30 keys" and "move from C to E"; null while no key has moved. */
export function describeMoved({ keys, newcomer }: Join): readonly [count: string, way: string] | null {
  const moved = keys.filter(({ hasMoved }) => hasMoved);
  if (newcomer === null || moved.length === 0) return null;
  const givers = [...new Set(moved.map(({ owner }) => owner))].sort();
  const from = givers.length > 4 ? `${givers.length} nodes` : listed(givers);
  return [
    `${moved.length} of ${keys.length} keys`,
    `${moved.length === 1 ? "moves" : "move"} from ${from} to ${newcomer.node}`,
  ];
}
