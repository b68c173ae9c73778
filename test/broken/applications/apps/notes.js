// Notes of the statements with which a bug has fired. They go into a folder that the lab never reads.
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";

const { BUG_NOTES, NAME } = process.env;

/** A statement with this text, which this node has sent between `from` and now. */
export const stepSince = (from, text) => ({ node: NAME, text, from, to: Date.now() });

/** Adds an entry to a list that all nodes share, and returns the list. */
export function share(name, entry) {
  const file = join(BUG_NOTES, name);
  appendFileSync(file, `${JSON.stringify(entry)}\n`);
  return readFileSync(file, "utf8")
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line));
}

export const noteBug = (step) => void share("fired", step);

/** Sends a statement that is wrong in any case. */
export function noting(text, send) {
  const from = Date.now();
  return send().finally(() => noteBug(stepSince(from, text)));
}

/** Sends a statement that is wrong if any node has done the same before. `what` names that. */
export async function notingRepeat(what, text, send) {
  const from = Date.now();
  await send();
  if (share(what, NAME).length > 1) noteBug(stepSince(from, text));
}
