/**
 * Fault intervals: the list of what was broken in a session, from which event to which. The timeline's bands
 * (./bands.ts), the faults at a moment (./in-force.ts) and the faults of a verdict (./cases.ts) all read it. With the
 * lifetimes of processes (./lifetimes.ts) it is the fault model, which the outline follows event by event.
 *
 * Few events begin or end an interval. So they are kept apart as they arrive, and folded again when one is added.
 *
 * An interval ends when the state that it describes ends, whichever event caused that: a partition ends when its last
 * link is opened, a slow link ends with its node.
 */
import type { DiskDetail } from "../../faults/describe-disk.ts";
import { type Chip, chipOf, faultEvent } from "../../faults/table.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import type { Mutable } from "../../mutable.ts";
import { isSameJson } from "../../text/canonical.ts";
import { type Detail, labLane, type RecordedEvent } from "../../events/event.ts";
import { clusterOf } from "../cluster.ts";
import { type EventLog, Following, insertSorted, type Moment, timeOrder } from "../event-log.ts";
import {
  foldNetwork,
  isOfNetwork,
  isReplacement,
  linkOf,
  type ModelPartition,
  type NetworkState,
} from "./network.ts";
import { type DownStatus, isDown, type ModelNodeStatus, type ProcessTurn, turnOf } from "./processes.ts";
import { type DetailOf, detailOf, typed, isLab } from "../../events/typed.ts";
import { Lifetimes } from "./lifetimes.ts";

export type Interval = {
  readonly from: TimeMs;
  /** Null while it lasts. */
  readonly to: TimeMs | null;
  /** The id of the event that began it. */
  readonly event: number;
  /** The id of the event that ended it. */
  readonly endEvent: number | null;
} & (
  | (Omit<ModelPartition, "kind"> & {
      readonly kind: "partition";
      readonly shape: string;
      /** Links of the cut that were opened before the partition ended, and when. */
      readonly opened: Readonly<Record<string, TimeMs>>;
      /** The partition at its beginning, and after each link or node that it lost. */
      readonly stages: readonly (Moment & { readonly partition: ModelPartition })[];
    })
  /** The node was down, or had not started again. */
  | {
      readonly kind: "down";
      readonly node: NodeId;
      readonly how: DownStatus;
      /** What was known of that before, and since when: a killed node may be removed later. */
      readonly signs: readonly (Moment & { readonly how: DownStatus })[];
      /** When a program or a real server was spawned again. It has events from then on, but does not serve yet. */
      readonly spawn?: Moment;
    }
  | { readonly kind: "paused"; readonly node: NodeId }
  /** The recording lacks what the node did (gaps.ts). */
  | {
      readonly kind: "gap";
      readonly node: NodeId;
      /** "unmet": the node is new or has come back, and the lab had no connection to it yet. */
      readonly cause: "lost" | "unmet" | "overflow";
      /** The event at which the lab lost its connection; null for the other causes. */
      readonly disconnected: number | null;
      /** How many events are missing, if that is known. */
      readonly events: number | null;
    }
  /** A later life of the node began here. It is drawn as a notch: `from` equals `to`. */
  | {
      readonly kind: "restart";
      readonly node: NodeId;
      readonly clock: "restored" | "lost" | "new";
      /** Number of keys that the node found on its disk. */
      readonly keys: number;
      readonly to: TimeMs;
    }
  /** A single link was blocked, or set to delay, drop, repeat or reorder messages. */
  | {
      readonly kind: "link";
      readonly link: string;
      readonly isBlocked: boolean;
      readonly settings: Detail;
    }
  | Setting
);

/** A fault of a disk, of a wall clock, or of certain messages. */
export type Setting =
  /** `setting` has one of the fields slow, full and fail. */
  | { readonly kind: "disk"; readonly node: string; readonly setting: DiskDetail }
  | Chip
  | { readonly kind: "rule"; readonly rule: DetailOf<"rule"> };

export const isSetting = (interval: Interval): interval is Extract<Interval, Setting> =>
  interval.kind === "disk" || interval.kind === "rule" || "part" in interval;

const acts: ReadonlySet<string> = new Set(["rule", "end-rule", "disk", "step", "gap"]);

export const changesFaults = (event: RecordedEvent): boolean =>
  turnOf(event, () => undefined) !== null ||
  (event.node === labLane &&
    (isOfNetwork(event) || acts.has(event.name) || faultEvent(event.name)?.chip !== undefined));

/** The order to stop belongs to the lifetime of its process, and the cluster's kind tells when a node has started. */
export const changesModel = (event: RecordedEvent): boolean =>
  changesFaults(event) || isLab(event, "stop", "cluster");

const followerOf = oncePer((eventLog: EventLog) => {
  let changes: RecordedEvent[] = [];
  let model: FaultModel | null = null;
  const again = () => {
    changes = eventLog.lasting.filter(changesModel).sort(timeOrder);
    model = null;
  };
  const later = (event: RecordedEvent) => {
    if (!changesModel(event) || eventLog.isLasting(event)) return;
    insertSorted(changes, event, timeOrder);
    model = null;
  };
  const following = new Following(eventLog, { again, later });
  again();
  return (more?: readonly RecordedEvent[]): FaultModel => {
    following.catchUp();
    if (more !== undefined) return new FaultModel(eventLog).over([...changes, ...more]);
    return (model ??= new FaultModel(eventLog).over(changes));
  };
});

/** With `more`, a new model that has taken these events last. Otherwise the same until an event can change it. */
export const faultModelOf = (eventLog: EventLog, more?: readonly RecordedEvent[]): FaultModel =>
  followerOf(eventLog)(more);

/** In the order in which they began. The same array until an event arrives that can change it. */
export const faultIntervals = (eventLog: EventLog): readonly Interval[] => followerOf(eventLog)().intervals;

/** A downtime only for as long as its node had no process. */
export const untilSpawn = <Each extends Interval>(interval: Each): Each =>
  interval.kind === "down" && interval.spawn !== undefined
    ? { ...interval, ...endedBy(interval.spawn) }
    : interval;

export const lifetimesOf = (eventLog: EventLog): Lifetimes => followerOf(eventLog)().lifetimes;

type Of<Kind extends Interval["kind"]> = Mutable<Extract<Interval, { readonly kind: Kind }>>;

/** Its link or its node. Partitions and rules have neither. */
const subjectOf = (each: Interval) => (each.kind === "link" ? each.link : "node" in each ? each.node : "");

const begunBy = ({ at, id }: Moment) => ({ from: at, to: null, event: id, endEvent: null });
const endedBy = ({ at, id }: Moment) => ({ to: at, endEvent: id });

/** The lab notices within this time that a connection has fallen silent. */
const silenceMsMax = 10_000;

/** Follows the state of network and processes, and begins and ends intervals where that changes. */
export class FaultModel {
  readonly lifetimes = new Lifetimes();
  readonly #eventLog: EventLog | undefined;
  readonly #all: Interval[] = [];
  readonly #byEvent = new Map<number, readonly Interval[]>();
  /** Those that have not ended, by subject. Oldest first. */
  readonly #open = new Map<string, readonly Interval[]>();
  readonly #network: NetworkState = { partition: null, links: new Map() };
  readonly #statuses = new Map<NodeId, ModelNodeStatus>();
  readonly #lives = new Map<NodeId, number>();
  /** In a scenario, a disk stays slow or full over a restart. In the lab, its faults end with the process. */
  #isScenario = false;
  /** The first event of a program or a real server is its spawn. Any other node has started by its first event. */
  #recordsSpawns = false;
  /** The ids of a scenario's acts on a disk that end with the process all the same. */
  readonly #untilDown = new Set<number>();
  /** Since when the lab has not heard a node. That is a gap until the connection is back. Then an event "gap" tells. */
  readonly #unheard = new Map<NodeId, Of<"gap">>();
  /** The latest event "disconnected" of each node. */
  readonly #disconnected = new Map<NodeId, RecordedEvent>();
  /** When the lab connected to each node, if no gap was reported since. */
  readonly #connectedAt = new Map<NodeId, TimeMs>();

  /** Without an event log, an open gap begins when the lab noticed it. */
  constructor(eventLog?: EventLog) {
    this.#eventLog = eventLog;
  }

  get intervals(): readonly Interval[] {
    return this.#all;
  }

  get statuses(): ReadonlyMap<NodeId, ModelNodeStatus> {
    return this.#statuses;
  }

  get network(): Readonly<NetworkState> {
    return this.#network;
  }

  /** Those that have not ended, in the order in which they began. */
  get open(): Interval[] {
    return [...this.#open.values()].flat().sort((a, b) => a.from - b.from || a.event - b.event);
  }

  intervalsBegunBy(event: number): readonly Interval[] {
    return this.#byEvent.get(event) ?? [];
  }

  latestDowntime(node: string): Interval | undefined {
    return this.#all.findLast((each) => each.kind === "down" && each.node === node);
  }

  over(changes: readonly RecordedEvent[]): this {
    for (const [index, event] of changes.entries()) this.take(event, changes[index + 1]);
    for (const gap of this.#unheard.values()) this.#insert(gap);
    return this;
  }

  /** Takes the events of `changesModel` in the order of time. */
  take(event: RecordedEvent, next?: RecordedEvent): void {
    const turn = turnOf(event, (node) => this.#statuses.get(node));
    this.lifetimes.take(event, turn);
    if (turn !== null) {
      this.#followProcess(turn, event);
      this.#followConnection(turn, event);
    }
    if (event.node !== labLane) return;
    if (event.name === "gap") this.#gap(event);
    if (event.name === "cluster")
      this.#recordsSpawns = clusterOf(event).features.some((each) => each === "program" || each === "system");
    this.#followSettings(event);
    if (!isOfNetwork(event)) return;
    foldNetwork(this.#network, event);
    if (!isReplacement(event, next)) this.#followPartition(event);
    this.#followLinks(event);
  }

  #begin(interval: Interval): void {
    this.#all.push(interval);
    this.#byEvent.set(interval.event, [...this.intervalsBegunBy(interval.event), interval]);
    const subject = subjectOf(interval);
    this.#open.set(subject, [...(this.#open.get(subject) ?? []), interval]);
  }

  #end(moment: Moment, intervals: readonly Interval[]): void {
    for (const interval of intervals) {
      Object.assign(interval, endedBy(moment));
      const subject = subjectOf(interval);
      const left = this.#open.get(subject)?.filter(({ to }) => to === null) ?? [];
      if (left.length > 0) this.#open.set(subject, left);
      else this.#open.delete(subject);
    }
  }

  #find<Kind extends Interval["kind"]>(kind: Kind, subject = ""): Of<Kind>[] {
    return (this.#open.get(subject) ?? []).filter((each) => each.kind === kind) as never;
  }

  /** For an interval that began before the event that tells of it. */
  #insert(interval: Interval): void {
    this.#all.splice(this.#all.findLastIndex(({ from }) => from <= interval.from) + 1, 0, interval);
  }

  #gap(event: RecordedEvent): void {
    const { id, at } = event;
    const detail = detailOf(event, "gap");
    const node = (detail.node ?? "a node") as NodeId;
    const from = detail.from ?? at;
    const to = detail.to ?? at;
    const last = this.#disconnected.get(node);
    this.#disconnected.delete(node);
    const disconnected = last !== undefined && last.at >= from ? last.id : null;
    const isUnmet = (this.#connectedAt.get(node) ?? -Infinity) >= from;
    this.#connectedAt.delete(node);
    const cause = disconnected !== null ? "lost" : isUnmet ? "unmet" : "overflow";
    // A node that had stopped has started again at some time in the gap.
    const down = this.latestDowntime(node);
    if (down !== undefined && (down.to ?? Infinity) > from && down.from < to)
      this.#end({ at: Math.max(down.from, from), id }, [down]);
    const events = detail.events ?? null;
    this.#insert({ kind: "gap", node, from, to, event: id, endEvent: id, cause, disconnected, events });
  }

  /** The gap begins after the last event that arrived, and not when the lab noticed. */
  #openGap(node: NodeId, { id, at }: RecordedEvent): Of<"gap"> {
    const [start, end] = this.#eventLog?.span(node, at - silenceMsMax, at) ?? [0, 0];
    const from = start < end ? this.#eventLog!.lane(node)[end - 1]!.at : at;
    return { kind: "gap", node, ...begunBy({ at: from, id }), cause: "lost", disconnected: id, events: null };
  }

  #followConnection({ node, status }: ProcessTurn, event: RecordedEvent): void {
    if (status === "unreachable" && this.#unheard.has(node)) return;
    if (event.name === "disconnected") this.#disconnected.set(node, event);
    if (event.name === "connected") this.#connectedAt.set(node, event.at);
    if (status === "unreachable") this.#unheard.set(node, this.#openGap(node, event));
    else if (event.name === "connected" || isDown(status)) this.#unheard.delete(node);
  }

  #followProcess({ node, status }: ProcessTurn, event: RecordedEvent): void {
    const isSpawn = this.#recordsSpawns && event.node !== labLane && this.#statuses.get(node) === "starting";
    this.#statuses.set(node, status);
    const paused = this.#find("paused", node);
    if (status !== "paused") this.#end(event, paused);
    else if (paused.length === 0) this.#begin({ kind: "paused", node, ...begunBy(event) });
    const [down] = this.#find("down", node);
    const isOver = down?.spawn !== undefined || !(isSpawn || isDown(status) || status === "starting");
    if (down !== undefined && isOver) this.#end(event, [down]);
    else if (down !== undefined && isSpawn) down.spawn = { at: event.at, id: event.id };
    if (isDown(status)) this.#wentDown(node, status, event);
    if (event.node !== labLane && event.name === "start") this.#started(event);
  }

  /** The first sign of the end counts: the lab's act, the node's own last event, or the report of the operating system. */
  #wentDown(node: NodeId, how: DownStatus, event: RecordedEvent): void {
    const [down] = this.#find("down", node);
    const signs = [...(down?.signs ?? []), { how, at: event.at, id: event.id }];
    if (down === undefined) this.#begin({ kind: "down", node, how, signs, ...begunBy(event) });
    else Object.assign(down, { how, signs });
    const ended =
      how === "removed"
        ? this.#open.get(node)!.filter(isSetting)
        : this.#find("disk", node).filter(
            (disk) => !this.#isScenario || "fail" in disk.setting || this.#untilDown.has(disk.event),
          );
    this.#end(event, ended);
  }

  #started(event: RecordedEvent): void {
    const { node, life } = event;
    const before = this.#lives.get(node);
    this.#lives.set(node, life);
    if (before === undefined || before === life) return;
    const { clock = "restored", keys = 0 } = detailOf(event, "start");
    this.#all.push({ kind: "restart", node, clock, keys, ...begunBy(event), ...endedBy(event) });
  }

  #followPartition(event: RecordedEvent): void {
    const { name, at, id } = event;
    const { partition } = this.#network;
    if (name === "partition" || partition === null) this.#end(event, this.#find("partition"));
    if (partition === null) return;
    const [open] = this.#find("partition");
    const stages = [...(open?.stages ?? []), { at, id, partition }];
    if (open === undefined) {
      const shape = partition.kind;
      this.#begin({ ...partition, kind: "partition", shape, opened: {}, stages, ...begunBy(event) });
    } else if (partition !== open.stages.at(-1)!.partition) {
      open.stages = stages;
      for (const link of open.cut)
        if (!(link in open.opened) && !partition.cut.includes(link))
          open.opened = { ...open.opened, [link]: at };
    }
  }

  #followLinks(event: RecordedEvent): void {
    const { links, partition } = this.#network;
    const changed =
      event.name === "link"
        ? [linkOf(detailOf(event, "link"))]
        : [...this.#open.values()].flat().flatMap((each) => (each.kind === "link" ? each.link : []));
    for (const link of changed) {
      const [open] = this.#find("link", link);
      const { blocked, ...settings } = (links.get(link) ?? {}) as Detail;
      // A link that is made slow or lossy during a partition is recorded as blocked too, which is the partition's doing.
      const isOfCut =
        open?.isBlocked !== true &&
        Object.keys(settings).length > 0 &&
        partition?.cut.includes(link) === true;
      const isBlocked = blocked === true && !isOfCut;
      if (links.has(link) && open?.isBlocked === isBlocked && isSameJson(open.settings, settings)) continue;
      if (open !== undefined) this.#end(event, [open]);
      if (links.has(link)) this.#begin({ kind: "link", link, isBlocked, settings, ...begunBy(event) });
    }
  }

  #followSettings(event: RecordedEvent): void {
    const { name, detail } = typed(event);
    const chip = chipOf(event);
    if (chip !== null) {
      this.#end(event, this.#find(chip.kind, chip.node));
      if (chip.how !== "") this.#begin({ ...chip, ...begunBy(event) });
    } else if (name === "step") this.#isScenario = true;
    else if (name === "disk") this.#followDisk(detail, event);
    else if (name === "rule") this.#begin({ kind: "rule", rule: detail, ...begunBy(event) });
    else if (name === "heal" && detail.rules === true) this.#end(event, this.#find("rule"));
    else if (name === "end-rule") {
      const named = this.#find("rule").filter(({ rule }) => rule.name === detail.name);
      this.#end(event, named);
    }
  }

  /** In a scenario, a setting replaces the one before. In the lab, each fault stays until it is healed. */
  #followDisk(change: DiskDetail, event: RecordedEvent): void {
    const { node = "", heal, only } = change;
    const before = this.#find("disk", node);
    if (heal === true) {
      const healed = only && before.filter(({ setting }) => isSameJson(setting, only)).slice(-1);
      return this.#end(event, healed ?? before);
    }
    if (change.untilDown === true) this.#untilDown.add(event.id);
    for (const name of ["slow", "full", "fail"] as const) {
      const replaced = before.filter(({ setting }) => name in setting && name in change);
      if (this.#isScenario) this.#end(event, replaced);
      if (change[name])
        this.#begin({ kind: "disk", node, setting: { [name]: change[name] }, ...begunBy(event) });
    }
  }
}
