/** The export dialog while it finds the episodes of a session that goes on. */
import { expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";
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
