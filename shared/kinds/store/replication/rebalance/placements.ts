/**
 * The placement of keys while the ring changes: which owners count, and which other nodes also get every write.
 *
 * The ring cannot change on all nodes at the same moment, so two nodes may differ by one step of a move. Their reads and
 * writes must still meet. For each moving node there are two rings: the one that counts, and the one without the move
 * or with the finished move. A write goes to the owners under all these rings, and is done when W owners of *each* have
 * it. A read asks the owners under the ring that counts. So a read of a node that is one step ahead or behind meets every
 * write:
 *
 * ```
 *            writes need W of    reads need R of        O: the owners before, P: those after
 * at rest    O                   O
 * joining    O and P             O                      O → P where the node joins; likewise where it leaves
 * entering   O and P             P
 * serving    P                   P
 * ```
 *
 * Each row meets the one above and below, except for two pairs. The first is a write of a node that is still at rest, and
 * a read of a node that sees the new node entering. So the new node enters only when, in each O, fewer than W owners
 * have not yet heard of the join and sent all their keys. An owner that has heard of it refuses writes from nodes that
 * have not. The second pair is a write of a node that sees the new node serving, and a read of a node that sees it
 * joining. So it serves only when, in each O, fewer than R owners have not heard that it enters. An owner that has heard
 * of it refuses reads from nodes that have not. ./driver counts both.
 *
 * A node that returns while it is being evicted keeps its place. But the node that carries out its leave may already
 * have all reports, and go on before it hears of the return. So writes need both O and P until the node is rebuilt.
 * The same holds for a node that must be rebuilt while it enters: the others may not have heard that it entered.
 *
 * A join that is given up goes back from O and P to O. ./abandoned-joins explains when that is safe.
 *
 * Not covered: requests with R + W ≤ N; two moves that begin so closely together that neither node has heard of the
 * other when it enters (see ./driver); a leave that ends after the whole rebuild of the returned node, because the node
 * that carries it out heard nothing meanwhile; the loss of more nodes than a quorum may miss.
 *
 * Source: Ongaro, Ousterhout 2014, "In Search of an Understandable Consensus Algorithm", §6 (joint majorities);
 * Cassandra's pending ranges (CASSANDRA-833), which count the same way.
 */
import { none } from "../../../../lists.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { Ring } from "../../ring/ring.ts";
import type { Zones } from "../../ring/zones.ts";
import type { Placement, Quorum } from "../types.ts";
import { isCounted, isMoving, isEvicted, mayLeave, type Records, type TopologyRecord } from "./records.ts";

/** Number of keys whose placements are cached, for each number of replicas. */
const keptMax = 10_000;

export interface Rings {
  readonly before: Ring;
  readonly after: Ring;
  /** For a rebuild, the rings to which other moves lead. The lost disk may have held keys that were sent for them. */
  readonly coming?: readonly Ring[];
}

export class Placements {
  readonly #records: Records;
  readonly #virtualNodes: number;
  /** True when one answer is a read quorum that must be fresh. An entering node may not know that it was given up. */
  readonly #skipsEntering: boolean;
  /** False for a node without a zone. Records may still have zones, after an adoption that was given up. */
  readonly #usesZones: boolean;
  #revision = -1;
  #ring!: Ring;
  #everybody!: Ring;
  #rebuilding: ReadonlySet<NodeId> = new Set();
  /** The rings that differ from the counting ring by one move. */
  #others: readonly Ring[] = [];
  /** The records of these moves, in the same order. */
  #moving: readonly TopologyRecord[] = [];
  /** Cached placements: by number of replicas, then by key. */
  #known: (Map<Key, Placement> | undefined)[] = [];
  /**
   * Cached placements while no node moves. The key is the preference list, because a ring has one list object for all
   * keys with the same owners.
   */
  #stable = new Map<readonly NodeId[], Placement>();

  constructor(records: Records, virtualNodes: number, quorum?: Quorum, usesZones = false) {
    this.#usesZones = usesZones;
    this.#skipsEntering = quorum?.r === 1 && quorum.w === quorum.n;
    this.#records = records;
    this.#virtualNodes = virtualNodes;
    this.#refresh();
  }

  /** The ring of the nodes that count. */
  get ring(): Ring {
    this.#refresh();
    return this.#ring;
  }

  /** The ring of all nodes that have a place, will get one, or still have to give one up. */
  get everybody(): Ring {
    this.#refresh();
    return this.#everybody;
  }

  /** The zones of all nodes, also of those that have left; undefined for a node without a zone. */
  get zones(): Zones | undefined {
    return this.#usesZones ? zonesIn(this.#records.all) : undefined;
  }

  of(key: Key, n: number): Placement {
    this.#refresh();
    const replicas = Math.min(n, this.#everybody.nodes.length);
    const known = (this.#known[replicas] ??= new Map());
    let placement = known.get(key);
    if (placement) return placement;
    placement = this.at(this.#ring.position(key), n);
    if (known.size >= keptMax) known.clear();
    known.set(key, placement);
    return placement;
  }

  /** The rings before and after a move. They are the same when a node is rebuilt at its place. */
  rings(record: TopologyRecord): Rings {
    const { ring } = this;
    if (record.phase === "rebuilding") return { before: ring, after: ring, coming: this.#others };
    const other = this.#others[this.#moving.indexOf(record)] ?? this.#toggled(record);
    const isAhead = record.phase === "joining" || record.phase === "leaving";
    return isAhead ? { before: ring, after: other } : { before: other, after: ring };
  }

  /** The placement of all keys that lie at `position`. */
  at(position: number, n: number): Placement {
    const owners = this.ring.ownersAt(position, n);
    if (this.#others.length > 0) {
      const lists = this.#others.map((ring) => ring.ownersAt(position, n));
      return this.#placement(owners, lists);
    }
    let placement = this.#stable.get(owners);
    if (!placement) this.#stable.set(owners, (placement = this.#placement(owners, [])));
    return placement;
  }

  #placement(owners: readonly NodeId[], lists: readonly (readonly NodeId[])[]): Placement {
    const { epoch } = this.#records;
    const others = distinct(owners, lists);
    const pending =
      others.length === 0 ? none : [...new Set(others.flat())].filter((node) => !owners.includes(node));
    const rebuilding = owners.filter((owner) => this.#rebuilding.has(owner));
    const entering = this.#skipsEntering
      ? owners.filter((owner) => this.#records.get(owner)!.phase === "entering")
      : none;
    return {
      owners,
      pending: pending.length > 0 ? pending : none,
      epoch,
      ...(others.length > 0 ? { others } : {}),
      ...(rebuilding.length > 0 ? { rebuilding } : {}),
      ...(entering.length > 0 ? { entering } : {}),
    };
  }

  #toggled(record: TopologyRecord): Ring {
    return toggled(this.#ring, record, this.#usesZones ? record.zone : undefined);
  }

  #refresh(): void {
    if (this.#records.revision !== this.#revision) this.#follow(this.#records);
  }

  #follow({ revision, all }: Records): void {
    this.#revision = revision;
    this.#known = [];
    this.#stable = new Map();
    const nodes = all.filter(isCounted).map(({ node }) => node);
    const { zones } = this;
    this.#ring = Ring.of(nodes, this.#virtualNodes, zones);
    const present = all.filter(({ phase }) => phase !== "left").map(({ node }) => node);
    this.#everybody =
      present.length === nodes.length ? this.#ring : Ring.of(present, this.#virtualNodes, zones);
    const moving = all.filter((record) => isMoving(record) || mayLeave(record));
    this.#moving = moving;
    this.#others = moving.map((record) => this.#toggled(record));
    // An evicted node is gone, or was not refilled before it left.
    const lost = all.filter((record) => record.phase === "rebuilding" || isEvicted(record));
    this.#rebuilding = new Set(lost.map(({ node }) => node));
  }
}

const zonesIn = (records: readonly TopologyRecord[]): Zones =>
  Object.fromEntries(records.flatMap(({ node, zone }) => (zone === undefined ? [] : [[node, zone]])));

/** The ring without the move, if the ring already includes it; otherwise the ring with the move. */
function toggled(ring: Ring, { node, phase }: TopologyRecord, zone: string | undefined): Ring {
  switch (phase) {
    case "joining":
    case "exiting":
      return ring.with(node, zone);
    case "entering":
    case "leaving":
    case "rebuilding":
      return ring.without(node);
    default:
      return ring;
  }
}

/** The lists that differ from `owners`, each once. */
function distinct(
  owners: readonly NodeId[],
  lists: readonly (readonly NodeId[])[],
): readonly (readonly NodeId[])[] {
  if (lists.length === 0) return none;
  const found = new Map([[nameOf(owners), owners]]);
  for (const list of lists) if (list.length > 0) found.set(nameOf(list), list);
  found.delete(nameOf(owners));
  return [...found.values()];
}

export const nameOf = (nodes: readonly NodeId[]) => [...nodes].sort().join(" ");
