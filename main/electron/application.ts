/** The desktop host with the real lab, and with the files of this installation. */
import { join } from "node:path";
import packageJson from "../../package.json" with { type: "json" };
import { installedPath } from "../files/installation.ts";
import { defaultDataDir } from "../lab/data-dir.ts";
import { openLab } from "../lab/lab.ts";
import { studio } from "../studio/studio.ts";
import { runDesktop } from "./desktop.ts";
import { takeLoginPath } from "./login-path.ts";

export function openApplication(): Promise<void> {
  const { version } = packageJson;
  const workerEntry = installedPath("dist", "main", "worker.js");
  const huntWorkerEntry = installedPath("dist", "main", "hunt-worker.js");
  const scenarios = installedPath("assets", "scenarios");
  /** In a package, the preload script and the icon lie inside the archive. */
  const root = join(import.meta.dirname, "..", "..");
  return runDesktop({
    version,
    rendererDir: installedPath("dist", "renderer"),
    preload: join(root, "dist", "preload", "preload.cjs"),
    icon: join(root, "assets", "icons", "icon.png"),
    defaultDataDir: defaultDataDir(),
    takeLoginPath,
    openLab: (flags) =>
      openLab({
        ...flags,
        workerEntry,
        version,
        studio: studio({ scenarios, workerEntry, huntWorkerEntry, version }),
      }),
  });
}
