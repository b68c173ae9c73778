/** The diagram clock and the node's clock in a real browser, over three simulated nodes. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, it, onTestFinished } from "vitest";
import { writeRecording } from "../../../../main/transfer/recording.ts";
import { format } from "../../../../shared/clock/vector-clock.ts";
import { noAnnotations } from "../../../../shared/contract/annotations.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { exportFile, report } from "../../../main/transfer/recordings.ts";
import { useSimulatedWindow } from "../../shell/real-window.ts";
import { searchField, showDetail, subjectButton } from "../../shell/ways.ts";
import { ClockWatch } from "../../walk/clock-rule.ts";
import { labelOf, pictureOf, writeOf } from "./by-hand.ts";

const real = useSimulatedWindow(3, { width: 1440, height: 900 });
const nodes = ["node-1", "node-2", "node-3"];

/** The name of the inspector's clock, and its entries for an event. */
async function clockShown(page: Page, { id }: RecordedEvent): Promise<string> {
  const choice = page.getByRole("article").getByRole("radio", { checked: true });
  const entries = await page.locator(`tr[data-event="${id}"] td`).allTextContents();
  return `${await choice.textContent()} ⟨${entries.join()}⟩`;
}

async function select(page: Page, { id }: RecordedEvent): Promise<void> {
  await searchField(page).fill(`event:${id}`);
  await page.keyboard.press("Enter");
  await page.locator(`tr[data-event="${id}"]`).waitFor();
  await searchField(page).fill("");
  await pictureOf(page).focus();
}

async function hideKey(key: string): Promise<void> {
  await subjectButton(real.page).click();
  await real.page.getByPlaceholder("Find a key").fill(key);
  await real.page.getByRole("option", { name: key, exact: true }).locator("[data-box]").click();
  await real.page.keyboard.press("Escape");
}

/** Writes at W 3, so that each write has ended everywhere before the next. Returns its request. */
async function put(node: string, key: string, value: string): Promise<RecordedEvent> {
  await real.running.call("data.put", { node, key, value, w: 3 });
  await writeOf(real.page, value).or(pictureOf(real.page).getByText(value)).first().waitFor();
  return (await real.running.recorded()).findLast(({ name }) => name === "request")!;
}

async function exportedPage(events: readonly RecordedEvent[], event: number): Promise<Page> {
  const dir = mkdtempSync(join(tmpdir(), "lightcone-clocks-test-"));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const [recording, html] = [join(dir, "two-keys.lightcone"), join(dir, "two-keys.html")];
  const meta = { name: "Two keys", createdAt: 1e12, recordedBy: "0.0.0" };
  await writeRecording(recording, { meta, events, annotations: noAnnotations }, report);
  await exportFile(recording, html, {
    format: "html",
    view: { event, detail: "messages", eventClock: "diagram" },
  });
  // Lanes need this height for clocks at the finer levels.
  const viewport = { width: 1440, height: 1200 };
  const page = await real.browser.newPage({ viewport, offline: true, reducedMotion: "reduce" });
  onTestFinished(() => page.close());
  await page.goto(pathToFileURL(html).href);
  return page;
}

it("a write keeps both its clocks under every view, reopened and exported", async () => {
  const { page, running } = real;
  const watch = new ClockWatch();
  await running.untilAlive(nodes);
  const question = await put("node-1", "question", "lunch");
  const answer = await put("node-2", "answer", "yes");
  // Counted by hand: node-2 has stored the question, which node-1 had sent in its first step.
  const diagram = "Diagram clock ⟨1,2,0⟩";
  const own = `Node's clock ${format(answer.clock!, nodes)}`;
  const expectClock = async (shown: string, where = page) => {
    await expect.poll(() => clockShown(where, answer)).toBe(shown);
    expect(await watch.judge(where)).toEqual([]);
  };

  await real.command("Clocks: show the vector clock of each event");
  await select(page, answer);
  await expectClock(diagram);
  await select(page, question);
  await page.keyboard.press("e");
  await select(page, answer);
  await page.getByRole("heading", { name: "One happened before the other" }).waitFor();
  await expectClock(diagram);
  await page.keyboard.press("Escape");

  await hideKey("question");
  await pictureOf(page).getByText("lunch").first().waitFor({ state: "detached" });
  await labelOf(page, "⟨1,2,0⟩").waitFor();
  for (let count = 0; count < 8; count++) await put("node-3", "answer", `later${count}`);
  await select(page, answer);
  for (const key of ["w", "d", "a", "s"]) {
    await page.keyboard.press(key);
    await real.idle();
    await expectClock(diagram);
  }

  await real.showDetail("messages");
  await expectClock(own);
  await page.getByRole("radio", { name: "Diagram clock", exact: true }).click();
  for (const detail of ["messages", "everything", "story"] as const) {
    await real.showDetail(detail);
    await expectClock(diagram);
    await page.keyboard.press("t");
    await expectClock(own);
    await real.command("Event clock: diagram clock");
  }

  const events = await running.recorded();
  await running.call("cluster.new", { nodes: 1, preset: "lab" });
  await real.live(1).waitFor();
  await real.goTo("Recordings");
  await page.getByRole("button", { name: /^Open/ }).last().click();
  await page.getByText("Recorded simulation").waitFor();
  await real.idle();
  await select(page, answer);
  await expectClock(diagram);

  const exported = await exportedPage(events, answer.id);
  await exported.locator(`tr[data-event="${answer.id}"]`).waitFor();
  await expectClock(diagram, exported);
  await exported.getByRole("button", { name: "Export", exact: true }).click();
  const [picture] = await Promise.all([
    exported.waitForEvent("download"),
    exported.getByRole("menuitem", { name: "as SVG" }).click(),
  ]);
  expect(readFileSync(await picture.path(), "utf8")).toContain(
    "is the diagram clock, with nodes in name order",
  );
  await showDetail(exported, "story");
  await labelOf(exported, "⟨1,2,0⟩").waitFor();
  await exported.keyboard.press("t");
  await expectClock(own, exported);
  expect(real.complaints).toEqual([]);
});
