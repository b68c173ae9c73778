/** One Chromium for all test files of a worker process. It ends with that process. */
import type { Browser, BrowserContext } from "playwright-core";
import { launchBrowser } from "./browser.ts";
import { pageFlags } from "./v8-flags.ts";

const flags = [`--js-flags=${pageFlags.join(" ")}`, "--num-raster-threads=1"];

let shared: Browser | undefined;

export async function sharedBrowser(): Promise<Browser> {
  // Vitest ends a worker with this signal. At an exit, Playwright kills the browser and removes its profile.
  if (shared === undefined) process.once("SIGTERM", () => process.exit());
  if (shared?.isConnected() !== true) shared = await launchBrowser(flags);
  return shared;
}

export type BorrowedBrowser = Pick<Browser, "newContext" | "newPage" | "close" | typeof Symbol.asyncDispose>;

/** The shared browser, as if it were the caller's own: `close` closes the contexts that were opened through it. */
export async function borrowBrowser(): Promise<BorrowedBrowser> {
  const browser = await sharedBrowser();
  const contexts: BrowserContext[] = [];
  const close = async (): Promise<void> =>
    void (await Promise.all(contexts.splice(0).map((each) => each.close())));
  return {
    async newContext(options) {
      const context = await browser.newContext(options);
      contexts.push(context);
      return context;
    },
    async newPage(options) {
      const page = await browser.newPage(options);
      contexts.push(page.context());
      return page;
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}
