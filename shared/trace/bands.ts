/**
 * Bands: stretches of time on the timeline, such as partitions, and the times in which a node was down or paused.
 *
 * Events are points, but a person reading a timeline asks about stretches ("what was written while the network was
 * cut?"). Few events begin or end a stretch. So they are kept apart as they arrive, and folded again when one is added.
 *
 * A stretch ends when the state that it describes ends, whichever event caused that: a partition ends when its last
 * link is opened, a slow link ends with its node.
 */
import { memoise } from "../memoise.ts";
import type { Mutable } from "../mutable.ts";
import type { NodeId, TimeMs } from "../ids.ts";
import { isSameJson } from "../text/canonical.ts";
import { labLane, type RecordedEvent } from "./event.ts";
import type { EventLog } from "./event-log.ts";
import { isOfNetwork, isReplacement, linkOf, type ModelPartition } from "./network.ts";
import { type DownStatus, isDown, type ProcessTurn } from "./processes.ts";
import { detailOf } from "./typed.ts";
import { faultChanges, FaultState, isTurn } from "./fault-state.ts";

export type Band = {
  readonly from: TimeMs;
  /** Null while it lasts. */
  readonly to: TimeMs | null;
  /** The id of the event that began it. */
  readonly event: number;
} & (
  | (Omit<ModelPartition, "kind"> & {
      readonly kind: "partition";
      readonly shape: string;
      /** Links of the cut that were opened before the partition ended, and when. */
      readonly opened: Readonly<Record<string, TimeMs>>;
    })
  /** The node's process did not run. */
  | {
      readonly kind: "down";
      readonly node: NodeId;
      readonly how: DownStatus;
      /** What was known of that before, and since when: a killed node may be removed later. */
      readonly signs: readonly { readonly how: DownStatus; readonly at: TimeMs }[];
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
  /** A single link was blocked, or set to delay, drop, repeat or reorder messages. Each has a band of its own. */
  | {
      readonly kind: "link";
      readonly link: string;
      readonly isBlocked: boolean;
      readonly settings: Readonly<Record<string, unknown>>;
    }
);

type Of<Kind extends Band["kind"]> = Mutable<Extract<Band, { readonly kind: Kind }>>;

/** The band of an event begins with it. */
const begunBy = ({ at, id }: RecordedEvent) => ({ from: at, to: null, event: id });

/** The lab notices within this time that a connection has fallen silent. */
const silenceMsMax = 10_000;

/** Follows the state of network and processes, and begins and ends bands where that changes. */
class Fold {
  readonly #eventLog: EventLog;
  readonly #bands: Band[] = [];
  readonly #state = new FaultState();
  readonly #lives = new Map<NodeId, number>();
  #partition: Of<"partition"> | null = null;
  readonly #links = new Map<string, Of<"link">>();
  readonly #down = new Map<NodeId, Of<"down">>();
  readonly #paused = new Map<NodeId, Of<"paused">>();
  /** Since when the lab has not heard a node. That is a gap until the connection is back. Then an event "gap" tells. */
  readonly #unheard = new Map<NodeId, Of<"gap">>();
  /** The latest event "disconnected" of each node. */
  readonly #disconnected = new Map<NodeId, RecordedEvent>();
  /** When the lab connected to each node, if no gap was reported since. */
  readonly #connectedAt = new Map<NodeId, TimeMs>();

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  over(turns: readonly RecordedEvent[]): readonly Band[] {
    for (const [index, event] of turns.entries()) {
      const turn = this.#state.take(event);
      if (turn !== null) {
        this.#turned(turn, event);
        this.#followConnection(turn, event);
      }
      if (event.node === labLane && event.name === "gap") this.#gap(event);
      if (event.node !== labLane || !isOfNetwork(event)) continue;
      if (!isReplacement(event, turns[index + 1])) this.#followPartition(event);
      this.#followLinks(event);
    }
    for (const gap of this.#unheard.values()) this.#insert(gap);
    return this.#bands;
  }

  /** For a band that began before the event that tells of it. */
  #insert(band: Band): void {
    this.#bands.splice(this.#bands.findLastIndex(({ from }) => from <= band.from) + 1, 0, band);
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
    const down = this.#bands.findLast((band) => band.kind === "down" && band.node === node);
    if (down !== undefined && (down.to ?? Infinity) > from && down.from < to) {
      (down as Of<"down">).to = Math.max(down.from, from);
      this.#down.delete(node);
    }
    this.#insert({
      kind: "gap",
      node,
      from,
      to,
      event: id,
      cause,
      disconnected,
      events: detail.events ?? null,
    });
  }

  /** The gap begins after the last event that arrived, and not when the lab noticed. */
  #openGap(node: NodeId, { id, at }: RecordedEvent): Of<"gap"> {
    const [start, end] = this.#eventLog.span(node, at - silenceMsMax, at);
    const from = start < end ? this.#eventLog.lane(node)[end - 1]!.at : at;
    return { kind: "gap", node, from, to: null, event: id, cause: "lost", disconnected: id, events: null };
  }

  #followConnection({ node, status }: ProcessTurn, event: RecordedEvent): void {
    if (status === "unreachable" && this.#unheard.has(node)) return;
    if (event.name === "disconnected") this.#disconnected.set(node, event);
    if (event.name === "connected") this.#connectedAt.set(node, event.at);
    if (status === "unreachable") this.#unheard.set(node, this.#openGap(node, event));
    else if (event.name === "connected" || isDown(status)) this.#unheard.delete(node);
  }

  #begin<Each extends Band>(band: Each): Each {
    this.#bands.push(band);
    return band;
  }

  #turned({ node, status }: ProcessTurn, event: RecordedEvent): void {
    const { at } = event;
    const paused = this.#paused.get(node);
    if (status !== "paused" && paused !== undefined) {
      paused.to = at;
      this.#paused.delete(node);
    } else if (status === "paused" && paused === undefined)
      this.#paused.set(node, this.#begin({ kind: "paused", node, ...begunBy(event) }));
    const down = this.#down.get(node);
    if (isDown(status)) {
      // The first sign of the end counts: the lab's act, the node's own last event, or the report of the operating
      // system.
      const sign = { how: status, at };
      if (down !== undefined) {
        down.how = status;
        down.signs = [...down.signs, sign];
      } else {
        const band: Of<"down"> = { kind: "down", node, how: status, signs: [sign], ...begunBy(event) };
        this.#down.set(node, this.#begin(band));
      }
    } else if (status !== "starting" && down !== undefined) {
      down.to = at;
      this.#down.delete(node);
    }
    if (event.node !== labLane && event.name === "start") this.#started(event);
  }

  #started(event: RecordedEvent): void {
    const { node, life, at, id } = event;
    const before = this.#lives.get(node);
    this.#lives.set(node, life);
    if (before === undefined || before === life) return;
    const { clock = "restored", keys = 0 } = detailOf(event, "start");
    this.#begin({ kind: "restart", node, clock, keys, from: at, to: at, event: id });
  }

  #followPartition(event: RecordedEvent): void {
    const { name, at } = event;
    const { partition } = this.#state.network;
    const open = this.#partition;
    if (open !== null && (name === "partition" || partition === null)) {
      open.to = at;
      this.#partition = null;
    } else if (open !== null && partition !== null) {
      for (const link of open.cut)
        if (!(link in open.opened) && !partition.cut.includes(link))
          open.opened = { ...open.opened, [link]: at };
    }
    if (name !== "partition" || partition === null) return;
    const { kind: shape, ...sides } = partition;
    const band: Of<"partition"> = { kind: "partition", ...sides, shape, opened: {}, ...begunBy(event) };
    this.#partition = this.#begin(band);
  }

  #followLinks(event: RecordedEvent): void {
    const { links, partition } = this.#state.network;
    const changed = event.name === "link" ? [linkOf(detailOf(event, "link"))] : this.#links.keys();
    for (const link of changed) {
      const open = this.#links.get(link);
      const { blocked, ...settings } = links.get(link) ?? {};
      // A link that is made slow or lossy during a partition is recorded as blocked too, which is the partition's doing.
      const isOfCut =
        open?.isBlocked !== true &&
        Object.keys(settings).length > 0 &&
        partition?.cut.includes(link) === true;
      const isBlocked = blocked === true && !isOfCut;
      if (links.has(link) && open?.isBlocked === isBlocked && isSameJson(open.settings, settings)) continue;
      if (open !== undefined) open.to = event.at;
      this.#links.delete(link);
      if (!links.has(link)) continue;
      this.#links.set(link, this.#begin({ kind: "link", link, isBlocked, settings, ...begunBy(event) }));
    }
  }
}

const foldedOf = memoise((_changes: readonly RecordedEvent[]) => ({ taken: 0, all: [] as readonly Band[] }));

/** Every band of the session, in the order in which they began. The same array until a band is added or ends. */
export function bands(eventLog: EventLog): readonly Band[] {
  const changes = faultChanges(eventLog);
  const folded = foldedOf(changes);
  if (changes.slice(folded.taken).some(isTurn)) folded.all = new Fold(eventLog).over(changes.filter(isTurn));
  folded.taken = changes.length;
  return folded.all;
}

/** The bands that have begun at this moment, and have not ended. */
export const bandsAt = (eventLog: EventLog, at: TimeMs): Band[] =>
  bands(eventLog).filter(({ from, to }) => from <= at && at < (to ?? Infinity));

/** Whether the band cuts the link "a>b". With `at`, the link must not have been opened by then. */
export const stopsLink = (band: Band, link: string, at: TimeMs = -Infinity): boolean =>
  band.kind === "partition"
    ? band.cut.includes(link) && at < (band.opened[link] ?? Infinity)
    : band.kind === "link" && band.isBlocked && band.link === link;

/** When a band stops being a fault; null while it is one. A removed node stays down, but nobody misses it. */
export const faultEndOf = (band: Band): TimeMs | null =>
  (band.kind === "down" ? band.signs.find(({ how }) => how === "removed")?.at : undefined) ?? band.to;

/** The bands as they were at a moment: nothing in them tells of what happened later. */
export const bandsUntil = (all: readonly Band[], at: TimeMs): readonly Band[] =>
  all.filter((band) => band.from <= at).map((band) => asOf(band, at));

function asOf(band: Band, at: TimeMs): Band {
  if (band.kind === "restart") return band;
  const to = band.to !== null && band.to > at ? null : band.to;
  if (band.kind === "down") {
    const signs = band.signs.filter((sign) => sign.at <= at);
    return { ...band, to, how: signs.at(-1)!.how, signs };
  }
  if (band.kind === "gap") return { ...band, to, events: to === null ? null : band.events };
  if (band.kind !== "partition") return { ...band, to };
  const opened = Object.fromEntries(Object.entries(band.opened).filter(([, since]) => since <= at));
  return { ...band, to, opened };
}
