/** Measures a page: its frames, the processor time of its thread, and its memory. */
import type { CDPSession, Page } from "playwright-core";
import { percentile } from "./report.ts";

/** Frames come every 16.7 ms. One that misses its turn comes after twice that. */
const lateMs = 25;

export interface Frames {
  readonly perSecond: number;
  readonly inTimePercent: number;
  readonly p99FrameMs: number;
  readonly worstFrameMs: number;
  /** This figure also holds where others use the machine. */
  readonly threadMsPerFrame: number;
}

const tenths = (value: number): number => Math.round(value * 10) / 10;

export class PageMeter {
  readonly page: Page;
  readonly #client: CDPSession;

  private constructor(page: Page, client: CDPSession) {
    this.page = page;
    this.#client = client;
  }

  static async of(page: Page): Promise<PageMeter> {
    const client = await page.context().newCDPSession(page);
    await client.send("Performance.enable", { timeDomain: "threadTicks" });
    return new PageMeter(page, client);
  }

  /** The processor time of the page's thread so far. */
  threadMs(): Promise<number> {
    return this.#ms("TaskDuration");
  }

  /** The same of its whole process, which also compiles, collects garbage and rasterises on other threads. */
  processMs(): Promise<number> {
    return this.#ms("ProcessTime");
  }

  async #ms(metric: string): Promise<number> {
    const { metrics } = await this.#client.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === metric)!.value * 1000;
  }

  /** Objects and typed arrays, without garbage. */
  async megabytes(): Promise<number> {
    await this.#client.send("HeapProfiler.collectGarbage");
    const { usedSize, backingStorageSize } = await this.#client.send("Runtime.getHeapUsage");
    return Math.round((usedSize + backingStorageSize) / 1e6);
  }

  async framesDuring(work: () => Promise<unknown>): Promise<Frames> {
    const before = await this.threadMs();
    const watch = await this.page.evaluateHandle(() => {
      const state = { times: [] as number[], isOver: false };
      const tick = (time: number) => {
        state.times.push(time);
        if (!state.isOver) requestAnimationFrame(tick);
      };
      requestAnimationFrame(tick);
      return state;
    });
    await work();
    const { times } = await watch.evaluate((state) => Object.assign(state, { isOver: true }));
    const gaps = times.slice(1).map((time, index) => time - times[index]!);
    return {
      perSecond: tenths((gaps.length * 1000) / (times.at(-1)! - times[0]!)),
      inTimePercent: tenths((100 * gaps.filter((gap) => gap < lateMs).length) / gaps.length),
      p99FrameMs: Math.round(percentile(gaps, 0.99)),
      worstFrameMs: Math.round(percentile(gaps, 1)),
      threadMsPerFrame: tenths(((await this.threadMs()) - before) / gaps.length),
    };
  }
}
