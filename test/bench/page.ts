/** The exported page of 100,000 events: its size, and the time from opening the file until all of it is drawn. */
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { pageOf } from "../../main/transfer/page-file.ts";
import { launchBrowser } from "../browser.ts";
import { rendererDir, stormRecording } from "../main/transfer/recordings.ts";
import { median, report } from "./report.ts";

const count = 100_000;

export async function htmlPage(): Promise<void> {
  const recording = stormRecording(5, 240_000);
  const events = recording.events.slice(0, count);
  if (events.length < count) throw new Error(`The storm has only ${events.length} events.`);
  const dir = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  const browser = await launchBrowser();
  try {
    const path = join(dir, "storm.html");
    writeFileSync(path, [...pageOf({ ...recording, events }, {}, rendererDir)].join(""));
    report({
      bench: "html-page-size",
      value: statSync(path).size / 1e6,
      unit: "MB",
      target: 5,
      better: "lower",
    });
    const times: number[] = [];
    for (let round = 0; round < 3; round++) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, offline: true });
      await page.goto(pathToFileURL(path).href);
      await page.waitForFunction(() => "__lightcone" in window);
      times.push(await page.evaluate("window.__lightcone.idle().then(() => Math.round(performance.now()))"));
      await page.close();
    }
    report({
      bench: "html-page-open",
      value: median(times),
      unit: "ms",
      target: 1_000,
      better: "lower",
      detail: { times },
    });
  } finally {
    await browser.close();
    rmSync(dir, { recursive: true, force: true });
  }
}
