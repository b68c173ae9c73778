/** Notes when a mistake fires, in a file that the lab does not read. test/broken/systems/fired.ts has the forms of a note. */
import { appendFileSync } from "node:fs";

export function fired(note) {
  const file = process.env.FIRED_FILE;
  if (file !== undefined) appendFileSync(file, `${JSON.stringify(note)}\n`);
}
