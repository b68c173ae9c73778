/** The window under a real lab in a real browser: how soon an event is seen, and whether drawing keeps up. */
import type { Page } from "playwright-core";
import { WebSocket } from "ws";
import { connectToLab } from "../../main/web/connect.ts";
import type { LabConnection } from "../../shared/contract/contract.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { launchBrowser } from "../browser.ts";
import { cliEntry } from "../entries.ts";
import { showDetail } from "../renderer/shell/ways.ts";
import { withShownLab } from "../shown-lab.ts";
import { PageMeter } from "./page-meter.ts";
import { median, percentile, report, type Result } from "./report.ts";

interface Hook {
  idle(): Promise<void>;
  events(): readonly RecordedEvent[];
}
declare global {
  interface Window {
    __lightcone: Hook;
  }
}

export async function withPage(url: string, body: (page: Page) => Promise<void>): Promise<void> {
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    await page.goto(url);
    await page.waitForFunction(() => "__lightcone" in window);
    await page.evaluate(() => window.__lightcone.idle());
    await body(page);
  } finally {
    await browser.close();
  }
}

export const withLab = (
  flags: readonly string[],
  body: (page: Page, lab: LabConnection) => Promise<void>,
  entry: string = cliEntry,
): Promise<void> =>
  withShownLab(
    flags,
    async (url) => {
      const lab = await connectToLab(
        url,
        (address, protocols, settings) => new WebSocket(address, protocols, settings),
      );
      await withPage(url, (page) => body(page, lab)).finally(() => lab.close());
    },
    { entry },
  );

/** From the moment a node stamps the arrival of a request to the frame in which the window has drawn it. */
export async function eventToScreen(): Promise<void> {
  const samples: number[] = [];
  await withLab([], async (page, lab) => {
    // The story leaves most keys out.
    await showDetail(page, "messages");
    for (let round = 0; round < 200; round++) {
      const key = `bench-${round}`;
      const drawn = page.evaluate(async (wanted) => {
        for (const end = performance.now() + 10_000; performance.now() < end;) {
          const found = window.__lightcone.events().findLast((event) => event.key === wanted);
          if (found) {
            await window.__lightcone.idle();
            return performance.timeOrigin + performance.now() - found.at;
          }
          await new Promise((resolve) => requestAnimationFrame(resolve));
        }
        throw new Error(`${wanted} was not seen within 10 s`);
      }, key);
      await lab.call("data.put", { node: `node-${1 + (round % 5)}`, key, value: "x" });
      samples.push(await drawn);
    }
  });
  report({
    bench: "event-to-screen",
    value: percentile(samples, 0.95),
    unit: "ms",
    target: 80,
    better: "lower",
    detail: { p50ms: Math.round(median(samples)), worst: Math.round(Math.max(...samples)) },
  });
}

/** Frames a second while the window follows what happens. */
async function followFrames(page: Page): Promise<Omit<Result, "bench">> {
  await page.waitForTimeout(3000);
  const meter = await PageMeter.of(page);
  const newest = () => page.evaluate(() => window.__lightcone.events().at(-1)!.id);
  const before = await newest();
  const { perSecond, ...rest } = await meter.framesDuring(() => page.waitForTimeout(10_000));
  const detail = { eventsPerSecond: Math.round(((await newest()) - before) / 10), ...rest };
  return { value: perSecond, unit: "frames/s", target: 60, better: "higher", detail };
}

/** At real speed, with about 1,000 events a second. */
export async function frames(): Promise<void> {
  await withLab([], async (page, lab) => {
    await lab.call("load.set", { running: true, opsPerSecond: 80 });
    report({ bench: "frames-story", ...(await followFrames(page)) });
    await showDetail(page, "messages");
    report({ bench: "frames", ...(await followFrames(page)) });
  });
}

/** In slow motion, with the usual load. */
export async function framesSlow(): Promise<void> {
  await withLab(["--pace=slow"], async (page) => {
    report({ bench: "frames-slow", ...(await followFrames(page)) });
  });
}
