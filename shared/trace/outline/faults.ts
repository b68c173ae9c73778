/**
 * The rows of faults and of the lab's other acts. One act is one row, also when it is recorded as many events. The span
 * of a fault reaches to its last moment, so that the views show it in force. That of any other act, and of a fault that
 * still lasts, has the first seconds after it.
 *
 * Acts decide which rows exist. The fault model (./fault-stream.ts) decides how long a fault lasted: a kill outlasts
 * the restart command, and a partition may end without a heal. A fault without an interval lasts from act to act.
 */
import type { TimeMs } from "../../ids.ts";
import { partNameOf, partsOfZoneFault } from "../../faults/zone.ts";
import { listed as listedInWords } from "../../text/listed.ts";
import { duration } from "../../text/time.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { isRequest } from "../clients/requests.ts";
import { justBefore } from "../search/subject.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import { type Act, actOf, inScenario, isRecovery, linksTitle, powerCutAct } from "./acts.ts";
import type { Changes } from "./changes.ts";
import type { Cell, Journal, Table } from "./journal.ts";
import type { Loads } from "./loads.ts";
import { reaching, rowOf, type Rows } from "./rows.ts";
import type { OutlineRow } from "./types.ts";
import type { FaultPeriods } from "./fault-periods.ts";
import { exitOf, isExit, isProcessStart } from "../faults/processes.ts";
import type { FaultStream } from "./fault-stream.ts";
import { faultEndOf } from "../faults/bands.ts";

/** The events of one act follow each other within this time. A real lab writes each of them to its disk. */
const actMs = { simulated: 0, real: 100 };
/** A fault that was shorter does not say how long it lasted. */
const briefMs = 100;
const aftermathMs = 5_000;

interface Listed {
  readonly id: string;
  readonly events: readonly RecordedEvent[];
  readonly last: RecordedEvent;
}

/** A heal also ends the faults of links, and a new node takes on those of the others. No act sets a link twice. */
function isLinkOf({ events }: Listed, link: RecordedEvent, { begins }: Act): boolean {
  if (isLab(events[0]!, "heal", "partition")) return begins === undefined;
  const isSame = (other: RecordedEvent) =>
    (["from", "to"] as const).every((end) => fieldOf(other, end) === fieldOf(link, end));
  return isLab(events[0]!, "link", "node-added") && !events.some(isSame);
}

const isKillOf = (powerCut: RecordedEvent, event: RecordedEvent): boolean =>
  fieldOf(powerCut, "power-cut") === true && detailOf(event, "kill").node === fieldOf(powerCut, "node");

/** A scenario has no power cut. It makes a disk lose what was not flushed, and kills its node. */
const isTornBy = (disk: RecordedEvent, event: RecordedEvent): boolean =>
  detailOf(disk, "disk").tear === true && detailOf(event, "kill").node === fieldOf(disk, "node");

const isOtherChoice = (event: RecordedEvent): boolean =>
  isRequest(event) || isLab(event, "step", "hand-choice", "hand-all", "hand-pass");

const spanUntil = (row: OutlineRow, at: TimeMs): OutlineRow => ({
  ...row,
  subject: { ...row.subject, span: { from: row.at, to: Math.max(row.at, justBefore(at)) } },
});

/** The intervals that a row stands for, by the events that began them. */
interface Followed {
  readonly events: readonly number[];
  readonly from: TimeMs;
  readonly isUntimed: boolean;
  /** It lasts until the last of its nodes is back, in whatever order the acts came. */
  readonly isOfZone: boolean;
}

export class Faults {
  readonly #rows: Rows;
  readonly #loads: Loads;
  readonly #periods: FaultPeriods;
  readonly #changes: Changes;
  readonly #stream: FaultStream;
  /** By row, while its fault is active. */
  readonly #active: Table<string, Followed>;
  readonly #first: TimeMs;
  readonly #actMs: number;
  readonly #count: Cell<number>;
  readonly #latest: Cell<Listed | null>;
  /** The row of the latest partition. */
  readonly #partition: Cell<string>;
  /** By row: the names of its faults that no act has ended yet. */
  readonly #lasting: Table<string, readonly string[]>;
  /** By row: the time up to which its span grows. */
  readonly #growing: Table<string, TimeMs>;
  /** The first nodes of the cluster, until they are added. */
  readonly #founders: Table<string, true>;
  readonly #lives: Table<string, number>;
  /** The latest end of a process, until anything else is chosen. */
  readonly #exit: Cell<RecordedEvent | null>;
  readonly #isScenario: Cell<boolean>;
  /** The events that the acts on zones have announced, each with its row, until they come. */
  readonly #zoneParts: Table<string, string>;
  /** By row, while it expects such an event. */
  readonly #zoneRows: Table<string, Listed>;
  /** The row of the latest "end-faults", until a fault begins. Each end of a fault is a part of it. */
  readonly #ending: Cell<Listed | null>;

  /** `first` is the session's first event. */
  constructor(
    journal: Journal,
    rows: Rows,
    loads: Loads,
    periods: FaultPeriods,
    changes: Changes,
    stream: FaultStream,
    first: RecordedEvent,
  ) {
    this.#stream = stream;
    this.#periods = periods;
    this.#changes = changes;
    this.#first = first.at;
    this.#actMs = actMs[fieldOf(first, "simulated") ? "simulated" : "real"];
    this.#rows = rows;
    this.#loads = loads;
    this.#count = journal.cell(0);
    this.#latest = journal.cell<Listed | null>(null);
    this.#partition = journal.cell("");
    this.#lasting = journal.table();
    this.#active = journal.table();
    this.#growing = journal.table();
    this.#founders = journal.table();
    this.#lives = journal.table();
    this.#exit = journal.cell<RecordedEvent | null>(null);
    this.#isScenario = journal.cell(false);
    this.#zoneParts = journal.table();
    this.#zoneRows = journal.table();
    this.#ending = journal.cell<Listed | null>(null);
  }

  get count(): number {
    return this.#count.value;
  }

  /** The beginning of the latest fault that still lasts at a node or on its links. */
  since(node: string): TimeMs | undefined {
    const concerns = (name: string) => name === "partition" || name.split(/[ >]/).includes(node);
    const times = [...this.#lasting.all].flatMap(([id, names]) =>
      names.some(concerns) ? (this.#active.get(id)?.from ?? []) : [],
    );
    return times.length === 0 ? undefined : Math.max(...times);
  }

  isDown(node: string): boolean {
    return this.#lasting.all.values().some((names) => names.includes(`down ${node}`));
  }

  take(event: RecordedEvent): void {
    if (isExit(event)) this.#exit.value = event;
    else if (this.#exit.value !== null && isOtherChoice(event)) this.#exit.value = null;
    if (event.node !== labLane) {
      if (event.name === "stop" && fieldOf(event, "failure") !== undefined)
        this.add(event, {
          kind: "membership",
          title: `${event.node} could not leave the cluster`,
          isChosen: false,
        });
      return;
    }
    this.#loads.takeAct(event);
    const node = fieldOf(event, "node") ?? "";
    for (const founder of detailOf(event, "cluster").nodes ?? []) this.#founders.set(founder, true);
    if (isLab(event, "step")) this.#isScenario.value = true;
    if (isLab(event, "node-added") && this.#founders.delete(node)) return;
    if (isLab(event, "connected") || isProcessStart(event)) return this.#started(event, node);
    if (isExit(event)) {
      this.#nameEnding();
      for (const id of this.#end([`disk ${node}`])) this.#closeWithNode(id, event.at);
      // A kill uses a tear up.
      if (exitOf(event)!.status === "killed")
        for (const [id, names] of this.#lasting.all)
          if (names.includes(`tear ${node}`)) this.#closeWithNode(id, event.at);
    }
    if ((isExit(event) || isLab(event, "disconnected")) && this.#isForeseen(event, node)) return;
    if (isLab(event, "heal") && !this.#isHealing(event)) return;
    // Before the first row, nothing has happened at the other speed.
    if (isLab(event, "pace") && this.#rows.isEmpty) return;
    const isTorn = isLab(event, "kill") && this.#stream.model.lifetimes.at(node, event).tear !== undefined;
    const act = isTorn ? powerCutAct(node) : actOf(event);
    if (act === null) return;
    if (isLab(event, "partition")) this.#cut(event, act);
    else if (isLab(event, "zone-fault")) this.#announce(event, act);
    else if (isLab(event, "node-removed")) this.#removed(event, act, node);
    else if (isLab(event, "restart")) this.#addAfterKill(event, act, node);
    else if (isLab(event, "disk") && this.#isScenario.value) this.add(event, inScenario(act, event));
    else
      this.add(event, isLab(event, "link") && this.#lives.all.size === 0 ? { ...act, isChosen: false } : act);
  }

  /** Closes the rows whose intervals have ended. Call it after each event that changes the model. */
  followModel(event: RecordedEvent): void {
    this.#changes.followModel(event);
    for (const [id, { events }] of this.#active.all) {
      const intervals = events.flatMap((each) => this.#stream.model.intervalsBegunBy(each));
      const to = Math.max(...intervals.map((each) => faultEndOf(each) ?? Infinity));
      if (!Number.isFinite(to)) continue;
      const { kind } = intervals[0]!;
      if (kind === "disk" && !isLab(event, "disk")) this.#closeWithNode(id, to);
      else {
        this.#endSpan(id, to);
        this.#close(id, to, kind === "down" && isLab(event, "node-removed"));
      }
    }
  }

  pass(now: TimeMs): void {
    for (const [id, until] of this.#growing.all) {
      this.#rows.change(id, (row) => reaching(row, Math.min(now, until)));
      if (now >= until) this.#growing.delete(id);
    }
  }

  /** Returns the id of its row. */
  add(event: RecordedEvent, act: Act): string {
    for (const id of this.#end(act.ends ?? [])) this.#endedBy(id, event, act);
    const ofZone = this.#joinedToZone(event);
    const listed =
      ofZone ?? this.#joinedToEnding(event, act) ?? this.#joined(event, act) ?? this.#listed(event, act);
    if (isLab(event, "end-faults")) this.#ending.value = listed;
    const { id } = (this.#latest.value = listed);
    if (isLab(listed.events[0]!, "heal")) this.#nameHeal(id);
    this.#changes.takeAct(event, act, id, this.#rows.titleOf(id) ?? act.title);
    if (act.kind === "fault" && (act.begins ?? act.ends) === undefined && listed.events.length === 1) {
      this.#periods.begin(id, event.at, act.title, event.at);
    }
    if (act.begins === undefined) return id;
    // A downtime is followed from its restart on: it may begin after its act, or have begun with an earlier one.
    const isDowntime = this.#stream.model.intervalsBegunBy(event.id)[0]?.kind === "down";
    const isOfZone = ofZone !== null;
    const events = isDowntime && !isOfZone ? [] : listed.events.map((each) => each.id);
    this.#active.set(id, { events, from: listed.events[0]!.at, isUntimed: act.isUntimed === true, isOfZone });
    this.#lasting.set(id, [...(this.#lasting.get(id) ?? []), act.begins]);
    // Links that are set before any node runs are the network of a scenario.
    if (this.#lives.all.size > 0 || !isLab(event, "link"))
      this.#periods.begin(id, listed.events[0]!.at, this.#rows.titleOf(id) ?? act.title);
    return id;
  }

  #announce(event: RecordedEvent, act: Act): void {
    const id = this.add(event, act);
    this.#zoneRows.set(id, this.#latest.value!);
    for (const part of partsOfZoneFault(event)) this.#zoneParts.set(part, id);
  }

  /** Adds the event to the row of the act on a zone that has announced it. */
  #joinedToZone(event: RecordedEvent): Listed | null {
    const id = event.node === labLane ? this.#zoneParts.delete(partNameOf(event)) : undefined;
    if (id === undefined) return null;
    // The node may have ended by itself before the restart could kill it.
    if (isLab(event, "restart")) this.#zoneParts.delete(partNameOf({ ...event, name: "kill" }));
    const listed = { id, events: [...this.#zoneRows.delete(id)!.events, event], last: event };
    if (this.#zoneParts.all.values().some((each) => each === id)) this.#zoneRows.set(id, listed);
    this.#rows.change(id, (row) => ({
      ...reaching(row, event.at),
      events: listed.events.map((each) => each.id),
    }));
    return listed;
  }

  #joinedToEnding(event: RecordedEvent, act: Act): Listed | null {
    const ending = this.#ending.value;
    if (ending === null || act.kind !== "fault") return null;
    const { nodes = [] } = detailOf(ending.events[0], "end-faults");
    const node = fieldOf(event, "node");
    // One node may fail to start before the others have been restarted.
    if (isExit(event) && nodes.includes(node!)) return null;
    const isPart =
      isRecovery(event, act) &&
      !isLab(event, "end-faults", "zone-fault", "connected") &&
      !ending.events.some((each) => isLab(each, "restart") && fieldOf(each, "node") === node);
    if (!isPart) return (this.#ending.value = null);
    const events = [...ending.events, event];
    this.#rows.change(ending.id, (row) => ({
      ...reaching(row, event.at),
      events: events.map(({ id }) => id),
    }));
    return (this.#ending.value = { id: ending.id, events, last: event });
  }

  /** A node stays down if the process that the row has started ends before it is ready. */
  #nameEnding(): void {
    const { id, events = [] } = this.#ending.value ?? {};
    const failed = events.flatMap((event) => {
      const { node } = detailOf(event, "restart");
      if (node === undefined) return [];
      const { start, exit } = this.#stream.model.lifetimes.at(node, event);
      return start === undefined && exit !== undefined ? node : [];
    });
    if (id === undefined || failed.length === 0) return;
    const title = `Not all faults ended: ${listedInWords(failed)} did not start`;
    this.#rows.change(id, (row) => ({ ...row, title }));
  }

  #nameHeal(id: string): void {
    const isPartial = this.#lasting.all
      .values()
      .some((names) => names.some((name) => /^(link|rule) /.test(name)));
    this.#rows.change(id, (row) => ({ ...row, title: `Network ${isPartial ? "partly " : ""}healed` }));
  }

  /** A partition that gives way to another may go on in it, so it does not say how long it lasted. */
  #cut(event: RecordedEvent, act: Act): void {
    const [before, latest] = [this.#partition.value, this.#latest.value?.id];
    const wasCut = this.#lasting.all.has(before);
    const id = (this.#partition.value = this.add(event, act));
    if (wasCut || id === latest) this.#rows.change(before, ({ outcome: _length, ...row }) => row);
  }

  /** A node begins to leave when it is told to stop. One that was killed keeps its place until it is removed. */
  #removed(event: RecordedEvent, act: Act, node: string): void {
    const order = this.#lasting.all
      .keys()
      .find(
        (id) => this.#active.get(id)?.isUntimed === true && this.#lasting.get(id)?.includes(`down ${node}`),
      );
    const from = this.#active.get(order)?.from ?? event.at;
    const isPartOfStop = order !== undefined && this.#followsExit(event, node);
    const id = this.#addAfterKill(event, isPartOfStop ? { ...act, isChosen: false } : act, node);
    this.#rows.change(id, (row) => reaching(row, from));
  }

  #followsExit(act: RecordedEvent, node: string): boolean {
    const exit = this.#exit.value;
    return exit !== null && fieldOf(exit, "node") === node && fieldOf(act, "endedProcess") === true;
  }

  /** If the act has killed its node first, the two rows are one step. Returns the id of its row. */
  #addAfterKill(event: RecordedEvent, act: Act, node: string): string {
    const [before, id] = [this.#latest.value, this.add(event, act)];
    const kill = before?.events[0];
    if (detailOf(kill, "kill").node !== node || !this.#followsExit(event, node)) return id;
    this.#rows.change(before!.id, (row) => ({ ...row, chosenAt: null }));
    this.#rows.change(id, (row) => ({ ...row, chosenAt: kill!.at, begunBy: kill!.id }));
    return id;
  }

  /** The links that it heals apart from a partition have events of their own. */
  #isHealing(heal: RecordedEvent): boolean {
    const { id, rules } = detailOf(heal, "heal");
    const isEnded = (name: string) => name === "partition" || (rules === true && name.startsWith("rule "));
    return id !== null || this.#lasting.all.values().some((names) => names.some(isEnded));
  }

  /** Whether the end of a process has its row already, or needs none because the lab closes. */
  #isForeseen(event: RecordedEvent, node: string): boolean {
    const exit = exitOf(event);
    return this.isDown(node) || (exit?.isExpected === true && exit.status !== "failed");
  }

  /** Somebody else restarts the nodes of a joined cluster. */
  #started(event: RecordedEvent, node: string): void {
    const [before, life = 0] = [this.#lives.get(node), fieldOf(event, "life")];
    this.#lives.set(node, life);
    if (event.name !== "connected" || before === undefined) return;
    if (life === before) this.add(event, { kind: "note", title: `The lab reconnected to ${node}` });
    else this.add(event, { kind: "fault", title: `${node} restarted`, ends: [`down ${node}`], starts: node });
  }

  #listed(event: RecordedEvent, act: Act): Listed {
    const { kind, title, isChosen } = act;
    const row = {
      ...rowOf(kind, event, title),
      ...(isRecovery(event, act) && { isRecovery: true as const }),
      ...(isChosen !== undefined && { chosenAt: isChosen ? event.at : null }),
    };
    // A violation is the end of its story.
    if (kind === "violation")
      this.#rows.add(reaching(row, Math.max(this.#first, event.at - 2 * aftermathMs)));
    else {
      this.#rows.add(row, this.#loads.demonstrationOf(event));
      this.#growing.set(row.id, event.at + aftermathMs);
    }
    if (kind === "fault") this.#count.value += 1;
    return { id: row.id, events: [event], last: event };
  }

  /** Adds the event to the latest row, if it is a part of the same act. */
  #joined(event: RecordedEvent, act: Act): Listed | null {
    const latest = this.#latest.value;
    if (latest === null) return null;
    const [first, last] = [latest.events[0]!, latest.last];
    const isAtOnce = event.seq === last.seq + 1 && event.at - last.at <= this.#actMs;
    // A partition that replaces another is recorded after a heal of that one.
    const replaces =
      isAtOnce && isLab(event, "partition") && isLab(last, "heal") && fieldOf(last, "id") !== null;
    const follows = isLab(event, "link") ? isAtOnce && isLinkOf(latest, event, act) : isKillOf(last, event);
    const isPowerCut = isAtOnce && isTornBy(last, event);
    if (!replaces && !follows && !isPowerCut) return null;
    if (isPowerCut) this.#lasting.delete(latest.id);
    const events = replaces ? [event, ...latest.events] : [...latest.events, event];
    const links = isLab(first, "link") ? linksTitle(events) : null;
    const title = isPowerCut ? powerCutAct(fieldOf(event, "node")!).title : links;
    this.#rows.change(latest.id, ({ isRecovery: wasRecovery, ...row }) => ({
      ...reaching(row, event.at),
      ...(wasRecovery && isRecovery(event, act) && { isRecovery: wasRecovery }),
      title: replaces ? act.title : (title ?? row.title),
      events: events.map(({ id }) => id),
    }));
    return { id: latest.id, events, last: event };
  }

  #endedBy(id: string, { at }: RecordedEvent, { starts, isUntimed = false }: Act): void {
    const active = this.#active.get(id);
    if (active === undefined) return;
    this.#endSpan(id, at);
    if (active.isOfZone) return;
    const down = starts === undefined ? undefined : this.#stream.model.latestDowntime(starts);
    if (down === undefined || (down.to ?? Infinity) < active.from) return this.#close(id, at, isUntimed);
    const from = active.isUntimed ? active.from : Math.max(active.from, down.from);
    this.#active.set(id, { ...active, from, events: [down.event] });
  }

  #endSpan(id: string, at: TimeMs): void {
    this.#growing.delete(id);
    this.#rows.change(id, (row) => spanUntil(row, at));
  }

  #closeWithNode(id: string, at: TimeMs): void {
    if (!this.#active.all.has(id)) return;
    this.#growing.delete(id);
    this.#close(id, at, true);
    this.#rows.change(id, (row) => ({ ...reaching(row, at), outcome: "until the node went down" }));
  }

  #close(id: string, to: TimeMs, hidesDuration: boolean): void {
    const { from, isUntimed } = this.#active.delete(id)!;
    this.#periods.end(id, { from, to });
    if (!isUntimed && !hidesDuration && to - from > briefMs)
      this.#rows.change(id, (row) => ({ ...row, outcome: `for ${duration(to - from)}` }));
  }

  /** Returns the rows that have no fault left. */
  #end(ended: readonly string[]): string[] {
    const rows: string[] = [];
    for (const [id, names] of this.#lasting.all) {
      const left = names.filter((name) => !ended.includes(name) && !ended.includes(name.split(" ")[0]!));
      if (left.length === names.length) continue;
      if (left.length > 0) this.#lasting.set(id, left);
      else {
        this.#lasting.delete(id);
        rows.push(id);
      }
    }
    return rows;
  }
}
