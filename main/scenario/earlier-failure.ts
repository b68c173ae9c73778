/**
 * Keeps a violated run when its folder is used again. A real run cannot be repeated, and a simulated one only with the
 * scenario, code and version that it had. So the run moves to `set-aside/`, where it is a run's folder like any other.
 */
import { existsSync, readdirSync, rmdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { markFolder } from "../files/mark.ts";
import { RealDisk } from "../storage/disk/real-disk.ts";
import { makeDirectory } from "../storage/make-directory.ts";
import { setAsideDirectory } from "../storage/set-aside.ts";
import { runFiles } from "./run-file-names.ts";
import { readRunFacts, type RunFacts, RunFiles } from "./run-files.ts";

/** Returns the run's new folder, or null if the run was not violated. */
export function setFailureAside({ folder, facts, own }: RunFiles): string | null {
  if (facts?.verdict !== "violated") return null;
  const disk = new RealDisk();
  const aside = join(folder, setAsideDirectory(disk, folder, "violated", Date.now()));
  markFolder(aside, "run");
  for (const name of own.filter((each) => existsSync(join(folder, each)))) {
    makeDirectory(dirname(join(aside, name)));
    disk.rename(join(folder, name), join(aside, name));
  }
  return aside;
}

/** Deletes the run in `aside` if the one in `folder` is the same simulation. Returns whether it was. */
export function dropIfRepeated(aside: string, folder: string): boolean {
  const earlier = new RunFiles(aside, null).facts;
  if (!earlier?.traceSha256 || identityOf(earlier) !== identityOf(readRunFacts(folder))) return false;
  rmSync(aside, { recursive: true });
  if (readdirSync(dirname(aside)).length === 0) rmdirSync(dirname(aside));
  return true;
}

function identityOf({ traceSha256, verdict, files = {} }: RunFacts): string {
  const inputs = Object.entries(files).filter(([name]) => name === runFiles.scenario || isCodeFile(name));
  return JSON.stringify([traceSha256, verdict, inputs]);
}
