/**
 * The CPU time of the page for each event that it takes in, at the highest load, while *Requests* is shown below the
 * timeline. The target is half of that of `BASE`.
 */
import type { Page } from "playwright-core";
import { PageMeter } from "./page-meter.ts";
import { report } from "./report.ts";

/** Each measurement begins when the page has the event with this id. By the last one, it has released its oldest events. */
const beginnings = { warm: 20_000, "100k": 100_000, "320k": 320_000 };
const measuredEvents = 50_000;

interface Progress {
  readonly newest: number;
  /** The new events, without those that the page has skipped. */
  readonly taken: number;
}

async function follow(page: Page, isDone: (progress: Progress) => boolean): Promise<Progress> {
  const lookAfter = (after: number): Promise<Progress> =>
    page.evaluate((id) => {
      const all = window.__lightcone.events();
      const taken = all.length - 1 - all.findLastIndex((event) => event.id <= id);
      return { taken, newest: all.at(-1)?.id ?? id };
    }, after);
  let progress = { ...(await lookAfter(0)), taken: 0 };
  while (!isDone(progress)) {
    await page.waitForTimeout(1_000);
    const { newest, taken } = await lookAfter(progress.newest);
    progress = { newest, taken: progress.taken + taken };
  }
  return progress;
}

/** By name, in microseconds for each event: of all threads of the page's process, and of its main thread. */
export async function costsOf(page: Page): Promise<Map<string, number>> {
  const meter = await PageMeter.of(page);
  const spent = async () => ({ process: await meter.processMs(), thread: await meter.threadMs() });
  const costs = new Map<string, number>();
  for (const [name, from] of Object.entries(beginnings)) {
    await follow(page, ({ newest }) => newest >= from);
    const before = await spent();
    const { taken: events } = await follow(page, ({ taken }) => taken >= measuredEvents);
    const after = await spent();
    for (const part of ["process", "thread"] as const)
      costs.set(`page-cpu-${name}-${part}`, (1_000 * (after[part] - before[part])) / events);
  }
  return costs;
}

export function reportCosts(own: Map<string, number>, base: Map<string, number> | undefined): void {
  for (const [bench, value] of own) {
    const peer = base?.get(bench);
    report({
      bench,
      value,
      unit: "µs/event",
      better: "lower",
      ...(peer !== undefined && { target: Math.round(peer / 2), peer: { name: "BASE", value: peer } }),
    });
  }
}
