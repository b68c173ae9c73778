/** Opens the store of a node's vector clock, with its wrappers, and finds the clock with which the node begins. */
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { descends, merge, type VectorClock } from "../../shared/clock/vector-clock.ts";
import type { RecoveryMode } from "../../shared/contract/storage.ts";
import type { NodeId } from "../../shared/ids.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { batched } from "../storage/clocks/batched.ts";
import { clockFile } from "../storage/clocks/clock-file.ts";
import { FileClockStore } from "../storage/clocks/file-clock-store.ts";
import { logged } from "../storage/clocks/logged.ts";
import { type MeasuredClockStore, measured } from "../storage/clocks/measured.ts";
import { MemoryClockStore } from "../storage/clocks/memory-clock-store.ts";
import { PlugInClockStore } from "../storage/clocks/plug-in/plug-in-clock-store.ts";
import { retrying } from "../storage/clocks/retrying.ts";
import { type VectorClockStore, VectorClockStoreError } from "../storage/clocks/vector-clock-store.ts";
import { clockPlugInFolder } from "../storage/directory-contents.ts";
import type { Disk } from "../storage/disk/disk.ts";
import type { NodeStore } from "../storage/node-store.ts";
import type { Notice } from "../terminal/notices.ts";
import { type ClockAtStart, clockAtStart, loadFrom } from "./clock-at-start.ts";
import { type NodeOptions, OptionsError } from "./options.ts";

export interface NodeClocks extends MeasuredClockStore {
  /** Number of calls that were tried again. */
  readonly retries: () => number;
  /** Whether node.db keeps a copy of the clock (see `plugInClockAtStart`). */
  readonly isCopied: boolean;
}

export interface ClockSetup {
  readonly options: NodeOptions;
  readonly node: NodeId;
  readonly disk: Disk;
  readonly store: NodeStore;
  /** From `importClockPlugIn`. */
  readonly plugIn: PlugInClockStore | null;
  readonly report: Notice;
}

const printer = (report: Notice) => (line: string) => report(line, { level: "info", event: "clock-store" });

/** Null for a built-in store. Rejects with OptionsError. */
export async function importClockPlugIn(
  { clockStore }: NodeOptions,
  report: Notice,
): Promise<PlugInClockStore | null> {
  if (!isCodeFile(clockStore)) return null;
  return PlugInClockStore.import(clockStore, printer(report)).catch((error: unknown) => {
    throw error instanceof VectorClockStoreError ? new OptionsError(error.message) : error;
  });
}

/** Null when the clock is committed with the data, and needs no call of its own. */
export async function openClocks(setup: ClockSetup): Promise<NodeClocks | null> {
  const { clockStore, clockWrappers } = setup.options;
  if (clockStore === "sqlite" && clockWrappers.every((name) => name === "metrics")) return null;
  let retries = 0;
  const wait = (ms: number, signal: AbortSignal) => {
    retries += 1;
    return sleep(ms, undefined, { signal });
  };
  let store = await plainStore(setup);
  if (clockWrappers.includes("logging")) store = logged(store, printer(setup.report));
  if (clockWrappers.includes("retries") || clockStore === "file") store = retrying(store, { wait });
  if (clockWrappers.includes("batching")) store = batched(store);
  return { ...measured(store), retries: () => retries, isCopied: setup.plugIn !== null };
}

async function plainStore(setup: ClockSetup): Promise<VectorClockStore> {
  const { options, node, disk, store, plugIn } = setup;
  if (plugIn !== null) {
    const folder = resolve(options.dataDir, clockPlugInFolder);
    disk.makeDirectory(folder);
    await plugIn.open({ folder, node, cluster: options.cluster });
    return plugIn;
  }
  if (options.clockStore === "file") return fileClocks(setup);
  if (options.clockStore === "memory") return new MemoryClockStore();
  return { ...store.clocks, save: (_node, clock) => store.keepClock(clock), close: () => undefined };
}

const fileClocks = ({ options: { dataDir, recovery }, disk }: ClockSetup) =>
  new FileClockStore(join(dataDir, "clocks"), {
    disk,
    onCorrupt: recovery === "strict" ? "leave" : "set-aside",
  });

interface PlugInPlaces {
  readonly plugIn: VectorClockStore;
  readonly file: string;
  /** "file:line" of its `save`. */
  readonly saveLine: string;
  readonly store: NodeStore;
  /** What the built-in stores have. */
  readonly copy: ClockAtStart;
}

/**
 * The clock with which a node begins when its store is a user's plug-in.
 *
 * Such a node also commits its clock to node.db, after each save of the plug-in. With this copy a start notices a store
 * that has forgotten, and the folder can go on with any other store although the plug-in is not run any more.
 * Throws VectorClockStoreError.
 */
async function plugInClockAtStart(
  node: NodeId,
  recovery: RecoveryMode,
  { plugIn, file, saveLine, store, copy }: PlugInPlaces,
): Promise<ClockAtStart> {
  const keep = async (clock: VectorClock) => {
    await plugIn.save(node, clock);
    store.keepClock(clock);
  };
  if (copy.clock === null)
    return clockAtStart(node, recovery, {
      store: plugIn,
      former: null,
      keep,
      known: () => store.knownClocks(),
    });
  const own = await loadFrom(plugIn, node, recovery);
  const clock = merge(copy.clock, own.clock ?? {});
  await keep(clock);
  if (own.clock !== null && descends(own.clock, copy.clock)) return { ...copy, clock };
  // A start that has dealt with damage raises the copy, which is not the plug-in's fault.
  const isBlameless = store.clockPlugIn !== file || store.isUnusual || copy.lines.length > 0;
  if (own.problem === undefined && isBlameless) {
    const line = `The vector clock was taken over into ${file}, with the node's own counter at ${clock[node] ?? 0}.`;
    return { clock, lines: [...copy.lines, line], repair: copy.repair ?? "moved" };
  }
  const what =
    own.problem ??
    `${saveLine}: the clock store has lost data: load returned ${JSON.stringify(own.clock)}, although ${JSON.stringify(copy.clock)} was saved.`;
  const warning = `${what} ${node} goes on with its own copy of the clock, so nothing is lost. Test the store with "lightcone check-store".`;
  return {
    clock,
    lines: [...copy.lines, warning],
    warning,
    repair: own.problem === undefined ? "outdated" : "damaged",
  };
}

/** Throws VectorClockStoreError. */
export async function startClock(setup: ClockSetup, clocks: NodeClocks | null): Promise<ClockAtStart> {
  const { options, node, store, plugIn } = setup;
  const { clockStore, recovery } = options;
  store.takeNotedClock();
  let start: ClockAtStart;
  if (clockStore === "file" || clockStore === "memory") {
    const former = clockStore === "file" ? store.clocks : null;
    const keep = (clock: VectorClock) => clocks!.save(node, clock);
    start = await clockAtStart(node, recovery, {
      store: clocks!,
      former,
      keep,
      known: () => store.knownClocks(),
    });
  } else start = await clockInDatabase(setup);
  if (plugIn !== null) {
    if (options.loseClock && start.clock === null) await clocks!.delete(node);
    const places = {
      plugIn: clocks!,
      file: plugIn.file,
      saveLine: plugIn.placeOf("save"),
      store,
      copy: start,
    };
    start = await plugInClockAtStart(node, recovery, places);
  }
  store.clockPlugIn = plugIn?.file ?? null;
  return start;
}

async function clockInDatabase(setup: ClockSetup): Promise<ClockAtStart> {
  const { options, node, disk, store } = setup;
  const former = disk.exists(clockFile(join(options.dataDir, "clocks"), node)) ? fileClocks(setup) : null;
  try {
    const keep = (clock: VectorClock) => store.keepClock(clock);
    const known = () => store.knownClocks();
    return await clockAtStart(node, options.recovery, { store: store.clocks, former, keep, known });
  } finally {
    former?.close();
  }
}
