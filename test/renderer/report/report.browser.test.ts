/** The pages of reports, as the commands write them, opened from the disk without a network. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { borrowBrowser, type BorrowedBrowser } from "../../shared-browser.ts";
import { temporaryDir } from "../../main/lab/temporary.ts";
import { violationsIn } from "../shell/axe.ts";
import { inProcess } from "../../command/in-process.ts";

let browser: BorrowedBrowser;
beforeAll(async () => void (browser = await borrowBrowser()));
afterAll(() => browser.close());

const lightcone = (cwd: string, line: string) => inProcess(line.split(" "), { cwd });

async function open(path: string, javaScriptEnabled = true) {
  const page = await browser.newPage({
    viewport: { width: 1100, height: 800 },
    offline: true,
    javaScriptEnabled,
  });
  const complaints: string[] = [];
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("console", (message) => complaints.push(message.text()));
  onTestFinished(async () => {
    await page.close();
    expect(complaints).toEqual([]);
  });
  page.setDefaultTimeout(60_000);
  await page.goto(pathToFileURL(path).href);
  return page;
}

const hostile = "</script><img src=x id=evil>";

const jsonOf = ([process, type, f, value, more]: readonly unknown[], index: number) =>
  JSON.stringify({ process, type, f, value, time: index * 1e7, ...(more as object) });

/** A stale read behind a partition. */
function staleRead(): string {
  const lines = [
    [0, "invoke", "write", 1],
    [0, "ok", "write", 1],
    ["nemesis", "info", "start-partition", hostile],
    [0, "invoke", "write", hostile],
    [0, "ok", "write", hostile],
    [2, "invoke", "write", 3],
    [2, "fail", "write", 3, { error: hostile }],
    [1, "invoke", "read", null],
    [1, "ok", "read", 1],
    ["nemesis", "info", "stop-partition", null],
  ] as const;
  const cwd = temporaryDir();
  writeFileSync(join(cwd, "h.jsonl"), lines.map(jsonOf).join("\n"));
  return cwd;
}

it("an invalid history has each part in its order, and a user's text stays text", async () => {
  const cwd = staleRead();
  expect(lightcone(cwd, "check h.jsonl --model register --report h.html").status).toBe(1);
  const page = await open(join(cwd, "h.html"));
  await page.getByRole("region", { name: "Proof" }).getByRole("figure").waitFor();
  expect(await page.locator("h1").innerText()).toMatch(/^Not linearizable: a read found 1/);
  expect(await page.locator("h2").allInnerTexts()).toEqual([
    "Evidence",
    "Requests",
    "The whole history",
    "To repeat it",
  ]);
  expect(await page.getByRole("table", { name: "Errors" }).locator("td").allInnerTexts()).toEqual([
    "write",
    "1",
    hostile,
    "did not happen",
  ]);
  expect(await page.locator("#evil").count()).toBe(0);
  await page.evaluate(axe.source);
  expect(await violationsIn(page, "main", null)).toEqual([]);

  const bars = page.getByRole("img", { name: "4 operations on 3 lanes" });
  const painted = () => bars.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  const whole = await painted();
  await page.getByRole("button", { name: "Zoom in" }).click();
  await expect.poll(painted).not.toBe(whole);
  await page.getByRole("button", { name: "Show all" }).click();
  await expect.poll(painted).toBe(whole);
  // The keys work after a click on the bars, and a drag that began beside them does not pan.
  await bars.click({ position: { x: 5, y: 5 } });
  await page.keyboard.press("w");
  await expect.poll(painted).not.toBe(whole);
  const [zoomed, { x, y }] = [await painted(), (await bars.boundingBox())!];
  await page.mouse.move(x + 400, y - 4);
  await page.mouse.down();
  await page.mouse.move(x + 400, y + 5);
  await page.mouse.up();
  expect(await painted()).toBe(zoomed);
  await page.getByRole("button", { name: "Show all" }).click();
  for (let step = 0; step < 4; step++) await page.keyboard.press("ArrowRight");
  await page.getByText("Process 1 (line 8), at 70 ms, took 10 ms: read: 1").waitFor();
  const chart = page.getByRole("region", { name: "Requests" });
  await chart.getByText("1 of 4 requests failed.").waitFor();
  await chart.getByRole("slider").press("Shift+ArrowRight");
  await page.keyboard.press("Enter");
  await page.getByText("Process 2 (line 6), at 50 ms").waitFor();

  const again = await page.getByRole("region", { name: "To repeat it" }).locator("pre").innerText();
  expect(lightcone(cwd, again.replace("lightcone ", "")).stdout).toMatch(/^invalid: Not linearizable/);
  const plain = await open(join(cwd, "h.html"), false);
  expect(await plain.locator("pre").innerText()).toContain(`1 × ${hostile}`);
});

it("the command of a page has the limits that its verdict needed", () => {
  const cwd = staleRead();
  const command = "check h.jsonl --model register --time 600s --memory 2048M";
  lightcone(cwd, `${command} --report h.html`);
  expect(readFileSync(join(cwd, "h.html"), "utf8")).toContain(`again:    lightcone ${command}</pre>`);
});

it("a page takes the place of an earlier report, and of no other file", () => {
  const cwd = staleRead();
  const check = (page: string) => lightcone(cwd, `check h.jsonl --model register --report ${page}`);
  writeFileSync(join(cwd, "mine.html"), "mine");
  expect(["h.html", "h.html"].map((page) => check(page).status)).toEqual([1, 1]);
  expect(["mine.html", "h.jsonl", "gone/h.html"].map(check)).toMatchObject([
    { status: 2, stdout: "", stderr: expect.stringContaining("is not a report") },
    { status: 2, stdout: "", stderr: expect.stringContaining("must end in .html") },
    { status: 2, stdout: "", stderr: expect.stringContaining("There is no folder gone") },
  ]);
  expect(readFileSync(join(cwd, "mine.html"), "utf8")).toBe("mine");
});

it("a run that holds has a page, behind the link to the latest run", async () => {
  const cwd = temporaryDir();
  expect(lightcone(cwd, "simulate 06-last-write-wins-loses").status).toBe(0);
  const page = await open(join(cwd, "latest", "report.html"));
  expect(await page.locator("h1").innerText()).toMatch(/^All \d+ expectations hold\.$/);
  await page.getByRole("table", { name: "Latency of successful operations" }).waitFor();
});

it("a hunt's page leads to the report of its failure, whose command repeats it", async () => {
  const cwd = temporaryDir();
  lightcone(cwd, "new algorithm lock");
  expect(lightcone(cwd, 'hunt lock.ts --seeds 1..20 --jobs 1 --settings {"crashes":1}').status).toBe(1);
  const page = await open(join(cwd, "hunt-lock", "report.html"));
  expect(await page.locator("header").innerText()).toMatch(/\d+ of \d+ runs? violated an expectation\./);
  await page.getByRole("link", { name: "Open the report of this run" }).click();
  await page.waitForURL(/seed-\d+/);
  const steps = page.getByRole("list", { name: "Steps" }).getByRole("listitem");
  await steps.filter({ hasText: "Server" }).first().waitFor();
  const again = await page.getByRole("region", { name: "To repeat it" }).locator("pre").innerText();
  const folder = join(cwd, "hunt-lock", /seed-\d+/.exec(page.url())![0]);
  expect(lightcone(folder, `${again.replace("lightcone ", "")} --compare .`)).toMatchObject({
    status: 1,
    stdout: expect.not.stringContaining("differs"),
  });

  const count = await steps.count();
  await page.getByRole("link", { name: "Open in the timeline" }).click();
  await page.locator('[data-part="why"] li[aria-current="true"]').waitFor();
  expect(await steps.count()).toBe(count);
});
