/** For `skipIf`: tests that need another program say so when it is not installed. */
import { spawnSync } from "node:child_process";
import { loadSystem } from "../main/kinds/system/lab/load.ts";
import { missingPrograms, sentenceOfMissing } from "../main/kinds/system/lab/programs.ts";
import type { ShippedSystem } from "../shared/kinds/system/kind.ts";
import { skipped } from "./skipped.ts";

const versionFlags = {
  python3: "--version",
  go: "version",
  serf: "version",
  micromamba: "--version",
  lsof: "-v",
};

export const isMissing = (program: keyof typeof versionFlags): boolean =>
  skipped(
    spawnSync(program, [versionFlags[program]]).status !== 0,
    `the tests that need ${program}, which is not installed`,
  );

/** CI sets NEED_SERVERS, so that a server that could not be installed fails there. */
export function isServerMissing(system: ShippedSystem): boolean {
  const missing = missingPrograms(loadSystem(system));
  if (missing.length > 0 && process.env["NEED_SERVERS"]) throw new Error(sentenceOfMissing(missing));
  return skipped(missing.length > 0, `the tests of the system ${system}. ${sentenceOfMissing(missing)}`);
}
