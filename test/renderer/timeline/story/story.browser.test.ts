/** The story level in a real browser, over five simulated nodes. */
import type { Page } from "playwright-core";
import { afterEach, beforeEach, expect, it } from "vitest";
import { Axe } from "../../shell/axe.ts";
import { useSimulatedWindow } from "../../shell/real-window.ts";
import { labelOf, pictureOf, selectBothWrites, writeOf, writeOnBothSides } from "./by-hand.ts";

const real = useSimulatedWindow(5, { width: 1440, height: 900 });
const inspector = () => real.panel("inspector").getByRole("article");
const heading = (name: string | RegExp) => inspector().getByRole("heading", { name, level: 2 }).waitFor();
const texts = () => pictureOf(real.page).locator("text").allTextContents();
const numbers = async () => (await texts()).filter((text) => /^[{⟨]/.test(text));
const lanesIn = (all: readonly string[]) => all.filter((text) => /^node-\d$/.test(text)).join();
const xOf = async (text: string) => (await writeOf(real.page, text).boundingBox())!.x;

/** The texts of the next frame of a finer level. */
const paintedTexts = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const ctx = document.querySelectorAll<HTMLCanvasElement>("[data-timeline] canvas")[1]!.getContext("2d")!;
    const painted: string[] = [];
    ctx.fillText = (text) => void painted.push(text);
    document.fonts.dispatchEvent(new Event("loadingdone"));
    while (painted.length === 0) await new Promise(requestAnimationFrame);
    Reflect.deleteProperty(ctx, "fillText");
    return painted;
  });

beforeEach(() => writeOnBothSides(real.page));
afterEach(() => expect(real.complaints).toEqual([]));

/** In a sentence, and in the clocks that the picture shows. */
async function compareTwoWrites(): Promise<void> {
  await heading("Two concurrent writes");
  await inspector()
    .getByText(
      "A partition separated them, so neither knew of the other. After healing, cart will hold both values.",
    )
    .waitFor();
  const rows = await inspector().locator("tbody tr").all();
  const clocks = await Promise.all(
    rows.map(async (row) => `⟨${(await row.getByRole("cell").allTextContents()).join()}⟩`),
  );
  expect(clocks).toEqual(["⟨4,1,0,0,1⟩", "⟨1,0,0,0,2⟩"]);
  expect((await texts()).filter((text) => text.startsWith("⟨")).sort()).toEqual(clocks.sort());
  expect(await texts()).toEqual(expect.arrayContaining(["concurrent", "partition", "milk", "eggs", "bread"]));
  expect(await pictureOf(real.page).getAttribute("aria-label")).toContain(
    "node-1 holds milk, node-2 holds milk and node-5 holds eggs",
  );
  const axe = new Axe(real);
  await axe.look("two writes", "main");
  expect(axe.found).toEqual([]);
}

/** At each level, until Escape or the badge ends it. */
async function takeThePerspectiveOfANode(): Promise<void> {
  const { page } = real;
  const bar = (node: string) => page.getByRole("region", { name: `As seen by ${node}` });
  const isDimmed = async (value: string) => (await writeOf(page, value).getAttribute("opacity")) !== null;
  await labelOf(page, "node-5").click({ button: "right" });
  await page.getByRole("menuitemcheckbox", { name: "As seen by node-5" }).click();
  // It has heard nothing of milk. Its hint for node-2 may have reached node-4 by now.
  await expect.poll(() => bar("node-5").textContent()).toMatch(/diagram clock: ⟨1,0,0,[01],\d⟩cart: eggs/);
  await bar("node-5").getByText("by the diagram clock").waitFor();
  await real.panel("cluster").getByText("Beliefs of node-5").waitFor();
  expect([await isDimmed("milk"), await isDimmed("eggs")]).toEqual([true, false]);
  const axe = new Axe(real);
  await axe.look("a perspective", "main");
  expect(axe.found).toEqual([]);
  await real.showDetail("messages");
  await bar("node-5")
    .getByText(/^node's clock: ⟨[1-9][\d,]+⟩$/)
    .waitFor();
  await real.showDetail("story");
  await page.keyboard.press("Escape");
  await bar("node-5").waitFor({ state: "detached" });
  expect(await isDimmed("milk")).toBe(false);

  await labelOf(page, "node-3").click();
  await real.button("As seen by this node").click();
  await bar("node-3").getByText("It is down (killed), so it has no beliefs.").waitFor();
  await real.button("Leave this perspective").click();
  await bar("node-3").waitFor({ state: "detached" });
}

/** To its copy, and on to the events that a mark stands for. */
async function followAWriteByKeyboard(): Promise<void> {
  const { page } = real;
  await writeOf(page, "milk").click();
  await labelOf(page, "future").waitFor();
  await page.keyboard.press("]");
  await heading("node-2: store milk");
  await inspector().getByText("Recorded events of this step").waitFor();
  await page.keyboard.press("Enter");
  await page.getByRole("radio", { name: "messages", checked: true }).waitFor();
  await heading(/stored/);
  await real.showDetail("story");
  await page.keyboard.press("[");
  await heading("node-1: write milk");
  await page.keyboard.press("Escape");
}

it("compares two writes, shows the perspective of one node, and follows a write by keyboard", async () => {
  await compareTwoWrites();
  await takeThePerspectiveOfANode();
  await followAWriteByKeyboard();
});

it("keeps the selection, the time and the order of the lanes from level to level", async () => {
  const { page } = real;
  const writesInView = async () => {
    const shown = await page.locator('[data-idle="true"][data-shown]').getAttribute("data-shown");
    const [from, to] = shown!.split(" ").map(Number);
    const requests = real.running.pushed.filter(({ name }) => name === "request");
    return requests.filter(({ at }) => from! <= at && at <= to!).map(({ detail }) => detail?.["value"]);
  };
  await page.keyboard.press("Escape");
  // The sides are named in another order than that of their first nodes.
  const groups = [
    ["node-2", "node-4"],
    ["node-5", "node-3", "node-1"],
  ];
  await real.running.call("partition.make", { kind: "custom", groups });
  await expect.poll(async () => lanesIn(await texts())).toMatch(/node-2,node-4|node-4,node-2/);
  await writeOf(page, "milk").click();
  await labelOf(page, "future").waitFor();
  // Later events would move the marks of a story that follows the present.
  await page.mouse.wheel(0, -1);
  await real.button("Back to the present").waitFor();
  const [lanes, milk] = [lanesIn(await texts()), await xOf("milk")];
  for (const level of ["messages", "everything"] as const) {
    await real.showDetail(level);
    await real.idle();
    expect(await writesInView()).toEqual(expect.arrayContaining(["milk", "eggs"]));
    await heading(/milk/);
    const painted = await paintedTexts(page);
    expect(lanesIn(painted)).toBe(lanes);
    expect(painted).toEqual(
      expect.arrayContaining(["past", "future", ...(level === "messages" ? ["eggs"] : [])]),
    );
  }
  await real.showDetail("story");
  await expect.poll(() => xOf("milk")).toBeCloseTo(milk, 0);
  await labelOf(page, "future").waitFor();
});

it("zooms at the pointer, pans, and returns to the present", async () => {
  const { page } = real;
  const [bread, milk] = [await xOf("bread"), await xOf("milk")];
  await writeOf(page, "bread").hover();
  await page.keyboard.down("ControlOrMeta");
  await page.mouse.wheel(0, -150);
  await page.keyboard.up("ControlOrMeta");
  await expect.poll(() => xOf("milk")).toBeGreaterThan(milk + 50);
  expect(Math.abs((await xOf("bread")) - bread)).toBeLessThan(40);
  await page.mouse.wheel(0, 300);
  await writeOf(page, "bread").waitFor({ state: "detached" });
  await real.button("← 1 earlier request").click();
  await writeOf(page, "bread").waitFor();
  const live = page.getByRole("region", { name: "Time", exact: true }).locator("[data-live=true]");
  expect(await live.count()).toBe(0);
  await real.button("Back to the present").click();
  await expect.poll(() => xOf("bread")).toBe(bread);
  await live.waitFor();

  await real.running.call("load.set", { running: true, opsPerSecond: 5 });
  const timeline = real.panel("timeline");
  await timeline.getByText(/^\d+ other requests hidden$/).waitFor();
  await timeline.getByRole("button", { name: "Follow latest", exact: true }).click();
  await timeline.getByRole("button", { name: "key cart" }).waitFor({ state: "detached" });
  await timeline.getByRole("button", { name: "Show messages" }).click();
  await page.getByRole("radio", { name: "messages", checked: true }).waitFor();
});

/** Version vectors, the clock of every mark, or neither. */
async function chooseTheClocks(): Promise<void> {
  const choose = (name: string) => real.page.getByRole("radio", { name, exact: true }).click();
  await real.page.keyboard.press("Escape");
  await expect.poll(numbers).toEqual(expect.arrayContaining(["{node-1: 2}", "{node-1: 1, node-5: 1}"]));
  await real.command("Clocks: show the vector clock of each event");
  await expect.poll(numbers).toContain("⟨1,0,0,0,0⟩");
  expect((await numbers()).filter((text) => text.startsWith("{"))).toEqual([]);
  await choose("none");
  await expect.poll(numbers).toEqual([]);
  await choose("versions");
}

async function moveTheCursorBack(): Promise<void> {
  await real.page.keyboard.press("Escape");
  const cut = real.running.pushed.find(({ name }) => name === "partition")!;
  await real.page.getByLabel("Moment shown").evaluate((slider: HTMLInputElement, at) => {
    slider.valueAsNumber = at;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  }, cut.at - 1);
  await labelOf(real.page, "partition").waitFor({ state: "detached" });
  expect((await texts()).filter((text) => /bread|milk|eggs/.test(text)).sort()).toEqual([
    "bread",
    "bread",
    "bread",
    "write bread: ok (1 of 3 acknowledged)",
  ]);
  await real.button("Back to the present").click();
}

async function keepTheKeyUnderLoad(): Promise<void> {
  await real.running.call("load.set", { running: true, opsPerSecond: 40 });
  await real.page.getByText(/^Load: \d\d+ requests/).waitFor();
  await real.running.call("load.set", { running: false });
  expect((await texts()).filter((text) => /^(write|read)/.test(text)).sort()).toEqual([
    "write bread: ok",
    "write eggs: ok (1 of 3 acknowledged)",
    "write milk: ok",
  ]);
}

it("has three choices of clocks, draws nothing after the time cursor, and under load keeps the key that was written by hand", async () => {
  await chooseTheClocks();
  await moveTheCursorBack();
  await selectBothWrites(real.page);
  await keepTheKeyUnderLoad();
});
