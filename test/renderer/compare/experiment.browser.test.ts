/** "Try other settings…" beyond the guide: refusals, typed settings, and cancelling. */
import { expect, it } from "vitest";
import { useRealWindow } from "../shell/real-window.ts";
import { settingsForm, settingsTable } from "./first-experiment.ts";

const real = useRealWindow(2, { hasLessons: false });
const { button } = real;

it("refuses with the reason, takes typed settings for a scenario, and cancels", async () => {
  const { page, running } = real;
  const [form, table] = [settingsForm(page), settingsTable(page)];
  await running.call("data.put", { node: "node-1", key: "k", value: "v" });
  await button("By hand").click();
  await button("By hand").and(page.locator("[aria-pressed=true]")).waitFor();
  await real.command("Try other settings…");
  await form
    .getByRole("alert")
    .getByText(/by hand/)
    .waitFor();
  await page.keyboard.press("Escape");

  // It takes minutes to simulate, so it still runs when it is cancelled.
  const long = "name: Long\ncluster: { nodes: 9 }\nload: { for: 1h, rate: 1 }\n";
  await running.call("scenario.open", { name: "long.yaml", content: btoa(long) });
  await real.listScenarios();
  await button("Try other settings…").click();
  await button("Remove setting 4").click();
  await form.getByLabel("Changes of setting 3").fill("w=7");
  await page.keyboard.press("Enter");
  await form.getByRole("alert").getByText(/w=7/).waitFor();
  await form.getByLabel("Changes of setting 3").fill("w=3");
  await page.keyboard.press("Enter");
  await table.getByRole("progressbar").waitFor();
  await table.getByRole("button", { name: "Cancel" }).click();
  await table.getByText(/Cancelled after \d+ of 15 runs/).waitFor();
  await button("Change the settings…").click();
  expect(await form.getByLabel("Changes of setting 3").inputValue()).toBe("w=3");
  expect(real.complaints).toEqual([]);
});
