/** The built site in a real browser: on a host, on the disk, in a frame and on a phone. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";
import { packSketch } from "../../../renderer/site/sketch-link.ts";
import { recordedLessons } from "../../assets/scenarios.ts";
import { testBrowsers } from "../browsers/test-browsers.ts";
import { AlgorithmPlace } from "../kinds/algorithm/place/place.ts";
import { backtracking, counter, endless } from "../kinds/algorithm/place/samples.ts";
import { beginByHand, click, forgetfulAcceptor, takeDiskAway } from "../kinds/algorithm/place/by-hand.ts";
import { simulateSettings } from "../compare/first-experiment.ts";
import { listScenarios } from "../shell/ways.ts";
import { slideIn } from "../slides/ways.ts";
import { bundledFiles, listIn, packagesOf, read, root, withoutText } from "../../main/licences/contents.ts";
import { bytesOf, serve, siteBytesMax, slideText } from "./built-site.ts";
import { testCluster } from "./cluster/test-cluster.ts";
import { hashOfAlgorithm, hashOnCommandLine, scenarioFolder } from "./command-line.ts";
import { choose, copiedLink, follow, fragmentOf, play, told, Visits } from "./visit.ts";

const visits = new Visits();
const lesson = "12-quorum-not-linearizable";
const oldPages = join(import.meta.dirname, "..", "..", "main", "transfer", "old");

const place = (page: Page, name: string) =>
  page.getByRole("navigation", { name: "Places" }).getByRole("button", { name });
const shownPlace = (page: Page) => page.locator('[aria-label="Places"] [aria-current]').textContent();
const shownSlide = (page: Page | Frame) => page.getByRole("navigation", { name: "Clicker" }).textContent();
const editor = (page: Page) => page.getByRole("textbox", { name: "Text of the sketch" });
const sketchIn = async (page: Page) => (await editor(page).locator(".cm-line").allTextContents()).join("\n");

it("is small, and has its licences and no source maps", () => {
  const { site } = visits;
  expect(bytesOf(site)).toBeLessThanOrEqual(siteBytesMax);
  const others = [...site.sizes.keys()].filter((name) => !name.endsWith(".js"));
  expect(others.toSorted()).toEqual(["LICENSE.txt", "THIRD-PARTY-LICENSES.txt", "index.html"]);
  expect(read(site.folder, "LICENSE.txt")).toBe(read(root, "LICENSE"));
  // The site is the window with a worker that compiles algorithms, and without the connection to a lab.
  const ofWindow = packagesOf(bundledFiles(join(root, "dist", "renderer"))).filter(
    (name) => name !== "msgpackr",
  );
  const packages = [...ofWindow, "sucrase", "acorn", "@fontsource-variable/inter", "rolldown"];
  expect(withoutText(listIn(site.folder), packages)).toEqual([]);
});

/** The recordings of real servers are loaded only for their lessons, and are judged in the page. */
async function expectRecordedLessons(page: Page, requests: readonly string[]): Promise<void> {
  // The chunk of renderer/site/recorded.ts, with its hash.
  const loaded = () => requests.filter((url) => /\/recorded-[\w-]{8}\.js$/.test(url));
  expect(loaded()).toEqual([]);
  for (const id of recordedLessons.map((file) => file.replace(".yaml", "")))
    expect(await play(page, id)).toMatchObject({ world: "recorded", verdict: { verdict: "holds" } });
  expect(loaded()).toHaveLength(1);
  await told(page, /This is a recording of PostgreSQL \d/);
  await page.keyboard.press("End");
  await slideIn(page, "change").waitFor();
  await page.keyboard.press("ArrowRight");
  await told(page, "lightcone run postgres-failover-loses-commits");
  expect(await page.getByRole("button", { name: "Run on real processes" }).count()).toBe(0);
  await follow(page, "#lesson=45-etcd-stale-reads-cured");
  await told(page, "A run on real processes");
}

it("opens on the lessons below any path, gives the traces of the command line, loads recordings on demand, and reaches no other host", async () => {
  const { hosted } = visits.site;
  const { page, requests, problems } = await visits.open(hosted);
  await expect.poll(() => shownPlace(page)).toBe("Lessons");
  expect(await place(page, "Hunts").count()).toBe(0);
  // A storm takes rare paths, and a lesson does not.
  for (const id of [lesson, "storm-ids"]) {
    const [run, hash] = await Promise.all([play(page, id), hashOnCommandLine(id)]);
    expect(run).toMatchObject({ status: "over", traceSha256: hash });
  }
  await expectRecordedLessons(page, requests);
  expect(requests.filter((url) => !url.startsWith(hosted) && !/^(blob|data):/.test(url))).toEqual([]);
  expect(problems).toEqual([]);

  const reached: string[] = [];
  const other = await serve((request, response) => response.end(reached.push(request.url!).toString()));
  onTestFinished(() => other.close());
  const blocked = await page.evaluate(async (src) => {
    const directives: string[] = [];
    const all = Promise.withResolvers<string[]>();
    document.addEventListener("securitypolicyviolation", ({ effectiveDirective }) => {
      if (directives.push(effectiveDirective) === 4) all.resolve(directives.toSorted());
    });
    for (const tag of ["img", "script", "iframe"])
      document.body.append(Object.assign(document.createElement(tag), { src }));
    await fetch(src).catch(() => null);
    return all.promise;
  }, other.origin);
  expect(blocked).toEqual(["connect-src", "frame-src", "img-src", "script-src-elem"]);
  expect(reached).toEqual([]);
  await page.close();
  problems.length = 0;
});

it("tries other settings on a scenario, and opens a column", async () => {
  const { page, problems } = await visits.openCached();
  const button = (name: string | RegExp) => page.getByRole("button", { name });
  await listScenarios(page);
  await page.getByText("A read races with replication").first().click();
  await button("Try other settings…").click();
  for (const setting of [4, 3]) await button(`Remove setting ${setting}`).click();
  await simulateSettings(page);
  await button(/^Open this run/)
    .last()
    .click();
  await button("Back to the table").click();
  await page.getByText("All 10 runs have ended.").waitFor();
  expect(problems).toEqual([]);
});

it("asks what if by click and key, keeps it in a link and a file, and says where there is none", async () => {
  const { page } = await visits.openCached("#lesson=35&slide=3");
  const item = (name: string | RegExp) => page.getByRole("menuitem", { name }).first();
  await slideIn(page, 2).locator("text", { hasText: /^A$/ }).first().click({ force: true });
  await item("Crash it at the start").click();
  await slideIn(page, "what-if").getByText("What if A crashes").waitFor();
  await page.keyboard.press("Escape");
  await slideIn(page, 2).waitFor();

  await page.keyboard.press("l");
  await page.keyboard.press("w");
  await item(/^“yes” from B/).press("ArrowRight");
  await item("Drop it").press("Enter");
  const outcome = () =>
    slideIn(page, "what-if")
      .getByText(/^What if “yes” from B/)
      .waitFor();
  await outcome();
  await expect.poll(() => fragmentOf(page)).toMatch(/&slide=3&whatif=drop:VOTE:B:Coordinator:1,end$/);
  const link = await fragmentOf(page);
  await page.reload();
  await outcome();
  await page.keyboard.press("l");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save as a scenario" }).click(),
  ]);
  expect(readFileSync(await download.path(), "utf8")).toContain(
    "drop: { message: VOTE, from: B, to: Coordinator, nth: 1 }",
  );

  await follow(page, link.slice(0, -5));
  await told(page, "The “What if?” of this link was cut short");
  await slideIn(page, 2).waitFor();
  await follow(page, link.replace(":1,", ":99,"));
  await told(page, "This run has no moment at which VOTE from B to Coordinator is lost.");
  await play(page, recordedLessons[0]!.replace(".yaml", ""));
  await told(page, /This is a recording of etcd/);
  await page.keyboard.press("w");
  await told(page, "Real servers are not deterministic");
});

it("opens the rows and the links of a what-if by click and key", async () => {
  const { page } = await visits.openCached("#lesson=12&slide=2&whatif=delay:READ_REPLY:B:C:1:6000,end");
  const slide = slideIn(page, "what-if");
  const button = (name: string) => slide.getByRole("button", { name });
  const says = (words: string | RegExp) => slide.getByText(words).first().waitFor();
  await says(/Client 3's read/);
  await button("All results").click();
  await button("linearizable").click();
  await says("This run is linearizable.");
  await button("The whole run").click();
  await says("with the change");
  await button("All results").press("Space");
  await button("client 2").press("Enter");
  await says(/Client 2's read/);
  await button("All results").click();
  await button("What changed").press("Enter");
  await says(/Client 3's read/);
});

it("from the disk, the address follows lesson and slide, and Back and a reload return to them", async () => {
  const { page } = await visits.open(visits.site.onDisk);
  await expect.poll(() => fragmentOf(page)).toBe("#lessons");
  await follow(page, "#lesson=12&slide=2");
  await page.locator(slideText).first().waitFor();
  expect(await shownSlide(page)).toMatch(/\b2 of \d/);
  await page.keyboard.press("ArrowRight");
  const third = "#lesson=12&slide=3";
  await expect.poll(() => fragmentOf(page)).toBe(third);
  expect(await page.title()).toBe("Lesson 12 · Lightcone");
  expect(await copiedLink(page)).toBe(`${visits.site.onDisk}${third}`);

  await page.getByRole("button", { name: "Lessons" }).click();
  await place(page, "Recordings").click();
  await expect.poll(() => fragmentOf(page)).toBe("#recordings");
  await page.goBack();
  await expect.poll(() => shownPlace(page)).toBe("Lessons");
  await page.goBack();
  await expect.poll(() => shownSlide(page)).toMatch(/\b3 of \d/);
  await page.reload();
  await expect.poll(() => shownSlide(page)).toMatch(/\b3 of \d/);
  await page.goBack();
  await expect.poll(() => shownPlace(page)).toBe("Lessons");

  await follow(page, "#lesson=12-quorum-not-lin");
  await told(page, "Perhaps it was cut short");
});

it("plays in a sandboxed frame of another origin, which has neither storage nor clipboard", async () => {
  const address = `${visits.site.hosted}#lesson=${lesson}`;
  const course = await serve((_request, response) => {
    response.setHeader("content-type", "text/html");
    response.end(`<iframe sandbox="allow-scripts" width="1000" height="700" src="${address}"></iframe>`);
  });
  onTestFinished(() => course.close());
  const { page, problems } = await visits.open(course.origin);
  const frame = page.frames()[1]!;
  await frame.locator(slideText).first().waitFor();
  await expect(frame.evaluate(() => localStorage.length)).rejects.toThrow("sandboxed");
  expect(
    await frame.evaluate("document.fonts.load('1em \"Inter Variable\"').then((all) => all.length)"),
  ).toBe(1);
  await frame.getByRole("button", { name: "Next" }).click();
  expect(await copiedLink(page, frame)).toBe(`${visits.site.hosted}#lesson=12&slide=2`);
  expect(problems.splice(0)).toEqual([expect.stringContaining("Clipboard API has been blocked")]);
});

it("a link holds a sketch, and neither a link that was cut short nor Back loses what was typed", async () => {
  const { hosted } = visits.site;
  const text = "P: a\nP -> Q: <b>m1</b>\nQ: größer";
  const { page } = await visits.openCached(`#sketch=${await packSketch(text)}`);
  await expect.poll(() => sketchIn(page)).toBe(text);
  await place(page, "Lessons").click();
  await expect.poll(() => fragmentOf(page)).toBe("#lessons");
  await place(page, "Sketch").click();
  await editor(page).click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type(" still");
  const typed = `${text} still`;
  const link = await copiedLink(page);
  await expect.poll(() => page.url()).toBe(link);

  await page.goBack();
  await expect.poll(() => shownPlace(page)).toBe("Lessons");
  await page.goBack();
  await expect.poll(() => page.url()).toBe(link);
  await follow(page, new URL(link).hash.slice(0, -12));
  await told(page, /cut short.* line 3.* Your own sketch is unchanged/);
  expect(await sketchIn(page)).toBe(typed);

  // On the disk too, the editor and the writer of PDF are loaded when they are needed.
  const other = await visits.open(link.replace(hosted, visits.site.onDisk));
  await expect.poll(() => sketchIn(other.page)).toBe(typed);
  await editor(other.page).click();
  const [download] = await Promise.all([
    other.page.waitForEvent("download"),
    other.page.keyboard.press("ControlOrMeta+E"),
  ]);
  expect(readFileSync(await download.path(), "latin1")).toMatch(/^%PDF-.*%%EOF\s*$/s);
});

it("opens a page of format 1 without running it, and a scenario from Windows, and says what it cannot open", async () => {
  const { page } = await visits.open(visits.site.onDisk);
  await choose(page, "nodes.log", "node-1 started");
  await told(page, "nodes.log is not an exported page, a scenario or a sketch.");
  await choose(page, "history.txt", "0 :invoke :read nil");
  await told(page, "history.txt is a history, which this web page cannot check");
  await choose(page, "mine.yaml", "name: Mine\ncluster:\n  nodes: many\n");
  await told(page, "mine.yaml:3:");

  const old = readFileSync(join(oldPages, "page-1.txt"), "utf8");
  await choose(page, "old.html", `${old}<script>document.title = "run"</script>`);
  const events = JSON.parse(readFileSync(join(oldPages, "page-1.events.txt"), "utf8")) as unknown;
  await expect.poll(() => page.evaluate("window.__lightcone.events()")).toEqual(events);
  expect(await page.title()).not.toBe("run");

  await page.keyboard.press("ControlOrMeta+E");
  const dialog = page.getByRole("dialog");
  expect(await dialog.getByRole("option", { name: "Recording file" }).count()).toBe(0);
  await dialog.getByLabel("Format").selectOption("jsonl");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByRole("button", { name: "Export", exact: true }).click(),
  ]);
  const lines = readFileSync(await download.path(), "utf8")
    .trim()
    .split("\n");
  expect(lines).toHaveLength((events as unknown[]).length);

  const scenario = readFileSync(join(scenarioFolder, `${lesson}.yaml`), "utf8").replaceAll("\n", "\r\n");
  await choose(page, "mine.yaml", Buffer.from(`\uFEFF${scenario}`, "utf16le"));
  await page.locator(slideText).first().waitFor();
  await page.getByRole("button", { name: "Copy link" }).click();
  await told(page, "Only this tab has this recording");
});

it("fits a phone, and is played by touch", async () => {
  const phone = { viewport: { width: 375, height: 667 }, isMobile: true, hasTouch: true };
  const { page } = await visits.open(`${visits.site.hosted}#lesson=${lesson}`, phone);
  const outside = () =>
    page.locator("header button:visible, nav button:visible").evaluateAll((buttons) =>
      buttons
        .filter((button) => button.closest("[inert]") === null)
        .filter((button) => button.getBoundingClientRect().right > 375)
        .map((button) => button.outerHTML),
    );
  await page.locator(slideText).first().waitFor();
  await page.getByRole("button", { name: "Next" }).tap();
  await expect.poll(() => fragmentOf(page)).toContain("slide=2");
  expect(await outside()).toEqual([]);
  await page.getByRole("button", { name: "Lessons" }).tap();
  await expect.poll(() => shownPlace(page)).toBe("Lessons");
  expect(await outside()).toEqual([]);
});

it("from the disk, an algorithm gives the traces of the command line, and no code stops the page", async () => {
  const { onDisk } = visits.site;
  const { page, requests } = await visits.open(`${onDisk}#algorithm=paxos`);
  const algorithm = new AlgorithmPlace(page);
  const inNode = Promise.all([hashOfAlgorithm("paxos", 7), hashOfAlgorithm("paxos.ts", 7, counter())]);
  await algorithm.trace();
  await algorithm.chooseSeed(7);
  const shipped = await algorithm.trace();
  await algorithm.paste(counter());
  expect([shipped, await algorithm.trace()]).toEqual(await inNode);

  await algorithm.button("Explore").click();
  await algorithm.sees(/No violation in all [\d,]+ states of runs with at most/);

  await algorithm.paste(endless);
  await algorithm.button("Line 9").waitFor();
  await algorithm.paste(backtracking);
  const ended = new Promise((resolve) => page.workers()[0]!.once("close", resolve));
  await algorithm.button("Cancel").click();
  await ended;
  await algorithm.sees("The diagram shows an earlier run.");
  await algorithm.paste(counter('fetch("index.html");'));
  await algorithm.note().getByText("fetch").waitFor();
  const folder = new URL(".", onDisk).href;
  expect(
    requests.slice(1).filter((url) => !url.startsWith(`${folder}assets/`) && !/^(blob|data):/.test(url)),
  ).toEqual([]);
  expect(readFileSync(join(visits.site.folder, "index.html"), "utf8")).not.toContain("unsafe-eval");
});

it("keeps edited code over a reload and a reset, and runs the code of a link only after a click", async () => {
  const { page } = await visits.openCached();
  const algorithm = new AlgorithmPlace(page);
  await page.getByRole("button", { name: "paxos.ts" }).click();
  await algorithm.paste(counter());
  await algorithm.property("all agree").waitFor();
  await expect.poll(() => fragmentOf(page)).toBe("#algorithm=paxos");
  const link = await copiedLink(page);
  await page.reload();
  await algorithm.property("all agree").waitFor();
  await algorithm.button("Reset").click();
  await algorithm.property("one value is chosen").waitFor();
  await algorithm.button("Open").click();
  await page.getByRole("menuitem", { name: "Earlier code" }).click();
  await page.getByRole("menuitem", { name: "1. paxos.ts" }).click();
  await expect.poll(algorithm.code).toBe(counter());

  await choose(
    page,
    "own.yaml",
    "name: Own\ncluster: { kind: ./paxos.ts, nodes: [A] }\nsteps: [do: { kill: A }]",
  );
  await told(page, "own.yaml names code in other files (./paxos.ts)");

  const course = await serve((_request, response) => {
    response.setHeader("content-type", "text/html");
    response.end(`<iframe sandbox="allow-scripts" width="1200" height="750" src="${link}"></iframe>`);
  });
  onTestFinished(() => course.close());
  await page.goto(course.origin);
  const framed = new AlgorithmPlace(page, page.frames()[1]);
  await framed.sees("paxos.ts has not been run");
  await framed.idle();
  expect(page.workers()).toEqual([]);
  await framed.button("Run this code").click();
  await framed.property("all agree").waitFor();
});

it("breaks Paxos step by hand, without a lab", async () => {
  const { page } = await visits.openCached("#algorithm=paxos");
  await beginByHand(page);
  await takeDiskAway(page);
  await click(page, ...forgetfulAcceptor);
  await told(page, "is broken");
});

it("keeps presenting a lesson or a sketch over a reload", async () => {
  for (const link of ["lesson=12", `sketch=${await packSketch("P -> Q: m\nQ -> P: n")}`]) {
    const { page } = await visits.openCached(`#${link}`);
    await slideIn(page)
      .or(editor(page).filter({ hasText: "Q -> P" }))
      .waitFor();
    await page.keyboard.press(link.startsWith("sketch") ? "ControlOrMeta+Enter" : "F5");
    await slideIn(page, 0).waitFor();
    await page.keyboard.press("PageDown");
    await page.reload();
    await slideIn(page, 1).waitFor();
    await page.getByRole("button", { name: "Stop presenting" }).waitFor();
  }
});

it("has the fullest bar of a lesson in one row on a phone", async () => {
  const phone = { viewport: { width: 360, height: 700 }, hasTouch: true };
  const { page } = await visits.open(`${visits.site.hosted}#lesson=51&slide=99`, phone);
  await slideIn(page, "change").waitFor();
  for (const button of await page.locator('[data-part="slides-bar"] button').all()) {
    const { x, y, width, height } = (await button.boundingBox())!;
    expect(x + width).toBeLessThanOrEqual(360);
    expect(y + height).toBeLessThan(60);
  }
});

describe("its simulated cluster", () => testCluster(visits));

describe("old browsers", () => testBrowsers(visits));
