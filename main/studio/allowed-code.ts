/** The code files that the user has allowed each scenario to run. The lab forgets them when it ends. */
import { existsSync } from "node:fs";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { LoadedScenario } from "../../shared/contract/runs.ts";
import { codeFilesOf, codePathsOf } from "../../shared/scenario/code-files.ts";

export class AllowedCode {
  /** Full paths, by the id of the scenario. */
  readonly #allowed = new Map<string, ReadonlySet<string>>();

  /** `agreed` are the files to which the user agrees now. Throws LabError unless all files exist and may run. */
  admit({ id, path, scenario }: LoadedScenario, agreed: readonly string[] = []): void {
    const files = codeFilesOf(scenario);
    const missing = codePathsOf(scenario).find((file) => !existsSync(file));
    if (missing !== undefined)
      throw badInput(
        `${path} names ${missing}, which does not exist: put the file there, or write its full path into the scenario.`,
      );
    if (!files.every((file) => agreed.includes(file) || this.#allowed.get(id)?.has(file)))
      throw new LabError(
        "needs_agreement",
        `${path} names code, which would run with all your rights: ${files.join(", ")}. If you trust it, list it in allowCode.`,
      );
    this.#allowed.set(id, new Set(files));
  }
}
