/**
 * Checks that SQLite's binary can be loaded. better-sqlite3 loads it when the first database is opened, so a failure
 * there would be taken for a fault of that file.
 */
import Database from "better-sqlite3";
import { LabError } from "../../shared/contract/errors.ts";

const tooOld =
  "This system is too old for Lightcone, which needs glibc 2.34 and the C++ library of GCC 11. Use Ubuntu 22.04, Debian 12, RHEL 9 or a later system, or a container of one.";

/** Windows words its refusal in the user's language, so this is said after any failure there. */
const mayBeBlocked =
  "Smart App Control blocks this library, because it is not signed: if that is on, run Lightcone in WSL or a container. Otherwise, install Lightcone again.";

/** The sentence for a failure of the system's loader. */
export function whyNotLoaded(complaint: string, platform: string = process.platform): string {
  const missing = /\b(GLIBC|GLIBCXX|CXXABI)_[\d.]+/.exec(complaint)?.[0];
  if (missing !== undefined) return `${tooOld} The missing version is ${missing}.`;
  if (/built for macOS|newer than running OS/.test(complaint))
    return "This system is too old for Lightcone, which needs macOS 13 or later.";
  const [reason] = complaint.split(/\r?\n/);
  if (platform === "win32") return `Lightcone cannot load its SQLite library (${reason}). ${mayBeBlocked}`;
  return `Lightcone cannot load its SQLite library (${reason}). Install Lightcone again, in a folder from which programs may run. It supports Linux, macOS and Windows on x64 and arm64.`;
}

let isLoaded = false;

/** Throws LabError that says what this system lacks. */
export function loadSqlite(): void {
  if (isLoaded) return;
  try {
    new Database(":memory:").close();
    isLoaded = true;
  } catch (error) {
    throw new LabError("refused", whyNotLoaded((error as Error).message));
  }
}
