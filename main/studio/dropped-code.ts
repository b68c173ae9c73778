/**
 * Copies of the code that was dropped together with a scenario, because a browser does not tell where files lie.
 *
 * The folder of the copies is named by their hash. So an agreement to run one of its paths never covers other code.
 */
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { CommandParams } from "../../shared/contract/contract.ts";
import { badInput } from "../../shared/contract/errors.ts";
import { codePathsOf } from "../../shared/scenario/code-files.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import type { Library } from "./library.ts";

/** Like `Library.open`. The code is copied only if the scenario names some of it, and nothing is run. */
export function openWithCode(
  library: Library,
  dataDir: string,
  { name, content, path, code = [] }: CommandParams<"scenario.open">,
): string | null {
  const wrong = code.find((file) => !isCodeFile(file.name) || /[/\\:]/.test(file.name));
  if (wrong !== undefined)
    throw badInput(
      `"${wrong.name}" is not the name of a file of code: give one like mine.ts, without a folder.`,
    );
  const bytes = Buffer.from(content, "base64");
  const id = library.open(name, bytes, path);
  if (id === null || path !== undefined || code.length === 0) return id;
  const named = codePathsOf(library.load(id).scenario);
  if (!code.some((file) => named.includes(resolve(dataDir, "scenarios", file.name)))) return id;
  const hash = createHash("sha256").update(JSON.stringify(code)).digest("hex");
  const folder = join(dataDir, "dropped", hash.slice(0, 32));
  mkdirSync(folder, { recursive: true });
  for (const file of code) writeFileSync(join(folder, file.name), file.content, "base64");
  return library.open(name, bytes, join(folder, basename(name)));
}
