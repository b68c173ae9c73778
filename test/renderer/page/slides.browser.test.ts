/** Exported lessons and sketches, opened from the disk without a network. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { borrowBrowser, type BorrowedBrowser } from "../../shared-browser.ts";
import { ownAlgorithm, ownLesson, tinyLesson, violatedLesson } from "../../main/transfer/lesson.ts";
import { brokenLockSession } from "../kinds/algorithm/states/broken-lock.ts";
import { goOnTo } from "../slides/ways.ts";
import { inProcess } from "../../command/in-process.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-page-"));
const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
let browser: BorrowedBrowser;

function lightcone(file: string, text: string, command: string, ...words: string[]): void {
  writeFileSync(join(dir, file), text);
  const { stderr } = inProcess([command, file, ...words], { cwd: dir });
  // The answer of the tiny lesson breaks rules, which only warns.
  expect(stderr.replaceAll(/^tiny\.yaml:\d+: on slide 4, .*\n/gm, "")).toBe("");
}

beforeAll(async () => {
  lightcone("tiny.yaml", tinyLesson, "export", "--output", "lesson.html");
  lightcone("two.sketch", "P: a\nQ: b\nP -> Q: m1\n", "export", "--output", "sketch.html");
  lightcone("violated.yaml", violatedLesson, "simulate", "--out", "run");
  writeFileSync(join(dir, "lock.lightcone"), brokenLockSession());
  inProcess(["export", "lock.lightcone", "--output", "lock.html"], { cwd: dir });
  writeFileSync(join(dir, "greeting.ts"), ownAlgorithm);
  lightcone("own.yaml", ownLesson, "export", "--allow-code", "--output", "own.html");
  const plain = "name: plain\ncluster: { nodes: 1 }\nsteps: [{ do: { note: look } }]\n";
  lightcone("plain.yaml", plain, "export", "--output", "plain.html");
  inProcess(["export", "45-etcd-stale-reads", "--output", "etcd.html"], {
    cwd: dir,
  });
  browser = await borrowBrowser();
});
afterAll(async () => {
  await browser.close();
  rmSync(dir, { recursive: true, force: true });
});

const addressOf = (file: string) => pathToFileURL(join(dir, file)).href;

/** The test fails if the page complains, or asks for anything but itself. */
async function open(file: string, options: BrowserContextOptions = {}, fragment = ""): Promise<Page> {
  const page = await browser.newPage({ offline: true, reducedMotion: "reduce", ...options });
  const complaints: string[] = [];
  page.setDefaultTimeout(60_000);
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("console", (message) => complaints.push(message.text()));
  page.on("request", (request) => {
    if (!/^(blob|data):/.test(request.url()) && !request.isNavigationRequest())
      complaints.push(request.url());
  });
  onTestFinished(async () => {
    await page.close();
    expect(complaints).toEqual([]);
  });
  await page.goto(addressOf(file) + fragment);
  return page;
}

const modulesOf = (file: string) =>
  Array.from(
    readFileSync(join(dir, file), "utf8").matchAll(/ id="([\w-]+)-[\w-]{8}\.js"/g),
    ([, name]) => name,
  );

const slideIn = (page: Page, kind: string) =>
  page.locator(`[data-part="stage"][aria-busy="false"] [data-kind="${kind}"]`);

const questionIn = (shown: Page) => shown.locator("[data-slide]").getByText("What if A crashes");

it("a lesson opens with its question on a phone, and plays to the run with one thing changed", async () => {
  const page = await open("lesson.html", phone);
  await slideIn(page, "question").getByText("What does B read?").waitFor();
  await page.getByRole("button", { name: "v1", exact: true }).tap();
  for (const [kind, words] of [
    ["step", "A writes v1."],
    ["answer", "You were right"],
    ["change", "B asks both"],
  ] as const) {
    await page.getByRole("button", { name: "Next slide" }).tap();
    await slideIn(page, kind).getByText(words).waitFor();
    const { x, y, width, height } = (await slideIn(page, kind).boundingBox())!;
    expect([x >= 0, y >= 0, x + width <= 390.5, y + height <= 844, width > 350]).not.toContain(false);
  }
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
});

it("the page of an algorithm opens at its proof, which leads to the step that broke its property", async () => {
  const page = await open("lock.html");
  await page.getByRole("button", { name: "Open in the timeline" }).click();
  await page.waitForURL(/[#&]at=/);
  expect(await page.getByRole("row", { name: /^mode/ }).innerText()).toMatch(/inside\b.*inside\b.*idle/s);
});

it("the address names the slide, and a link to an event opens in the lab", async () => {
  const page = await open("lesson.html");
  await page.waitForURL(/#slide=2$/);
  await page.goto(`${addressOf("lesson.html")}#slide=4`);
  await slideIn(page, "answer").waitFor();
  await page.reload();
  await slideIn(page, "answer").waitFor();
  const started = page.locator('[data-part="inspector"]').getByText("The lab started a cluster").first();
  await page.goto(`${addressOf("lesson.html")}#event=1`);
  await started.waitFor();
  await page.reload();
  await started.waitFor();
});

it("a sketch plays too, and only a lesson with changes carries the simulator", async () => {
  await slideIn(await open("sketch.html"), "scene")
    .getByText("m1")
    .waitFor();
  expect(modulesOf("lesson.html")).toContain("changes");
  expect(modulesOf("sketch.html")).not.toContain("changes");
  for (const name of ["press", "place"]) expect(modulesOf("lesson.html")).not.toContain(name);
});

it('a lesson answers "What if?" without a lab, and its address gives the same change', async () => {
  const page = await open("lesson.html");
  await slideIn(page, "question").waitFor();
  await goOnTo(page, "step");
  await page.getByRole("button", { name: "What if?" }).click();
  await page.getByRole("menuitem", { name: "A", exact: true }).click();
  await page.getByRole("menuitem", { name: "Crash it at the start" }).press("Enter");
  await questionIn(page).waitFor();
  await page.waitForURL(/#slide=3&whatif=crash:A:[\d.]+,end$/);
  const { hash, href } = new URL(page.url());
  const other = await open("lesson.html", {}, hash);
  expect(await questionIn(other).textContent()).toBe(await questionIn(page).textContent());
  await page.keyboard.press("Escape");
  await page.waitForURL(/#slide=3$/);
  await page.goto(href);
  await questionIn(page).waitFor();
  await page.goto(href.replace(/,end$/, ""));
  await page.getByText("was cut short or changed").first().waitFor();
  await slideIn(page, "step").getByText("A writes v1.").waitFor();
});

it.each([
  ["own.html", "#slide=5", "change", "Slides never run such code"],
  ["plain.html", "#slide=1", "scene", "Only the page of a lesson has the simulator"],
])("%s offers no what-if, because it could not run it", async (file, fragment, kind, reason) => {
  const page = await open(file, {}, fragment);
  await slideIn(page, kind).waitFor();
  expect(await page.getByText("What if?").count()).toBe(0);
  await page.keyboard.press("w");
  await page.getByText(reason).first().waitFor();
});

it("the page of a scenario without slides opens in the lab", async () => {
  const page = await open("plain.html");
  await page.locator('[data-part="timeline"]').waitFor();
});

it("the page of a violated lesson opens at the proof, and not with its slides", async () => {
  const page = await open("run/violation.html");
  await page.getByLabel("Why the run failed").getByRole("list", { name: "Steps" }).waitFor();
  expect(await page.locator('[data-part="stage"]').count()).toBe(0);
});

it("the page of a lesson of real servers has the recording of its change", async () => {
  const page = await open("etcd.html");
  await goOnTo(page, "change");
  await page.keyboard.press("ArrowRight");
  await page.getByText(/recording of etcd .* lightcone run etcd-stale-reads/).waitFor();
});
