/** The guard of temporary folders, in the way of this system and in that of Windows. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { eventually } from "../../eventually.ts";
import { temporaryDir } from "../lab/temporary.ts";

const module = new URL("../../../main/files/folder-guard.ts", import.meta.url).href;

/** A guard that split or expanded these names would delete the folder "a". */
const oddNames = ["a b", "a'é Ł' $x", ...(process.platform === "win32" ? [] : ["a\nb", "a*", 'a\\"'])];

it.each([...new Set(["win32", process.platform])])(
  "deletes the folders of a killed process, whatever their names, and no others (%s)",
  async (platform) => {
    const parent = temporaryDir();
    for (const name of ["a", "forgotten", ...oddNames]) {
      mkdirSync(join(parent, name));
      writeFileSync(join(parent, name, "node.db"), "");
    }
    const program = `import { FolderGuard } from "${module}";
      const guard = new FolderGuard("${platform}");
      for (const name of ${JSON.stringify(["forgotten", ...oddNames])}) guard.add(name);
      guard.forget("forgotten");
      setInterval(() => process.getActiveResourcesInfo().some((name) => /Write/.test(name)) || console.log("told"), 10);`;
    const child = spawn(process.execPath, ["--input-type=module", "-e", program], {
      cwd: parent,
      stdio: ["ignore", "pipe", "inherit"],
    });
    await once(child.stdout, "data");
    child.kill("SIGKILL");
    await eventually(() => expect(readdirSync(parent).toSorted()).toEqual(["a", "forgotten"]));
  },
);
