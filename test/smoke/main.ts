/**
 * `npm run smoke -- desktop` starts the lab in the real Electron, and waits until its window shows five live nodes.
 * `browser` does the same in the browser host, for a machine without Electron's binary.
 *
 * It leaves `window.png` and `window.log` in `out/smoke`, and the desktop's `lightcone.log`, also when it fails.
 */
import { once } from "node:events";
import { appendFileSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { Page } from "playwright-core";
import { terminalFlag } from "../../main/electron/flag-names.ts";
import { desktopObstacle, fetchElectron, launchElectron } from "../../main/electron/locate.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { launchBrowser } from "../browser.ts";
import { liveSign } from "../renderer/shell/ways.ts";
import build from "../setup.ts";
import { withShownLab } from "../shown-lab.ts";
import { limitMs, until, windowAt } from "./electron-window.ts";

const out = join(import.meta.dirname, "../../out/smoke");
const nodes = 5;
const debuggingPort = 29_223;

const note = (line: string): void => appendFileSync(join(out, "window.log"), `${line}\n`);

async function seeLiveNodes(page: Page): Promise<void> {
  page.setDefaultTimeout(limitMs);
  page.on("console", (message) => note(`${message.type()}: ${message.text()}`));
  page.on("pageerror", (error) => note(`uncaught: ${error.stack ?? error.message}`));
  try {
    await liveSign(page, nodes).waitFor();
    await until(`${nodes} nodes run`, async () => {
      const running = 'window.__lightcone.lab().nodes.filter((node) => node.status === "running").length';
      return (await page.evaluate(running)) === nodes;
    });
    await page.locator(`[data-part="cluster"] [data-node="node-${nodes}"]`).waitFor();
    note(`${nodes} nodes run.`);
  } finally {
    await page.screenshot({ path: join(out, "window.png") }).catch((error) => note(messageOf(error)));
  }
}

/** Starts it as `npm start` does. */
async function inDesktop(): Promise<void> {
  const obstacle = desktopObstacle() ?? (await fetchElectron(() => undefined));
  if (obstacle !== null) throw new Error(obstacle);
  const dataDir = mkdtempSync(join(tmpdir(), "lightcone-smoke-"));
  const flags = [terminalFlag, `--data-dir=${dataDir}`, `--remote-debugging-port=${debuggingPort}`];
  const child = launchElectron(flags);
  const ended = once(child, "exit");
  try {
    await seeLiveNodes(await windowAt(debuggingPort));
  } finally {
    if (child.connected) child.disconnect();
    await Promise.race([ended, wait(limitMs / 4, null, { ref: false })]);
    child.kill("SIGKILL");
    const log = join(dataDir, "desktop", "lightcone.log");
    if (existsSync(log)) copyFileSync(log, join(out, "lightcone.log"));
    rmSync(dataDir, { recursive: true, force: true, maxRetries: 5 });
  }
}

const inBrowser = (): Promise<void> =>
  withShownLab(["--pace=slow", "--load=0"], async (url) => {
    await using browser = await launchBrowser();
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    await page.goto(url);
    await seeLiveNodes(page);
  });

const start = { desktop: inDesktop, browser: inBrowser }[process.argv[2] ?? ""];
if (start === undefined) {
  console.error("Name a host: npm run smoke -- desktop, or npm run smoke -- browser.");
  process.exit(2);
}
build();
rmSync(out, { recursive: true, force: true });
mkdirSync(out, { recursive: true });
try {
  await start();
  console.log(`The window shows ${nodes} live nodes: see out/smoke/window.png.`);
} catch (error) {
  note(messageOf(error));
  console.error(error);
  process.exitCode = 1;
}
