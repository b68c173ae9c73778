/** The export dialog and the sign of work while slides are being made. */
import { expect, it } from "vitest";
import { readPageFile } from "../../../main/transfer/page-file.ts";
import { click, openExport, savedBy, written } from "../guides/reader.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { spoilTab } from "../shell/shared-tab.ts";

const real = useRealWindow(3, { hasLessons: false });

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

it("exports a format without slides meanwhile", async () => {
  const { page } = real;
  const finish = await suggestSlowly();
  await page.getByRole("dialog").getByLabel("Format").selectOption("csv");
  const { name } = await savedBy(page, () => click(page.getByRole("dialog"), "Export"));
  expect(name).toMatch(/\.csv$/);
  await click(page.locator('[data-part="working"]'), "Cancel");
  finish();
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
