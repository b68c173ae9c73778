/**
 * Prints about one screen for a pass: the tests and seconds of each part of the tree, and the slowest files. A failure
 * is printed whole, and gets one more line at the very end, so that the end of a long log names it.
 *
 * `--reporter=default` prints a line for each file instead.
 */
import { DefaultReporter, type TestModule } from "vitest/node";

const slowestCount = 5;

const secondsOf = (module: TestModule): number => {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1_000;
};

/** "test/shared" for a file anywhere below it. */
const partOf = ({ relativeModuleId }: TestModule): string =>
  /^test\/[^/]+(?=\/)/.exec(relativeModuleId)?.[0] ?? "test";

function row(name: string, modules: readonly TestModule[]): string {
  const tests = modules.flatMap(({ children }) => [...children.allTests()]).length;
  const seconds = modules.reduce((sum, module) => sum + secondsOf(module), 0);
  return `${String(tests).padStart(6)} ${seconds.toFixed(0).padStart(8)}  ${name}`;
}

export class ShortReporter extends DefaultReporter {
  protected override printTestModule(module: TestModule): void {
    if (module.state() === "failed") super.printTestModule(module);
  }

  override onTestRunEnd(...[modules, ...rest]: Parameters<DefaultReporter["onTestRunEnd"]>): void {
    if (modules.length > slowestCount) this.#printTimes(modules);
    super.onTestRunEnd(modules, ...rest);
    for (const { children, relativeModuleId } of modules) {
      for (const test of children.allTests("failed")) {
        const reason = test.result().errors?.[0]?.message.split("\n")[0]?.slice(0, 200);
        this.error(`FAILED  ${relativeModuleId} > ${test.fullName}: ${reason}`);
      }
    }
  }

  #printTimes(modules: readonly TestModule[]): void {
    const parts = [...Map.groupBy(modules, partOf)].sort(([a], [b]) => a.localeCompare(b));
    const slowest = modules.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, slowestCount);
    this.log(" tests  seconds");
    for (const [part, ofPart] of parts) this.log(row(part, ofPart));
    this.log("\n The slowest files:");
    for (const module of slowest) this.log(row(module.relativeModuleId, [module]));
  }
}
