/** Earlier clusters in the window: resumed, and deleted to make room. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useRealWindow } from "../shell/real-window.ts";

const real = useRealWindow(3, { hasLessons: false });

it("resumes the cluster of a recording after asking, and offers the way back; tidying up keeps the one that runs", async () => {
  const { running, page, button, idle } = real;
  const nameNow = async () => (await running.state()).cluster.name;
  const first = await nameNow();
  await running.call("data.put", { node: "node-1", key: "errand", value: "milk" });
  await running.call("cluster.new", { nodes: 2, preset: "lab" });
  const second = await nameNow();
  await real.goTo("Recordings");
  await button("Resume…").click();
  await button("Cancel").click();
  expect(await nameNow()).toBe(second);
  await button("Resume…").click();
  await button("Resume it").click();
  await page.getByText("The earlier cluster runs again.").first().waitFor();
  expect(await nameNow()).toBe(first);
  const { values } = await running.call("data.get", { node: "node-2", key: "errand" });
  expect(values).toMatchObject([{ value: "milk" }]);
  await button("Resume the one before").click();
  await expect.poll(nameNow).toBe(second);
  await real.live(2).waitFor();

  await real.goTo("Recordings");
  await button("Tidy up…").click();
  const list = page.getByRole("list", { name: "To be deleted" });
  await list.getByText(/^Data of 3 nodes/).waitFor();
  for (const theme of ["light", "dark", "projector"]) {
    await page.evaluate((name) => (document.documentElement.dataset["theme"] = name), theme);
  }
  await page.getByLabel("Earlier clusters").selectOption("Older than a day");
  await page.getByText("There is nothing of that age to delete.").waitFor();
  await page.getByLabel("Earlier clusters").selectOption("Any age");
  await page.getByRole("button", { name: /^Delete \d/ }).click();
  await page
    .getByText(/of disk space were freed/)
    .first()
    .waitFor();
  expect(readdirSync(join(running.dataDir, "nodes"))).toEqual([second]);
  await idle();
  expect(real.complaints).toEqual([]);
});
