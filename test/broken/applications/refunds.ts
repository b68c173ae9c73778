/** The command line in a copy of the application ./apps/refunds. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { type Ended, inProcess } from "../../command/in-process.ts";
import { copyApplications } from "./play.ts";

interface Refunds {
  /** `form` has the words that change the application's code. */
  readonly lightcone: (words: string, form?: string) => Ended;
  /** The exit code of the kept test against this form. */
  readonly verify: (form: string) => number | null;
  readonly kept: () => string;
}

export function refunds(): Refunds {
  const folder = copyApplications();
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const cwd = join(folder, "refunds");
  const lightcone = (words: string, form = "") => inProcess(words.split(" "), { cwd, env: { FORM: form } });
  return {
    lightcone,
    verify: (form) => lightcone("run kept.yaml --allow-code", form).status,
    kept: () => readFileSync(join(cwd, "kept.yaml"), "utf8"),
  };
}
