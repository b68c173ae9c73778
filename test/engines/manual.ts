/** A reader of the manual in the sandbox. */
import { execFileSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { Reader } from "../docs/reader.ts";
import { cliEntry } from "../entries.ts";
import { sandbox } from "./sandbox.ts";

/** The programs that differ in the sandbox, as shell scripts. */
function standIns(): Record<string, string> {
  const { image, cgroup } = sandbox();
  const kubectl = execFileSync("which", ["kubectl"], { encoding: "utf8" }).trim();
  return {
    lightcone: `exec node "${cliEntry}" "$@"`,
    kubectl: `exec node "${join(import.meta.dirname, "kubernetes/kubectl.ts")}" "${kubectl}" "$@"`,
    // The network is the sandbox's own, so a published port keeps its number.
    docker: `[ "$1" = run ] || exit 2; shift; words=()
      for word; do [ "$word" = lightcone ] && word=${image}; words+=("$word"); done
      exec podman run --network=host --pull=never --read-only-tmpfs=false --cgroup-parent=${cgroup} "\${words[@]}"`,
  };
}

/** `page` is a path such as docs/containers.md. */
export const readerInSandbox = (page: string): Reader =>
  new Reader(page, { folder: mkdtempSync(join(sandbox().dir, "reader-")), standIns: standIns() });
