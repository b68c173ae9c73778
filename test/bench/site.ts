/** The site: its size on the disk, and the time from following a link to a lesson until its first slide is drawn. */
import type { Browser } from "playwright-core";
import { chapters } from "../../renderer/catalogue/course.ts";
import { launchBrowser } from "../browser.ts";
import { buildSite, bytesOf, siteBytesMax, slideText } from "../renderer/site/built-site.ts";
import { median, report } from "./report.ts";

export async function siteSize(): Promise<void> {
  const site = await buildSite();
  site.close();
  const detail = { files: site.sizes.size };
  const [value, target] = [bytesOf(site) / 1e6, siteBytesMax / 1e6];
  report({ bench: "site-size", value, unit: "MB", target, better: "lower", detail });
}

/** Resolves to the time of the frame after the one in which the selector first matched. */
const drawnAt = (selector: string) =>
  new Promise<number>((resolve) => {
    const look = () => {
      const isThere = document.querySelector(selector) !== null;
      requestAnimationFrame(isThere ? () => resolve(Math.round(performance.now())) : look);
    };
    look();
  });

/** Each visit has a new profile, so nothing is cached. */
async function visit(browser: Browser, address: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  try {
    await page.goto(address, { waitUntil: "commit" });
    return await page.evaluate(drawnAt, slideText);
  } finally {
    await page.close();
  }
}

const lessons = chapters.flatMap(({ numbers }) => numbers);

export async function firstLesson(): Promise<void> {
  const site = await buildSite();
  const browser = await launchBrowser();
  try {
    for (const [from, address] of Object.entries({ host: site.hosted, disk: site.onDisk })) {
      const times: number[] = [];
      for (const lesson of lessons) times.push(await visit(browser, `${address}#lesson=${lesson}`));
      const worst = Math.max(...times);
      const detail = { from, worst, worstLesson: lessons[times.indexOf(worst)] };
      report({
        bench: "site-first-lesson",
        value: median(times),
        unit: "ms",
        target: 1_000,
        better: "lower",
        detail,
      });
    }
  } finally {
    await browser.close();
    site.close();
  }
}
