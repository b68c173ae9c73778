/**
 * A live session of 16 nodes at a set rate. The events are generated, because real nodes would need the cores for
 * themselves. They take the real way from there: session file, index, WebSocket and window.
 */
import { EventEmitter } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { CommandContext } from "../../main/lab/command-context.ts";
import { createHandlers } from "../../main/lab/commands.ts";
import { Sessions } from "../../main/sessions/sessions.ts";
import { startWebHost } from "../../main/web/host.ts";
import type { LabService } from "../../shared/contract/server.ts";
import { stateOf } from "../renderer/fake-lab.ts";
import { Traffic, usualRate } from "./long-session.ts";
import { type Frames, PageMeter } from "./page-meter.ts";
import { median, report } from "./report.ts";
import { withPage } from "./window.ts";

/** Records so many events, and resolves to the ms until the page has painted the last of them. */
type Feed = (count: number, perSecond: number) => Promise<number>;

const rendererDir = join(import.meta.dirname, "../../dist/renderer");
/** The recorder collects events for this long. */
const batchMs = 10;
const parts = 10;

async function withFeed(
  eventsPerSecond: number,
  body: (meter: PageMeter, feed: Feed) => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-fed-"));
  const sessions = new Sessions(folder, "bench", Infinity);
  const file = sessions.begin("Fed");
  const news = new EventEmitter();
  const context = { sessions, state: () => stateOf(16, file.info()), studio: {}, transfers: {} };
  const handlers = createHandlers(context as CommandContext);
  const lab: LabService = {
    dispatch: async (name, params) => handlers[name](params as never),
    on(name, listener) {
      news.on(name, listener);
      return () => void news.off(name, listener);
    },
  };
  const host = await startWebHost({ lab, port: 0, rendererDir });
  try {
    await withPage(host.url, async (page) => {
      const traffic = new Traffic(Date.now(), eventsPerSecond);
      let start: number | null = null;
      await body(await PageMeter.of(page), async (count, perSecond) => {
        start ??= performance.now();
        for (const end = file.last + count; file.last < end;) {
          await setTimeout(batchMs);
          const due = Math.min(1_000, ((performance.now() - start) * perSecond) / 1000 - file.last);
          news.emit("events", { session: file.meta.id, events: file.append(traffic.next(due)) });
        }
        const sent = performance.now();
        await page.evaluate(async (id) => {
          while ((window.__lightcone.events().at(-1)?.id ?? 0) < id) await new Promise(requestAnimationFrame);
        }, file.last);
        return performance.now() - sent;
      });
    });
  } finally {
    await host.close();
    sessions.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

function reportMemory(bench: string, megabytes: readonly number[], detail = {}): void {
  report({
    bench,
    value: Math.max(...megabytes),
    unit: "MB",
    target: 300,
    better: "lower",
    detail: { eachTenth: megabytes.join(" "), ...detail },
  });
}

const live = (bench: string, seconds: number): Promise<void> =>
  withFeed(5_000, async (meter, feed) => {
    const [frames, latencies, megabytes]: [Frames[], number[], number[]] = [[], [], []];
    for (let part = 0; part < parts; part++) {
      frames.push(
        await meter.framesDuring(async () => latencies.push(await feed((5_000 * seconds) / parts, 5_000))),
      );
      megabytes.push(await meter.megabytes());
    }
    report({
      bench,
      value: frames.reduce((sum, { inTimePercent }) => sum + inTimePercent, 0) / parts,
      unit: "% of frames in time",
      target: 95,
      better: "higher",
      detail: {
        threadMsPerFrame: median(frames.map((each) => each.threadMsPerFrame)),
        worstFrameMs: Math.max(...frames.map((each) => each.worstFrameMs)),
        latencyMsEachTenth: latencies.map(Math.round).join(" "),
      },
    });
    reportMemory(`${bench}-memory`, megabytes);
  });

/** One minute is enough for the page to drop old events once. */
export const liveMinute = (): Promise<void> => live("live-5000", 60);
export const liveTenMinutes = (): Promise<void> => live("live-5000-10min", 600);

/** Four hours at the default load, as fast as the page takes them. The frames are those at the end. */
export const fourHours = (): Promise<void> =>
  withFeed(usualRate, async (meter, feed) => {
    const megabytes: number[] = [];
    for (let minute = 1; minute <= 240; minute++) {
      await feed(60 * usualRate, Infinity);
      if (minute % (240 / parts) === 0) megabytes.push(await meter.megabytes());
    }
    const frames = await meter.framesDuring(() => setTimeout(3_000));
    reportMemory("four-hours", megabytes, frames);
  });
