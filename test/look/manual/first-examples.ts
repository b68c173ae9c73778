/** The manual's first lesson, hunt and real server. Each picture is the page that its command leaves. Redis must be installed. */
import { spawnSync } from "node:child_process";
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { type ExampleName, firstExample } from "../../docs/first-examples.ts";
import { wordsOf } from "../../docs/guides/guide.ts";
import { cliEntry } from "../../entries.ts";
import { goOnTo, slideIn } from "../../renderer/slides/ways.ts";
import type { Scene } from "./scenes.ts";

/** Runs the example, and opens the page that matches `pattern`. */
async function openPageOf(page: Page, name: ExampleName, pattern: string): Promise<void> {
  const { line } = firstExample(name);
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-look-"));
  try {
    const { stderr } = spawnSync(process.execPath, [cliEntry, ...wordsOf(line).slice(1)], { cwd });
    const [file] = globSync(pattern, { cwd });
    if (file === undefined) throw new Error(`"${line}" has left no ${pattern}. ${stderr.toString()}`);
    await page.goto(pathToFileURL(join(cwd, file)).href);
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

const proofOn = (page: Page) => [
  page.locator("article > header"),
  page.getByRole("region", { name: "Proof" }),
];

export const tryLesson: Scene = {
  pictures: ["try-lesson"],
  size: [1024, 640],
  async play({ page, take }) {
    await openPageOf(page, "export", "lesson.html");
    await slideIn(page, "question").waitFor();
    await goOnTo(page, "answer");
    await take("try-lesson", slideIn(page));
  },
};

export const tryHunt: Scene = {
  pictures: ["try-hunt"],
  size: [1200, 1500],
  async play({ page, take }) {
    await openPageOf(page, "hunt", "hunt-*/seed-*/report.html");
    await page.getByRole("list", { name: "Steps" }).waitFor();
    await take("try-hunt", ...proofOn(page));
  },
};

export const tryServer: Scene = {
  pictures: ["try-server"],
  size: [1200, 3000],
  async play({ page, take }) {
    await openPageOf(page, "run", "**/report.html");
    await page.getByRole("list", { name: "Steps" }).waitFor();
    await take("try-server", ...proofOn(page));
  },
};
