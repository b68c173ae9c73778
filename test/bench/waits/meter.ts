/** Times one wait: by the clock, and as the CPU time of all processes that the benchmark has started. Only for Linux. */
import { readdirSync, readFileSync } from "node:fs";

export interface Cost {
  readonly ms: number;
  readonly cpuMs: number;
  /** What the wait has ended with, by which two checkouts are compared. */
  readonly outcome: string | undefined;
}

/** Finds the outcome afterwards, outside of the measured time. */
type Then = () => string | Promise<string>;

/** What a group of waits gets. */
export interface Setting {
  /** The program `lightcone`. */
  readonly entry: string;
  /** About so many events has the session. */
  readonly events: number;
  readonly wants: (name: string) => boolean;
  /** Also carries out a wait that is not wanted, because later ones may need it. */
  readonly time: (name: string, act: () => Promise<unknown>, then?: Then) => Promise<void>;
}

/** After this time, a wait in the window counts as stuck. */
export const waitMsMax = (events: number): number => 45_000 + events / 2;

const tickMs = 10;

/** A process that has ended counts in its parent. */
function cpuMsBelow(root: number): number {
  const all = readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        const fields = readFileSync(`/proc/${pid}/stat`, "utf8").replace(/.*\) /s, "").split(" ").map(Number);
        const [own, ended] = [fields[11]! + fields[12]!, fields[13]! + fields[14]!];
        return { pid: Number(pid), parent: fields[1]!, own, ended };
      } catch {
        return [];
      }
    });
  const ticks = ({ pid, own, ended }: (typeof all)[number]): number =>
    all.reduce(
      (sum, each) => sum + (each.parent === pid ? ticks(each) : 0),
      ended + (pid === root ? 0 : own),
    );
  return tickMs * ticks(all.find(({ pid }) => pid === root)!);
}

export async function costOf(act: () => Promise<unknown>, then?: Then): Promise<Cost> {
  const [cpuBefore, start] = [cpuMsBelow(process.pid), performance.now()];
  await act();
  const ms = performance.now() - start;
  return { ms, cpuMs: cpuMsBelow(process.pid) - cpuBefore, outcome: await then?.() };
}
