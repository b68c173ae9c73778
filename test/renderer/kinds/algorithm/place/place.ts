/** The place Algorithm in a real browser, in the installed lab or on the site. */
import type { Frame, Page } from "playwright-core";

export class AlgorithmPlace {
  readonly #page: Page;
  readonly #within: Page | Frame;

  constructor(page: Page, within: Page | Frame = page) {
    this.#page = page;
    this.#within = within;
  }

  readonly whole = () => this.#within.locator('[data-part="algorithm"]');
  readonly button = (name: string | RegExp) => this.whole().getByRole("button", { name, exact: true });
  readonly editor = () => this.#within.getByRole("textbox", { name: "Code of the algorithm" });
  readonly seed = () => this.whole().getByLabel("Seed", { exact: true });
  readonly property = (text: string) =>
    this.whole().getByRole("list", { name: "Properties" }).getByText(text).first();
  /** The sentence of a mistake, below its line in the editor. */
  readonly note = () => this.editor().locator(".error");
  readonly sees = (text: string | RegExp) => this.whole().getByText(text).first().waitFor();
  readonly idle = () => this.#within.evaluate("window.__lightcone.idle()");
  /** The lines in sight. */
  readonly code = async () => (await this.editor().locator(".cm-line").allTextContents()).join("\n");

  /** The hash of the run that is shown, once the place has come to rest. */
  async trace(): Promise<string> {
    const hash = this.whole().locator("[data-trace]");
    await hash.waitFor();
    await this.idle();
    return (await hash.getAttribute("data-trace"))!;
  }

  /** Replaces the code at once, as pasting does, and runs it. */
  async paste(text: string): Promise<void> {
    await this.editor().press("ControlOrMeta+A");
    await this.#page.keyboard.insertText(text);
    await this.#page.keyboard.press("ControlOrMeta+Enter");
  }

  async chooseSeed(seed: number): Promise<void> {
    await this.seed().fill(String(seed));
    await this.seed().press("Enter");
  }
}
