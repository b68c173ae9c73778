/** Builds the table of two things that a node compares column by column. */
import type { Compared } from "./decision.ts";

export interface Side {
  readonly role: string;
  readonly value?: string | undefined;
  readonly cells: readonly (number | string)[];
}

/** The first column that differs decides, and the higher side is ahead there. Numbers and texts have their usual order. */
export function comparedInOrder(
  title: string,
  names: readonly string[],
  sides: readonly [Side, Side],
): Compared {
  const deciding = names.findIndex((_, column) => sides[0].cells[column] !== sides[1].cells[column]);
  return {
    title,
    columns: names.map((name) => ({ name })),
    rows: sides.map(({ role, value, cells }, place) => ({
      role,
      ...(value !== undefined && { value }),
      cells: cells.map((cell, column) => ({
        text: cell === "" ? "–" : String(cell),
        isDecisive: column === deciding && cell > sides[1 - place]!.cells[column]!,
      })),
    })),
  };
}
