/**
 * The oracle for last copies: every acknowledged value is served in the end, unless a client has deleted it, or the run
 * has destroyed its last intact copy. The scenario must write each value once, and overwrite none.
 *
 * These are the losses that docs/recovery.md documents: a damaged record, the rows that `truncate` discards, unflushed
 * writes at a power cut, and a disk that is lost, replaced by an older one or evicted. A node that has left says that the
 * others have its keys, so the loss of its disk excuses nothing. The operator deletes that disk before the next start.
 *
 * The oracle reads the disks and the clients' results, and no events.
 */
import { vi } from "vitest";
import { type Dot, type KeyState, parseDot } from "../../../../../../shared/clock/dotted.ts";
import type { Key } from "../../../../../../shared/ids.ts";
import type { Replica } from "../../../../../../shared/kinds/store/replica/replica.ts";
import type { HeldRow } from "../../../../../../shared/kinds/store/replication/types.ts";
import type { RunRecord } from "../../../../../../shared/scenario/run.types.ts";
import { type DiskImage, SimulatedDisk } from "../../../../../../shared/simulation/disk.ts";
import { type Machine, Machines } from "../../../../../../shared/simulation/machines.ts";

const tombstone = "(deleted)";

const keyOf = (value: string) => value.split("=")[0]!;

const valuesOf = (key: string, { versions }: KeyState) =>
  versions.map(({ value }) => `${key}=${value ?? tombstone}`);

/** The keys and held rows that a start can read. Hints are not replicas, and expire. */
function intactValues({ tables, damaged }: DiskImage, isTruncated: boolean): string[] {
  const rows = [...tables.rows("kv", "keys")];
  const firstDamage = Math.min(
    ...rows.filter(({ key }) => damaged.has(key as Key)).map(({ from }) => from!.index),
  );
  const keys = rows
    .filter(({ key, from }) => (isTruncated ? from!.index < firstDamage : !damaged.has(key as Key)))
    .map(({ key, row }) => ({ key, state: row as unknown as KeyState }));
  const held = [...tables.rows("node", "held")].map(({ row }) => row as unknown as HeldRow);
  return [...keys, ...held.filter(({ hint }) => hint === undefined)].flatMap(({ key, state }) =>
    valuesOf(key, state),
  );
}

/** Calls `around` in place of the method, with its object and a function that runs the original. */
function wrap<Subject extends object>(
  prototype: Subject,
  name: keyof Subject & string,
  around: (subject: Subject, run: () => unknown, ...args: never[]) => unknown,
) {
  const original = prototype[name] as (...args: unknown[]) => unknown;
  return vi.spyOn(prototype as Record<string, typeof original>, name).mockImplementation(function (
    this: Subject,
    ...args: unknown[]
  ) {
    return around(this, () => original.apply(this, args), ...(args as never[]));
  });
}

interface Watching {
  /** The nodes recover with `truncate`. */
  readonly isTruncated?: boolean;
  /** These nodes count as lost from their first kill on, so nobody may rely on them from then. */
  readonly doomed?: readonly string[];
  /** False if the operator keeps the disk of a node that has left. */
  readonly deletesAfterLeave?: boolean;
}

/** Watches the disks of the next simulated run. */
export function watchLastCopies({
  isTruncated = false,
  doomed = [],
  deletesAfterLeave = true,
}: Watching = {}) {
  const destroyed = new Set<string>();
  const lostDisks = new Set<SimulatedDisk>();
  const released = new Set<Machine>();
  /** The outcome of each leave, with its advice. */
  const leaves: NonNullable<NonNullable<Replica["leave"]>["end"]>[] = [];
  let machines: Machine[] = [];
  let isOperatorActing = false;
  const surviving = () =>
    machines
      .filter(({ disk }) => !lostDisks.has(disk))
      .flatMap(({ disk }) => intactValues(disk.image(), isTruncated));
  const destroying = (disk: SimulatedDisk, run: () => unknown) => {
    if (isOperatorActing) return run();
    const before = intactValues(disk.image(), isTruncated);
    const result = run();
    const after = new Set(surviving());
    for (const value of before) if (!after.has(value)) destroyed.add(value);
    return result;
  };
  const lose = (disk: SimulatedDisk) => destroying(disk, () => lostDisks.add(disk));

  const spies = [
    ...(["load", "rot"] as const).map((name) => wrap(SimulatedDisk.prototype, name, destroying)),
    wrap(SimulatedDisk.prototype, "crash", (disk, run) => (disk.willTear ? destroying(disk, run) : run())),
    wrap(Machines.prototype, "kill", (_, run, machine: Machine) => {
      run();
      if (doomed.includes(machine.node)) lose(machine.disk);
    }),
    wrap(Machines.prototype, "turned", (all, run, host: NonNullable<Machine["process"]>) => {
      const end = (host.core as Replica).leave?.end;
      if (end && host.isIdle && all.running(host.node) === host) {
        leaves.push(end);
        if (end.outcome === "left") released.add(all.get(host.node));
      }
      run();
    }),
    wrap(Machines.prototype, "forget", (all, run, node: Machine["node"]) => {
      const machine = all.get(node);
      if (released.has(machine)) lostDisks.add(machine.disk);
      else lose(machine.disk);
      run();
    }),
    wrap(Machines.prototype, "start", (all, run, machine: Machine) => {
      machines = all.all();
      isOperatorActing = true;
      if (released.delete(machine) && deletesAfterLeave) machine.disk.wipe();
      isOperatorActing = false;
      run();
    }),
  ];

  /** `lost` are the values that the oracle misses, and `returned` the deleted ones that the `reader` was served. */
  function judge({ calls, events }: RunRecord) {
    const [acknowledged, served] = [new Set<string>(), new Set<string>()];
    const [deleted, mayBeDeleted] = [new Set<string>(), new Set<string>()];
    const dots = new Map<string, Dot>();
    /** The keys whose acknowledged delete has missed the last acknowledged write. */
    const undeleted: string[] = [];
    for (const { call, answer, as } of calls) {
      const { request } = call;
      if (request.kind !== "data") continue;
      if (request.op === "delete") mayBeDeleted.add(request.key);
      if (answer?.ok !== true) continue;
      if (request.op === "put") {
        acknowledged.add(`${request.key}=${request.value}`);
        dots.set(request.key, parseDot(answer.dots![0]!));
      }
      // A delete that has not seen the write leaves it as a sibling.
      const dot = dots.get(request.key);
      const hasSeen = dot !== undefined && (answer.context?.[dot.node] ?? 0) >= dot.counter;
      if (request.op === "delete" && hasSeen && answer.values.length === 0) deleted.add(request.key);
      if (request.op === "delete" && !hasSeen) undeleted.push(request.key);
      if (as !== "reader") continue;
      for (const value of answer.values ?? []) served.add(`${request.key}=${value}`);
    }
    const owed = [...acknowledged].filter(
      (value) => !destroyed.has(value) && !mayBeDeleted.has(keyOf(value)),
    );
    return {
      owed,
      leaves,
      undeleted,
      lost: owed.filter((value) => !served.has(value)),
      returned: [...served].filter(
        (value) => deleted.has(keyOf(value)) && !destroyed.has(`${keyOf(value)}=${tombstone}`),
      ),
      isWarned: events.some(
        ({ name, detail }) => name === "may-be-lost" || detail?.["mayLackWrites"] === true,
      ),
    };
  }

  return { judge, [Symbol.dispose]: () => spies.forEach((spy) => spy.mockRestore()) };
}
