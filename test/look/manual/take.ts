/** Takes the pictures of the manual, into docs/pictures. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { WebSocket } from "ws";
import { connectToLab } from "../../../main/web/connect.ts";
import { launchBrowser } from "../../browser.ts";
import { withShownLab } from "../../shown-lab.ts";
import { withPalette } from "./palette.ts";
import { type Scene, scenes } from "./scenes.ts";

const folder = join(import.meta.dirname, "..", "..", "..", "docs", "pictures");

/** The smallest rectangle around the parts; the whole window when there are none. */
async function screenshot(page: Page, parts: readonly Locator[]): Promise<Buffer> {
  await page.mouse.move(0, 0);
  // The page of a report is not a window.
  await page.evaluate("window.__lightcone?.idle()");
  if (parts.length === 0) return page.screenshot();
  const boxes = await Promise.all(parts.map(async (part) => (await part.boundingBox())!));
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
  const height = Math.max(...boxes.map((box) => box.y + box.height)) - y;
  return page.screenshot({ clip: { x, y, width, height } });
}

function save(name: string, png: Buffer): void {
  const path = join(folder, `${name}.png`);
  writeFileSync(path, png);
  process.stdout.write(`${path}\n`);
}

async function play(scene: Scene, browser: Browser, url: string, isWanted: (name: string) => boolean) {
  const [width, height] = scene.size;
  const page = await browser.newPage({ viewport: { width, height }, reducedMotion: "reduce" });
  page.setDefaultTimeout(60_000);
  const lab = await connectToLab(url, (...given) => new WebSocket(...given));
  const take = async (name: string, ...parts: Locator[]): Promise<void> => {
    if (isWanted(name)) save(name, withPalette(await screenshot(page, parts)));
  };
  try {
    await page.goto(url);
    await page
      .getByRole("region", { name: "Lab controls" })
      .getByRole("button", { name: /\d nodes?/ })
      .first()
      .waitFor();
    await scene.play({ page, lab, take, save });
  } finally {
    lab.close();
    await page.close();
  }
}

/** Takes all pictures when no name is given. */
export async function takeManualPictures(names: readonly string[]): Promise<void> {
  const known = scenes.flatMap(({ pictures }) => pictures);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    process.stderr.write(`The manual has no picture "${unknown}". It has ${known.join(", ")}.\n`);
    process.exit(2);
  }
  const isWanted = (name: string): boolean => names.length === 0 || names.includes(name);
  const browser = await launchBrowser();
  try {
    for (const scene of scenes.filter(({ pictures }) => pictures.some(isWanted))) {
      const flags = ["--load=0", ...(scene.flags ?? ["--nodes=1"])];
      await withShownLab(flags, (url) => play(scene, browser, url, isWanted));
    }
  } finally {
    await browser.close();
  }
}
