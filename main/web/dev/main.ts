/** `npm run dev`: the command `lightcone lab`, whose window comes from Vite's development server. */
import { resolve, sep } from "node:path";
import { parseArgs } from "node:util";
import "../../end-with-npm.mjs";
import { defaultDataDir } from "../../lab/data-dir.ts";
import { tell } from "../../terminal/print.ts";
import { announcedLab } from "../running.ts";
import { servedFolders, startDevServer } from "./server.ts";
import { slot } from "./slot.ts";

/** The lab checks all other flags. */
function problemOfFlags(): string | null {
  const { values } = parseArgs({
    strict: false,
    options: {
      "data-dir": { type: "string" },
      host: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  if (values.help === true) return null;
  if (values.host === "desktop") return "The development server works only in a browser: leave out --host.";
  const dataDir = resolve(String(values["data-dir"] ?? defaultDataDir()));
  if (servedFolders.some((folder) => (dataDir + sep).startsWith(folder + sep)))
    return `${dataDir} lies among the sources, which are served without the token: choose another --data-dir.`;
  // The command would show that lab, whose window may be the built one.
  if (announcedLab(dataDir) !== null)
    return `A lab is running on ${dataDir}: close it first, or choose another folder with --data-dir.`;
  return null;
}

// npm has left the folder where the command was given, to which its paths are relative.
if (process.env["npm_lifecycle_event"] === "dev") process.chdir(process.env["INIT_CWD"] ?? ".");

const problem = problemOfFlags();
if (problem !== null) {
  tell(problem);
  process.exit(2);
}
slot.startLightconeDevServer = startDevServer;
process.argv.splice(2, 0, "lab", "--host=browser");
await import(import.meta.resolve("../../start.mjs"));
