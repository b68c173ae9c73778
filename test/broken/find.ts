/** Finds each broken core and store once, by the failure that it is meant to cause. Each function prints what it finds. */
import { availableParallelism } from "node:os";
import type { BrokenCore } from "./cores/types.ts";
import { huntCore, soundVerdict } from "./hunt-core.ts";
import { StoreRunner } from "./run-store.ts";
import type { BrokenStore } from "./stores/types.ts";

/** Resolves with the names of those that were not found. */
export async function findCores(cores: readonly BrokenCore[]): Promise<string[]> {
  const missed: string[] = [];
  await inParallel(cores, async (queue) => {
    for (const core of queue) if (!(await report(core, () => findCore(core)))) missed.push(core.name);
  });
  return missed;
}

/** Resolves with the names of those that were not found. */
export async function findStores(stores: readonly BrokenStore[]): Promise<string[]> {
  const missed: string[] = [];
  await inParallel([...Map.groupBy(stores, ({ foundBy }) => foundBy)], async (queue) => {
    const runner = new StoreRunner();
    for (const [file, ofFile] of queue) {
      // A test that fails on the sound store too, when it runs without the others of its file, would prove nothing.
      const sound = await runner.run(
        [],
        file,
        ofFile.map(({ breaks }) => breaks),
      );
      for (const test of sound) if (!test.ok()) throw new Error(`${file} fails when sound: ${test.fullName}`);
      for (const store of ofFile)
        if (!(await report(store, () => findStore(store, runner)))) missed.push(store.name);
    }
    await runner.close();
  });
  return missed;
}

async function findCore(core: BrokenCore): Promise<string> {
  const { seed = 1, within, scenario, breaks } = core;
  const finding =
    (await huntCore(core, { from: seed, to: seed })) ?? (await huntCore(core, { from: 1, to: within }));
  if (finding === null) throw new Error(`None of ${within} seeds of ${scenario} breaks ${String(breaks)}.`);
  const { failure } = finding;
  if (soundVerdict(core, failure.seed).verdict !== "holds")
    throw new Error(`Seed ${failure.seed} of ${scenario} fails on the sound core too.`);
  const advice = failure.seed === seed ? "" : ` (record "seed: ${failure.seed}" to find it sooner)`;
  return `${scenario}, seed ${failure.seed}${advice}: ${failure.found}`;
}

async function findStore({ edits, foundBy, breaks }: BrokenStore, runner: StoreRunner): Promise<string> {
  const tests = await runner.run(edits, foundBy, [breaks]);
  if (tests.length === 0) throw new Error(`${foundBy} has no test "${breaks}".`);
  const failed = tests.find((test) => !test.ok());
  if (failed === undefined) throw new Error(`"${breaks}" passes in ${foundBy}.`);
  const [cause] = failed.result().errors ?? [];
  // A SyntaxError may be right, because damaged JSON throws one too.
  if (cause?.name === "ReferenceError") throw new Error(`The edited source does not run: ${cause.message}`);
  return `${foundBy}: ${failed.fullName}`;
}

/** False when `find` rejects. */
async function report(
  { name, rule }: BrokenCore | BrokenStore,
  find: () => Promise<string>,
): Promise<boolean> {
  const print = (text: string) => process.stdout.write(`${name}: ${rule}\n  ${text}\n`);
  try {
    print(await find());
    return true;
  } catch (error) {
    print(`NOT FOUND. ${(error as Error).message}`);
    return false;
  }
}

/** Calls `work` once for each processor. All calls take their items from one queue. */
async function inParallel<Item>(items: readonly Item[], work: (queue: Iterable<Item>) => Promise<void>) {
  const queue = items.values();
  await Promise.all(
    Array.from({ length: Math.min(items.length, availableParallelism()) }, () => work(queue)),
  );
}
