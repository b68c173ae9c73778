/** The lines of the outline's tree: the rows that pass the filter, and those inside the rows that are open. */
import type { TimeMs } from "../../shared/ids.ts";
import { titleOnly } from "../../shared/trace/demonstration/past.ts";
import { type DemonstrationStep, momentOf } from "../../shared/trace/demonstration/steps.ts";
import type { OutlineRow } from "../../shared/trace/outline/types.ts";

export const filters = {
  all: () => true,
  failed: ({ status, failed = 0 }) => status === "failed" || failed > 0,
  losses: ({ kind }) => kind === "loss",
  faults: ({ kind }) => kind === "fault",
} satisfies Record<string, (row: OutlineRow) => boolean>;

export interface Unfolding {
  readonly filter: keyof typeof filters;
  /** By the id of a row of many. Until the user says otherwise, it is open under a filter, or around the chosen row. */
  readonly opened: ReadonlyMap<string, boolean>;
  /** By the id of an {@link EarlierLine}: how many pages its list shows. */
  readonly pages: ReadonlyMap<string, number>;
}

interface Placed {
  readonly id: string;
  readonly parent: string | null;
  /** From 1. */
  readonly level: number;
}

interface RowLine extends Placed {
  readonly row: OutlineRow;
  /** Undefined for a row that holds no others. */
  readonly isOpen: boolean | undefined;
}

/** Stands for the rows of a long list that are left out before the next line. */
interface EarlierLine extends Placed {
  readonly earlier: number;
}

export type Line = RowLine | EarlierLine;

export const pageRows = 200;

const holds = (row: OutlineRow, fits: (row: OutlineRow) => boolean): boolean =>
  fits(row) || (row.rows?.some((inner) => holds(inner, fits)) ?? false);

export function findRow(rows: readonly OutlineRow[], id: string): OutlineRow | undefined {
  const outer = rows.find((row) => holds(row, (each) => each.id === id));
  return outer === undefined || outer.id === id ? outer : findRow(outer.rows!, id);
}

/** The chosen row stays, however many come after it. Each gap in a list has a line. */
export function linesOf(
  all: readonly OutlineRow[],
  { filter, opened, pages }: Unfolding,
  chosen: string | null,
): Line[] {
  const hasChosen = (row: OutlineRow) => chosen !== null && holds(row, ({ id }) => id === chosen);
  const list = (rows: readonly OutlineRow[], parent: string | null, level: number): Line[] => {
    const linesOfRow = (row: OutlineRow): Line[] => {
      const isRequest = row.kind === "request";
      const inner = isRequest && filter !== "all" ? [] : (row.rows ?? []);
      const isOpen =
        inner.length === 0
          ? undefined
          : (opened.get(row.id) ?? (isRequest || filter !== "all" || inner.some(hasChosen)));
      return [{ id: row.id, parent, level, row, isOpen }, ...(isOpen ? list(inner, row.id, level + 1) : [])];
    };
    /** The last rows of `some`: `rowsMin`, and a page more for each time that the line `id` was pressed. */
    const endOf = (some: readonly OutlineRow[], id: string, rowsMin: number): Line[] => {
      const earlier = Math.max(0, some.length - rowsMin - ((pages.get(id) ?? 1) - 1) * pageRows);
      const place = some.slice(0, earlier).findIndex(hasChosen);
      const before = place === -1 ? [] : endOf(some.slice(0, place + 1), `above ${some[place]!.id}`, 1);
      const gap = earlier - place - 1 === 0 ? [] : [{ id, parent, level, earlier: earlier - place - 1 }];
      return [...before, ...gap, ...some.slice(earlier).flatMap(linesOfRow)];
    };
    const passing = rows.filter((row) => holds(row, filters[filter]));
    return endOf(passing, `before ${parent}`, pageRows);
  };
  return list(all, null, 1);
}

/**
 * The steps of a demonstration in their order, with what followed from them in between. `rows` are those of the outline
 * at the shown step, so the later steps have only their titles.
 */
export function rowsAmong(steps: readonly DemonstrationStep[], rows: readonly OutlineRow[]): OutlineRow[] {
  const ids = new Set(steps.map(({ row }) => row.id));
  const known = new Map(rows.flatMap((row) => [row, ...(row.rows ?? [])]).map((row) => [row.id, row]));
  const others = rows.filter((row) => row.kind !== "hand" && !holds(row, ({ id }) => ids.has(id)));
  return [...steps.map(({ row }) => known.get(row.id) ?? titleOnly(row)), ...others].sort(
    (a, b) => momentOf(a) - momentOf(b),
  );
}

/** The id of the last line up to a moment, or else of the first. */
export const lineAt = (lines: readonly Line[], at: TimeMs): string | null =>
  (lines.findLast((line) => "row" in line && line.row.at <= at) ?? lines[0])?.id ?? null;
