/** Lets a command in another terminal find the lab that runs on a data directory. */
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { LabError } from "../../shared/contract/errors.ts";
import { readJsonFile } from "../files/json.ts";
import { isFull } from "../storage/refused-access.ts";

const runningSchema = z.object({
  url: z.string(),
  pid: z.number(),
  host: z.enum(["browser", "desktop"]).catch("browser"),
});
export type HostKind = z.infer<typeof runningSchema>["host"];

const retryMs = 1_000;

const runningFile = (dataDir: string) => join(dataDir, "running.json");

/** Throws LabError when a foreign file lies where the lab would write its address. */
export function assertCanAnnounce(dataDir: string): void {
  const file = runningFile(dataDir);
  if (!existsSync(file) || addressIn(file) !== null) return;
  throw new LabError(
    "refused",
    `The lab cannot write ${file}, because Lightcone did not create that file: move it away, or choose another --data-dir.`,
  );
}

/**
 * Writes the lab's address for `lightcone call`. Returns a function that removes it. The token in the address is a
 * secret, so only the owner may read the file. On a full disk, it is written as soon as there is room.
 */
export function announce(dataDir: string, url: string, host: HostKind = "browser"): () => void {
  const file = runningFile(dataDir);
  assertCanAnnounce(dataDir);
  const write = (): void => {
    rmSync(file, { force: true });
    try {
      writeFileSync(file, JSON.stringify({ url, pid: process.pid, host }), { mode: 0o600 });
    } catch (error) {
      // An empty file would count as a foreign one.
      rmSync(file, { force: true });
      throw error;
    }
  };
  let retrying: NodeJS.Timeout | undefined;
  try {
    write();
  } catch (cause) {
    if (!isFull(cause))
      throw new LabError(
        "refused",
        `The lab cannot write ${file} (${(cause as Error).message}): check its permissions, or choose another --data-dir.`,
      );
    retrying = setInterval(() => {
      try {
        write();
        clearInterval(retrying);
      } catch {
        // There is still no room.
      }
    }, retryMs).unref();
  }
  return () => {
    clearInterval(retrying);
    if (addressIn(file)?.pid === process.pid) rmSync(file, { force: true });
  };
}

/** Returns null when the file was not written by a lab. */
const addressIn = (file: string) => readJsonFile(file, runningSchema) ?? null;

/** The address of the lab that runs on this data directory; null when there is none. */
export function announcedLab(dataDir: string): string | null {
  const found = addressIn(runningFile(dataDir));
  return found !== null && isProcess(found.pid) ? found.url : null;
}

/** Like `announcedLab`, but throws LabError when there is none. */
export function runningLab(dataDir: string): string {
  const address = announcedLab(dataDir);
  if (address !== null) return address;
  throw new LabError(
    "unreachable",
    `No lab is running on ${dataDir}. Start one with "lightcone lab", or name its --data-dir.`,
  );
}

/** Whether the lab that has announced itself on this data directory has a desktop window. */
export const hasWindow = (dataDir: string): boolean => addressIn(runningFile(dataDir))?.host === "desktop";

/** The address at which a browser opens these sessions. */
export const addressShowing = (address: string, sessions: readonly { readonly id: string }[]): string =>
  [address, ...sessions.map(({ id }) => `session=${encodeURIComponent(id)}`)].join("&");

export function isProcess(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
