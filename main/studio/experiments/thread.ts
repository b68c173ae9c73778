/** Starts ./worker.ts, and gives it one job at a time. A job is cancelled by ending the thread. */
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { badInput } from "../../../shared/contract/errors.ts";
import { experimentLimits, type SeedFigures } from "../../../shared/contract/experiment.ts";
import { cancelled, type Simulator } from "../../../shared/kinds/experiments.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { assertInstalled } from "../../files/installation.ts";
import type { Jobs, News } from "./jobs.ts";

export class ExperimentThread implements Simulator {
  readonly #worker: Worker;
  readonly #ended: Promise<Error>;

  /** `programsDir` has the built programs. */
  constructor(programsDir: string) {
    const entry = join(programsDir, "experiment-worker.js");
    assertInstalled(entry);
    const worker = (this.#worker = new Worker(entry));
    this.#ended = new Promise((resolve) =>
      worker.on("error", resolve).on("exit", () => resolve(cancelled())),
    );
  }

  call<Name extends keyof Jobs>(
    name: Name,
    args: Parameters<Jobs[Name]>,
    onShare?: (share: number) => void,
  ): Promise<Awaited<ReturnType<Jobs[Name]>>> {
    return new Promise((resolve, reject) => {
      const listen = (news: News): void => {
        if ("share" in news) return onShare?.(news.share);
        this.#worker.off("message", listen);
        if ("refusal" in news) reject(badInput(news.refusal));
        else resolve(news.result as never);
      };
      void this.#ended.then(reject);
      this.#worker.on("message", listen).postMessage([name, args], []);
    });
  }

  figures(scenario: Scenario, seed: number, onShare: (share: number) => void): Promise<SeedFigures> {
    return this.call("figures", [scenario, seed], onShare);
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }
}

/** At least one, and no more than the columns: each further thread would have to compile the simulator again. */
export const threadsFor = (cores: number, programsDir: string): ExperimentThread[] =>
  Array.from(
    { length: Math.max(1, Math.min(cores, experimentLimits.columns)) },
    () => new ExperimentThread(programsDir),
  );
