/** The time of each fault that has a row: for the bands of the chart, and the impact of the row. */
import type { TimeMs } from "../../ids.ts";
import type { ChartFault } from "../impact/sums.ts";
import type { Journal, Table } from "./journal.ts";
import type { Rows } from "./rows.ts";
import type { TimeSpan } from "../search/subject.ts";

/** Beyond this number, the periods of rows that the outline has left out are dropped. */
const periodsMax = 4_000;

/** `to` is Infinity while the fault lasts. */
interface FaultPeriod extends TimeSpan {
  readonly title: string;
}

export class FaultPeriods {
  readonly #rows: Rows;
  /** By the id of the row. */
  readonly #periods: Table<string, FaultPeriod>;

  constructor(journal: Journal, rows: Rows) {
    this.#rows = rows;
    this.#periods = journal.table();
  }

  of(row: string): FaultPeriod | undefined {
    return this.#periods.get(row);
  }

  begin(id: string, from: TimeMs, title: string, to: TimeMs = Infinity): void {
    if (this.#periods.all.size >= periodsMax)
      this.#periods.deleteIf((period, each) => period.to < Infinity && !this.#rows.has(each));
    this.#periods.set(id, { title, from, to });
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
}
