/**
 * One long run at the highest load, with *Requests* shown: the page's CPU time for each event, the age of its picture,
 * and its heap. Measuring the heap stops the page, so the other two are measured between those times. ./overload.ts
 * explains the variables.
 */
import { setTimeout as wait } from "node:timers/promises";
import { viewTab } from "../renderer/shell/ways.ts";
import { inTurn, type Loaded, reportAges, sampleAges } from "./overload.ts";
import { costsOf, reportCosts } from "./page-cpu.ts";
import { PageMeter } from "./page-meter.ts";
import { report } from "./report.ts";

/** The heap rises and falls as the older half of the events leaves. So its peak is taken over this many. */
const cycleEvents = 125_000;

/** Up to this count of events, or over the next cycle if the run is past it. */
async function peakHeap({ page, call }: Loaded, count: number) {
  const meter = await PageMeter.of(page);
  const recorded = async () => (await call("lab.state", {})).session.events;
  const events = Math.max(count, (await recorded()) + cycleEvents);
  while ((await recorded()) < events - cycleEvents) await wait(3_000);
  const megabytes = [await meter.megabytes()];
  while ((await recorded()) < events) megabytes.push(await wait(2_000).then(() => meter.megabytes()));
  return { events, megabytes: Math.max(...megabytes) };
}

async function measure(loaded: Loaded) {
  await loaded.page.setViewportSize({ width: 1440, height: 900 });
  await viewTab(loaded.page, "Requests").click();
  const [costs, early] = await Promise.all([costsOf(loaded.page), peakHeap(loaded, 300_000)]);
  const ages = await sampleAges(loaded);
  const late = await peakHeap(loaded, 3_000_000);
  return { costs, ages, heaps: [early, late], growth: late.megabytes / early.megabytes };
}

export async function longLoad(): Promise<void> {
  const [own, peer] = await inTurn(false, measure);
  reportCosts(own.costs, peer?.costs);
  reportAges("picture-age", own.ages, peer?.ages);
  report({
    bench: "page-heap",
    value: own.growth,
    unit: "times the heap at 300,000 events",
    target: 1.2,
    better: "lower",
    ...(peer && { peer: { name: "BASE", value: peer.growth } }),
    detail: { heaps: own.heaps, peerHeaps: peer?.heaps },
  });
}
