/** Each picture that the real window saves, against a screenshot. `PICTURES=folder` keeps all files, to be looked at. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { tinyLesson } from "../../main/transfer/lesson.ts";
import { lettersOf, readers } from "../../shared/pictures/handouts/contents.ts";
import { lostValueFile } from "../kinds/program/lost-value.ts";
import { RealWindow } from "../shell/real-window.ts";
import { slideIn } from "../slides/ways.ts";
import { pictureOf, writeOf, writeOnBothSides } from "../timeline/story/by-hand.ts";
import { dropFile } from "./ways.ts";

const real = new RealWindow(5, { hasLessons: false });

const size = { width: 1440, height: 900 };

beforeAll(() => real.startBrowser());
afterAll(() => real.end());
afterEach(() => expect(real.complaints).toEqual([]));

function keep(name: string, bytes: Buffer): Buffer {
  if (process.env["PICTURES"] !== undefined) writeFileSync(join(process.env["PICTURES"], name), bytes);
  return bytes;
}

/** It takes the keyboard and plain selectors: a search by role, and a click, each cost several frames of a live lab. */
async function saved(named: string, format: string): Promise<Buffer> {
  const { page } = real;
  await page.locator('button[aria-haspopup="menu"]:visible', { hasText: /^Export$/ }).press("Enter");
  await page.locator('[role="menuitem"]', { hasText: "Picture of this view" }).press("Enter");
  const fields = page.locator("dialog select");
  await fields.nth(1).selectOption({ label: `Save ${named}` });
  await fields.nth(2).selectOption({ label: format });
  const submit = page.locator("dialog button", { hasText: /^Export$/ });
  const [download] = await Promise.all([page.waitForEvent("download"), submit.press("Enter")]);
  // Each picture of a session has a name of its own.
  expect(download.suggestedFilename()).toContain(`-${named.split(" ")[1]!.toLowerCase()}.`);
  return readFileSync(await download.path());
}

/** The share of the screenshot's ink that the PNG has elsewhere or in another colour. The PNG begins with a title. */
async function inkDiffering(pictures: readonly string[]): Promise<number> {
  const [shot, file] = await Promise.all(
    pictures.map((base64) =>
      createImageBitmap(new Blob([Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))])),
    ),
  );
  const { width, height } = shot!;
  const greensOf = (image: ImageBitmap, top: number) => {
    const ctx = new OffscreenCanvas(width, height).getContext("2d")!;
    ctx.drawImage(image, 0, -top, width, (image.height * width) / image.width);
    return new Uint32Array(ctx.getImageData(0, 0, width, height).data.buffer).map(
      (pixel) => (pixel >> 8) & 255,
    );
  };
  const screen = greensOf(shot!, 0);
  const ink = [...screen.keys()].filter((index) => screen[index]! < 190);
  const near = [-2, -1, 0, 1, 2].flatMap((row, _, columns) => columns.map((column) => row * width + column));
  const differing = [0, 30].map((top) => {
    const greens = greensOf(file!, top);
    return ink.filter((index) => !near.some((step) => Math.abs(greens[index + step]! - screen[index]!) < 50))
      .length;
  });
  return Math.min(...differing) / ink.length;
}

/** The cluster runs on. A hint that arrives between the screenshot and the file moves all marks of a story. */
async function ofOneState(view: Locator, named: string) {
  const textsNow = () => view.locator("text").allTextContents();
  for (;;) {
    const texts = await textsNow();
    const [shot, png] = [await view.screenshot(), await saved(named, "PNG")];
    if ((await textsNow()).join() === texts.join()) return { shot, png, texts };
  }
}

/** `more`: words that are no text of an SVG on the screen. */
async function expectSaved(
  name: string,
  named: string,
  view: Locator,
  more: readonly string[] = [],
): Promise<void> {
  await real.page.mouse.move(0, 0);
  await real.idle();
  // The toasts about earlier files may cover the view.
  await real.page.locator("ol:has(> [data-swipe-direction])").evaluateAll((lists) => {
    for (const { style } of lists) style.visibility = "hidden";
  });
  const { shot, png, texts } = await ofOneState(view, named);
  const labels = [...texts, ...more];
  keep(`${name}.screen.png`, shot);
  keep(`${name}.png`, png);
  const differing = await real.page.evaluate(
    inkDiffering,
    [shot, png].map((bytes) => bytes.toString("base64")),
  );
  // The screenshot also has controls.
  expect.soft(differing, name).toBeLessThan(0.2);
  for (const [format, title] of [
    ["svg", "SVG"],
    ["pdf", "PDF"],
    ["tikz", "TikZ"],
  ] as const) {
    const { letters } = await readers[format](keep(`${name}.${format}`, await saved(named, title)));
    expect
      .soft(
        labels.filter((label) => !letters.includes(lettersOf(label, format))),
        `${name} as ${title}`,
      )
      .toEqual([]);
  }
}

async function expectWordsSaved(name: string, named: string, words: readonly string[]): Promise<void> {
  const { letters } = await readers.pdf(keep(`${name}.pdf`, await saved(named, "PDF")));
  for (const each of words) expect(letters).toContain(lettersOf(each, "pdf"));
}

describe("of a live cluster", () => {
  beforeAll(async () => {
    await real.startSimulatedLab();
    await real.open(size);
    await writeOnBothSides(real.page);
    return () => real.endLab();
  });
  // The tests only look at the cluster. Each begins with the two concurrent writes selected.
  beforeEach(async () => {
    await real.showDetail("story");
    await writeOf(real.page, "milk").click();
    await writeOf(real.page, "eggs").click({ modifiers: ["Shift"] });
  });

  it("the story has its key, its newest writes, the selected clocks and the cut", async () => {
    await expectSaved("story", "the timeline", pictureOf(real.page).locator("svg"), [
      "key cart",
      "write eggs",
      "⟨1,0,0,0,2⟩",
      "is the diagram clock",
      "partition",
    ]);
  });

  it.each(["messages", "everything"] as const)("the level %s has its light cone", async (detail) => {
    await writeOf(real.page, "milk").click();
    await real.showDetail(detail);
    await expectSaved(detail, "the timeline", pictureOf(real.page), [
      "node-5",
      "Right area: future",
      "The cones follow the true order",
    ]);
  });

  it.each([
    ["ring", "the ring", ["cart", "Share of the ring"]],
    ["merkle", "the Merkle diff", ["cart", " and node-"]],
  ])("the view %s is saved with the words around its drawing", async (id, named, words) => {
    await real.enlarge(id);
    await expectSaved(id, named, real.page.locator(`[data-picture="${id}"]`).last(), words);
    await real.button(`Shrink ${named}`).click();
  });

  it("a small view is saved in light colours under the dark theme", async () => {
    const { page } = real;
    await real.command("Theme: dark");
    const svg = (await saved("the ring", "SVG")).toString();
    expect(svg).toContain("#2b6cb3");
    expect(svg).not.toContain("#12171f");
    expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
    await real.command("Theme: light");
  });
});

async function openSlide(): Promise<void> {
  const { page } = real;
  await dropFile(page, "tiny.yaml", Buffer.from(tinyLesson));
  await page.locator('[data-kind="scene"]').waitFor();
  for (const slide of [1, 2]) {
    await page.keyboard.press("PageDown");
    await page.locator(`[data-slide="${slide}"]`).waitFor();
  }
}

describe("of a dropped file", () => {
  beforeAll(async () => {
    await real.startLab(1);
    return () => real.endLab();
  });
  beforeEach(() => real.open(size));

  it("a what-if is saved in the place of its slide, and the slide has the cone of its selected event", async () => {
    const { page } = real;
    await openSlide();
    await page.getByRole("button", { name: /^What if/ }).click();
    await page.getByRole("menuitem", { name: "A", exact: true }).click();
    await page.getByRole("menuitem", { name: "Crash it at the start" }).press("Enter");
    await page.locator("[data-slide]").getByText("What if A crashes").waitFor();
    await expectWordsSaved(
      "what-if",
      "this slide",
      await page.locator("[data-slide] > svg text").allTextContents(),
    );

    await page.keyboard.press("Escape");
    await slideIn(page, 2).waitFor();
    await page.locator('[data-slide] path[data-target*="event"][d*="A"]').last().dispatchEvent("click");
    await expectSaved("slide", "this slide", page.locator("[data-slide] > svg"), ["past"]);
  });

  it("a proof is saved in the place of the timeline", async () => {
    await dropFile(real.page, "session.lightcone", lostValueFile("session.lightcone"));
    const proof = real.page.getByLabel("Why the run failed");
    await proof.getByRole("list", { name: "Steps" }).waitFor();
    await expectWordsSaved("proof", "the timeline", [await proof.locator("header p").innerText(), "lost"]);
    // The cross of the lost message, whose strokes are 8 pixels wide and high, lies at the end of its dashed line.
    const { marks } = await readers.svg(await saved("the timeline", "SVG"));
    const [, , x = 0, y = 0] = marks.find(({ look }) => look.endsWith("dashed"))!.edges;
    expect(marks.map(({ edges }) => edges)).toContainEqual(
      [x - 4, y - 4, x + 4, y + 4].map((edge) => expect.closeTo(edge, 0)),
    );
  });
});
