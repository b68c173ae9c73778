/**
 * Prints the work of a run and its most expensive files. When `BUDGET` names a stage, as in `.ci/run`, the run fails if
 * it does over a tenth more work of any kind than the stage's budget. It counts work and not seconds, because machines
 * differ.
 *
 * In ./budget.json, `null` stands for a count that depends on the machine's speed. Lower a budget when you save work.
 * `--reporter=default` prints the time of each file.
 */
import { chmodSync, copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Reporter, TestModule, Vitest } from "vitest/node";
import { costOf, folderVariable, ledgerOf, readWork, totalOf, type Work, workKinds } from "./work.ts";

const budgetFile = "test/budget/budget.json";
const tolerancePercent = 10;
const filesShown = 8;

/** A missing kind has a budget of 0. Null means that its count depends on the machine's speed, so it has no budget. */
type Budget = Partial<Record<keyof Work, number | null>>;

function overruns(work: Work, budget: Budget): string[] {
  return workKinds.flatMap((kind) => {
    const { [kind]: done = 0 } = work;
    const { [kind]: allowed = 0 } = budget;
    const isOver = allowed !== null && 100 * done > (100 + tolerancePercent) * allowed;
    return isOver ? [`${done} ${kind} instead of ${allowed}`] : [];
  });
}

export class BudgetReporter implements Reporter {
  #vitest!: Vitest;
  #folder!: string;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
    this.#folder = mkdtempSync(join(tmpdir(), "lightcone-work-"));
    process.once("exit", () => rmSync(this.#folder, { recursive: true, force: true }));
    // Some tests start processes as a user who cannot read the checkout.
    chmodSync(this.#folder, 0o755);
    copyFileSync(join(import.meta.dirname, "count-start.cjs"), join(this.#folder, "count-start.cjs"));
    process.env[folderVariable] = this.#folder;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = new Map(
      modules.map((each) => [each.relativeModuleId, readWork(ledgerOf(this.#folder, each.moduleId))]),
    );
    const total = totalOf([...files.values()]);
    const dearest = [...files]
      .filter(([, work]) => costOf(work) > 0)
      .sort(([, a], [, b]) => costOf(b) - costOf(a))
      .slice(0, filesShown);
    const stage = process.env["BUDGET"];
    if (stage === undefined) return this.#print([...dearest, ["in all", total]]);

    const text = readFileSync(join(this.#vitest.config.root, budgetFile), "utf8");
    const budget = (JSON.parse(text) as Record<string, Budget>)[stage] ?? {};
    this.#print([...dearest, ["in all", total], [`the budget of ${stage}`, budget]]);
    const found = overruns(total, budget);
    if (found.length === 0) return;
    process.exitCode = 1;
    this.#vitest.logger.error(
      `FAILED  ${stage} is more than ${tolerancePercent} % over its budget: ${found.join(", ")}. Share setup between tests, or raise ${budgetFile}.\n  repeat: .ci/run ${stage}`,
    );
  }

  #print(rows: readonly (readonly [name: string, counts: Budget])[]): void {
    const { logger } = this.#vitest;
    const kinds = workKinds.filter((kind) => rows.some(([, counts]) => kind in counts));
    if (kinds.length === 0) return;
    logger.log(` The most expensive files:\n ${kinds.join("  ")}`);
    for (const [name, counts] of rows)
      logger.log(
        ` ${kinds.map((kind) => String(counts[kind] ?? "").padStart(kind.length)).join("  ")}  ${name}`,
      );
    logger.log("");
  }
}
