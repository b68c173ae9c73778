/**
 * Prints about one screen for a pass: the tests and seconds of each part of the tree, and the slowest files. A failure
 * is printed whole, and named again at the very end, with the command that repeats it.
 *
 * `--reporter=default` prints a line for each file instead.
 */
import { DefaultReporter, type TestModule } from "vitest/node";
import { failureLines } from "./failure.ts";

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

/** A name as a pattern. A dot stands for each character that is special to a pattern, or within some shell's quotes. */
const patternOf = (name: string): string =>
  name.replaceAll(/[\\^$*+?()[\]{}|"'`%!]/g, ".").replaceAll(/[\p{Cc}\u2028\u2029]/gu, String.raw`\W`);

function failure(name: string, error: { message?: string } | undefined, words: readonly string[]): string {
  // The same script, because a file may have other cases in another suite.
  const script = /^test\b.*/.exec(process.env["npm_lifecycle_event"] ?? "")?.[0] ?? "test:all";
  return failureLines(
    `${name}: ${error?.message?.split("\n")[0]?.slice(0, 200) ?? "no message"}`,
    script,
    words,
  );
}

/** The failures of a file itself, of its groups' hooks, and of its tests. */
function* failuresOf(module: TestModule): Generator<string> {
  const file = module.relativeModuleId;
  for (const error of module.errors()) yield failure(file, error, [file]);
  for (const suite of module.children.allSuites())
    for (const error of suite.errors())
      yield failure(`${file} > ${suite.fullName}`, error, [file, "-t", `^${patternOf(suite.fullName)} >`]);
  for (const test of module.children.allTests("failed")) {
    const words = [file, "-t", `^${patternOf(test.fullName)}$`];
    yield failure(`${file} > ${test.fullName}`, test.result().errors?.[0], words);
  }
}

export class ShortReporter extends DefaultReporter {
  protected override printTestModule(module: TestModule): void {
    if (module.state() !== "failed") return;
    super.printTestModule(module);
    // A run that is stopped does not reach the list at its end.
    for (const lines of failuresOf(module)) this.error(lines);
  }

  override onTestRunEnd(...[modules, errors, reason]: Parameters<DefaultReporter["onTestRunEnd"]>): void {
    if (modules.length > slowestCount) this.#printTimes(modules);
    super.onTestRunEnd(modules, errors, reason);
    for (const module of modules) for (const lines of failuresOf(module)) this.error(lines);
    for (const error of errors) {
      const file = modules.find(({ moduleId }) => moduleId === error["VITEST_TEST_PATH"])?.relativeModuleId;
      const files = file === undefined ? [] : [file];
      this.error(failure([...files, "unhandled error"].join(" > "), error, files));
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
