/**
 * A program with all the processes that it has started: its process group, which a wrapper script shares with the real
 * node, and its descendants, which may have groups of their own, as those of PostgreSQL do.
 *
 * A daemon has neither the group nor the parent. On Linux it is still found by a mark that it has inherited: a variable,
 * or an open file, because some servers overwrite their variables with the title of the process.
 * Windows has no groups and cannot pause a process; there `taskkill` ends the program with its descendants.
 *
 * A kill stops all processes first, and looks again until it finds no new one. So no fork escapes, and no process sees
 * the end of another. The end is reported when all are gone, so a restart finds their ports and locks free. Pid files
 * stay, as after a real crash.
 */
import { spawnSync } from "node:child_process";
import { readlinkSync } from "node:fs";
import { setTimeout as wait } from "node:timers/promises";
import { factsOf, type ProcessFacts, processTable, procFile } from "./process-table.ts";

/** The variable that marks the processes of a program. */
export const markVariable = "LIGHTCONE_PROGRAM";

/** Each round stops the processes that were started during the last one. */
const roundsMax = 20;
const endingMs = 3_000;

export class ProcessTree {
  readonly #pid: number;
  readonly #mark: string;
  readonly #startedAt: number;
  /** The members at the last look, with their start times. They stay members when their parent ends. */
  #known: ReadonlyMap<number, number> = new Map();
  readonly #unmarked = new WeakSet<ProcessFacts>();

  /** `pid` leads its own group, and has `mark` in its environment. Its file descriptor 3 may be a file of that name. */
  constructor(pid: number, mark: string) {
    this.#pid = pid;
    this.#mark = mark;
    this.#startedAt = factsOf(pid)?.startedAt ?? 0;
  }

  /** The ids of its processes. Only those that are younger than the program are looked at. */
  membersIn(table: readonly ProcessFacts[]): number[] {
    if (process.platform === "win32") return [this.#pid];
    const younger = table.filter(({ startedAt }) => startedAt >= this.#startedAt);
    const members = new Set(younger.filter((each) => this.#belongs(each)));
    for (const { pid } of members) for (const each of younger) if (each.parent === pid) members.add(each);
    this.#known = new Map(Array.from(members, ({ pid, startedAt }) => [pid, startedAt]));
    return [...this.#known.keys()];
  }

  /** Returns whether any process got the signal. A kill stops all first, so that none sees the end of another. */
  signal(signal: "SIGKILL" | "SIGSTOP" | "SIGCONT"): boolean {
    if (process.platform === "win32") {
      const { status } = spawnSync("taskkill", ["/pid", String(this.#pid), "/t", "/f"], {
        windowsHide: true,
      });
      // `taskkill` may be missing from the PATH or forbidden. Then at least the program itself ends.
      return status === 0 || tryToSignal(this.#pid, "SIGKILL");
    }
    const members = signal === "SIGCONT" ? this.membersIn(processTable("all")) : this.#stopAll();
    for (const pid of [...members, -this.#pid]) tryToSignal(pid, signal);
    return members.length > 0;
  }

  /** Asks the process group to end, as a terminal would. The program ends its other processes itself. */
  ask(signal: NodeJS.Signals): void {
    if (process.platform === "win32") this.signal("SIGKILL");
    else tryToSignal(-this.#pid, signal);
  }

  /** After a kill: resolves when no member holds a port, a lock or shared memory any more, or after a few seconds. */
  async untilEnded(): Promise<void> {
    const deadline = performance.now() + endingMs;
    const isLeft = ({ pid, startedAt }: ProcessFacts) => this.#known.get(pid) === startedAt;
    while (performance.now() < deadline && processTable("all").some(isLeft)) await wait(10);
  }

  /** A process may start another one between the look and the signal, but not after it has been stopped. */
  #stopAll(): number[] {
    tryToSignal(-this.#pid, "SIGSTOP");
    const stopped = new Set<number>();
    for (let round = 0; round < roundsMax; round += 1) {
      const running = this.membersIn(processTable("all")).filter((pid) => !stopped.has(pid));
      if (running.length === 0) break;
      for (const pid of running) {
        tryToSignal(pid, "SIGSTOP");
        stopped.add(pid);
      }
    }
    return [...stopped];
  }

  #belongs(facts: ProcessFacts): boolean {
    const { pid, group, startedAt } = facts;
    if (group === this.#pid || this.#known.get(pid) === startedAt) return true;
    if (process.platform !== "linux" || this.#unmarked.has(facts)) return false;
    if (procFile(pid, "environ")?.includes(`${markVariable}=${this.#mark}\0`) === true) return true;
    if (markFileOf(pid).endsWith(`/${this.#mark} (deleted)`)) return true;
    this.#unmarked.add(facts);
    return false;
  }
}

function markFileOf(pid: number): string {
  try {
    return readlinkSync(`/proc/${pid}/fd/3`);
  } catch {
    return "";
  }
}

function tryToSignal(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}
