/** The keys of a dialog whose focused control is gone. */
import { expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";

const real = useSimulatedWindow(3);

it("one Escape closes a dialog that has lost the focus, and no key acts behind it", async () => {
  const { page, running } = real;
  const dialog = page.getByRole("dialog");
  await real.command("Select node-2");
  for (const loss of ["disabled", "hidden"]) {
    for (const keys of [["Escape"], ["k", "Escape"]]) {
      await real.command("New cluster…");
      await dialog.getByRole("button", { name: "Cancel" }).focus();
      await page.evaluate(`document.activeElement.${loss} = true`);
      await expect.poll(() => page.evaluate("document.activeElement === document.body")).toBe(true);
      for (const key of keys) await page.keyboard.press(key);
      await expect.poll(() => dialog.count()).toBe(0);
    }
  }
  await page.getByRole("article", { name: "Selected node node-2" }).waitFor();
  expect((await running.node("node-2")).status).toBe("running");
});
