/** Names, numbers and long values stay readable, in the whole window over a simulated cluster. */
import { expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";
import { outlineRow } from "../shell/ways.ts";

const real = useSimulatedWindow(3, { width: 1100, height: 800 });
const row = (text: string | RegExp) => outlineRow(real.page, text);
const put = (node: string, value: string) => real.running.call("data.put", { node, key: "meeting", value });
const shownText = () => real.page.locator("body").innerText();

it("a writer that has lost its clock is node-2′ in every view, and its table fits", async () => {
  for (const node of ["node-1", "node-2", "node-3"]) await put(node, `at ${node}`);
  await real.running.call("node.kill", { node: "node-2" });
  await real.running.call("node.restart", { node: "node-2", clock: "lose" });
  await expect
    .poll(() =>
      put("node-2", "eleven").then(
        () => true,
        () => false,
      ),
    )
    .toBe(true);
  await row(/write meeting = eleven.* ok/).click();
  const table = real.panel("comparison").locator("> div");
  await table.getByRole("columnheader", { name: "node-2′" }).waitFor();
  await expect.poll(() => table.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  expect(await shownText()).not.toContain("._");
  await real.openView("keys");
  await real.panel("keys").getByText("node-2′:").first().waitFor();
  expect(await shownText()).not.toContain("._");
});

it("shortens a long value, shows a recovery in its own colour, and gives the filters of the events room", async () => {
  await real.running.call("partition.make", { kind: "isolate", node: "node-3" });
  await real.running.call("partition.heal", { all: true });
  await put("node-1", "long ".repeat(60));
  await row(/write meeting = (long ){8}… \(300 characters\), at node-1/)
    .locator("[data-details]")
    .waitFor();
  expect(await real.panel("outline").innerText()).not.toContain("SHA-256");
  const colourOf = (text: string) =>
    real
      .panel("outline")
      .getByText(text)
      .first()
      .evaluate((span) => getComputedStyle(span).color);
  expect(await colourOf("Network healed")).not.toBe(await colourOf("cut off"));

  await real.openView("events");
  const filters = real.page.getByRole("search", { name: "Filter the events" });
  const key = (await filters.getByLabel("Key").boundingBox())!;
  const words = (await filters.getByRole("searchbox").boundingBox())!;
  expect(words.x > key.x + key.width || words.y > key.y + key.height).toBe(true);
  expect(words.width).toBeGreaterThan(200);
});
