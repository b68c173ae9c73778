/**
 * The CPU time of the page for each event that it takes in, at the highest load, while *Requests* is shown below the
 * timeline. The target is half of that of `BASE`. See ./overload.ts for that variable and `CONSISTENCY`.
 */
import type { Page } from "playwright-core";
import { viewTab } from "../renderer/shell/ways.ts";
import { inTurn } from "./overload.ts";
import { PageMeter } from "./page-meter.ts";
import { report } from "./report.ts";

/** By the ids of their events. In the last one, the page has released its oldest events. */
const stretches = [
  { name: "warm", from: 20_000, to: 60_000 },
  { name: "100k", from: 100_000, to: 160_000 },
  { name: "300k", from: 300_000, to: 360_000 },
];

/** Follows the page until it has the event `until`. Returns the number of new events, without those that it has skipped. */
async function takenUntil(page: Page, until: number): Promise<number> {
  const lookAfter = (after: number) =>
    page.evaluate((id) => {
      const all = window.__lightcone.events();
      return {
        fresh: all.length - 1 - all.findLastIndex((event) => event.id <= id),
        newest: all.at(-1)?.id ?? id,
      };
    }, after);
  let [{ newest }, taken] = [await lookAfter(Number.MAX_SAFE_INTEGER), 0];
  while (newest < until) {
    await page.waitForTimeout(1_000);
    const seen = await lookAfter(newest);
    [newest, taken] = [seen.newest, taken + seen.fresh];
  }
  return taken;
}

/** By name, in microseconds for each event: of all threads of the page's process, and of its main thread. */
async function costsOf({ page }: { readonly page: Page }): Promise<Map<string, number>> {
  await page.setViewportSize({ width: 1440, height: 900 });
  await viewTab(page, "Requests").click();
  const meter = await PageMeter.of(page);
  const spent = async () => ({ process: await meter.processMs(), thread: await meter.threadMs() });
  const costs = new Map<string, number>();
  for (const { name, from, to } of stretches) {
    await takenUntil(page, from);
    const [before, events, after] = [await spent(), await takenUntil(page, to), await spent()];
    for (const part of ["process", "thread"] as const)
      costs.set(`page-cpu-${name}-${part}`, (1_000 * (after[part] - before[part])) / events);
  }
  return costs;
}

export async function pageCpu(): Promise<void> {
  const [own, base] = await inTurn(false, costsOf);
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
