/** The process that outlives a killed lab, in the way of this system and in that of Windows. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { eventually } from "../../../eventually.ts";
import { temporaryDir } from "../temporary.ts";

const guard = new URL("../../../../main/lab/processes/guard.ts", import.meta.url).href;

it.each([...new Set(["win32", process.platform])])(
  "deletes what is of no use without the lab when that was killed, and else nothing (%s)",
  async (platform) => {
    const folders = ["killed", "closed"].map((name) => join(temporaryDir(), name));
    for (const folder of folders) {
      mkdirSync(folder);
      writeFileSync(join(folder, "node.db"), "");
      const close = folder.endsWith("closed") ? "guard.close();" : "";
      const lab = `import { Guard } from "${guard}";
        const guard = new Guard(process.argv[1], "${platform}");
        guard.watch([]);
        ${close}
        console.log("ready");
        setInterval(() => undefined, 1_000);`;
      const child = spawn(process.execPath, ["--input-type=module", "-e", lab, folder], {
        stdio: ["ignore", "pipe", "inherit"],
      });
      await once(child.stdout, "data");
      child.kill("SIGKILL");
    }
    // The first is gone, so the second would be.
    const [killed, closed] = folders as [string, string];
    await eventually(() => expect(existsSync(killed)).toBe(false));
    expect(existsSync(closed)).toBe(true);
  },
);
