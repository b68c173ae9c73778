/** The list of steps on a report's page, measured in a real browser. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { writeReportFile } from "../../../main/transfer/report-file.ts";
import type { ProofFigure } from "../../../shared/explain/figure/types.ts";
import type { StepList } from "../../../shared/explain/steps/types.ts";
import type { ReportPage } from "../../../shared/report/types.ts";
import { borrowBrowser, type BorrowedBrowser } from "../../shared-browser.ts";
import { temporaryDir } from "../../main/lab/temporary.ts";
import { rendererDir } from "../../main/transfer/recordings.ts";
import { violationsIn } from "../shell/axe.ts";
import { generateList, hostile } from "./lists.ts";

let browser: BorrowedBrowser;
/** Each test loads its report into this tab. */
let tab: Page;
const complaints: string[] = [];

beforeAll(async () => {
  browser = await borrowBrowser();
  tab = await browser.newPage({ offline: true });
  tab.setDefaultTimeout(60_000);
  tab.on("pageerror", (error) => complaints.push(String(error)));
});
afterEach(() => expect(complaints.splice(0)).toEqual([]));
afterAll(() => browser.close());

function reportOf(list: StepList, figure?: ProofFigure): ReportPage {
  const explanation = {
    question: "",
    answer: hostile,
    sentences: [{ words: hostile, events: [] }],
    list,
    ...(figure && { figure }),
  };
  return {
    title: "generated",
    verdict: "violated",
    word: "violated",
    reasons: [],
    findings: [{ verdict: "violated", words: "nothing", found: hostile, notes: [], explanation }],
    evidence: [],
    timing: { latencies: [], errors: [] },
    figures: [],
    faults: [],
    warnings: [],
    again: { command: "lightcone" },
    course: null,
    timeline: "violation.html",
  };
}

async function open(list: StepList, width = 1240, figure?: ProofFigure): Promise<Page> {
  const path = join(temporaryDir(), "report.html");
  writeReportFile(path, reportOf(list, figure), rendererDir);
  await tab.mouse.move(0, 0);
  await tab.setViewportSize({ width, height: 900 });
  await tab.goto(pathToFileURL(path).href);
  await tab.getByText("step-0-").waitFor();
  await tab.evaluate("document.fonts.ready");
  return tab;
}

const stepsIn = (page: Page) => page.locator("li[data-kind]");

/** Runs in the page. Finds the words that leave their row or the page, or lie on another word or on the lanes. */
function misplacedWords(proof: Element): string[] {
  proof.closest("article")!.scrollTo(0, 0);
  const placed = [{ word: "the lanes", box: proof.querySelector("ol + svg")!.getBoundingClientRect() }];
  const found: string[] = [];
  const texts = document.createTreeWalker(proof, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node !== null; node = texts.nextNode()) {
    const parent = node.parentElement!;
    if (parent.closest("[hidden]") !== null || getComputedStyle(parent).clipPath !== "none") continue;
    const row = (parent.closest("li, [data-bar]") ?? proof).getBoundingClientRect();
    for (const { 0: word, index } of node.textContent!.matchAll(/\S+/g)) {
      const range = new Range();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      for (const box of range.getClientRects()) {
        const right = Math.min(row.right, innerWidth);
        if (Math.max(row.left - box.left, box.right - right, row.top - box.top, box.bottom - row.bottom) > 1)
          found.push(`${word} is cut`);
        const under = placed.find(
          ({ box: other }) =>
            Math.min(box.right, other.right) - Math.max(box.left, other.left) > 1 &&
            Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 1,
        );
        if (under !== undefined) found.push(`${word} lies on ${under.word}`);
        placed.push({ word, box });
      }
    }
  }
  return found;
}

/** Runs in the page. For both ends of each arrow: the index of the step whose dot lies there, or -1. */
function arrowEnds(proof: Element): number[][] {
  const dots = [...proof.querySelectorAll("li[data-kind]")].map((row) =>
    row.querySelector("[data-dot]")?.getBoundingClientRect(),
  );
  return [...proof.querySelectorAll('[data-segment="arrow"]')].map((arrow) =>
    [0, -1].map((end) => {
      const line = [...arrow.querySelectorAll("line")].at(end)!;
      const length = end === 0 ? 0 : line.getTotalLength();
      const { x, y } = line.getPointAtLength(length).matrixTransform(line.getScreenCTM()!);
      return dots.findIndex(
        (dot) => dot && Math.hypot(dot.x + dot.width / 2 - x, dot.y + dot.height / 2 - y) < 1.5,
      );
    }),
  );
}

const expectedEnds = ({ steps }: StepList, isUnfolded: boolean): number[][] =>
  steps.flatMap(({ arrow, fold }, index) => {
    if (arrow === undefined || (fold !== undefined && !isUnfolded)) return [];
    if (arrow.send === undefined) return [[index, -1]];
    return [[isUnfolded || steps[arrow.send]!.fold === undefined ? arrow.send : -1, index]];
  });

const few = ["A", "B", "C"];
const many = Array.from({ length: 25 }, (_, index) => `n${index}`);
const long = ["app-1", "the-primary-database-of-the-shop", hostile];

it.each([
  { seed: 1, lanes: few, width: 1240, hasLanes: true },
  { seed: 2, lanes: few, width: 360, hasLanes: true },
  { seed: 3, lanes: many, width: 1240, hasLanes: true },
  { seed: 4, lanes: many, width: 360, hasLanes: false },
  { seed: 5, lanes: long, width: 700, hasLanes: true },
  { seed: 6, lanes: long, width: 1240, hasLanes: true },
])("list $seed at $width px: all text is whole and apart, and arrows end at their rows", async (given) => {
  const list = generateList(given.seed, given.lanes);
  const page = await open(list, given.width);
  const proof = page.getByRole("region", { name: "Proof" });
  const measure = async (isUnfolded: boolean) => {
    expect(await proof.evaluate(misplacedWords)).toEqual([]);
    expect(await proof.evaluate(arrowEnds)).toEqual(given.hasLanes ? expectedEnds(list, isUnfolded) : []);
  };
  await measure(false);
  await page.locator("ol > li > button").click();
  await page.getByRole("button", { name: "Show the other steps" }).click();
  await stepsIn(page).nth(10).getByRole("button").click();
  await measure(true);

  const rows = await stepsIn(page).allInnerTexts();
  for (const [index, { text, fields = "", answer = "", state = "", effects = [] }] of list.steps.entries())
    for (const part of [text, fields, answer, state, ...effects]) expect(rows[index]).toContain(part);
  expect(await page.locator("#evil").count()).toBe(0);
});

function generateFigure(count: number): ProofFigure {
  const bars = Array.from({ length: count }, (_, index) => ({
    client: long[index % 3]!,
    from: index * 4,
    to: index === 1 ? null : index * 4 + [1, 4, 7][index % 3]!,
    text: ["read: 1", "W".repeat(200), hostile, "many words ".repeat(9).trim()][index % 4]!,
    badge: `T${index}`,
    ...(index === 2 && { tone: "danger" as const, after: 1 }),
  }));
  const links = bars.slice(0, 4).map((bar) => ({ ...bar, note: hostile }));
  const chains = [true, false].map((isCycle) => ({ heading: hostile, links, isCycle }));
  return { bars, chains, objections: [hostile], notes: [hostile] };
}

it.each([
  { count: 6, width: 1240 },
  { count: 6, width: 360 },
  { count: 20, width: 1240 },
])("$count bars at $width px have their whole text, and overlap as their operations did", async (given) => {
  const figure = generateFigure(given.count);
  const page = await open(generateList(1, few), given.width, figure);
  expect(await page.getByRole("region", { name: "Proof" }).evaluate(misplacedWords)).toEqual([]);
  const boxes = await page
    .locator("[data-bar]")
    .evaluateAll((bars) =>
      bars.map((bar) => bar.getBoundingClientRect().toJSON() as DOMRect).sort((a, b) => a.left - b.left),
    );
  expect(boxes.map((a) => boxes.map((b) => a.right < b.left + 2))).toEqual(
    figure.bars.map((a) => figure.bars.map((b) => (a.to ?? Infinity) < b.from)),
  );
  expect(await page.getByRole("figure").innerText()).toContain("W".repeat(200));
  expect(await page.locator("#evil").count()).toBe(0);
});

it("opens a fold in which the browser finds a text", async () => {
  const page = await open(generateList(1, few));
  const folded = () => page.locator("li[hidden]").count();
  expect(await folded()).toBe(9);
  // A test cannot open the browser's search. A link to an element reveals it in the same way.
  await page.getByText("step-22-").evaluate((text) => {
    text.id = "found";
    location.hash = "found";
  });
  await expect.poll(folded).toBe(4);
});

it("works with the keys and a screen reader, in both themes", async () => {
  const page = await open(generateList(1, few), 1240, generateFigure(4));
  for (const key of ["Tab", "End", "Home", ...Array<string>(8).fill("ArrowDown"), "Enter", "Tab"])
    await page.keyboard.press(key);
  // Step 8 is folded.
  expect(await page.locator(":focus").getAttribute("href")).toBe("violation.html#step=9");
  expect(await page.locator("dt").innerText()).toBe(hostile);
  await page.getByRole("button", { name: /step-39-.*, wrong$/ }).waitFor();
  await page.evaluate(axe.source);
  for (const theme of ["light", "dark"]) {
    await page.evaluate((name) => (document.documentElement.dataset["theme"] = name), theme);
    expect(await violationsIn(page, "main", null)).toEqual([]);
  }
});
