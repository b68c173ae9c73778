/** The exported page of 100,000 events: its size, and the time from opening the file until all of it is drawn. */
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { pageOf } from "../../main/transfer/page-file.ts";
import { noAnnotations } from "../../shared/contract/annotations.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import { launchBrowser } from "../browser.ts";
import { rendererDir } from "../main/transfer/recordings.ts";
import { SimulatedLab } from "../shared/simulation/lab.ts";
import { median, report } from "./report.ts";

const count = 100_000;

/** Five simulated nodes under a load of writes and reads. */
function recordLoad(): WholeSession {
  const lab = SimulatedLab.ready(5, { seed: 1 });
  for (let call = 0; lab.events.length < count; call++) {
    lab.call(`node-${1 + (call % 5)}`, {
      op: call % 3 === 0 ? "get" : "put",
      key: `user:${call % 97}`,
      value: `value ${call}`,
    });
    lab.run(100);
  }
  const meta = { name: "A load", createdAt: Date.now(), recordedBy: "0.0.0" };
  return { meta, events: lab.events.slice(0, count), annotations: noAnnotations };
}

export async function htmlPage(): Promise<void> {
  const dir = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  const browser = await launchBrowser();
  try {
    const path = join(dir, "load.html");
    writeFileSync(path, [...pageOf(recordLoad(), {}, rendererDir)].join(""));
    report({
      bench: "html-page-size",
      value: statSync(path).size / 1e6,
      unit: "MB",
      target: 5,
      better: "lower",
    });
    const [times, mainThreadMs]: [number[], number[]] = [[], []];
    for (let round = 0; round < 3; round++) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, offline: true });
      const devtools = await page.context().newCDPSession(page);
      await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
      await page.goto(pathToFileURL(path).href);
      await page.waitForFunction(() => "__lightcone" in window);
      times.push(await page.evaluate("window.__lightcone.idle().then(() => Math.round(performance.now()))"));
      const { metrics } = await devtools.send("Performance.getMetrics");
      mainThreadMs.push(Math.round(metrics.find(({ name }) => name === "ThreadTime")!.value * 1e3));
      await page.close();
    }
    report({
      bench: "html-page-open",
      value: median(times),
      unit: "ms",
      target: 1_000,
      better: "lower",
      detail: { times, mainThreadMs },
    });
  } finally {
    await browser.close();
    rmSync(dir, { recursive: true, force: true });
  }
}
