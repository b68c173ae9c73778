/**
 * How long a person waits after a command. With `BASE=DIR`, a built checkout of the last release takes turns with this
 * one, and the target is a share of its time.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { Browser } from "playwright-core";
import { launchBrowser } from "../browser.ts";
import { withShownLab } from "../shown-lab.ts";
import { inPairs, median, report } from "./report.ts";

const ownEntry = join(import.meta.dirname, "../../main/start.mjs");
const baseEntry = process.env["BASE"] ? resolve(process.env["BASE"], "main/start.mjs") : null;
/** By then a node has saved its bytecode. */
const cachedAfterMs = 3_000;
/** The share of a start that must only not get slower. The rest is for noise. */
const noSlower = 1.1;

/** `usualBaseMs` stands in for a missing `BASE`. The first start of a build fills its caches, and is reported apart. */
async function compare(
  bench: string,
  { share, usualBaseMs }: { readonly share: number; readonly usualBaseMs: number },
  time: (entry: string, isFirst: boolean) => Promise<number>,
): Promise<void> {
  const first = await time(ownEntry, true);
  if (baseEntry !== null) await time(baseEntry, true);
  const { own, peer } = await inPairs(
    () => time(ownEntry, false),
    baseEntry === null ? null : () => time(baseEntry, false),
  );
  report({
    bench,
    value: median(own),
    unit: "ms",
    target: Math.round(share * (baseEntry === null ? usualBaseMs : median(peer))),
    better: "lower",
    ...(baseEntry !== null && { peer: { name: "BASE", value: median(peer) } }),
    detail: { first, later: own },
  });
}

async function timeToCluster(browser: Browser, entry: string, isFirst: boolean): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const start = performance.now();
  let ms = 0;
  await withShownLab(
    ["--pace=slow", "--load=0"],
    async (url) => {
      await page.goto(url, { waitUntil: "commit" });
      await page.waitForFunction(() => {
        const starts = window.__lightcone?.events().filter(({ name }) => name === "start");
        const cluster = document.querySelector('[data-part="cluster"]')?.textContent ?? "";
        return starts?.length === 5 && cluster.includes("5") && !cluster.includes("starting");
      });
      await page.evaluate(() => new Promise(requestAnimationFrame));
      ms = Math.round(performance.now() - start);
      if (isFirst) await wait(cachedAfterMs);
    },
    { entry, opensBrowser: process.platform === "linux" },
  );
  await page.close();
  return ms;
}

/** From the command to a window in which five nodes are drawn. The browser runs already, and its cache is empty. */
export async function startToCluster(): Promise<void> {
  const browser = await launchBrowser();
  try {
    await compare("start-to-cluster", { share: 0.5, usualBaseMs: 2_400 }, (entry, isFirst) =>
      timeToCluster(browser, entry, isFirst),
    );
  } finally {
    await browser.close();
  }
}

async function timeToAddress(flags: readonly string[], entry: string, isFirst: boolean): Promise<number> {
  const start = performance.now();
  let ms = 0;
  await withShownLab(
    flags,
    async () => {
      ms = Math.round(performance.now() - start);
      if (isFirst) await wait(cachedAfterMs);
    },
    { entry },
  );
  return ms;
}

/** From the command to the printed address, for which scripts wait: three new nodes, and the same ones resumed. */
export async function startToAddress(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  try {
    for (const [name, flag] of Object.entries({ three: "--nodes=3", resumed: "--resume" })) {
      await compare(`start-${name}`, { share: noSlower, usualBaseMs: 1_200 }, (entry, isFirst) => {
        const dataDir = join(folder, entry === ownEntry ? "own" : "base");
        return timeToAddress([`--data-dir=${dataDir}`, flag], entry, isFirst);
      });
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export const shortHistory = ["write", "read"]
  .flatMap((f) => ["invoke", "ok"].map((type) => JSON.stringify({ process: 0, type, f, value: 1 })))
  .join("\n");

export async function shortCommands(): Promise<void> {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  writeFileSync(join(cwd, "history.jsonl"), shortHistory);
  const commands = { version: "--version", help: "--help", check: "check history.jsonl --model register" };
  try {
    for (const [name, words] of Object.entries(commands)) {
      await compare(`start-${name}`, { share: noSlower, usualBaseMs: 150 }, async (entry) => {
        const start = performance.now();
        execFileSync(process.execPath, [entry, ...words.split(" ")], { cwd });
        return Math.round(performance.now() - start);
      });
    }
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
