/** Is held up by a shell command as soon as it watches for standstills, and prints those that it has noticed, as JSON. */
import { execFileSync } from "node:child_process";
import { awakeNow, onStandstill } from "../../../main/standstill.ts";

const noticed: unknown[] = [];
const stopListening = onStandstill((standstill) => noticed.push(standstill));
execFileSync("sh", ["-c", process.argv[2]!]);
awakeNow();
setImmediate(() => {
  stopListening();
  process.stdout.write(JSON.stringify(noticed));
});
