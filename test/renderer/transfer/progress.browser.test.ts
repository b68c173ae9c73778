/** The export dialog while it finds the episodes of a session that goes on, and while slides are made. */
import { expect, it } from "vitest";
import { readPageFile } from "../../../main/transfer/page-file.ts";
import { useSimulatedWindow } from "../shell/real-window.ts";
import { click, openExport, savedBy, written } from "../guides/reader.ts";
import { spoilTab } from "../shell/shared-tab.ts";

const real = useSimulatedWindow(3);

it("shows progress until it has the episodes, also while a load fails", async () => {
  const { page, running } = real;
  const dialog = page.getByRole("dialog");
  for (const node of ["node-2", "node-3"]) await running.call("node.kill", { node });
  await running.call("load.set", { running: true, opsPerSecond: 20 });
  await real
    .panel("outline")
    .getByRole("button", { name: /^\d+ failed/ })
    .waitFor();
  spoilTab();
  const loaded = Promise.withResolvers<void>();
  await page.route(/episode-picker/, (route) => loaded.promise.then(() => route.continue()));
  await real.button("Export").click();
  await page.getByRole("menuitem", { name: "PDF…" }).click();
  await dialog.getByRole("progressbar").waitFor();
  loaded.resolve();
  await dialog.getByRole("region", { name: "Preview" }).waitFor();
  await dialog
    .getByRole("checkbox", { name: /failed/ })
    .first()
    .waitFor();
  expect(await dialog.getByRole("progressbar").count()).toBe(0);
});

/** Opens the dialog of a web page, and asks for slides. They are not made until the result is called. */
async function suggestSlowly(): Promise<() => void> {
  const { page, running } = real;
  await running.call("data.put", { node: "node-1", key: "cart", value: "milk" });
  await written(page, "milk");
  spoilTab();
  const loaded = Promise.withResolvers<void>();
  await page.route(/suggestions/, (route) => loaded.promise.then(() => route.continue()));
  await openExport(page, "Web page…");
  await click(page.getByRole("dialog"), "Suggest slides");
  await page.getByRole("dialog").getByText("Making slides…").waitFor();
  return loaded.resolve;
}

it("says that it is making slides, and exports when it has them", async () => {
  const { page } = real;
  const finish = await suggestSlowly();
  const { name, bytes } = await savedBy(page, async () => {
    await click(page.getByRole("dialog"), "Export");
    await page.getByRole("button", { name: "Waiting for the slides…", disabled: true }).waitFor();
    finish();
  });
  const { annotations } = readPageFile({ name, text: bytes.toString() });
  expect(annotations.deck?.slides.map(({ caption }) => caption)).toEqual([expect.stringContaining("milk")]);
  await page.locator('[data-part="working"]').waitFor({ state: "detached" });
});

it("keeps the sign when the dialog is closed, and makes no slides after its Cancel", async () => {
  const { page, running } = real;
  const sign = page.locator('[data-part="working"]');
  const finish = await suggestSlowly();
  await click(page.getByRole("dialog"), "Cancel");
  await sign.getByText("Making slides…").waitFor();
  await click(sign, "Cancel");
  finish();
  await sign.waitFor({ state: "detached" });
  const { session } = await running.call("lab.state", {});
  expect((await running.call("annotations.get", { session: session.id })).deck?.slides ?? []).toEqual([]);
});
