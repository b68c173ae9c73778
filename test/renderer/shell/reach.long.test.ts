/** The views and places, what opens over them, and what the lessons show, for everybody and in every theme. */
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import { Axe } from "./axe.ts";
import { makeConflict, throughTheWindow } from "./panels.ts";
import { goOnTo } from "../slides/ways.ts";
import { useRealWindow } from "./real-window.ts";

describe("the window for everybody", () => {
  const real = useRealWindow();
  const { button } = real;
  let page: Page;
  let axe: Axe;
  beforeEach(async () => {
    ({ page } = real);
    axe = new Axe(real);
    await makeConflict(real);
  });

  it("has nothing that axe finds in any view or place", async () => {
    await throughTheWindow(real, (name) => axe.look(name, "main"));
    expect(axe.found.join("\n")).toBe("");
  });

  it("has nothing that axe finds in menus and dialogs", async () => {
    for (const name of ["Export", "View and help"]) {
      await button(name).click();
      await page.getByRole("menu").waitFor();
      await axe.look(name, "[role=menu]");
      await page.keyboard.press("Escape");
      await page.getByRole("menu").waitFor({ state: "detached" });
    }
    for (const [key, name] of [
      ["ControlOrMeta+Shift+P", "Command palette"],
      ["?", "Keyboard shortcuts"],
      ["m", "Note"],
      ["ControlOrMeta+s", "Keep this recording"],
    ] as const) {
      await page.keyboard.press(key);
      await page.getByRole("dialog", { name }).waitFor();
      await axe.look(name, "dialog");
      await page.keyboard.press("Escape");
      await page.getByRole("dialog").waitFor({ state: "detached" });
    }
    await real.search().fill("kill");
    await page.keyboard.press("ArrowDown");
    await axe.look("the search field", '[data-part="top"]');
    await page.keyboard.press("Escape");
    await real.live().click();
    await page.getByRole("menuitem", { name: "New cluster…" }).click();
    await button("Replication").click();
    await axe.look("a new cluster", "dialog");
    expect(axe.found.join("\n")).toBe("");
  });

  it("has nothing that axe finds in a card, a lecture, a scenario and its answer", async () => {
    await real.command("Three things to try");
    await page.getByText("Write a value and follow it").click();
    await button("Write drink = tea").click();
    await page.getByText(/have stored “tea”/).waitFor();
    await axe.look("a card", '[data-part="inspector"]');
    await page.keyboard.press("l");
    await page.getByRole("main", { name: "Lecture mode" }).waitFor();
    await axe.look("a lecture", "body");
    await page.keyboard.press("l");
    await real.listScenarios();
    await page
      .getByRole("list", { name: "Scenarios" })
      .getByRole("button", { name: "Quorum reads that write back" })
      .click();
    await button("Simulate").click();
    await goOnTo(page, "step");
    await axe.look("a scenario", "body");
    await goOnTo(page, "answer");
    await axe.look("its answer", "body");
    expect(axe.found.join("\n")).toBe("");
  });
});
