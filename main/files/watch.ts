/**
 * Watches files that are renewed while a program runs: certificates, keys, tokens.
 *
 * It asks for the state of each file, usually twice a second. The operating system's own notifications follow a file and not its
 * name, so they miss a file that is replaced, and the link `..data` that Kubernetes swaps to renew a mounted Secret.
 */
import { statSync } from "node:fs";

const notAFile = "not a file";

/** For each watch: reports its files at once, and returns whether it could. */
const reporters = new Set<() => boolean>();

/** Makes every watch call `changed` now, as SIGHUP asks. Returns how many did. */
export const reportWatchedFiles = (): number => [...reporters].filter((report) => report()).length;

/**
 * Calls `changed` once for each change, as soon as two looks in a row find the same: a file may be half written, or wait
 * for the next one. A file that disappears has changed too. Call this before the files are first read, so that no change
 * is missed. The returned function ends the watch, which does not keep the process alive.
 */
export function watchFiles(paths: readonly string[], changed: () => void, lookEveryMs = 500): () => void {
  const look = () => paths.map(stateOf).join();
  let reported = look();
  let seen = reported;
  const timer = setInterval(() => {
    const before = seen;
    seen = look();
    if (seen !== before || seen === reported) return;
    reported = seen;
    changed();
  }, lookEveryMs).unref();
  const report = () => {
    // Opening a pipe again would wait for a writer, perhaps for ever.
    if (paths.map(stateOf).includes(notAFile)) return false;
    reported = seen = look();
    changed();
    return true;
  };
  reporters.add(report);
  return () => {
    clearInterval(timer);
    reporters.delete(report);
  };
}

function stateOf(path: string): string {
  try {
    const stats = statSync(path);
    // A pipe can be read only once.
    return stats.isFile() ? `${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}` : notAFile;
  } catch (error) {
    return String((error as NodeJS.ErrnoException).code);
  }
}
