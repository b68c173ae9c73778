/**
 * The changes that begin a phase (../impact/phases.ts), and what is in force after each. A change joins the last phase
 * or begins a new one, and never touches an earlier one.
 *
 * A fault begins with its act, and ends when the fault model says so: a killed node is down until it has started again.
 * Faults that are ended together make one change, however long their nodes take to start.
 * What the cluster does by itself, such as an election, begins no phase.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { type DetailOf, detailOf, fieldOf, isLab, typed } from "../../events/typed.ts";
import { faultEvent } from "../../faults/table.ts";
import type { TimeMs } from "../../ids.ts";
import { capacityIn, describeQueue, queueMax } from "../../overload/capacity.ts";
import { clientIn, describeClient } from "../../overload/client-settings.ts";
import { isSameJson } from "../../text/canonical.ts";
import { counted } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import { naturalOrder } from "../event-log.ts";
import { listFaults } from "../faults/in-force.ts";
import type { Interval } from "../faults/intervals.ts";
import { linkOf } from "../faults/network.ts";
import { turnOf } from "../faults/processes.ts";
import { brokenBy, type OtherFaults, unbroken } from "../impact/broken.ts";
import {
  byHandWords,
  type Change,
  type ChangeKind,
  type PhaseStart,
  type SettingKind,
  togetherMs,
} from "../impact/phases.ts";
import { zoneToldBy } from "../zones.ts";
import { type Act, isRecovery } from "./acts.ts";
import type { FaultStream } from "./fault-stream.ts";
import type { Cell, Journal, Table } from "./journal.ts";

type InForce = Omit<PhaseStart, "from" | "changes">;

function describeLimit(detail: DetailOf<"capacity">): string {
  const capacity = capacityIn(detail);
  if (capacity === null) return "no capacity limit";
  return `capacity ${capacity.rate}/s${capacity.queue === queueMax ? "" : `, ${describeQueue(capacity.queue)}`}`;
}

const describeZoneLatency = (ms = 0): string => `${duration(ms)} between zones`;

const describeSpeed = (isSlow: boolean): string => (isSlow ? "slow motion" : "real speed");

const atFirst: InForce = {
  broken: unbroken,
  settings: { load: "no load", capacity: describeLimit({}), speed: describeSpeed(false) },
  members: [],
  isLoaded: false,
  isLimited: false,
  isSlow: false,
  isByHand: false,
};

export class Changes {
  readonly #stream: FaultStream;
  /** By their place. */
  readonly #starts: Table<number, PhaseStart>;
  readonly #inForce: Cell<InForce>;
  readonly #others: Cell<OtherFaults>;
  readonly #zones: Table<string, string>;
  /** The settings that links had before any node ran. They are the network of a scenario, and no fault. */
  readonly #network: Cell<readonly object[]>;
  /** By node: its restart, until it has started. */
  readonly #restartedAt: Table<string, TimeMs>;
  /** When the act was done that led to the last phase. */
  readonly #actedAt: Cell<TimeMs>;
  readonly #isByHand: Cell<boolean>;
  readonly #isPaceSlow: Cell<boolean>;

  constructor(journal: Journal, stream: FaultStream, first: RecordedEvent) {
    const { nodes = [], zoneLatencyMs } = detailOf(first, "cluster");
    const inForce = {
      ...atFirst,
      members: nodes,
      settings: {
        ...atFirst.settings,
        membership: counted(nodes.length, "node"),
        "zone-latency": describeZoneLatency(zoneLatencyMs),
      },
    };
    this.#stream = stream;
    this.#starts = journal.table();
    this.#starts.set(0, { ...inForce, from: first.at, changes: [] });
    this.#inForce = journal.cell<InForce>(inForce);
    this.#others = journal.cell<OtherFaults>({ flapping: [], named: [] });
    this.#zones = journal.table();
    this.#network = journal.cell<readonly object[]>([]);
    this.#restartedAt = journal.table();
    this.#actedAt = journal.cell(first.at);
    this.#isByHand = journal.cell(false);
    this.#isPaceSlow = journal.cell(false);
  }

  /** In the order of time. The first is the beginning of the session. */
  get starts(): PhaseStart[] {
    return Array.from({ length: this.#starts.all.size }, (_, place) => this.#starts.get(place)!);
  }

  /** The place of the present phase among `starts`. */
  get place(): number {
    return this.#starts.all.size - 1;
  }

  /** By node, including those that were removed. */
  get zones(): ReadonlyMap<string, string> {
    return this.#zones.all;
  }

  /** Takes each event of the lab, before its row is made. */
  take(event: RecordedEvent): void {
    const told = zoneToldBy(event);
    if (told !== null) this.#zones.set(...told);
    const { name, detail } = typed(event);
    if (name === "restart") this.#restartedAt.set(detail.node ?? "", event.at);
    else if (name === "load") this.#takeLoad(event, detail);
    else if (name === "capacity") {
      const isLimited = capacityIn(detail) !== null;
      const kind = isLimited ? "capacity" : "capacity-off";
      this.#set(event, "capacity", describeLimit(detail), { isLimited }, { kind });
    } else if (name === "zone-latency") this.#set(event, name, describeZoneLatency(detail.ms));
    else if (name === "pace" || name === "hand-mode") {
      if (name === "pace") this.#isPaceSlow.value = detail.pace === "slow";
      else this.#isByHand.value = detail.on === true;
      const isByHand = this.#isByHand.value;
      const isSlow = this.#isPaceSlow.value && !isByHand;
      this.#set(event, "speed", isByHand ? byHandWords : describeSpeed(isSlow), { isSlow, isByHand });
    }
  }

  /** Takes each act that the outline lists, with the id and the title of its row. */
  takeAct(event: RecordedEvent, act: Act, row: string, title: string): void {
    const change = { event: event.id, row, title };
    if (isLab(event, "node-added", "node-removed")) return this.#takeMember(event, change);
    if (act.isOperation) return this.#note(event.at, { ...change, kind: "operation" });
    if (act.kind !== "fault") return;
    if (isLab(event, "link") && act.isChosen === false) {
      this.#network.value = [...this.#network.value, detailOf(event, "link").settings ?? {}];
      return;
    }
    const wasFlapping = this.#others.value.flapping.includes(linkOf(detailOf(event, "link")));
    const hadNewOthers = this.#followOthers(event);
    // A link that is opened, or that a new node takes over, keeps the settings of the network.
    const isRestated = isLab(event, "link") && (wasFlapping || !this.#hasNewFault(event));
    if (!isRecovery(event, act) && !isRestated) this.#note(event.at, { ...change, kind: "fault" }, event);
    else if (hadNewOthers) this.followModel(event);
  }

  /** Call it after each event that changes the fault model. */
  followModel(event: RecordedEvent): void {
    // A heal that opens no link has no row, but it ends the flapping.
    if (isLab(event, "heal", "node-removed")) this.#followOthers(event);
    const [before, { keys }] = [this.#inForce.value.broken.keys, this.#brokenAt(event)];
    const isNew = this.#hasNewFault(event);
    if (isNew || before.some((key) => !keys.includes(key)))
      this.#note(event.at, { kind: isNew ? "fault" : "fault-end", event: event.id }, event);
  }

  /** An operator has ordered work of which only a node's event tells. */
  operate(event: RecordedEvent, title: string): void {
    this.#note(event.at, { kind: "operation", event: event.id, title });
  }

  /** Somebody has moved a leader, by an election that began at `at`. */
  leaderMoved(elected: RecordedEvent, at: TimeMs, words: string): void {
    this.#change({}, { leader: words });
    this.#note(at, { kind: "leader", event: elected.id });
  }

  /** The cluster has chosen a leader by itself, so later phases are no longer named after the one that was moved. */
  leaderElected(): void {
    const { leader, ...settings } = this.#inForce.value.settings;
    if (leader !== undefined) this.#change({ settings });
  }

  #takeLoad(event: RecordedEvent, { running, opsPerSecond = 0, to, clientSettings }: DetailOf<"load">): void {
    if (running !== true)
      return this.#set(event, "load", atFirst.settings.load!, { isLoaded: false }, { kind: "load-stop" });
    const [client, { isLoaded }] = [clientIn(clientSettings), this.#inForce.value];
    const [words, target] = [client ? describeClient(client) : "simple client", to ? " to all nodes" : ""];
    const title = `Load changed to ${counted(opsPerSecond, "request")} a second${target}`;
    this.#set(
      event,
      "load",
      `load ${opsPerSecond}/s${target}`,
      { isLoaded: true },
      isLoaded ? { title } : {},
    );
    this.#set(event, "client", words, {}, isLoaded ? { title: `Client changed: ${words}` } : {});
  }

  #takeMember(event: RecordedEvent, change: Omit<Change, "kind">): void {
    const node = fieldOf(event, "node") ?? "";
    const others = this.#inForce.value.members.filter((each) => each !== node);
    const members = isLab(event, "node-added") ? [...others, node].sort(naturalOrder) : others;
    this.#change({ members }, { membership: counted(members.length, "node") });
    this.#note(event.at, { ...change, kind: "membership" });
    this.followModel(event);
  }

  /** Returns whether the event has changed them. */
  #followOthers(event: RecordedEvent): boolean {
    const { name, detail } = typed(event);
    const before = this.#others.value;
    let { flapping, named } = before;
    if (name === "link" && detail.flapping === true) flapping = [...new Set([...flapping, linkOf(detail)])];
    // A heal records each link that it opens, after its own event.
    else if (name === "heal") flapping = flapping.filter((link) => this.#isBlocked(link));
    else if (name === "link")
      flapping = flapping.filter((link) => link !== linkOf(detail) || this.#isBlocked(link));
    else if (name === "node-removed")
      flapping = flapping.filter((link) => !link.split(">").includes(detail.node ?? ""));
    const row = faultEvent(event.name);
    const { begins, ends } = row?.outline?.(detail ?? {}, event.id) ?? {};
    if (begins !== undefined && row!.phase !== undefined)
      named = [...named, { key: begins, label: row!.phase }];
    if (ends !== undefined) named = named.filter(({ key }) => !ends.includes(key));
    if (isSameJson(before, { flapping, named })) return false;
    this.#others.value = { flapping, named };
    return true;
  }

  #isBlocked(link: string): boolean {
    return this.#stream.model.open.some(
      (each) => each.kind === "link" && each.link === link && each.isBlocked,
    );
  }

  #hasNewFault(event: RecordedEvent): boolean {
    const before = new Set(this.#inForce.value.broken.keys);
    return this.#brokenAt(event).keys.some((key) => !before.has(key));
  }

  #brokenAt(event: RecordedEvent): InForce["broken"] {
    const others = this.#others.value;
    const intervals = this.#stream.model.open.flatMap((each): Interval | [] => {
      if (each.kind !== "link") return each;
      const isUsual = this.#network.value.some((settings) => isSameJson(settings, each.settings));
      const isBlocked = each.isBlocked && !others.flapping.includes(each.link);
      return { ...each, isBlocked, settings: isUsual ? {} : each.settings };
    });
    const cluster = { members: this.#inForce.value.members, zones: this.#zones.all };
    return brokenBy(listFaults({ from: { at: event.at, id: Infinity }, intervals }), others, cluster);
  }

  #set(
    event: RecordedEvent,
    kind: SettingKind,
    words: string,
    more: Partial<InForce> = {},
    change: { readonly kind?: ChangeKind; readonly title?: string } = {},
  ): void {
    if (this.#inForce.value.settings[kind] === words) return;
    this.#change(more, { [kind]: words });
    this.#note(event.at, { kind, event: event.id, row: `note-${event.id}`, ...change });
  }

  #change(more: Partial<InForce>, settings: InForce["settings"] = {}): void {
    const inForce = { ...this.#inForce.value, ...more };
    this.#inForce.value = { ...inForce, settings: { ...inForce.settings, ...settings } };
  }

  /** `fault`: the event after which the faults in force are others. */
  #note(at: TimeMs, change: Change, fault?: RecordedEvent): void {
    if (fault !== undefined) this.#change({ broken: this.#brokenAt(fault) });
    const count = this.#starts.all.size;
    const last = this.#starts.get(count - 1)!;
    const turn = fault && turnOf(fault, () => undefined);
    const actedAt = (turn?.status === "running" ? this.#restartedAt.delete(turn.node) : undefined) ?? at;
    const isEndedTogether =
      [...last.changes, change].every(({ kind }) => kind === "fault-end") &&
      Math.abs(actedAt - this.#actedAt.value) < togetherMs;
    if (count === 1 || (at - last.from >= togetherMs && !isEndedTogether)) {
      this.#actedAt.value = actedAt;
      return this.#starts.set(count, { ...this.#inForce.value, from: at, changes: [change] });
    }
    // The title of a row grows with the events of its act.
    const isSame = ({ kind, row }: Change): boolean => kind === change.kind && row === change.row;
    const changes = last.changes.some(isSame)
      ? last.changes.map((each) => (isSame(each) ? { ...change, event: each.event } : each))
      : [...last.changes, change];
    this.#starts.set(count - 1, { ...this.#inForce.value, from: last.from, changes });
  }
}
