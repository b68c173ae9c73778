/** The player in the real window, over a real lab. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeEach, expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { shareLab } from "../shared-lab.ts";
import { RealWindow } from "../shell/real-window.ts";
import { spoilTab } from "../shell/shared-tab.ts";
import { goOnTo, playLesson, slideIn } from "./ways.ts";

const lessonOf = (number: number, name: string, sent: string) => `
name: ${name}
lesson: ${number}
setting: Two nodes, and one <b>message</b>.
predict: What happened before the arrival?
choices: [Nothing, The send, Everything]
right: The send
answer: The send happened before the arrival.
about: Messages carry causality.
cluster: { nodes: [A, B] }
steps:
  - do: { local: { node: B, text: early } }
    caption: B begins.
  - after: 50ms
    do: { tell: { node: A, to: B, text: m1 } }
    caption: A sends m1.
    look: [sent]
  - when: { event: { node: B, type: receive, name: TELL } }
    do: { note: It has arrived. }
label:
  sent: { node: A, type: send, name: TELL }
  arrived: { node: B, type: receive, name: TELL }
  shown: { node: A, type: send, name: TELL, text: ${sent} }
expect:
  - before: [sent, arrived]
proof: { look: [shown, arrived] }
changes:
  - instead: B says early
    what: B says late
    set: { steps.1.do: { local: { node: B, text: late } } }
    answer: The word does not matter.
    proof: { look: [arrived] }
    expect: [{ before: [sent, arrived] }]
`;
const first = { lesson: 91, name: "" };
const second = { lesson: 92, name: "A wrong label" };
let plays = 0;

const real = new RealWindow(1, { hasLessons: false });
shareLab(real);
const { button } = real;
let page: Page;
beforeEach(async () => {
  const folder = join(real.running.dataDir, "scenarios");
  mkdirSync(folder, { recursive: true });
  // The lab still has the recordings of the earlier tests.
  first.name = `One message ${++plays}`;
  writeFileSync(join(folder, "one.yaml"), lessonOf(first.lesson, first.name, "m1"));
  writeFileSync(join(folder, "wrong.yaml"), lessonOf(second.lesson, second.name, "m2"));
  ({ page } = real);
  await playLesson(page, first);
});

const press = (key: string) => page.keyboard.press(key);
const written = (text: string) => slideIn(page).getByText(text, { exact: true });
const links = () => page.getByRole("list", { name: "Events of this slide" }).getByRole("button");

it("asks first, gives nothing away, and says whether the prediction was right", async () => {
  const axe = new Axe(real);
  await written("Two nodes, and one <b>message</b>.").waitFor();
  await press("Space");
  await button("Everything").click();
  await page.getByRole("button", { name: "Everything", pressed: true }).waitFor();
  await axe.look("the question", "body");
  await press("i");
  expect(await page.locator("body").textContent()).not.toMatch(/causality|send happened|Explanation|right/);
  await goOnTo(page, "answer");
  await written("Not what you predicted").waitFor();
  await real.panel("spoken").getByText("You predicted “Everything”. The answer is “The send”.").waitFor();

  await press("Home");
  await press("ArrowRight");
  await press("2");
  await goOnTo(page, "answer");
  await written("You were right").waitFor();
  await button("Explanation").click();
  const explanation = page.getByRole("complementary", { name: "Explanation" });
  await explanation.getByText("Messages carry causality.").waitFor();
  await explanation.getByText("The one expectation holds.").waitFor();
  await axe.look("the answer", "body");

  await press("End");
  await written("late").waitFor();
  await press("PageDown");
  await page.getByText("End of the lesson").waitFor();
  await page.getByRole("button", { name: /^Next lesson/ }).click();
  await page
    .getByRole("alert")
    .getByText(/^wrong\.yaml:\d+: no event of this run matches the label "shown"/)
    .waitFor();
  expect(axe.found.join("\n")).toBe("");
  expect(real.complaints).toEqual([]);
});

it("warns the author of a broken rule, but not the class", async () => {
  const summary = page.getByText("1 warning for the author");
  await summary.click();
  await page.getByText(/^one\.yaml:\d+: on slide 5, the deciding event "arrived"/).waitFor();
  await button("Present").click();
  await summary.waitFor({ state: "detached" });
  await press("Escape");
  await summary.waitFor();
});

it("shows the cone of an event, and the same moment in the lab, and comes back", async () => {
  await goOnTo(page, "answer");
  const cone = written("future");
  await slideIn(page).locator("path[data-target]").first().click();
  await cone.waitFor();
  await press("Escape");
  await cone.waitFor({ state: "detached" });
  await press("]");
  await links().and(page.locator('[aria-pressed="true"]')).getByText(/early/).waitFor();
  await links()
    .getByText(/^B received/)
    .click();
  await button("Explore in the lab").click();
  await real
    .panel("inspector")
    .getByText(/B received/)
    .first()
    .waitFor();
  await button("Back to the slide").click();
  await slideIn(page, "answer").waitFor();

  // An earlier slide shows the lab only up to its moment.
  await press("Home");
  await goOnTo(page, "step");
  await press("x");
  await real.panel("timeline").getByText("early").first().waitFor();
  expect(await real.panel("timeline").locator("svg").getByText("m1").count()).toBe(0);
  expect(await page.getByText("Messages carry causality.").count()).toBe(0);
});

it("opens as its deck from the recordings, and runs on real processes from there", async () => {
  await goOnTo(page, "step");
  await real.command("Go to Recordings");
  await real
    .panel("recordings")
    .getByRole("row")
    .filter({ hasText: first.name })
    .getByRole("button", { name: "Open", exact: true })
    .click();
  await slideIn(page, 0).waitFor();
  await button("More").click();
  await page.getByRole("menuitem", { name: "Run on real processes" }).click();
  await page.getByRole("progressbar", { name: "Steps carried out" }).waitFor();
  await slideIn(page, 0).waitFor();
  await goOnTo(page, "answer");
  await press("i");
  await page.getByText("This run: on real processes").waitFor();
});

it("presents on the full screen with the display awake, and blanks", async () => {
  // A test cannot see whether a display sleeps, so it counts the page's requests for the lock.
  await page.evaluate(() => {
    const { dataset } = document.body;
    const note = (what: string) => (dataset["lock"] = `${dataset["lock"] ?? ""}${what}`);
    navigator.wakeLock.request = async () =>
      (note("+"), { release: async () => void note("-") }) as WakeLockSentinel;
  });
  const locks = () => page.locator("body").getAttribute("data-lock");
  await button("Present").click();
  await page.waitForFunction(() => document.fullscreenElement !== null);
  expect(await real.panel("slides-bar").count()).toBe(0);
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await expect.poll(locks).toBe("++");
  const cursor = () => slideIn(page).evaluate((slide) => getComputedStyle(slide).cursor);
  await expect.poll(cursor, { timeout: 30_000 }).toBe("none");
  await press("b");
  await button("Show the slide again").waitFor();
  await press("PageDown");
  await button("Show the slide again").waitFor({ state: "detached" });
  await slideIn(page, 0).waitFor();
  // This is all that a page learns of the Escape that leaves the full screen.
  await page.evaluate(() => document.exitFullscreen());
  await real.panel("slides-bar").waitFor();
  await expect.poll(locks).toBe("++--");
  await expect.poll(cursor).not.toBe("none");
});

it("presents with F5, and keeps slide, prediction and presenting over a reload", async () => {
  await goOnTo(page, "question");
  await press("2");
  await goOnTo(page, "answer");
  await press("F5");
  await page.waitForFunction(() => document.fullscreenElement !== null);
  await page.reload();
  await written("You were right").waitFor();
  expect(await real.panel("slides-bar").count()).toBe(0);
  await press("Shift+F5");
  await page.waitForFunction(() => document.fullscreenElement !== null);
  expect(real.complaints).toEqual([]);
});

it("jumps to a slide by its number, by its dot and from the counter", async () => {
  await press("9");
  await page.getByText(/^There is no slide 9\. The last one is 6\./).waitFor();
  await press("Enter");
  await slideIn(page, 0).waitFor();
  await press("2");
  await press("Enter");
  await slideIn(page, "question").waitFor();
  await page.keyboard.type("03\n");
  await slideIn(page, 2).waitFor();
  const { width, height } = (await slideIn(page).boundingBox())!;
  const scale = height / 768;
  const lastDotButOne = { x: width - 66 * scale, y: 36 * scale };
  await slideIn(page).click({ position: lastDotButOne });
  // The 3 was part of a number, and no prediction.
  await written("Answer").waitFor();
  await button("5 of 6").click();
  await page.getByRole("menu").getByText("Slide 2: Predict").click();
  await slideIn(page, "question").waitFor();
});

it("plays a lesson that is dropped with its algorithm, and asks again when the code differs", async () => {
  const assets = join(import.meta.dirname, "../../../assets");
  const code = readFileSync(join(assets, "algorithms/two-phase-commit.ts"), "utf8");
  const lesson = readFileSync(join(assets, "scenarios/51-two-phase-commit-without-a-crash.yaml"), "utf8");
  const drop = async (text: string) => {
    const files = { "mine.ts": text, "mine.yaml": lesson.replace(/kind: [\w-]+/, "kind: ./mine.ts") };
    const dataTransfer = await page.evaluateHandle((texts) => {
      const held = new DataTransfer();
      for (const [name, content] of Object.entries(texts)) held.items.add(new File([content], name));
      return held;
    }, files);
    await page.dispatchEvent("main", "drop", { dataTransfer });
    await page.getByRole("heading", { name: "Run this code?" }).waitFor();
  };
  await drop(code);
  await button("Run the code").click();
  await written("Coordinator").first().waitFor();
  await press("End");
  await written("B cannot commit").waitFor();
  await written("abort").first().waitFor();
  await drop(`${code}\n// Edited.`);
  const outside = { name: "a.yaml", content: "", code: [{ name: "../mine.ts", content: "" }] };
  await expect(real.running.call("scenario.open", outside)).rejects.toThrow("without a folder");
});

it("keeps the notes in a window of their own, where the clicker works too", async () => {
  const [notes] = await Promise.all([page.waitForEvent("popup"), press("n")]);
  await notes.getByRole("region", { name: "Notes" }).getByText("Messages carry causality.").waitFor();
  await notes.getByRole("region", { name: "Next" }).locator('[data-kind="question"]').waitFor();
  await notes.getByRole("timer").waitFor();
  await notes.keyboard.press("PageDown");
  await slideIn(page, "question").waitFor();
  expect(await page.locator("body").textContent()).not.toContain("causality");
  await press("PageDown");
  await notes.getByRole("heading", { name: "Slide 3 of 6" }).waitFor();
  await press("f");
  await page.waitForFunction(() => document.fullscreenElement !== null);
  await Promise.all([notes.waitForEvent("close"), press("l")]);
  await real.panel("slides-bar").waitFor();
  expect(real.complaints).toEqual([]);
});

it("fits an upright phone, where a swipe turns the slide", async () => {
  await page.setViewportSize({ width: 360, height: 700 });
  await expect.poll(async () => (await slideIn(page).boundingBox())!.width).toBeCloseTo(360, 0);
  expect((await slideIn(page).boundingBox())!.height).toBeGreaterThan(500);
  for (const control of await page.getByRole("button").all()) {
    const { x, width } = (await control.boundingBox())!;
    expect(x + width).toBeLessThanOrEqual(360);
  }
  spoilTab();
  const device = await page.context().newCDPSession(page);
  await device.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  const swipe = async (from: number, to: number) => {
    await device.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: from, y: 500 }] });
    await device.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ x: to, y: 510 }] });
    await device.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  };
  await swipe(300, 100);
  await slideIn(page, 1).waitFor();
  await swipe(100, 300);
  await slideIn(page, 0).waitFor();
});
