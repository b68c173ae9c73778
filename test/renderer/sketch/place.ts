/** The place Sketch in a real window, as the tests beside this file use it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import type { RealWindow } from "../shell/real-window.ts";

export const crossing = readFileSync(
  join(import.meta.dirname, "../../../assets/sketches/crossing-messages.sketch"),
  "utf8",
);

export class SketchPlace {
  readonly #real: RealWindow;

  constructor(real: RealWindow) {
    this.#real = real;
  }

  readonly editor = () => this.#real.page.getByRole("textbox", { name: "Text of the sketch" });
  readonly diagram = () => this.#real.page.getByRole("region", { name: "Diagram" });
  readonly events = () => this.diagram().getByRole("group", { name: "Events" }).getByRole("button");
  readonly event = (name: string) => this.diagram().getByRole("button", { name });
  /** The lines in sight. */
  readonly lines = () => this.editor().locator(".cm-line").allTextContents();

  async enter(): Promise<void> {
    await this.#real.goTo("Sketch");
    await this.editor().waitFor();
  }

  /** Replaces the text at once, as pasting does. */
  async paste(text: string): Promise<void> {
    const { page, idle } = this.#real;
    await this.editor().press("ControlOrMeta+A");
    await page.keyboard.insertText(text);
    await idle();
  }

  async labelsOf(controls: Locator): Promise<(string | null)[]> {
    await this.#real.idle();
    return controls.evaluateAll((all) => all.map((each) => each.getAttribute("aria-label")));
  }

  async words(): Promise<string[]> {
    await this.#real.idle();
    return this.diagram().locator("svg text").allTextContents();
  }

  /** A point on a lane, at a share of its length. */
  async onLane(name: string, share: number): Promise<[number, number]> {
    await this.#real.idle();
    const { x, y, width, height } = (await this.diagram().locator(`[data-lane="${name}"]`).boundingBox())!;
    return [x + width * share, y + height / 2];
  }

  async drag(from: [number, number], to: [number, number]): Promise<void> {
    const { mouse } = this.#real.page;
    await mouse.move(...from);
    await mouse.down();
    await mouse.move(...to, { steps: 3 });
    await mouse.up();
  }

  async drop(name: string, bytes: Uint8Array): Promise<void> {
    const dataTransfer = await this.#real.page.evaluateHandle(
      (file) => {
        const carried = new DataTransfer();
        carried.items.add(new File([new Uint8Array(file.bytes)], file.name));
        return carried;
      },
      { name, bytes: [...bytes] },
    );
    await this.editor().dispatchEvent("drop", { dataTransfer });
  }

  async saved(by: () => Promise<unknown>): Promise<{ name: string; bytes: Buffer }> {
    const [download] = await Promise.all([this.#real.page.waitForEvent("download"), by()]);
    return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
  }
}
