/** The repeated payment of the tutorial on an application, shrunk. PostgreSQL must be installed. */
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { startedAnew } from "../../command/in-process.ts";
import { follow, instructionsOf } from "../../docs/tutorial.ts";
import type { Scene } from "./scenes.ts";

export const firstApplication: Scene = {
  pictures: ["first-application"],
  size: [1100, 2000],
  async play({ page, take }) {
    const folder = mkdtempSync(join(tmpdir(), "first-application-"));
    try {
      const instructions = instructionsOf("first-application.md");
      const hunt = instructions.findIndex(
        (each) => each.kind === "run" && each.line.endsWith("--out payments"),
      );
      for (const instruction of instructions.slice(0, hunt)) follow(instruction, folder);
      startedAnew(["hunt", "booking/storm.yaml", "--allow-code", "--out", "payments"], { cwd: folder });
      const [report] = globSync(join(folder, "payments", "seed-*-smallest", "report.html"));
      await page.goto(pathToFileURL(report!).href);
      await page.getByRole("list", { name: "Steps" }).waitFor();
      await take(
        "first-application",
        page.locator("article > header"),
        page.getByRole("region", { name: "Proof" }),
      );
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};
