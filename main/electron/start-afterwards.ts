/**
 * Starts an AppImage when this process has ended. Electron's own `relaunch` waits in a second process of the
 * application's binary, which lies in the image, and the image is unmounted at that very moment. So the system's shell
 * waits instead, for the end of a pipe that only this process holds.
 */
import { spawn } from "node:child_process";
import type { Socket } from "node:net";
import { withoutAppImage } from "../lab/hosting/app-image.ts";

export function startAfterwards(
  file: string,
  args: readonly string[],
  onError: (error: Error) => void,
): void {
  const waiter = spawn("/bin/sh", ["-c", 'read -r _; exec "$@" < /dev/null', "sh", file, ...args], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
    env: withoutAppImage(process.env),
  });
  waiter.once("error", onError).unref();
  (waiter.stdin as Socket | null)?.unref();
}
