/** Visits of the built site in a real browser. A visit fails when the page throws, or when its policy blocks something. */
import type { BrowserContext, BrowserContextOptions, Frame, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import type { ScenarioRunState } from "../../../shared/contract/studio.ts";
import { borrowBrowser, type BorrowedBrowser } from "../../shared-browser.ts";
import { eventually } from "../../eventually.ts";
import { buildSite, type BuiltSite } from "./built-site.ts";
import { command } from "../shell/ways.ts";

const viewport = { width: 1280, height: 800 };

export class Visits {
  site!: BuiltSite;
  browser!: BorrowedBrowser;
  /** It stays open on the host, so that the pages of its context keep their process and their compiled code. */
  #keeper: Page | undefined;

  /** Must be called at the top of a test file. */
  constructor() {
    beforeAll(async () => {
      [this.browser, this.site] = await Promise.all([borrowBrowser(), buildSite()]);
    });
    afterAll(async () => {
      await this.browser.close();
      this.site.close();
    });
  }

  /** A first visit. `problems` must be empty at the end of the test. */
  async open(address: string, options: BrowserContextOptions = {}) {
    return this.#visit(await this.browser.newPage({ viewport, ...options }), address);
  }

  /** A cheaper visit of the host: the browser may have the scripts already, but the site has stored nothing. */
  async openCached(fragment = "", options: Pick<BrowserContextOptions, "viewport" | "reducedMotion"> = {}) {
    const page = await (await this.#emptiedContext()).newPage();
    if (options.viewport) await page.setViewportSize(options.viewport);
    if (options.reducedMotion) await page.emulateMedia({ reducedMotion: options.reducedMotion });
    const { problems } = await this.#visit(page, this.site.hosted + fragment);
    return { page, problems };
  }

  async #emptiedContext(): Promise<BrowserContext> {
    if (this.#keeper === undefined) {
      this.#keeper = await (await this.browser.newContext({ viewport })).newPage();
      await this.#keeper.goto(new URL("/nothing", this.site.hosted).href);
    }
    const context = this.#keeper.context();
    for (const page of context.pages()) if (page !== this.#keeper) await page.close();
    await this.#keeper.evaluate(() => localStorage.clear());
    return context;
  }

  async #visit(page: Page, address: string) {
    page.setDefaultTimeout(60_000);
    const [problems, requests]: [string[], string[]] = [[], []];
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    page.on("request", (request) => requests.push(request.url()));
    onTestFinished(async () => {
      await page.close();
      expect(problems).toEqual([]);
    });
    await page.goto(address);
    return { page, problems, requests };
  }
}

export const fragmentOf = (page: Page | Frame): Promise<string> => page.evaluate(() => location.hash);

/** Waits for a message. Screen readers get a second copy of it. */
export const told = (page: Page | Frame, text: string | RegExp): Promise<void> =>
  page.getByText(text).first().waitFor();

/** Changes the address, as pasting a link into the tab does. */
export const follow = (page: Page, fragment: string): Promise<void> =>
  page.evaluate((hash) => void (location.hash = hash), fragment);

/** Plays a scenario by its link, and returns its run when it has ended. */
export async function play(page: Page, id: string): Promise<ScenarioRunState> {
  const run = () => page.evaluate<ScenarioRunState | null>("window.__lightcone?.lab()?.studio.run");
  await follow(page, `#lesson=${id}`);
  const ended = { scenario: id, status: expect.not.stringMatching("running") };
  await eventually(async () => expect(await run()).toMatchObject(ended));
  return (await run())!;
}

export async function choose(page: Page, name: string, content: string | Buffer): Promise<void> {
  // The palette's shortcut works only once the page is drawn.
  await page.getByRole("navigation", { name: "Places" }).waitFor();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), command(page, "Import…")]);
  await chooser.setFiles({ name, mimeType: "application/octet-stream", buffer: Buffer.from(content) });
}

/** Clicks Copy link, and returns what pasting gives afterwards. */
export async function copiedLink(page: Page, within: Page | Frame = page): Promise<string> {
  await within.getByRole("button", { name: "Copy link" }).click();
  await told(within, "The link was copied.");
  const field = await page.evaluateHandle(() => document.body.appendChild(document.createElement("input")));
  await field.focus();
  await page.keyboard.press("ControlOrMeta+V");
  return field.evaluate((input) => (input.remove(), input.value));
}
