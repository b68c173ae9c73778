/**
 * Runs tests on broken stores, one after the other. Vitest stays open, so it transforms only the edited files again.
 * Processes that a test starts load the sound source.
 */
import { join, sep } from "node:path";
import { createVitest, type TestCase, type Vitest } from "vitest/node";
import { type Edit, edited, root } from "./edit.ts";

/** Vite's name of a file. */
const idOf = (file: string): string => join(root, file).replaceAll(sep, "/");

export class StoreRunner {
  readonly #vitest: Promise<Vitest>;
  #edits: readonly Edit[] = [];
  #unused = new Set<Edit>();

  constructor() {
    const options = {
      root,
      config: false as const,
      watch: false,
      bail: 1,
      // A cache on disk would mix sound and broken sources.
      fsModuleCache: false,
      setupFiles: ["test/fixed-seed.ts"],
      testTimeout: 180_000,
      hookTimeout: 180_000,
      maxWorkers: 1,
      reporters: [{}],
    };
    const transform = (source: string, id: string) => this.#transform(source, id);
    this.#vitest = createVitest(options, { plugins: [{ name: "broken-store", enforce: "pre", transform }] });
  }

  /** The tests of `file` that have run, up to the first failure. Only those with one of `titles` in their name run. */
  async run(edits: readonly Edit[], file: string, titles: readonly string[]): Promise<TestCase[]> {
    const vitest = await this.#vitest;
    for (const edit of [...this.#edits, ...edits]) vitest.invalidateFile(idOf(edit.file));
    this.#edits = edits;
    this.#unused = new Set(edits);
    const testNamePattern = new RegExp(titles.map((title) => title.replaceAll(/\W/g, "\\$&")).join("|"));
    const specification = vitest.getRootProject().createSpecification(idOf(file), { testNamePattern });
    await vitest.runTestSpecifications([specification]);
    const module = specification.testModule!;
    for (const error of module.errors()) throw new Error(`${file} cannot be run: ${error.message}`);
    for (const edit of this.#unused) throw new Error(`${edit.file} is not loaded by ${file}.`);
    return [...module.children.allTests("passed"), ...module.children.allTests("failed")];
  }

  async close(): Promise<void> {
    await (await this.#vitest).close();
  }

  #transform(source: string, id: string): string | null {
    const wanted = this.#edits.filter(({ file }) => id === idOf(file));
    for (const edit of wanted) this.#unused.delete(edit);
    return wanted.length === 0 ? null : wanted.reduce(edited, source);
  }
}
