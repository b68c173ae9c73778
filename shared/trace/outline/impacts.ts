/** Adds to the row of each fault what the clients saw before, during and after it. */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import type { Figures } from "../impact/figures.ts";
import {
  type FaultPeriod,
  isOverAtOnce,
  type Outage,
  outagesOf,
  type Phases,
  phasesOf,
  shortPhasesOf,
} from "../impact/fault-spans.ts";
import { type Recovery, recoveryOf } from "../impact/recovery.ts";
import type { Throughput } from "./throughput.ts";
import type { ChartFault } from "../impact/sums.ts";
import { commandedTitle } from "./acts.ts";
import type { Facts } from "./facts.ts";
import type { Journal, Table } from "./journal.ts";
import { areSame, type Rows } from "./rows.ts";
import type { OutlineRow } from "./types.ts";
import type { TimeSpan } from "../search/subject.ts";
import type { FaultStream } from "./fault-stream.ts";
import { zoneToldBy } from "../zones.ts";

/** Beyond this number, the periods of rows that the outline has left out are dropped. */
const periodsMax = 4_000;

const inOrder = (periods: Table<string, FaultPeriod>): FaultPeriod[] =>
  [...periods.all.values()].sort((a, b) => a.from - b.from || (a.title < b.title ? -1 : 1));

export class Impacts {
  readonly #rows: Rows;
  readonly #facts: Facts;
  readonly #findsStaleReads: boolean;
  /** By the id of the row. */
  readonly #periods: Table<string, FaultPeriod>;
  readonly #commanded: Table<string, FaultPeriod>;
  readonly #stream: FaultStream;
  /** By node: when the lab last lost its connection. */
  readonly #unheardSince: Table<string, TimeMs>;
  /** By node. */
  readonly #zones: Table<string, string>;
  readonly #gaps: Table<number, TimeSpan>;
  #phased: readonly FaultPeriod[] = [];
  #phases = new Map<FaultPeriod, Phases>();
  #outages = new Map<FaultPeriod, Outage>();
  readonly #throughput: Throughput;
  readonly #made = new WeakMap<OutlineRow, { from: readonly unknown[]; row: OutlineRow }>();

  constructor(
    journal: Journal,
    rows: Rows,
    facts: Facts,
    stream: FaultStream,
    throughput: Throughput,
    findsStaleReads: boolean,
  ) {
    this.#throughput = throughput;
    this.#stream = stream;
    this.#commanded = journal.table();
    this.#findsStaleReads = findsStaleReads;
    this.#rows = rows;
    this.#facts = facts;
    this.#periods = journal.table();
    this.#unheardSince = journal.table();
    this.#gaps = journal.table();
    this.#zones = journal.table();
    facts.spansToKeep = () =>
      [...this.#periods.all.values()].flatMap((period, _, all) => {
        const { before, during, after } = phasesOf(period, all);
        return after === null ? before : [before, during, after];
      });
  }

  begin(id: string, act: RecordedEvent, title: string, to: TimeMs = Infinity): void {
    const node = fieldOf(act, "node");
    const hit = detailOf(act, "zone-fault").nodes ?? (node === undefined ? undefined : [node]);
    const sides = detailOf(act, "partition").groups ?? (hit === undefined ? [] : [hit]);
    const zones = this.#zones.all.size > 0 && { zones: Object.fromEntries(this.#zones.all) };
    for (const periods of [this.#periods, this.#commanded]) {
      if (periods.all.size >= periodsMax)
        periods.deleteIf((period, each) => period.to < Infinity && !this.#rows.has(each));
      const name = periods === this.#commanded ? (commandedTitle(act) ?? title) : title;
      periods.set(id, { title: name, sides, ...zones, from: act.at, to });
    }
  }

  noteZone(act: RecordedEvent): void {
    const told = zoneToldBy(act);
    if (told !== null) this.#zones.set(...told);
    else if (isLab(act, "node-removed")) this.#zones.delete(fieldOf(act, "node") ?? "");
  }

  noteGap(act: RecordedEvent): void {
    const node = fieldOf(act, "node") ?? "";
    if (isLab(act, "disconnected")) this.#unheardSince.set(node, act.at);
    if (isLab(act, "gap"))
      this.#gaps.set(act.id, { from: this.#unheardSince.get(node) ?? act.at, to: act.at });
  }

  /** In the order of time. */
  get charted(): ChartFault[] {
    return [...this.#periods.all]
      .map(([row, { title, from, to }]) => ({ row, name: title, from, to: to === Infinity ? null : to }))
      .sort((a, b) => a.from - b.from || (a.row < b.row ? -1 : 1));
  }

  end(id: string, span: TimeSpan): void {
    const period = this.#periods.get(id);
    if (period !== undefined) this.#periods.set(id, { ...period, ...span });
  }

  endCommanded(id: string, to: TimeMs): void {
    const period = this.#commanded.get(id);
    if (period !== undefined) this.#commanded.set(id, { ...period, to });
  }

  /** Those that lasted, in the order of their beginning. */
  get periods(): readonly FaultPeriod[] {
    return inOrder(this.#periods).filter(({ from, to }) => from < to);
  }

  /** The same from command to command, which is what `faults` means in the JSON of an experiment. */
  get commanded(): readonly FaultPeriod[] {
    return inOrder(this.#commanded).filter(({ from, to }) => from < to);
  }

  unavailableDuring(span: TimeSpan): string[] {
    return this.#stream.model.lifetimes.unavailableDuring(span);
  }

  /** A row stays the same object while its figures do not change. */
  addTo(rows: readonly OutlineRow[]): OutlineRow[] {
    const periods = inOrder(this.#periods);
    if (!areSame(periods, this.#phased)) {
      this.#phased = periods;
      this.#outages = outagesOf(periods);
      this.#phases = new Map(periods.map((period) => [period, this.#phasesOf(period)]));
    }
    return rows.map((row) => (row.kind === "fault" ? this.#withImpact(row) : row));
  }

  /** What followed the fault and those that overlap it. Null while one lasts. It is valid after `addTo`. */
  aftermathOf(period: FaultPeriod): { readonly after: Figures; readonly recovery: Recovery | null } | null {
    const { first, last } = this.#outages.get(period)!;
    const figuresOf = (each: FaultPeriod, phase: "before" | "during" | "after"): Figures | null => {
      const span = this.#phases.get(each)![phase];
      return span && this.#facts.figures(span);
    };
    const [before, during, after] = [
      figuresOf(first, "before"),
      figuresOf(period, "during"),
      figuresOf(last, "after"),
    ];
    if (before === null || during === null || after === null) return null;
    const capacityDuring = (span: TimeSpan) => this.#throughput.capacityDuring(span);
    return { after, recovery: recoveryOf({ before, during, after, endedAt: last.to, capacityDuring }) };
  }

  /** Keeps the object of phases that have not changed, and with it their figures. */
  #phasesOf(period: FaultPeriod): Phases {
    const [known, phases] = [this.#phases.get(period), phasesOf(period, this.#phased)];
    return JSON.stringify(known) === JSON.stringify(phases) ? known! : phases;
  }

  #withImpact(row: OutlineRow): OutlineRow {
    const period = this.#periods.get(row.id);
    if (period === undefined) return row;
    const phases = this.#phases.get(period)!;
    const [before, during] = [this.#facts.figures(phases.before), this.#facts.figures(phases.during)];
    const after = phases.after && this.#facts.figures(phases.after);
    if (before === null || during === null || (after === null && phases.after !== null))
      return { ...row, isImpactForgotten: true };
    const isBrief = isOverAtOnce(period);
    if (during.requests + (isBrief ? after!.requests : 0) === 0) return row;
    const hasGap = this.#gaps.all
      .values()
      .some((gap) => phases.before.from < gap.to && gap.from < (phases.after?.to ?? Infinity));
    const unavailable = this.unavailableDuring({
      from: period.from,
      to: isBrief ? phases.after!.to : period.to,
    });
    const recovery = hasGap ? null : (this.aftermathOf(period)?.recovery ?? null);
    const from = [before, during, after, hasGap, unavailable.join(), JSON.stringify(recovery)];
    const known = this.#made.get(row);
    if (known !== undefined && areSame(known.from, from)) return known.row;
    const [endedAt, shortMs] = [after && period.to, shortPhasesOf(phases)];
    const span = { from: phases.before.from, to: phases.after?.to ?? null };
    const made = {
      ...row,
      impact: {
        before,
        during,
        after,
        endedAt,
        span,
        unavailable,
        sides: period.sides,
        ...(period.zones && { zones: period.zones }),
        alongside: phases.alongside,
        ...(recovery !== null && { recovery }),
        ...(shortMs && { shortMs }),
        ...(isBrief && { isBrief }),
        ...(hasGap && { hasGap }),
        ...(this.#findsStaleReads && { findsStaleReads: true }),
      },
    };
    this.#made.set(row, { from, row: made });
    return made;
  }
}
