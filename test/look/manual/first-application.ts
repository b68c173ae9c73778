/** The repeated payment of the tutorial on an application. PostgreSQL must be installed. */
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { follow, instructionsOf } from "../../docs/tutorial.ts";
import type { Scene } from "./scenes.ts";

export const firstApplication: Scene = {
  pictures: ["first-application"],
  size: [1100, 2000],
  async play({ page, take }) {
    const folder = mkdtempSync(join(tmpdir(), "first-application-"));
    try {
      const reports = () => globSync(join(folder, "payments", "seed-*", "report.html"));
      for (const instruction of instructionsOf("first-application.md"))
        if (reports().length === 0) follow(instruction, folder);
      await page.goto(pathToFileURL(reports()[0]!).href);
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
