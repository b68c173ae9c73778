/**
 * The merge functions of a node, by the names that its conflict strategies use (`custom:<name>`).
 *
 * The core keeps siblings for such a key, as for any other. They are merged here, at each read. When the function
 * fails, only the merge is missing: the answer shows the siblings and says why.
 */
import { checkLaws } from "./laws.ts";
import { MergeFileError, MergeFunction, type Merged } from "./merge-function.ts";

export interface MergeFile {
  readonly name: string;
  readonly path: string;
}

export class Merges {
  readonly #functions: ReadonlyMap<string, MergeFunction>;

  private constructor(functions: ReadonlyMap<string, MergeFunction>) {
    this.#functions = functions;
  }

  /** Throws MergeFileError for a file that cannot be used; if it breaks a law, with a counter-example. */
  static async open(files: readonly MergeFile[]): Promise<Merges> {
    const functions = new Map<string, MergeFunction>();
    const merges = new Merges(functions);
    try {
      for (const { name, path } of files) {
        const loaded = await MergeFunction.load(path);
        functions.set(name, loaded);
        const verdict = await checkLaws(loaded);
        if (verdict.verdict === "unknown") {
          throw new MergeFileError(
            `The merge function ${name} (${path}) could not be tested enough. ${verdict.why}`,
          );
        }
        if (verdict.verdict === "broken") {
          const { law, lines } = verdict;
          throw new MergeFileError(
            [`The merge function ${name} (${path}) is refused. ${law}`, ...lines].join("\n"),
          );
        }
      }
      return merges;
    } catch (error) {
      merges.close();
      throw error;
    }
  }

  /** Merges all values, which must be in the order of their dots, into one. */
  async resolve(name: string, values: readonly string[]): Promise<Merged> {
    const merging = this.#functions.get(name);
    if (merging === undefined) return { error: `The node has no merge function ${name}.` };
    let [value, ...rest] = values as [string, ...string[]];
    for (const next of rest) {
      const merged = await merging.merge(value, next);
      if ("error" in merged)
        return { error: `The merge function ${name} returned nothing: ${merged.error}.` };
      value = merged.value;
    }
    return { value };
  }

  close(): void {
    for (const merging of this.#functions.values()) merging.close();
  }
}
