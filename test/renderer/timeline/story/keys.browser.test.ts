/** The keys that the story draws, and their choice in its title. */
import { expect, it } from "vitest";
import { Axe } from "../../shell/axe.ts";
import { useSimulatedWindow } from "../../shell/real-window.ts";
import { fillWrite, outlineRow, subjectButton } from "../../shell/ways.ts";
import { pictureOf } from "./by-hand.ts";

const real = useSimulatedWindow(3, { width: 1440, height: 900 });

/** The keys that have bands in sight. */
async function banded(): Promise<string> {
  const texts = await pictureOf(real.page).locator("text").allTextContents();
  return [...new Set(texts.flatMap((text) => /^(\w): /.exec(text)?.[1] ?? []))].sort().join(" ");
}

it("draws the latest keys, and the title, a request and a conflict change which", async () => {
  const { page } = real;
  const timeline = real.panel("timeline");
  const title = () => subjectButton(page).innerText();
  const put = (key: string, value: string, node = "node-1") =>
    real.running.call("data.put", { node, key, value, w: 3, context: {} });
  for (const key of ["a", "b", "c", "d", "e"]) await put(key, "1");
  await expect.poll(banded).toBe("b c d e");
  await timeline.getByText("1 key hidden, still counted in the diagram clock").waitFor();

  await pictureOf(page).getByText("write d = 1: ").click();
  await expect.poll(() => subjectButton(page).getAttribute("data-subject")).toBe("key d");
  expect([await title(), await banded()]).toEqual(["keys b, c, d, e", "b c d e"]);
  await page.keyboard.press("Escape");

  await real.running.call("load.set", { running: true, opsPerSecond: 20 });
  await page.getByText(/^Load: \d+ requests/).waitFor();
  await real.running.call("load.set", { running: false });
  await real.button("Show all").click();
  await timeline.getByText("bands for 4 of 5 keys").waitFor();
  await timeline.getByText(/^\d+ other requests? hidden$/).waitFor();
  expect(await title()).toBe("keys a, b, c, d, e");

  await subjectButton(page).click();
  const option = (name: string) => page.getByRole("option", { name, exact: true });
  for (const key of ["e", "d"]) await option(key).locator("[data-box]").click();
  await page.keyboard.type("b");
  await option("b").and(page.locator("[aria-selected=true]")).waitFor();
  await page.keyboard.press("Shift+Enter");
  await expect.poll(title).toBe("keys a, c");
  expect(await option("b").getAttribute("aria-checked")).toBe("false");
  const axe = new Axe(real);
  await axe.look("keys", "dialog");
  expect(axe.found).toEqual([]);
  await page.keyboard.press("Escape");

  for (const key of ["f", "g"]) {
    await fillWrite(page, key, "1");
    await page.keyboard.press("Enter");
    await outlineRow(page, `write ${key}`).waitFor();
  }
  await expect.poll(banded).toBe("a c f g");

  await put("g", "2", "node-2");
  await outlineRow(page, "Conflict in g").click();
  await expect.poll(title).toBe("key g");
  expect(await banded()).toBe("");
  await real.button("Back to the present").click();
  await expect.poll(title).toBe("keys a, c, f, g");
  expect(real.complaints).toEqual([]);
});
