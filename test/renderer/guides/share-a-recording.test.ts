/** docs/guides/share-a-recording.md, step by step, in a lab that the real command has started. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, it, onTestFinished } from "vitest";
import { readPageFile } from "../../../main/transfer/page-file.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { complaints } from "../../assets/scenarios.ts";
import { isBrowserMissing, launchBrowser } from "../../browser.ts";
import { withShownLab } from "../../shown-lab.ts";
import { goTo, liveSign } from "../shell/ways.ts";
import { slideIn } from "../slides/ways.ts";
import { pictureOf, writeOf } from "../timeline/story/by-hand.ts";
import {
  click,
  exported,
  exportedPages,
  inToolbar,
  openExport,
  partition,
  pick,
  savedScenario,
  write,
  written,
} from "./reader.ts";
import { addAQuestion, addTheAnswer, answer, question, title } from "./slides.ts";

const note = "Both sides accepted a write";
const conflict = (page: Page) => page.getByRole("treeitem", { name: "Conflict in cart" }).first();
const format = (page: Page) => page.getByRole("dialog").getByLabel("Format", { exact: true });

async function makeAConflict(page: Page): Promise<void> {
  await partition(page);
  await write(page, "milk", { node: 1, w: 1 });
  await written(page, "milk");
  await write(page, "eggs", { node: 5, w: 1 });
  await written(page, "eggs");
  await pictureOf(page).getByText("in flight").first().waitFor({ state: "detached" });
  await addAQuestion(page);
  await inToolbar(page, "Heal network");
  await conflict(page).click();
  const row = page.getByRole("treeitem", { selected: true });
  await row
    .getByText(/A partition separated them/)
    .first()
    .waitFor();
  await expect
    .poll(() => row.getByRole("table").getByRole("cell").allTextContents())
    .toEqual(["1, decisive", "0", "0", "1, decisive"]);
  for (const value of ["milk", "eggs"]) await writeOf(page, value).waitFor();
  await pictureOf(page).getByText("partition").first().waitFor();
  await addTheAnswer(page);

  await page.keyboard.press("m");
  await page.getByRole("dialog", { name: "Note" }).locator(":focus").waitFor();
  await page.keyboard.type(note);
  await page.keyboard.press("Enter");
  await pictureOf(page).getByText(note).waitFor();
}

const squeezed = (text: string) => text.replaceAll(/\s/g, "");

function expectSlides(texts: readonly string[]): void {
  expect(texts).toHaveLength(2);
  for (const [index, own] of [
    [question, "Question", "partition"],
    [answer, "{node-1: 1}", "{node-5: 1}"],
  ].entries())
    for (const words of [title, "milk", "eggs", ...own])
      expect(squeezed(texts[index]!)).toContain(squeezed(words));
}

async function playOnAPhone(page: Page, path: string): Promise<void> {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(pathToFileURL(path).href);
  const texts: string[] = [];
  for (const index of [0, 1]) {
    if (index > 0) await click(page, "Next slide");
    await slideIn(page, index).getByText("eggs").first().waitFor();
    texts.push((await slideIn(page, index).textContent())!);
  }
  expectSlides(texts);
  expect(await page.title()).toContain(title);
  await click(page, "Explore in the lab");
  await page.getByRole("treeitem", { name: "Conflict in cart", selected: true }).waitFor();
  expect((await pictureOf(page).boundingBox())!.height).toBeGreaterThan(240);
  await click(page, "Back to the slide");
  await slideIn(page, 1).waitFor();
  await page.setViewportSize({ width: 1366, height: 768 });
}

async function makeAPdf(page: Page): Promise<void> {
  await openExport(page, "PDF…");
  await page
    .getByRole("dialog")
    .getByRole("checkbox", { name: "Conflict in cart", checked: true })
    .first()
    .waitFor();
  const text = (await exportedPages(page)).join();
  expect(text).toMatch(/Conflict in cart[^]*write milk/);
  expect(text).toMatch(/Version vectors of cart[^]*the versions are concurrent/);
  for (const words of [note, title, "Which one wins?"]) expect(text).toContain(words);
  await openExport(page, "Slides…");
  expectSlides(await exportedPages(page));
}

async function exportDiagrams(page: Page): Promise<void> {
  await click(page, "Export this");
  await page.getByRole("region", { name: "Preview" }).getByText("write eggs").first().waitFor();
  await pick(format(page), "Mermaid");
  expect(String((await exported(page)).bytes)).toMatch(/sequenceDiagram[^]*milk[^]*eggs/);
  await openExport(page, "Picture of this view…");
  expect((await exported(page)).bytes.toString("latin1", 1, 4)).toBe("PNG");
  await openExport(page, "Picture of this view…");
  const pictures = await page.getByRole("dialog").getByLabel("Picture", { exact: true }).innerText();
  expect(pictures).toMatch(/ring[^]*Merkle diff/i);
  await page.keyboard.press("Escape");
  await openExport(page, "Other formats…");
  const formats = await format(page).innerText();
  for (const name of ["JSON Lines", "CSV", "ShiViz", "Perfetto", "OpenTelemetry", "Jepsen"])
    expect(formats).toContain(name);
  await pick(format(page), "Diagram as PDF");
  await page.getByRole("dialog").getByLabel("Width").waitFor();
  expect((await exportedPages(page)).join()).toContain("milk");
}

async function saveAScenario(page: Page): Promise<void> {
  const text = String((await savedScenario(page)).bytes);
  expect(text).toMatch(/partition[^]*milk[^]*eggs[^]*heal/);
  const scenario = parseScenario(text, "saved");
  const { verdict } = simulate({ scenario, seed: 1, version: "test", buggify: false });
  expect(complaints(verdict)).toEqual([]);
}

/** Returns the path of the file. */
async function send(page: Page, item: string, folder: string): Promise<string> {
  await openExport(page, item);
  const { name, bytes } = await exported(page);
  writeFileSync(join(folder, name), bytes);
  return join(folder, name);
}

const eventsOf = (text: string) => readPageFile({ name: "page.html", text }).events.length;

async function sendWholeRecording(page: Page, ofSlides: string): Promise<void> {
  await openExport(page, "Web page…");
  await page.getByRole("dialog").getByLabel("Events").focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await page.getByRole("switch", { name: "Include the whole recording", checked: true }).waitFor();
  expect(eventsOf(String((await exported(page)).bytes))).toBeGreaterThan(
    eventsOf(readFileSync(ofSlides, "utf8")),
  );
}

async function readAsRecipient(page: Page): Promise<void> {
  await conflict(page).click();
  await pictureOf(page).getByText(note).waitFor();
  await writeOf(page, "eggs").waitFor();
}

async function importRecording(page: Page, path: string): Promise<void> {
  expect(path).toMatch(/\.lightcone$/);
  await goTo(page, "Recordings");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), click(page, "Import…")]);
  await chooser.setFiles(path);
  await page.getByText("Saved recording").waitFor();
  await expect.poll(() => page.getByLabel("Caption of slide 2").inputValue()).toBe(answer);
  await readAsRecipient(page);
}

async function openWebPage(page: Page, path: string): Promise<void> {
  const loaded: string[] = [];
  await page.goto("about:blank");
  page.on("request", (request) => loaded.push(request.url()));
  await playOnAPhone(page, path);
  await page.evaluate("location.hash = 'event=1'");
  await page.getByText("The lab started a cluster").first().waitFor();
  await readAsRecipient(page);
  expect(loaded.filter((url) => url.startsWith("http"))).toEqual([]);
}

it.skipIf(isBrowserMissing())("has the results that the guide states", { timeout: 300_000 }, () =>
  withShownLab(["--load=0", "--pace=slow"], async (url) => {
    const folder = mkdtempSync(join(tmpdir(), "lightcone-shared-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    await using browser = await launchBrowser();
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    page.setDefaultTimeout(60_000);
    await page.goto(url);
    await liveSign(page, 5).waitFor();

    await makeAConflict(page);
    const webPage = await send(page, "Web page…", folder);
    await sendWholeRecording(page, webPage);
    await makeAPdf(page);
    await exportDiagrams(page);
    await saveAScenario(page);
    await importRecording(page, await send(page, "Other formats…", folder));
    await openWebPage(page, webPage);
    expect(errors).toEqual([]);
  }),
);
