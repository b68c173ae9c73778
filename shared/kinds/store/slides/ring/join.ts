/** The ring of a shot: its keys, the node that has joined, and the keys that this node has received so far. */
import type { Key, NodeId } from "../../../../ids.ts";
import { turnOf } from "../../ring/arcs.ts";
import { moduloOwner, Ring } from "../../ring/ring.ts";
import { nodeTone } from "../../../../pictures/story/tones.ts";
import { listed } from "../../../../text/listed.ts";
import { bands } from "../../../../trace/bands.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { holderOf } from "../../../../trace/holdings.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { detailOf } from "../../../../trace/typed.ts";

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
  const [written, received] = [new Map<Key, RecordedEvent>(), new Map<string, RecordedEvent>()];
  for (const event of eventLog.all) {
    if (event.name === "stored" && event.key !== undefined) written.set(event.key, event);
    if (event.node === newcomer?.node)
      for (const key of detailOf(event, "handover").keys ?? []) received.set(key, event);
  }
  const keys = [...written].map(([key, stored]): PlacedKey => {
    const position = after.position(key);
    const handover = after.owners(key, 1)[0] === newcomer?.node ? received.get(key) : undefined;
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
