/** The README's animation, on five real nodes. With SHOTS=FOLDER it also saves each frame there. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { cutOffTwo, pictureOf, write, writeOf } from "../../renderer/timeline/story/by-hand.ts";
import { animated, type Frame, withPalette } from "./palette.ts";
import type { Scene } from "./scenes.ts";

const captions = {
  Write: "The key cart is stored on three of five processes.",
  Partition: "Nodes 4 and 5 are cut off, so node-5 misses the next write.",
  Conflict: "Both sides write. The vector clocks show that neither knew of the other.",
  Repair: "The network heals, and the replicas exchange their values. No write is lost.",
};
type Step = keyof typeof captions;
const steps = Object.keys(captions) as Step[];

/** A strip with all steps and the caption of one. It is drawn over the lab for a moment, so it has the lab's font. */
async function captionOf(page: Page, step: Step): Promise<Buffer> {
  const strip = await page.evaluateHandle(
    ({ names, present, caption }) => {
      const element = document.body.appendChild(document.createElement("div"));
      element.style.cssText = `position: fixed; inset: 0 0 auto; z-index: 9999; height: 56px; padding: 0 12px;
        display: flex; align-items: center; font-size: 20px; background: #151b26; color: white`;
      for (const name of names) {
        const span = element.appendChild(document.createElement("span"));
        span.textContent = name;
        span.style.cssText = `padding: 4px 12px; border-radius: 6px; font-weight: 600;
          ${name === present ? "background: white; color: #151b26" : "color: #9aa5b5"}`;
      }
      const words = element.appendChild(document.createElement("span"));
      words.textContent = caption;
      words.style.marginLeft = "28px";
      return element;
    },
    { names: steps, present: step, caption: captions[step] },
  );
  const png = await strip.screenshot();
  await strip.evaluate((element) => element.remove());
  return png;
}

export const animation: Scene = {
  pictures: ["lab"],
  flags: ["--pace=slow"],
  size: [1280, 850],
  async play({ page, save }) {
    const frames: Frame[] = [];
    const hold = async (step: Step, seconds: number) => {
      await page.mouse.move(0, 0);
      await page.evaluate("window.__lightcone.idle()");
      const window = await page.screenshot();
      frames.push({ stack: [await captionOf(page, step), window], seconds });
    };
    const sees = (text: string | RegExp) => page.getByText(text).first().waitFor();

    await write(page, "node-1", "bread");
    await hold("Write", 3);

    await cutOffTwo(page);
    await write(page, "node-1", "milk");
    await sees(/1 of \d+ shared keys? differs/);
    await hold("Partition", 4);

    await write(page, "node-5", "eggs");
    await writeOf(page, "milk").click();
    await writeOf(page, "eggs").click({ modifiers: ["Shift"] });
    await sees("Two concurrent writes");
    await hold("Conflict", 5);

    await page.getByRole("button", { name: "Heal the network" }).click();
    await sees("Repair: cart to nodes 1, 2, 5");
    await sees(/Repaired by/);
    await pictureOf(page).getByText("in flight").first().waitFor({ state: "detached" });
    await page
      .getByText(/holds? (a hint|hints)/)
      .first()
      .waitFor({ state: "detached" });
    await hold("Repair", 5);

    save("lab", animated(frames, steps.indexOf("Conflict")));
    const folder = process.env["SHOTS"];
    if (folder === undefined) return;
    for (const [index, { stack }] of frames.entries())
      writeFileSync(join(folder, `lab-${index + 1}.png`), withPalette(...stack));
  },
};
