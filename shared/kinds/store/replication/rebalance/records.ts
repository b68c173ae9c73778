/**
 * The state of each node on the ring, as a record. Only the node itself normally changes it.
 *
 * Membership says who is there, but it changes back and forth with the network and does not know about data. Whether
 * the answers of a node count is a separate question, and its state changes in steps that all others can follow one by
 * one. A record with a higher version replaces one with a lower version. So a node's knowledge does not depend on the
 * order in which it hears records, and the sum of all versions, the epoch, only grows. If two nodes have different
 * records, comparing epochs shows at least one of them that it is behind.
 *
 * Two nodes may raise the same record to the same version, for example when both evict a third node. Then the later
 * phase counts, and after that the name, so that all nodes choose the same record. Their epochs are equal all the same.
 */
import { isNodeId, type NodeId } from "../../../../ids.ts";
import { isZoneName } from "../../ring/zones.ts";

/**
 * - `joining`: gets the writes of its future keys and collects the others; it does not count yet.
 * - `entering`: it counts; the owner that it replaces still gets the writes, for nodes that have not heard of that.
 * - `serving`: no move is under way.
 * - `rebuilding`: it lost its data; it keeps its place and takes writes, but answers no reads.
 * - `leaving`: it still counts; the nodes that take over get the writes and collect the other keys.
 * - `exiting`: it does not count any more, but still gets the writes, for nodes that have not heard of that.
 * - `left`.
 */
export const phases = ["joining", "entering", "serving", "rebuilding", "leaving", "exiting", "left"] as const;
export type Phase = (typeof phases)[number];

export interface TopologyRecord {
  readonly node: NodeId;
  /** host:port, for nodes that hear of the move before the rumour about its node. */
  readonly address: string;
  readonly phase: Phase;
  readonly version: number;
  /** The node that carries out the move: the moving node itself, or another one if it cannot. */
  readonly by: NodeId;
  /** Absent in a cluster without zones. */
  readonly zone?: string;
  /**
   * For a node that joins or is rebuilt, the data that it brings: `all` that it held when it went down, or `old` data
   * that is quarantined. Absent when it brings none. Older records lack it.
   */
  readonly holds?: "all" | "old";
  /**
   * A name for each disk on which the node began without data, oldest first. Records of two disks may have the same
   * version. So if a node hears of a disk that it does not know, it has lost that disk. Older records lack it.
   */
  readonly disks?: readonly string[];
  /**
   * For a node that is rebuilt: it came back while it was being evicted. The node that carries out that move may not
   * have heard of the return, and may still end it. Or it was entering, and others may still read without it. Older
   * records lack it.
   */
  readonly wasLeaving?: true;
  /**
   * For a node that is exiting: this is a proposal to give up its join (./abandoned-joins). Older records lack it.
   */
  readonly wasJoining?: true;
  /** The node began on an empty disk, and no node with data was known when this record was raised (./bootstrap). */
  readonly seeksCluster?: true;
}

const addressCharactersMax = 300;
/** Higher versions are refused, because counting on from them must stay exact. */
const versionMax = 2 ** 40;
const disksMax = 16;
const diskNameMax = 20;

const counted: ReadonlySet<Phase> = new Set(["entering", "serving", "rebuilding", "leaving"]);
const moving: ReadonlySet<Phase> = new Set(["joining", "entering", "leaving", "exiting"]);

/** True when the node is in the preference lists that count. */
export const isCounted = ({ phase }: TopologyRecord) => counted.has(phase);
/** True when the node keeps its place on the ring, or is getting one. */
export const isStaying = ({ phase }: Pick<TopologyRecord, "phase">): boolean =>
  phase !== "leaving" && phase !== "exiting" && phase !== "left";
/** True when the ring will change when this move ends. */
export const isMoving = ({ phase }: TopologyRecord) => moving.has(phase);
/** True when other nodes must send their keys to this node, or to those that take over from it. */
export const isCollecting = ({ phase }: TopologyRecord) =>
  phase === "joining" || phase === "leaving" || phase === "rebuilding";
/**
 * True when the node takes its place again with the data that it held there. It gets the writes that it missed, and
 * sends those that others missed.
 */
export const isReturning = ({ phase, holds }: TopologyRecord) => phase === "rebuilding" && holds === "all";
/** True when the node has current data that it can send to others. */
export const hasData = (record: TopologyRecord) =>
  isCounted(record) && (record.phase !== "rebuilding" || isReturning(record));
/** True when an operator has said that the node will not come back, so that nobody waits for it. */
export const isEvicted = ({ node, by, phase }: TopologyRecord) =>
  by !== node && (phase === "leaving" || phase === "exiting");
/** True when others can expect to get current data from the node. */
export const canRefill = (record: TopologyRecord) => hasData(record) && !isEvicted(record);
/** True when a leave of the node may still end, so that its successors must get every write. */
export const mayLeave = ({ phase, wasLeaving }: TopologyRecord) => phase === "leaving" || wasLeaving === true;
/** True while the other nodes vote on giving up the node's join. */
export const isAbandoning = ({ phase, wasJoining }: TopologyRecord): boolean =>
  phase === "exiting" && wasJoining === true;
export const isUnfinished = (record: TopologyRecord) => isMoving(record) || record.phase === "rebuilding";

const listOf = (received: unknown): readonly TopologyRecord[] => (Array.isArray(received) ? received : []);

/** The record of `node` among those that another process has sent. */
export const recordIn = (received: unknown, node: NodeId): TopologyRecord | undefined =>
  listOf(received).find((record) => record?.node === node);

/** Checks a record, because it comes from another process. Invalid records are dropped. */
function isValid({ node, address, phase, version, by, holds, disks, zone }: TopologyRecord): boolean {
  return (
    (zone === undefined || isZoneName(zone)) &&
    (disks === undefined || isDisks(disks)) &&
    (holds === undefined || holds === "all" || holds === "old") &&
    typeof node === "string" &&
    isNodeId(node) &&
    typeof by === "string" &&
    isNodeId(by) &&
    typeof address === "string" &&
    address.length <= addressCharactersMax &&
    phases.includes(phase) &&
    Number.isSafeInteger(version) &&
    version > 0 &&
    version <= versionMax
  );
}

export const isDisks = (names: unknown): names is readonly string[] =>
  Array.isArray(names) &&
  names.length <= disksMax &&
  names.every((name) => typeof name === "string" && name.length > 0 && name.length <= diskNameMax);

/** The disks that either record knows, so that no disk is forgotten when one record replaces another. */
const joinDisks = (known: readonly string[] = [], received: readonly string[] = []) =>
  [...new Set([...known, ...received])].slice(-disksMax);

/** True when `one` is newer than `other`. */
function replaces(one: TopologyRecord, other: TopologyRecord): boolean {
  if (one.version !== other.version) return one.version > other.version;
  if (one.phase !== other.phase) return phases.indexOf(one.phase) > phases.indexOf(other.phase);
  if (one.by !== other.by) return one.by > other.by;
  // A node that lost its disk may announce the same version again, in another zone.
  return (one.zone ?? "") > (other.zone ?? "");
}

export class Records {
  readonly #records = new Map<NodeId, TopologyRecord>();
  #list: readonly TopologyRecord[] | null = null;
  #unfinished: readonly TopologyRecord[] | null = null;
  #epoch = 0;
  /** Number of changes so far. Values that were calculated for an earlier revision are out of date. */
  revision = 0;

  constructor(records: readonly TopologyRecord[]) {
    for (const record of records) this.learn(record);
  }

  /** The sum of all versions. It only grows, and nodes with the same records have the same epoch. */
  get epoch(): number {
    return this.#epoch;
  }

  get(node: NodeId): TopologyRecord | undefined {
    return this.#records.get(node);
  }

  /** True from the announcement of a join until the end of the leave. */
  hasPlace(node: NodeId): boolean {
    return (this.get(node)?.phase ?? "left") !== "left";
  }

  /** True when no known node has data that it could send, whether it counts or not. */
  get showNoData(): boolean {
    return !this.all.some((record) => canRefill(record) || record.holds !== undefined);
  }

  /** All records by node name. */
  get all(): readonly TopologyRecord[] {
    return (this.#list ??= [...this.#records.values()].sort((a, b) => (a.node < b.node ? -1 : 1)));
  }

  /** The records of nodes that are moving or being rebuilt; normally empty. */
  get unfinished(): readonly TopologyRecord[] {
    return (this.#unfinished ??= this.all.filter(isUnfinished));
  }

  /**
   * True when one of the records that another process has sent has the same version as this node's, but does not count.
   * Epochs do not show that the sender is behind then.
   */
  winsTie(received: unknown): boolean {
    return listOf(received).some((other) => {
      const known = this.#records.get(other?.node);
      return known !== undefined && known.version === other.version && replaces(known, other);
    });
  }

  /** Returns false when the record is not new. */
  learn(record: TopologyRecord): boolean {
    const known = this.#records.get(record.node);
    // Most records that arrive are known already, so they are sorted out before the slower check.
    const isTie =
      known?.version === record.version && known?.phase === record.phase && known?.by === record.by;
    if (isTie && known?.zone === record.zone) return false;
    if (!isValid(record) || (known && !replaces(record, known))) return false;
    const { node, address, phase, version, by, holds, zone } = record;
    const disks = joinDisks(known?.disks, record.disks);
    this.#records.set(node, {
      node,
      address,
      phase,
      version,
      by,
      ...(zone !== undefined && { zone }),
      ...(holds && { holds }),
      ...(disks.length > 0 && { disks }),
      ...(phase === "rebuilding" && mayLeave(record) && { wasLeaving: true }),
      ...(isAbandoning(record) && { wasJoining: true }),
      ...(record.seeksCluster === true && !hasData(record) && { seeksCluster: true }),
    });
    this.#epoch += version - (known?.version ?? 0);
    this.#list = null;
    this.#unfinished = null;
    this.revision += 1;
    return true;
  }
}
