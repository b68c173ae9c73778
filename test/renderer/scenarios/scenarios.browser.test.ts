/** Scenarios without slides and hunts in the window, over a real lab: started, played, revealed, and opened at their proof. */
import { copyFileSync, cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import { findLedgers, writeMerged } from "../../../main/hunt/merged-folder.ts";
import { openFiles } from "../../../main/sessions/open-files.ts";
import { addressShowing } from "../../../main/web/running.ts";
import type { HuntFailure } from "../../../shared/contract/studio.ts";
import { commandText } from "../../../shared/text/command-text.ts";
import { exampleAlgorithm, exampleBlock } from "../../docs/example-algorithm.ts";
import { textOfFile } from "../../docs/guides/guide.ts";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { temporaryDir } from "../../main/lab/temporary.ts";
import { storeWith } from "../../main/plug-ins/stores.ts";
import { goOnTo, nextSlide, slideIn } from "../slides/ways.ts";
import { dropFile } from "../transfer/ways.ts";
import { type LabChoice, type RealWindow, useRealWindow } from "../shell/real-window.ts";
import { fillWrite } from "../shell/ways.ts";

/** Violated under every seed: the clock is in memory, so the numbers begin again after the restart. */
const twice = `
name: Numbers given out twice
cluster: { nodes: [A, B, C], clocks: memory }
steps:
  - do: { mint: { node: A, client: before } }
  - do: [{ kill: A }, { restart: A }]
  - do: { mint: { node: A, client: after } }
expect:
  - unique-ids: true
`;
const patient = `
name: Patience
lesson: 91
cluster: { nodes: [A, B] }
steps:
  - do: { note: Wait. }
  - after: 5m
    do: { note: Over. }
expect: []
`;
const misspelt = "name: Misspelt\nstep: []\n";

let real: RealWindow;
let page: Page;
let running: RunningLab;

/** Each test has a lab of one node, with four scenarios of the user's. */
function giveEachALab(choice: LabChoice): void {
  const own = useRealWindow(1, choice);
  beforeEach(() => {
    real = own;
    ({ page, running } = real);
    const folder = join(running.dataDir, "scenarios");
    mkdirSync(folder);
    copyFileSync(join(import.meta.dirname, "without-slides.yaml"), join(folder, "without-slides.yaml"));
    writeFileSync(join(folder, "twice.yaml"), twice);
    writeFileSync(join(folder, "patient.yaml"), patient);
    writeFileSync(join(folder, "misspelt.yaml"), misspelt);
  });
}

const button = (name: string) => real.button(name);
const panel = (name: string) => real.panel(name);
const scenario = (name: RegExp) =>
  page.getByRole("list", { name: "Scenarios" }).getByRole("button", { name });
const isFocused = (name: RegExp) => scenario(name).evaluate((element) => element === document.activeElement);
const spoken = (text: string | RegExp) =>
  page.locator('[data-part="spoken"]').getByText(text).waitFor({ state: "attached" });
const explanation = () => page.getByRole("complementary", { name: "Explanation" });
const outcome = () => page.getByRole("region", { name: "The last run" });
const expectations = () => outcome().getByRole("list", { name: "Expectations" }).getByRole("button");
const newestSeen = () => page.evaluate(() => window.__lightcone.events().at(-1)?.id ?? 0);
const selectedEvent = (name: string) => panel("inspector").getByRole("heading", { name });

/** The lab opens the recording only when the user is typing into the form Write, which must stay. */
async function simulateAndTurnToForm(): Promise<void> {
  const { lab } = running;
  const dispatch = lab.dispatch.bind(lab);
  const typed = Promise.withResolvers<void>();
  lab.dispatch = async (name, params) => {
    if (name === "session.open") await typed.promise;
    return dispatch(name, params);
  };
  await button("Simulate").click();
  await real.goTo("Lab");
  const form = await fillWrite(page, "cart", "milk");
  typed.resolve();
  const offer = button("Open its recording");
  await offer.or(slideIn(page, 0)).waitFor();
  expect(await form.count()).toBe(1);
  await page.keyboard.press("Escape");
  await form.waitFor({ state: "detached" });
}

describe("the user's scenarios", () => {
  giveEachALab({ hasLessons: false });

  it("plays a scenario: simulated, as a deck of its steps, the answer hidden until its end, then its proof", async () => {
    // The inspector then calls events by their recorded names.
    await real.showDetail("messages");
    await real.listScenarios();
    await scenario(/Without slides/).click();
    // The explanation comes after the answer.
    expect(await panel("lessons").getByText("Follow the arrows").count()).toBe(0);
    await page.getByLabel("Seed", { exact: true }).fill("4");
    await button("Simulate").click();

    await spoken(/^Slide 1 of 8\. Without slides.*C does e before anything reaches it/);
    await nextSlide(page);
    await spoken("Did e happen before that?");
    await nextSlide(page);
    await spoken('Step 1: C does "e"');
    expect(await explanation().count()).toBe(0);

    // The lab shows the same step, goes on from step to step, and does not give the answer away.
    await page.keyboard.press("x");
    await outcome().getByText("simulated, seed 4").waitFor();
    await selectedEvent("step").waitFor();
    await panel("inspector").getByText('Step 1 of the scenario: C does "e"').waitFor();
    await page.keyboard.press(">");
    await panel("inspector").getByText('Step 2 of the scenario: A does "a"').waitFor();
    await page.keyboard.press("<");
    await panel("inspector").getByText('Step 1 of the scenario: C does "e"').waitFor();
    await button("Next step").click();
    await panel("inspector").getByText('Step 2 of the scenario: A does "a"').waitFor();
    await button("Previous step").click();
    await panel("inspector").getByText('Step 1 of the scenario: C does "e"').waitFor();
    expect(await expectations().count()).toBe(0);

    await button("Show as slides").click();
    await goOnTo(page, "answer");
    await spoken("both pairs are concurrent.");
    await explanation().getByText("Follow the arrows").waitFor();
    await explanation().getByText("All 4 expectations hold.").waitFor();
    await nextSlide(page);
    await button("Next lesson: Patience").waitFor();
    // A view that is still drawing delays the slide's marks until the user has chosen others.
    const drawing = await page.evaluateHandle(() => {
      const view = document.body.appendChild(document.createElement("div"));
      view.dataset["idle"] = "false";
      return view;
    });
    await button("Explore in the lab").click();
    await outcome().getByText("Follow the arrows").waitFor();
    await outcome().getByText("All 4 expectations hold.").click();
    const concurrent = expectations().filter({ hasText: "d ∥ e" });
    await concurrent.click();
    await selectedEvent("TELL").waitFor();
    await drawing.evaluate((view) => view.remove());
    await real.idle();
    await concurrent.getByText("event 1 of 2").waitFor();
    await concurrent.click();
    await selectedEvent("e internal, local").waitFor();
    await concurrent.getByText("event 2 of 2").waitFor();
    await outcome().getByText("Seed and trace").click();
    await outcome()
      .getByText(/^[0-9a-f]{64}$/)
      .waitFor();
    await button("Copy the hash of the trace").click();
    await page.getByText("Copied the hash of the trace.").first().waitFor();
    // A page in the desktop shell may not use the clipboard.
    await page.evaluate(() => {
      navigator.clipboard.writeText = () => Promise.reject(new Error("denied"));
    });
    await button("Copy the hash of the trace").click();
    await expect.poll(() => page.evaluate(() => String(getSelection()))).toMatch(/^[0-9a-f]{64}$/);
    await real.idle();
    expect(real.complaints).toEqual([]);
    await outcome().getByRole("listitem").filter({ hasText: "d ∥ e" }).getByText("Why?").click();
    await page.getByRole("heading", { name: "Why does this hold: d ∥ e" }).waitFor();
    await page.getByRole("button", { name: "C recorded a local event" }).waitFor();
  });

  it("shows the answer when the end of the recording is reached, and runs again with another seed", async () => {
    await real.listScenarios();
    await scenario(/Without slides/).click();
    await page.getByLabel("Seed", { exact: true }).fill("4");
    await page.getByLabel("Seed", { exact: true }).press("Enter");
    await goOnTo(page, "step");
    await page.keyboard.press("x");
    for (let step = 1; step <= 5; step++) {
      await panel("inspector").getByText(`Step ${step} of the scenario`).waitFor();
      await outcome().getByText("Predict the outcome first.").waitFor();
      await page.keyboard.press("PageDown");
    }
    await outcome().getByText("All 4 expectations hold.").waitFor();
    await page.keyboard.press("Home");
    await expect.poll(() => page.getByLabel("Moment shown").getAttribute("aria-valuetext")).toBe("0.000 s");
    await real.listScenarios();
    await simulateAndTurnToForm();
    await real.listScenarios();
    await button("Open the recording").click();
    await slideIn(page, 0).waitFor();
    await page.keyboard.press("x");
    await outcome().getByText("Predict the outcome first.").waitFor();
    await button("Run again with another seed").click();
    await slideIn(page, 0).waitFor();
    await page.keyboard.press("x");
    await outcome().getByText("simulated, seed 5").waitFor();
    await button("Back to live").click();
    await real.listScenarios();
    await button("Open the recording").click();
    await slideIn(page, 0).waitFor();
  });

  it("opens a run that has failed in the lab, and ends its deck with that verdict", async () => {
    await real.listScenarios();
    await scenario(/Numbers given out twice/).click();
    await button("Simulate").click();
    await outcome().getByText("1 of 1 expectation is violated.").waitFor();
    await button("Show as slides").waitFor();
    await page.keyboard.press("x");
    await goOnTo(page, "answer");
    await spoken("Violated. Expected: no id is handed out twice.");
    expect(real.complaints).toEqual([]);
  });

  it("runs a scenario on real processes beside the cluster, and cancels it when told", async () => {
    await real.listScenarios();
    await scenario(/Patience/).click();
    await button("Run on real processes").click();
    await outcome().getByRole("progressbar", { name: "Steps carried out" }).waitFor();
    await outcome().getByText("Step 1 of 2: Wait.").waitFor();
    await expect.poll(() => button("Simulate").isDisabled()).toBe(true);
    await button("Watch the cluster").click();
    await page.getByText("A scenario on real processes").waitFor();
    await expect.poll(newestSeen).toBeGreaterThan(0);
    const before = await newestSeen();
    await expect.poll(newestSeen).toBeGreaterThan(before);
    await button("Cancel the run").click();
    await outcome().getByText("Cancelled in step 1 of 2.").waitFor();
    await real.goTo("Lab");
    await real.live().waitFor();
    await expect.poll(async () => (await running.state()).studio.run?.status).toBe("cancelled");
  });

  it("forgets the mistake of a lesson when it is dropped again, and keeps its messages off the slide's buttons", async () => {
    const lesson = /```yaml\n(.*?)```/s.exec(textOfFile("docs/writing-lessons.md"))![1]!;
    const drop = (text: string) => dropFile(page, "mine.yaml", Buffer.from(text));
    const mistake = page.getByText(/"captoin" is not a field/);
    await drop(lesson.replace("caption:", "captoin:"));
    await mistake.first().waitFor();
    await drop(lesson);
    const next = page.getByRole("button", { name: "Next slide" });
    await next.waitFor();
    await expect.poll(() => mistake.count()).toBe(0);
    await drop("name: [");
    const message = page.getByRole("listitem").filter({ hasText: "not well-formed YAML" });
    const [box, below] = [(await message.boundingBox())!, (await next.boundingBox())!];
    expect(box.y + box.height).toBeLessThanOrEqual(below.y);
  });

  it("opens a merged hunt from elsewhere, shows its groups and gaps, and opens a failure at its proof", async () => {
    const old = join(import.meta.dirname, "../../main/hunt/old");
    const merged = temporaryDir();
    writeMerged(merged, findLedgers([join(old, "shards-0.3.0")]));
    cpSync(join(old, "hunt"), join(running.dataDir, "hunts", "first release"), { recursive: true });
    await real.showDetail("messages");
    await real.goTo("Hunts");
    const open = async (folder: string) => {
      await page.getByLabel("Folder of a hunt").fill(folder);
      await button("Open the hunt").click();
    };
    await open(join(merged, "nowhere"));
    await panel("hunts").getByRole("alert").getByText("nowhere does not exist").waitFor();

    await page
      .getByRole("list", { name: "Saved hunts" })
      .getByRole("button", { name: "first release" })
      .click();
    await page.getByRole("heading", { name: "2 failures in 1 group" }).waitFor();
    await page.getByRole("button", { name: "Seed 1, and 1 more like it" }).click();
    await page.getByText("Saved recording").waitFor();

    await real.goTo("Hunts");
    await open(merged);
    await page.getByText("The hunt is not complete. 4 failures so far.").waitFor();
    expect(await page.getByRole("list", { name: "Gaps" }).innerText()).toMatch(
      /^Shard 3\/3 lacks 2 seeds\s+2, 5\s+lightcone hunt SCENARIO --seeds 1..6 --shard 3\/3 --collect --out /,
    );
    await page.getByRole("button", { name: /Seed 3, and 3 more like it.*Like it: 1, 4, 6/ }).click();
    await selectedEvent("minted").waitFor();
    expect(real.complaints).toEqual([]);
  });

  it("asks before it plays a dropped scenario that names code, and only once", async () => {
    const store = storeWith(join(running.dataDir, "scenarios"), "mine.js", "");
    const text = "name: With code\ncluster: { nodes: 1, storage: { clocks: ./mine.js } }\n";
    const dialog = page.getByRole("dialog", { name: "Run this code?" });
    const start = () => running.call("scenario.record", { scenario: "code.yaml", seed: 1 });
    await dropFile(page, "code.yaml", Buffer.from(text));
    await dialog.getByText(store).waitFor();
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await expect(start()).rejects.toMatchObject({ code: "needs_agreement" });
    await dropFile(page, "code.yaml", Buffer.from(text));
    await dialog.getByRole("button", { name: "Run the code" }).click();
    await expect
      .poll(async () => (await running.state()).studio.run)
      .toMatchObject({ name: "With code", status: "over" });
    await start();
  });

  it("runs a scenario of programs on real processes, after it has shown the whole command", async () => {
    const echo = join(import.meta.dirname, "../../programs/echo.mjs");
    const command = ["sh", "-c", `echo debug; exec '${process.execPath}' '${echo}'`];
    const text = `name: My program
cluster: { kind: program, nodes: 1, settings: { command: ${JSON.stringify(command)}, workload: echo } }
steps: [{ do: { call: { node: n0, request: { kind: echo, echo: hi } } } }]`;
    writeFileSync(join(running.dataDir, "scenarios", "program.yaml"), text);
    const refused = { code: "refused", message: expect.stringContaining("cannot be simulated") };
    await expect(running.call("scenario.record", { scenario: "program", seed: 1 })).rejects.toMatchObject(
      refused,
    );
    await expect(running.call("hunt.start", { scenario: "program", from: 1, to: 2 })).rejects.toMatchObject(
      refused,
    );
    await real.goTo("Lessons");
    await page.getByRole("radio", { name: "All scenarios" }).click();
    await scenario(/My program/).click();
    await button("Run on real processes").waitFor();
    expect(await button("Simulate").count()).toBe(0);
    await button("Run on real processes").click();
    const dialog = page.getByRole("dialog", { name: "Run this code?" });
    await dialog.getByText(commandText(command)).waitFor();
    await dialog.getByRole("button", { name: "Run the code" }).click();
    await expect.poll(async () => (await running.state()).studio.run?.verdict?.verdict).toBe("holds");
    await goOnTo(page, "answer");
    await spoken(/As expected: .*echo/);
    await page.keyboard.press("x");
    await real.goTo("Lessons");
    await outcome()
      .getByText(/^Note: .*debug/)
      .waitFor();
    expect(real.complaints).toEqual([]);
  });

  it("plays and hunts a scenario that names an algorithm, whose failure opens at its proof as a file", async () => {
    const folder = join(running.dataDir, "scenarios");
    const file = join(folder, "eager.ts");
    writeFileSync(file, exampleAlgorithm.replace("++s.oks < peers.length", "++s.oks > 1"));
    writeFileSync(join(folder, "eager.yaml"), exampleBlock("yaml").replace("mutex.ts", "eager.ts"));
    const wish = { scenario: "eager", from: 1, to: 1, stopAtFirst: true };
    await expect(running.call("hunt.start", wish)).rejects.toMatchObject({ code: "needs_agreement" });
    await running.call("scenario.start", {
      scenario: "eager",
      world: "simulated",
      seed: 1,
      allowCode: [file],
    });
    await expect.poll(async () => (await running.state()).studio.run?.verdict?.verdict).toBe("violated");
    await running.call("hunt.start", wish);
    await expect.poll(async () => (await running.state()).studio.hunt?.status).toBe("over");
    const [{ minimised }] = (await running.state()).studio.hunt!.failures as readonly [HuntFailure];

    // As `lightcone lab FOLDER` does it.
    const path = join(minimised!.path, "..", "session.lightcone");
    const { sessions } = await openFiles((...asked) => running.call(...asked), [path]);
    await page.goto("about:blank");
    await page.goto(addressShowing(real.host.url, sessions));
    await panel("inspector").getByText("“one inside” is broken").first().waitFor();
    expect(real.complaints).toEqual([]);
  });
});

describe("with the shipped scenarios", () => {
  giveEachALab({ hasLessons: true });

  it("brings up the view that a step names, also in lecture mode, and closes it with the recording", async () => {
    await real.listScenarios();
    await scenario(/Reading from a leader, with the fix/).click();
    await button("Simulate").click();
    await goOnTo(page, "step");
    await button("Show the Raft logs").click();
    await button("Close the Raft logs").waitFor();
    await page.keyboard.press("l");
    await page.getByRole("main", { name: "Lecture mode" }).getByRole("region", { name: "Group 0" }).waitFor();
    await page.keyboard.press("l");
    await button("Back to live").click();
    await panel("ring").waitFor();
  });

  it("leads from the palette to the list, which arrows go through, and which says what is wrong in a file and where it lies", async () => {
    await page.keyboard.press("ControlOrMeta+Shift+P");
    await page.getByPlaceholder("Type a command").fill("run a scenario");
    await page.getByRole("option", { name: "Run a scenario…", selected: true }).waitFor();
    await page.keyboard.press("Enter");
    await expect.poll(() => isFocused(/Happened-before/)).toBe(true);
    await page.keyboard.press("ArrowDown");
    await expect.poll(() => isFocused(/The order of delivery/)).toBe(true);
    await page.keyboard.press("Enter");
    await expect.poll(() => scenario(/The order of delivery/).getAttribute("aria-pressed")).toBe("true");

    await scenario(/misspelt/).click();
    await panel("lessons")
      .getByText(/^misspelt\.yaml:2: /)
      .waitFor();
    expect(await button("Simulate").count()).toBe(0);
    await panel("lessons")
      .getByText(join(running.dataDir, "scenarios", "misspelt.yaml"))
      .waitFor();
    await scenario(/Without slides/).click();
    await page.getByLabel("Seed", { exact: true }).fill("many");
    await page.getByText(/^A seed is a whole number/).waitFor();
    await expect.poll(() => button("Simulate").isDisabled()).toBe(true);
  });

  it("hunts, makes the failure small, and opens it at its proof", async () => {
    await real.showDetail("messages");
    await real.goTo("Hunts");
    await panel("hunts").getByText("A hunt plays one scenario under many seeds").waitFor();
    await panel("hunts").getByText("register whose readers do not write back").waitFor();
    await page.getByLabel("Scenario").selectOption({ label: "Numbers given out twice" });
    await page.getByLabel("Seeds to").fill("0");
    await page.getByText("The first seed is greater than the last: swap them.").waitFor();
    await expect.poll(() => button("Hunt").isDisabled()).toBe(true);
    await page.getByLabel("Seeds to").fill("3");
    await page.getByText("Stop at the first failure").click();
    await button("Hunt").click();

    const failures = page.getByRole("list", { name: "Seeds that failed" });
    await page.getByText("The hunt is over. 3 failures.").waitFor();
    await expect.poll(() => failures.getByRole("listitem").count()).toBe(3);
    await expect
      .poll(() => page.getByRole("progressbar", { name: "Seeds tried" }).getAttribute("value"))
      .toBe("3");
    const second = failures.getByRole("button", { name: /Seed 2/ });
    await second.getByText(/Minimised: 3 → 1 node,/).waitFor();
    await second.click();

    await page.getByText("Saved recording").waitFor();
    const { studio } = await running.state();
    const proof = studio.hunt?.failures.find(({ seed }) => seed === 2)?.proof;
    expect(proof).toEqual(expect.any(Number));
    const named = `window.__lightcone.events().find((event) => event.id === ${proof}).name`;
    await expect.poll(() => page.evaluate(named)).toBe("minted");
    await button("Open in the timeline").click();
    await selectedEvent("minted").waitFor();
    await button("Show as slides").waitFor();
    expect(real.complaints).toEqual([]);
  });

  it("cancels a hunt that would take long, and keeps what it knows", async () => {
    await real.goTo("Hunts");
    const progress = page.getByRole("region", { name: "Progress of the hunt" });
    const reached = progress.getByRole("table", { name: /rare paths? reached/ });
    await page.getByLabel("Scenario").selectOption({ label: "Unique ids in a storm" });
    await page.getByLabel("Seeds to").fill("1000000");
    await button("Hunt").click();
    await progress.getByText("seeds 1 to 1000000").waitFor();
    await reached.waitFor();
    await button("Cancel the hunt").click();
    await page.getByText(/^The hunt was cancelled\./).waitFor();
    expect(await page.getByRole("region", { name: "What was checked" }).innerText()).toMatch(
      /client operations\. Random faults were drawn from: [^]*expectations held:\s+\w/,
    );
    expect(await page.getByRole("list", { name: "Saved hunts" }).innerText()).toMatch(/\d{4}, \d\d:\d\d/);
    await button("Hunt").waitFor();
    await expect.poll(() => reached.count()).toBe(1);
  });
});
