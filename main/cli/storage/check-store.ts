/** `lightcone check-store`: runs the contract of vector-clock stores on a user's file, in the way a node uses it. */
import { randomBytes } from "node:crypto";
import { resolve } from "node:path";
import { Command, Option } from "commander";
import { asNodeId } from "../../../shared/ids.ts";
import { messageOf, plural } from "../../../shared/text/phrases.ts";
import { scratchDir } from "../../files/scratch.ts";
import { TemporaryFolder } from "../../files/temporary-folder.ts";
import { BrokenRule, clockStoreRules, type Trial } from "../../storage/clocks/contract.ts";
import { callMsMaxDefault, PlugInClockStore } from "../../storage/clocks/plug-in/plug-in-clock-store.ts";
import { print, printJson, tell } from "../../terminal/print.ts";
import { abortOnInterrupt } from "../../worker/interrupts.ts";
import { refusing } from "../refuse.ts";
import { timeLimit } from "../typed-values.ts";

interface Flags {
  readonly timeout: number;
  readonly json?: boolean;
}

interface Result {
  readonly rule: string;
  readonly verdict: "holds" | "violated" | "unknown";
  /** What went wrong, with the user's file and line. */
  readonly found: string | null;
}

export function checkStoreCommand(): Command {
  return new Command("check-store")
    .argument("<file>", "a JavaScript or TypeScript file whose default export makes the store; it is run")
    .addOption(
      new Option("--timeout <duration>", "how long one call of the store may take")
        .argParser(timeLimit(20))
        .default(callMsMaxDefault, "10s"),
    )
    .option("--json", "print the outcome as one JSON object")
    .addHelpText(
      "after",
      "\nExit code 0: every rule holds. 1: one is violated. 2: the file cannot be used, or the check was interrupted.",
    )
    .action(async function (this: Command, file: string, flags: Flags) {
      await refusing(checkStore).call(this, resolve(file), flags);
      // A thread that waits in a system call would keep the process alive.
      setTimeout(() => process.exit(), 1_000).unref();
    });
}

async function checkStore(file: string, { timeout, json = false }: Flags): Promise<number> {
  const interrupt = abortOnInterrupt(130);
  const results: Result[] = [];
  let hasHung = false;
  for (const [rule, check] of Object.entries(clockStoreRules)) {
    let result: Result = { rule, verdict: "unknown", found: null };
    if (!hasHung && !interrupt.aborted) {
      const trial = new StoreTrial(file, timeout);
      const found = await trial.run(check, results.length === 0);
      result = { rule, verdict: found === null ? "holds" : "violated", found };
      hasHung = trial.hasHung;
    }
    results.push(result);
    if (!json) print(...linesOf(result));
  }
  const count = (wanted: Result["verdict"]) => results.filter(({ verdict }) => verdict === wanted).length;
  const verdict = count("violated") > 0 ? "violated" : count("unknown") > 0 ? "unknown" : "holds";
  if (json) printJson({ file, verdict, rules: results });
  else if (verdict === "holds") print(`${file} keeps all ${results.length} rules.`);
  else if (verdict === "violated") print(`${file} breaks ${plural(count("violated"), "rule")}.`);
  else tell("The check was interrupted.");
  return { holds: 0, violated: 1, unknown: 2 }[verdict];
}

const linesOf = ({ rule, verdict, found }: Result): string[] => [
  `${{ holds: "holds", violated: "VIOLATED", unknown: "not run" }[verdict].padEnd(9)} ${rule}`,
  ...(found === null ? [] : [`          ${found}`]),
];

/** One rule on a new store in a new folder. Its names are new too, so a store on a server loses no real clock. */
class StoreTrial {
  hasHung = false;
  readonly #file: string;
  readonly #callMsMax: number;
  readonly #name = `check-${randomBytes(4).toString("hex")}`;
  readonly #nodes = { node: asNodeId(`${this.#name}-a`), other: asNodeId(`${this.#name}-b`) };
  readonly #folder = new TemporaryFolder(scratchDir(), "lightcone-check-");
  #store: PlugInClockStore | undefined;

  constructor(file: string, callMsMax: number) {
    this.#file = file;
    this.#callMsMax = callMsMax;
  }

  /** Returns the sentence of a violation. If `isFirst`, rejects when no store can be made. */
  async run(check: (trial: Trial) => Promise<void>, isFirst: boolean): Promise<string | null> {
    let isMade = !isFirst;
    try {
      const store = await this.#open();
      isMade = true;
      await check({ ...this.#nodes, store, isDurable: true, reopen: (end) => this.#reopen(end) });
      return this.#store!.failure;
    } catch (error) {
      if (!isMade) throw error;
      return error instanceof BrokenRule
        ? `${this.#store!.placeOf(error.suspect)}: ${error.message}.`
        : messageOf(error);
    } finally {
      this.hasHung = this.#store?.failure != null;
      await this.#tidy();
    }
  }

  async #open(): Promise<PlugInClockStore> {
    this.#store = await PlugInClockStore.import(this.#file, tell, this.#callMsMax);
    await this.#store.open({ folder: this.#folder.path, node: this.#nodes.node, cluster: this.#name });
    return this.#store;
  }

  async #reopen(end: "close" | "kill"): Promise<PlugInClockStore> {
    await this.#store![end]();
    return this.#open();
  }

  /** Failures of these calls are found by the rules about them. */
  async #tidy(): Promise<void> {
    const store = this.#store;
    if (store !== undefined)
      await Promise.allSettled([
        ...Object.values(this.#nodes).map((node) => store.delete(node)),
        store.close(),
      ]);
    this.#folder.remove();
  }
}
