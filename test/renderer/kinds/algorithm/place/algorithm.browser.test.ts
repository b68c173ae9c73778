/** The place Algorithm in the installed lab: a real browser, a real file, and real processes. */
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { eventually } from "../../../../eventually.ts";
import { publishedIn } from "../../../../published/published.ts";
import { useRealWindow } from "../../../shell/real-window.ts";
import { dropFile } from "../../../transfer/ways.ts";
import { AlgorithmPlace } from "./place.ts";
import { counter, forgetful } from "./samples.ts";

const real = useRealWindow(1, { hasLessons: false });
const folder = mkdtempSync(join(tmpdir(), "lightcone-algorithm-"));
afterAll(() => rmSync(folder, { recursive: true }));

const tab = () => real.page.getByRole("navigation", { name: "Places" }).getByText("Algorithm");

it("shows a dropped file without running it, and gives the Lab its cluster back", async () => {
  const place = new AlgorithmPlace(real.page);
  expect(await tab().count()).toBe(0);
  await dropFile(real.page, "counter.ts", Buffer.from(counter("Date.now();")));
  await place.sees("counter.ts has not been run");
  await place.editor().press("ControlOrMeta+Enter");
  await place.idle();
  expect(await place.note().count(), "the mistake is found only by loading the code").toBe(0);
  await place.button("Run this code").click();
  await place.note().getByText("Date reads the real clock").waitFor();

  await place.paste(counter());
  await place.property("true at the end").waitFor();
  await real.goTo("Lab");
  await real.live().waitFor();
  await tab().click();
  await real.panel("timeline").getByText("count").first().waitFor();
  expect(real.complaints).toEqual([]);
});

it("leaves its low inspector to the states until the outline is asked for", async () => {
  await real.command("Algorithm: Paxos");
  await new AlgorithmPlace(real.page).trace();
  const height = () => real.panel("outline").evaluate((outline) => outline.clientHeight);
  expect(await height()).toBe(0);
  await real.button("View and help").click();
  await real.page.getByRole("menuitem", { name: "What happened" }).click();
  await real.page.getByRole("treeitem").last().click();
  await expect.poll(height).toBeGreaterThan(200);
});

it("hunts a bug that only a search finds soon, opens its steps by hand, and sees it cured", async () => {
  const place = new AlgorithmPlace(real.page);
  const { file, path } = publishedIn("tuning").find((each) => each.file === "raft-double-count.js")!;
  const text = readFileSync(path, "utf8");
  await dropFile(real.page, file, Buffer.from(text));
  await place.button("Run this code").click();
  await place.button("Hunt").click();
  await place.sees(/Seed \d+ fails. Minimised, it has 10 of its \d+ steps/);
  await place.property("one leader in a term").waitFor();
  await place.paste(text.replace("bug: true", "bug: false"));
  await place.sees("This failure is gone");
  await place.paste(text);
  await place.button("Step through it").click();
  await place.sees(/duplicate VOTE/);
  await place.whole().locator('[data-state="broken"]').getByText("one leader in a term").waitFor();
  expect(real.complaints).toEqual([]);
});

it("explores within bounds that can be changed, opens a counterexample, and can be cancelled", async () => {
  const { page } = real;
  const place = new AlgorithmPlace(page);
  const { file, path } = publishedIn("tuning").find((each) => each.file === "three-phase-commit.js")!;
  const text = readFileSync(path, "utf8");
  const exploreWith = async (timeouts: string) => {
    await place.button("Bounds").click();
    await page.getByLabel("Timeouts").fill("many");
    await page.getByText("Write a whole number from 0 up").waitFor();
    await page.getByLabel("Timeouts").fill(timeouts);
    await page.getByLabel("Crashes", { exact: true }).fill("0");
    await real.button("Explore within these").click();
  };
  await dropFile(page, file, Buffer.from(text));
  await place.button("Run this code").click();
  await place.button("Explore").click();
  await place.sees(/"one outcome" is broken after 11 steps/);
  await place.sees(/A output commit; then [BC] output abort/);
  await place.button("Step through it").waitFor();
  await exploreWith("1");
  await place.sees(/No violation in all [\d,]+ states of runs with at most/);
  await place.paste(text.replace("bug: true", "bug: false"));
  await page.getByRole("region", { name: "Exploration" }).waitFor({ state: "detached" });
  await exploreWith("50");
  await place.sees(/50 timeouts and 0 crashes: depth \d+/);
  await place.button("Cancel").click();
  await place.sees(/Not finished, because it was interrupted: no violation in any run of up to \d+ steps/);
  expect(real.complaints).toEqual([]);
});

it("keeps the window when a picture throws, here and in the Lab", async () => {
  const { page } = real;
  const failed = (subject: string) => page.getByText(`Lightcone failed to draw this ${subject}`);
  await dropFile(page, "counter.ts", Buffer.from(counter()));
  await new AlgorithmPlace(page).button("Run this code").click();
  await real.panel("timeline").getByText("count").first().waitFor();
  // Each picture asks for the size of its type when it appears.
  await page.evaluate(`{
    const usual = getComputedStyle;
    window.isBroken = true;
    window.getComputedStyle = (element, ...others) => {
      if (window.isBroken && element.closest("[data-part=timeline], [data-part=cluster]")) throw new Error("no ink");
      return usual(element, ...others);
    };
  }`);
  await real.goTo("Lab");
  await failed("timeline").waitFor();
  await failed("view").waitFor();
  await page.getByRole("alert").getByText("The error was: no ink").first().waitFor();
  await real.live().waitFor();
  await tab().click();
  await failed("run").waitFor();
  await page.evaluate("window.isBroken = false");
  await real.button("Draw it again").click();
  await real.panel("timeline").waitFor();
});

it("runs a file again when it is saved, keeps no recording of that, and restarts its processes", async () => {
  const { page, running } = real;
  const place = new AlgorithmPlace(page);
  const path = join(folder, "counter.ts");
  const saveByRenaming = (text: string) => {
    writeFileSync(`${path}~`, text);
    renameSync(`${path}~`, path);
  };
  const sessions = () =>
    readdirSync(join(running.dataDir, "sessions")).filter((name) => name.endsWith(".lightcone"));
  const before = sessions();
  writeFileSync(path, forgetful);
  await running.call("algorithm.watch", { path });
  await page.reload();
  await place.sees(path);
  await place.editor().press("x");
  expect(await place.code(), "the file is read-only here").toBe(forgetful);

  await place.button("Hunt").click();
  await place.sees("Seed 1 fails. Minimised, it has");
  await place.property("false at the end").waitFor();
  await place.editor().locator(".chosen").getByText("ADD").waitFor();
  saveByRenaming(counter());
  await place.sees("This failure is gone");

  await place.whole().getByRole("radio", { name: "random" }).click();
  await place.chooseSeed(7);
  const good = await place.trace();
  writeFileSync(path, counter("n.state.count +=;"));
  await place.button("Line 9").waitFor();
  await place.sees("The diagram shows an earlier run.");
  expect(await place.trace()).toBe(good);
  rmSync(path);
  await place.sees("there is no such file");
  writeFileSync(path, `${counter()}// again`);
  await place.note().waitFor({ state: "detached" });
  expect(await place.trace(), "the seed has stayed").toBe(good);
  expect(sessions()).toEqual(before);

  const [download] = await Promise.all([
    page.waitForEvent("download"),
    real
      .command("Export: Mermaid")
      .then(() => page.getByRole("dialog").getByRole("button", { name: "Export" }).click()),
  ]);
  expect(readFileSync(await download.path(), "utf8")).toContain("title counter, seed 7");
  expect(sessions(), "an export needs a recording").toHaveLength(before.length + 1);

  await place.button("Run as real processes").click();
  await real.button("Start the algorithm").click();
  await place.whole().waitFor({ state: "detached" });
  await real.live(2).waitFor();
  const pid = await running.pidOf("A");
  saveByRenaming(forgetful);
  await real.button("Restart with the new code").click();
  await page.getByText("has changed since").waitFor({ state: "detached" });
  await eventually(() => running.call("node.call", { node: "A", request: { kind: "act", action: "click" } }));
  expect(await running.pidOf("A")).not.toBe(pid);
  expect(real.complaints).toEqual([]);
});
