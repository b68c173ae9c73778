/** The time of each fault that has a row: for the bands of the chart, the impact of the row, and an experiment's JSON. */
import type { TimeMs } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import type { FaultPeriod } from "../impact/fault-spans.ts";
import type { ChartFault } from "../impact/sums.ts";
import { commandedTitle } from "./acts.ts";
import type { Journal, Table } from "./journal.ts";
import type { Rows } from "./rows.ts";
import type { TimeSpan } from "../search/subject.ts";
import { zoneToldBy } from "../zones.ts";

/** Beyond this number, the periods of rows that the outline has left out are dropped. */
const periodsMax = 4_000;

const inOrder = (periods: Table<string, FaultPeriod>): FaultPeriod[] =>
  [...periods.all.values()].sort((a, b) => a.from - b.from || (a.title < b.title ? -1 : 1));

export class FaultPeriods {
  readonly #rows: Rows;
  /** By the id of the row. */
  readonly #periods: Table<string, FaultPeriod>;
  readonly #commanded: Table<string, FaultPeriod>;
  /** By node. */
  readonly #zones: Table<string, string>;

  constructor(journal: Journal, rows: Rows) {
    this.#rows = rows;
    this.#periods = journal.table();
    this.#commanded = journal.table();
    this.#zones = journal.table();
  }

  of(row: string): FaultPeriod | undefined {
    return this.#periods.get(row);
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
}
