/**
 * One tab for all tests of the window in a worker process. Loading the window there costs less than half as much as in a
 * new tab. It is still loaded for each test, because it keeps its state in modules.
 */
import type { BrowserContext, Page } from "playwright-core";
import { freePort } from "../../main/worker/cluster.ts";
import { sharedBrowser } from "../../shared-browser.ts";

let port: Promise<number> | undefined;
let context: BrowserContext | undefined;
let tab: Page | undefined;

/** The browser finds compiled code by the address of its script. */
export const sharedPort = (): Promise<number> => (port ??= freePort());

async function sharedContext(): Promise<BrowserContext> {
  const browser = await sharedBrowser();
  if (context?.browser() === browser) return context;
  // Without permission, a page may copy only in the seconds after a click, which a busy machine lets pass.
  const permissions = ["clipboard-read", "clipboard-write"];
  context = await browser.newContext({ reducedMotion: "reduce", permissions });
  // Shorter than a test may take, so that a step that waits in vain names itself.
  context.setDefaultTimeout(60_000);
  return context;
}

/** Closes all other pages, and leaves the tab on an empty page of this host, without storage, history or listeners. */
export async function emptyTab(hostUrl: string): Promise<Page> {
  const tabs = await sharedContext();
  if (tab?.isClosed() !== false) tab = await tabs.newPage();
  for (const page of tabs.pages()) if (page !== tab) await page.close();
  const empty = new URL("/nothing", hostUrl).href;
  if (tab.url() === empty) return tab;
  tab.removeAllListeners("console").removeAllListeners("pageerror");
  await tab.goto(empty);
  await tab.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
  await tab.mouse.move(0, 0);
  const session = await tabs.newCDPSession(tab);
  await session.send("Page.resetNavigationHistory");
  await session.detach();
  return tab;
}

/** For a test that changes the tab for good, as by a route or an emulated device. The next test gets a new one. */
export function spoilTab(): void {
  tab = undefined;
}
