/** Each kind of page in an imitation of the oldest supported browsers, and in a browser in which it cannot start. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, it, onTestFinished } from "vitest";
import { browsersText } from "../../../main/browsers/supported.ts";
import { inProcess } from "../../command/in-process.ts";
import { temporaryDir } from "../../main/lab/temporary.ts";
import { AlgorithmPlace } from "../kinds/algorithm/place/place.ts";
import { counter } from "../kinds/algorithm/place/samples.ts";
import { brokenLockSession } from "../kinds/algorithm/states/broken-lock.ts";
import { RealWindow } from "../shell/real-window.ts";
import { hashOfAlgorithm, hashOnCommandLine } from "../site/command-line.ts";
import { follow, play, type Visits } from "../site/visit.ts";
import { goOnTo } from "../slides/ways.ts";
import { oldBrowserScript } from "./old-browser.ts";

const raftLesson = "49-raft-log";

/** The address of the page that a command writes. Its last flag takes the name of the page. */
function pageOf(command: string, files: Record<string, string | Uint8Array> = {}): string {
  const cwd = temporaryDir();
  for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);
  inProcess([...command.split(" "), "page.html"], { cwd });
  return pathToFileURL(join(cwd, "page.html")).href;
}

function staleReadReport(): string {
  const calls = [
    ["write", 1],
    ["write", 2],
    ["read", 1],
  ];
  const lines = calls
    .flatMap(([f, value], process) => ["invoke", "ok"].map((type) => ({ process, type, f, value })))
    .map((line, index) => JSON.stringify({ ...line, time: index * 1e7 }));
  return pageOf("check h.jsonl --model register --report", { "h.jsonl": lines.join("\n") });
}

async function liveLab(): Promise<string> {
  const real = new RealWindow();
  onTestFinished(() => real.end());
  await real.startSimulatedLab();
  await real.serve();
  return real.host.url;
}

/** ../site/site.browser.test.ts calls this, so that the site is built once. */
export function testBrowsers(visits: Visits): void {
  async function open(address: string): Promise<Page> {
    const { page } = await visits.open("about:blank", { reducedMotion: "reduce" });
    await page.addInitScript(oldBrowserScript());
    await page.goto(address);
    expect(await page.evaluate("isOldBrowser")).toBe(true);
    return page;
  }

  it("the live lab draws its views, and saves one", async () => {
    const page = await open(await liveLab());
    await page.getByText("Write a key to see its replicas here").waitFor();
    await page.getByRole("button", { name: "Enlarge the ring" }).click();
    await page.locator('[data-picture="ring"] svg path').first().waitFor();
    await page.getByRole("button", { name: "Export", exact: true }).press("Enter");
    await page.getByRole("menuitem", { name: "Picture of this view…" }).press("Enter");
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("Picture", { exact: true }).selectOption("Save the ring");
    await dialog.getByLabel("File type").selectOption("SVG");
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      dialog.getByRole("button", { name: "Export", exact: true }).press("Enter"),
    ]);
    expect(readFileSync(await download.path(), "utf8")).toContain("<path");
  });

  it("the page of a session shows its proof and its timeline", async () => {
    const page = await open(pageOf("export a.lightcone --output", { "a.lightcone": brokenLockSession() }));
    await page.getByRole("button", { name: "Open in the timeline" }).click();
    await page.getByRole("row", { name: /^mode/ }).waitFor();
  });

  it("the page of a Raft lesson plays a what-if, and presents without a full screen", async () => {
    const page = await open(pageOf(`export ${raftLesson} --output`));
    await goOnTo(page, "step");
    await page.getByRole("button", { name: "What if?" }).click();
    await page.getByRole("menuitem", { name: "A", exact: true }).click();
    await page
      .getByRole("menuitem", { name: /^Crash it/ })
      .first()
      .press("Enter");
    await page.locator("[data-slide]").getByText("What if A crashes").first().waitFor();
    await page.keyboard.press("F5");
    const stop = page.getByRole("button", { name: "Stop presenting" });
    await stop.press("Enter");
    await stop.waitFor({ state: "detached" });
  });

  it("a report draws its proof, and long numbers stay exact", async () => {
    const page = await open(staleReadReport());
    await page.getByRole("region", { name: "Proof" }).getByRole("figure").waitFor();
    const copy =
      'JSON.stringify(JSON.parse("9007199254740993", (_, __, { source }) => JSON.rawJSON(source)))';
    expect(await page.evaluate(copy)).toBe("9007199254740993");
  });

  it("the site and its worker give the traces of the command line, also for new built-ins in a user's code", async () => {
    const page = await open(visits.site.hosted);
    const [run, hash] = await Promise.all([play(page, raftLesson), hashOnCommandLine(raftLesson)]);
    expect(run).toMatchObject({ status: "over", traceSha256: hash });

    const code = counter(
      "n.state.count += Iterator.from(new Set([1]).union(new Set([2]))).reduce((a, b) => a + b);",
    );
    const algorithm = new AlgorithmPlace(page);
    await follow(page, "#algorithm=paxos");
    await algorithm.trace();
    await algorithm.chooseSeed(7);
    await algorithm.trace();
    await algorithm.paste(code);
    expect(await algorithm.trace()).toBe(await hashOfAlgorithm("paxos.ts", 7, code));
    expect(await page.workers()[0]!.evaluate("isOldBrowser")).toBe(true);
  });

  it.each([
    ["the lab", liveLab, "matchMedia"],
    ["the site", () => visits.site.hosted, "DecompressionStream"],
    ["an exported page", staleReadReport, "DecompressionStream"],
    ["a page that fails while it draws", staleReadReport, "ResizeObserver"],
  ])("%s says why it cannot start", async (_name, addressOf, lacking) => {
    const page = await visits.browser.newPage();
    onTestFinished(() => page.close());
    page.setDefaultTimeout(60_000);
    await page.addInitScript(`delete self.${lacking};`);
    await page.goto(await addressOf());
    expect(await page.getByRole("alert").filter({ hasText: browsersText }).textContent()).toContain(lacking);
  });

  it("the manual names them", () => {
    expect(readFileSync(join(import.meta.dirname, "../../../docs/install.md"), "utf8")).toContain(
      browsersText,
    );
  });
}
