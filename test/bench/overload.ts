/**
 * The window under the highest load of three real nodes: how soon a kill is drawn, and how old the picture gets.
 * With `BASE=DIR`, a built checkout of the last release takes its turn after each run.
 *
 * `CONSISTENCY=strong` uses Raft. `MINUTES` shortens the long runs.
 */
import { spawn } from "node:child_process";
import { resolve } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { Page } from "playwright-core";
import { WebSocket } from "ws";
import { connectToLab } from "../../main/web/connect.ts";
import type { LabConnection } from "../../shared/contract/contract.ts";
import { cliEntry } from "../entries.ts";
import { withShownLab } from "../shown-lab.ts";
import { median, percentile, report } from "./report.ts";
import { withPage } from "./window.ts";

const { BASE, CONSISTENCY = "eventual", MINUTES = "10" } = process.env;
const baseEntry = BASE === undefined ? null : resolve(BASE, "main/start.mjs");
const warmUpMs = 20_000;
const kills = 5;
/** A kill that is not drawn by then counts as this, and a picture of this age ends its run. */
const giveUpMs = 30_000;

export interface Loaded {
  readonly page: Page;
  /** Sends one command. A connection that stayed open would cost the lab as much as a second window. */
  readonly call: LabConnection["call"];
}

const callAt =
  (url: string): Loaded["call"] =>
  async (name, params) => {
    const lab = await connectToLab(url, (...args) => new WebSocket(...args));
    return lab.call(name, params).finally(() => lab.close());
  };

async function underLoad<Result>(
  entry: string,
  isBusy: boolean,
  body: (loaded: Loaded) => Promise<Result>,
): Promise<Result> {
  let result: Result | undefined;
  const run = (url: string) =>
    withPage(url, async (page) => {
      const call = callAt(url);
      await call("load.set", { running: true, opsPerSecond: 500, to: "all" });
      const spinners = Array.from({ length: isBusy ? 2 : 0 }, () =>
        spawn(process.execPath, ["-e", "for (;;);"]),
      );
      try {
        result = await body({ page, call });
      } finally {
        for (const spinner of spinners) spinner.kill("SIGKILL");
      }
    });
  await withShownLab(["--nodes=3", `--consistency=${CONSISTENCY}`, "--pace=real", "--load=0"], run, {
    entry,
  });
  return result!;
}

export async function inTurn<Result>(
  isBusy: boolean,
  body: (loaded: Loaded) => Promise<Result>,
): Promise<[Result, Result | null]> {
  return [
    await underLoad(cliEntry, isBusy, body),
    baseEntry === null ? null : await underLoad(baseEntry, isBusy, body),
  ];
}

/** From the click on the node in the menu of *Kill* to the frame after the cluster's view calls it killed. */
async function killMs(page: Page): Promise<number> {
  await page.getByRole("button", { name: /^Kill/ }).first().click();
  const item = (await page
    .getByRole("menuitem", { name: /node-2/ })
    .first()
    .boundingBox())!;
  const watch = await page.evaluateHandle(() => {
    const { promise, resolve: done } = Promise.withResolvers<number>();
    const observer = new MutationObserver(() => {
      if (!/killed/i.test(document.querySelector('[data-part="cluster"]')?.textContent ?? "")) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => done(Date.now())));
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    return { promise };
  });
  const clicked = Date.now();
  await page.mouse.click(item.x + item.width / 2, item.y + item.height / 2);
  const drawn = watch.evaluate(({ promise }) => promise).catch(() => clicked + giveUpMs);
  return (await Promise.race([drawn, wait(giveUpMs, clicked + giveUpMs, { ref: false })])) - clicked;
}

async function timeKills({ page, call }: Loaded): Promise<number[]> {
  const times: number[] = [];
  await wait(warmUpMs);
  for (let round = 0; round < kills; round++) {
    times.push(await killMs(page));
    if (times.at(-1) === giveUpMs) break;
    await call("node.restart", { node: "node-2" });
    await page
      .locator('[data-part="cluster"]', { hasNotText: /killed|starting/i })
      .waitFor({ timeout: 120_000 });
    await wait(3_000);
  }
  return times;
}

export async function killDrawn(): Promise<void> {
  for (const isBusy of [false, true]) {
    const [own, peer] = await inTurn(isBusy, timeKills);
    report({
      bench: isBusy ? "kill-drawn-busy" : "kill-drawn",
      value: median(own),
      unit: "ms",
      target: isBusy ? 2_000 : 500,
      better: "lower",
      ...(peer && { peer: { name: "BASE", value: median(peer) } }),
      detail: { each: own, ...(peer && { peerEach: peer }) },
    });
  }
}

/** Every 100 ms, how old the newest event of a node was that the page had until then. */
export async function sampleAges({ page, call }: Loaded) {
  const watch = await page.evaluateHandle(() => {
    const seen = { ages: [] as number[], skips: 0, heldMax: 0 };
    let [newestAt, lastId] = [Date.now(), 0];
    setInterval(() => {
      const events = window.__lightcone.events();
      seen.ages.push(Date.now() - newestAt);
      seen.heldMax = Math.max(seen.heldMax, events.length);
      if (lastId > 0 && events[0]!.id > lastId) seen.skips += 1;
      lastId = events.at(-1)!.id;
      newestAt = events.findLast(({ op }) => op !== "lab")?.at ?? newestAt;
    }, 100);
    return seen;
  });
  const start = performance.now();
  const minutesOf = () => Math.round((performance.now() - start) / 6_000) / 10;
  do await wait(6_000);
  while (minutesOf() < Number(MINUTES) && (await watch.evaluate(({ ages }) => ages.at(-1)!)) < giveUpMs);
  const minutes = minutesOf();
  const { session, load } = await call("lab.state", {});
  const { ages, ...seen } = await watch.jsonValue();
  const [p50ms, p99ms, worst] = [0.5, 0.99, 1].map((share) => Math.round(percentile(ages, share)));
  return {
    worst: worst!,
    minutes,
    p50ms,
    p99ms,
    ...seen,
    events: session.events,
    requests: load.ok + load.failed,
  };
}

type Ages = Awaited<ReturnType<typeof sampleAges>>;

export function reportAges(bench: string, { worst, ...detail }: Ages, peer: Ages | undefined): void {
  report({
    bench,
    value: worst,
    unit: "ms",
    target: 2_500,
    better: "lower",
    ...(peer && { peer: { name: "BASE", value: peer.worst } }),
    detail: { ...detail, ...(peer && { peerDetail: peer }) },
  });
}

export async function pictureAgeBusy(): Promise<void> {
  const [own, peer] = await inTurn(true, sampleAges);
  reportAges("picture-age-busy", own, peer ?? undefined);
}
