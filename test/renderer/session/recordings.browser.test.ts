/** Recordings in the window: kept, opened, played, taken out as files and back in. */
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { useRealWindow } from "../shell/real-window.ts";

describe("recordings in the window", () => {
  const real = useRealWindow(2, { hasLessons: false });
  const { complaints, idle, button, panel } = real;
  let page: Page;
  let running: RunningLab;
  beforeEach(() => {
    ({ page, running } = real);
  });

  it("keeps a recording, replays it without the controls that change the past, and deletes it when told twice", async () => {
    await running.call("data.put", { node: "node-1", key: "errand", value: "milk" });
    // The answer can be here before the recording has its events.
    const isRecorded = `window.__lightcone.events().some((event) => event.key === "errand")`;
    await expect.poll(() => page.evaluate(isRecorded)).toBe(true);
    await idle();
    await page.keyboard.press("ControlOrMeta+s");
    await page.getByLabel("Name").fill("Milk");
    await page.keyboard.press("Enter");
    await page
      .getByText(/^Kept as “Milk”/)
      .first()
      .waitFor();
    await real.goTo("Recordings");
    await page.getByRole("row", { name: /Milk/ }).getByRole("button", { name: "Open" }).click();
    await page.getByText("Saved recording").waitFor();
    await idle();
    for (const name of ["Kill", "Partition"]) await expect.poll(() => button(name).count()).toBe(0);
    await real.search().fill("errand");
    await real.search().press("Enter");
    // Which of its events was recorded first, and so is found first, differs: the put, or a copy of it on its way.
    await panel("inspector").getByText("Details", { exact: true }).click();
    await panel("inspector").getByRole("button", { name: "errand", exact: true }).waitFor();
    // The tab of the recording leaves the top bar little room.
    const size = page.viewportSize()!;
    for (const width of [1024, 900]) {
      await page.setViewportSize({ ...size, width });
      const places = (await page.getByRole("navigation", { name: "Places" }).boundingBox())!;
      const field = (await real.search().boundingBox())!;
      expect(field.x >= places.x + places.width || field.y >= places.y + places.height).toBe(true);
    }
    await page.setViewportSize(size);
    await real.search().press("Escape");
    await expect.poll(() => real.search().inputValue()).toBe("");
    const moment = page.getByLabel("Moment shown");
    const now = async () => Number(await moment.inputValue());
    const end = await now();
    await button("One event back").click();
    await button("One event back").click();
    await expect.poll(now).toBeLessThan(end);
    const before = await running.state();
    for (const key of ["k", "x", "p"]) await page.keyboard.press(key);
    await idle();
    expect(await page.getByRole("dialog").count()).toBe(0);
    expect((await running.state()).nodes).toEqual(before.nodes);

    await real.goTo("Recordings");
    expect(await button("Keep this recording…").count()).toBe(0);
    await page.getByRole("row", { name: /Milk/ }).getByRole("button", { name: "Delete…" }).click();
    await button("Cancel").click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
    await expect.poll(() => page.getByRole("row", { name: /Milk/ }).count()).toBe(1);
    await page.getByRole("row", { name: /Milk/ }).getByRole("button", { name: "Delete…" }).click();
    await button("Delete the recording").click();
    await page.getByRole("row", { name: /Milk/ }).waitFor({ state: "detached" });
    await real.goTo("Lab");
    await real.live().waitFor();
    expect(complaints).toEqual([]);
  });

  it("plays a recording from its beginning, holds it, and stops at its end", async () => {
    await running.call("session.save", { name: "Played" });
    await real.goTo("Recordings");
    await page
      .getByRole("row", { name: /Played/ })
      .getByRole("button", { name: "Open" })
      .click();
    await page.getByText("Saved recording").waitFor();
    await idle();
    const moment = page.getByLabel("Moment shown");
    const now = async () => Number(await moment.inputValue());
    const [first, last] = [
      Number(await moment.getAttribute("min")),
      Number(await moment.getAttribute("max")),
    ];
    await expect.poll(now).toBeCloseTo(last, 0);
    // Slow enough that it cannot reach the end while one looks.
    await page.getByLabel("Replay speed").selectOption("0.1");
    await button("Replay from the start").click();
    await button("Pause the replay").waitFor();
    await expect.poll(now).toBeGreaterThan(first + 10);
    expect(await now()).toBeLessThan(last);
    await page.keyboard.press("Space");
    await button("Play from here").waitFor();
    await page.getByLabel("Replay speed").selectOption("10");
    await moment.fill(String(last - 200));
    await expect.poll(now).toBeCloseTo(last - 200, 0);
    await button("Play from here").click();
    await expect.poll(() => moment.getAttribute("aria-valuetext")).toBe("the end");
    await button("Replay from the start").waitFor();
  });

  it("turns the timeline over to wherever the time cursor goes", async () => {
    const moment = page.getByLabel("Moment shown");
    const now = async () => Number(await moment.inputValue());
    await real.showDetail("messages");
    await running.call("session.save", { name: "Turned" });
    await real.goTo("Recordings");
    await page
      .getByRole("row", { name: /Turned/ })
      .getByRole("button", { name: "Open" })
      .click();
    await page.getByText("Saved recording").waitFor();
    await idle();
    for (let times = 0; times < 8; times++) await page.keyboard.press("w");
    const [first, last] = [
      Number(await moment.getAttribute("min")),
      Number(await moment.getAttribute("max")),
    ];
    await idle();
    await moment.fill(String(last - 5));
    await expect.poll(now).toBeCloseTo(last - 5, 0);
    const diagram = page.getByLabel(/^Timeline of/);
    await idle();
    const { width } = (await diagram.boundingBox())!;
    await diagram.click({ position: { x: width * 0.75, y: 10 } });
    await expect.poll(now).not.toBeCloseTo(last - 5, 1);
    expect(await now()).toBeGreaterThan(last - (last - first) / 4);
  });

  it("says that nothing is being recorded, for as long as it is so", async () => {
    const [sessions, moved] = [join(running.dataDir, "sessions"), join(running.dataDir, "moved")];
    renameSync(sessions, moved);
    writeFileSync(sessions, "a file where the folder was");
    await page.getByRole("alert").getByText("Nothing is being recorded").waitFor();
    rmSync(sessions);
    renameSync(moved, sessions);
    await page.getByRole("alert").getByText("Nothing is being recorded").waitFor({ state: "detached" });
  });

  it("takes a copy of a session out as a file and the file back in, and goes back and forward between it and live", async () => {
    await real.goTo("Recordings");
    const download = page.waitForEvent("download");
    await button("Save a copy as a file…").first().click();
    const path = await (await download).path();
    const chooser = page.waitForEvent("filechooser");
    await button("Import…").click();
    await (await chooser).setFiles(path);
    await page.getByText("Saved recording").waitFor();
    await idle();
    const year = new RegExp(`\\b${new Date().getFullYear()}\\b(?! events)`, "g");
    expect((await panel("recording").innerText()).match(year), "the date is given once").toHaveLength(1);
    const [live, recorded] = [real.live(), page.getByText("Saved recording")];
    await button("Back to live").click();
    await live.waitFor();
    await page.goBack();
    await recorded.waitFor();
    await page.goBack();
    await live.waitFor();
    await page.goForward();
    await recorded.waitFor();
    await page.reload();
    await recorded.waitFor();
    await page.goForward();
    await live.waitFor();
  });

  it("keeps its file input while the chooser is open", async () => {
    await real.goTo("Recordings");
    // The handle of a chooser would keep the input alive, so this holds it weakly in place of the chooser.
    await page.evaluate(() => {
      HTMLInputElement.prototype.click = function () {
        Reflect.deleteProperty(HTMLInputElement.prototype, "click");
        Reflect.set(window, "chosen", new WeakRef(this));
      };
    });
    await button("Import…").click();
    await page.waitForFunction("window.chosen !== undefined");
    await page.requestGC();
    expect(await page.evaluate("window.chosen.deref()?.dispatchEvent(new Event('cancel'))")).toBe(true);
  });

  it("says that a file is not a recording, in a message that takes no click from what lies under it", async () => {
    await running.call("session.save", { name: "Below" });
    await real.goTo("Recordings");
    const rows = page.getByRole("row", { name: /Below/ });
    await rows.first().waitFor();
    const chooser = page.waitForEvent("filechooser");
    await button("Import…").click();
    await (
      await chooser
    ).setFiles({ name: "holiday.lightcone", mimeType: "image/png", buffer: Buffer.from("no session") });
    // An error stays until it is closed, so it is there for as long as the click may take.
    const message = page.locator('li[data-state="open"]');
    await message.getByText("holiday.lightcone cannot be opened as a recording").first().waitFor();
    expect(await page.getByText("Saved recording").count()).toBe(0);
    await rows.first().getByRole("button", { name: "Open" }).click();
    await page.getByText("Saved recording").waitFor();
    expect(await message.count()).toBe(1);
    await message.getByRole("button", { name: "Close" }).click();
    await message.waitFor({ state: "detached" });
  });
});
