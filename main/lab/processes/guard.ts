/**
 * A small process that kills the remaining nodes when the lab itself was killed.
 *
 * A running node notices that its control line closes, and ends itself. A node that was stopped by SIGSTOP notices
 * nothing: it might wake up months later without a cluster, and nobody else remembers its pid. The guard keeps the
 * newest list of pids and waits for the end of its own input, which the operating system closes however the lab dies.
 * When the lab ends normally, it tells the guard. The guard also deletes a folder that is useless without the lab, such
 * as that of an unfinished run. It has its own process group, so that Ctrl+C in the terminal ends the lab and not the
 * guard.
 *
 * On Windows nodes always end with the lab, so only the folder needs a guard there.
 *
 * Without the guard, `kill -9` of a lab with a paused node leaves that node behind for ever.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { FolderGuard } from "../../files/folder-guard.ts";

/** A process is stopped before its children are listed, so that it starts no more, and they keep it as their parent. */
const script = `words=
while read -r line; do words=$line; done
if [ "$words" = done ]; then exit; fi
children() {
  if [ -d /proc/self ]; then grep -ls "^PPid:.$1$" /proc/[0-9]*/status | cut -d/ -f3; else pgrep -P "$1"; fi
}
end() {
  if kill -STOP "$1"; then for child in $(children "\${1#-}"); do end "$child"; done; fi
  kill -9 "$1"
}
for word in $words; do case $word in /*|shm:*) ;; *) end "$word" ;; esac; done
if [ -n "$2" ]; then
  marked=$(grep -lsF -- "$2" /proc/[0-9]*/environ; find /proc/[0-9]*/fd/3 -maxdepth 0 -lname "*/$2-*")
  for pid in $(echo "$marked" | cut -d/ -f3); do end "$pid"; done
fi
for word in $words; do case $word in /*) rm -f "$word" ;; shm:*) ipcrm -m "\${word#shm:}" ;; esac; done
if [ -n "$1" ]; then rm -rf -- "$1" || { sleep 1; chmod -R u+rwx "$1"; rm -rf -- "$1"; }; fi`;

export class Guard {
  readonly #process: ChildProcess | null = null;
  /** Takes the place of the process on Windows. */
  readonly #folderGuard: FolderGuard | null = null;
  readonly #scratch: string | null;

  /**
   * `scratch` is a folder to delete when the lab is killed. `platform` is this machine's; a test may pass another. On
   * Linux, every process that has `mark` in its environment, or in the name of its file descriptor 3, is ended too.
   */
  constructor(scratch: string | null, platform: string = process.platform, mark = "") {
    this.#scratch = scratch;
    if (platform === "win32") {
      this.#folderGuard = new FolderGuard(platform);
      if (scratch !== null) this.#folderGuard.add(scratch);
      return;
    }
    this.#process = spawn("/bin/sh", ["-c", script, "guard", scratch ?? "", mark], {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
    });
    this.#process.unref();
    // A guard that could not start, or was killed, must not end the lab: running nodes still end by themselves.
    this.#process.on("error", () => undefined);
    this.#process.stdin?.on("error", () => undefined);
  }

  /**
   * The processes to end with their descendants when the lab dies. A negative number stands for a process group.
   * `sharedMemory` is deleted then (../hosting/shared-memory.ts).
   */
  watch(pids: readonly number[], sharedMemory: readonly string[] = []): void {
    this.#process?.stdin?.write(`${[...pids, ...sharedMemory].join(" ")}\n`);
  }

  /** Lets the guard do now what it would do when the lab dies. */
  cleanUp(): void {
    this.#process?.stdin?.end();
    this.#folderGuard?.end();
  }

  close(): void {
    this.#process?.stdin?.end("done\n");
    if (this.#scratch !== null) this.#folderGuard?.forget(this.#scratch);
    this.#folderGuard?.end();
  }
}
