/**
 * What one node has in its memory and on its disk, from column to column.
 *
 * No event tells of a flush. A node that waits for its disk has a value there as soon as it stores it. With
 * `sync: off`, a value counts as being on the disk when a start has found it there, or when the operating system has
 * outlived the process.
 */
import { isEnd, type Moment } from "./moments.ts";

export interface Band {
  readonly state: "held" | "damaged" | "unknown" | "off";
  /** Empty when the node does not have the key. */
  readonly dots: readonly string[];
  /** The band lasts until the next one begins. */
  readonly column: number;
  readonly moment: Moment | null;
}

export type Bands = Readonly<Record<"memory" | "disk", readonly Band[]>>;

export function bandsOf(moments: readonly Moment[], isSynced: boolean): Bands {
  const empty: Band = { state: "held", dots: [], column: 0, moment: null };
  const [memory, disk] = [[empty], [empty]];
  for (const moment of moments) {
    const { kind, column, dots } = moment;
    const [inMemory, onDisk] = [memory.at(-1)!, disk.at(-1)!];
    const add = (bands: Band[], state: Band["state"], held: readonly string[]) => {
      if (bands.at(-1)!.column === column) bands.pop();
      const last = bands.at(-1);
      if (last?.state !== state || last.dots.join() !== held.join())
        bands.push({ state, dots: held, column, moment });
    };
    if (dots !== undefined) add(memory, "held", dots);
    if (dots !== undefined && (isSynced || kind === "found")) add(disk, "held", dots);
    if (kind === "start") add(memory, "held", onDisk.dots);
    if (kind === "rot" && onDisk.dots.length > 0) add(disk, "damaged", onDisk.dots);
    if (kind === "failed flush") add(disk, "unknown", []);
    if (kind === "killed" || kind === "stopped") add(disk, onDisk.state, inMemory.dots);
    if (isEnd(moment)) add(memory, "off", []);
  }
  return { memory, disk };
}
