/** Requests after a reload, in lecture mode and from a second window, in a real browser over a simulated cluster. */
import { afterEach, expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";

const real = useSimulatedWindow();
const form = () => real.page.getByRole("dialog");
const typeKey = (key: string) => form().getByLabel("Key", { exact: true }).fill(key);

afterEach(() => expect(real.complaints).toEqual([]));

it("the form preselects the kind of each key, and warns of the other kind", async () => {
  await real.running.call("data.put", { node: "node-1", key: "lock", value: "mine", consistency: "strong" });
  await real.running.call("data.put", { node: "node-1", key: "cart", value: "milk" });
  await real.page.reload();
  await real.button("Read").click();
  await form().getByText("More").click();
  const consistency = form().getByLabel("Consistency");
  await consistency.selectOption("strong");
  await form().getByText("Strong and eventual keys are separate.").waitFor();
  await consistency.selectOption("eventual");
  await typeKey("lock");
  await expect.poll(() => consistency.inputValue()).toBe("strong");
  await real.page.keyboard.press("Enter");
  await real.page.getByRole("treeitem", { name: /read lock.*mine/ }).waitFor();
});

it("lecture mode keeps the controls, their commands and the outline", async () => {
  const { page } = real;
  await page.locator("body").dispatchEvent("keydown", { key: "д", code: "KeyL" });
  await page.getByRole("main", { name: "Lecture mode" }).getByRole("button", { name: "Kill" }).waitFor();
  expect(await page.getByText("A real cluster of").count()).toBe(0);
  await page.keyboard.press("Control+Shift+P");
  await page.getByPlaceholder("Type a command").fill("write");
  await page.keyboard.press("Enter");
  await typeKey("talk");
  await page.keyboard.press("Enter");
  await real.button("What happened").click();
  await page.getByRole("treeitem", { name: /write talk/ }).waitFor();
});

it("the menu opens another window, whose address does not show the token", async () => {
  const { page } = real;
  await real.button("View and help").click();
  const [other] = await Promise.all([
    page.context().waitForEvent("page"),
    page.getByRole("menuitem", { name: "Open another window" }).click(),
  ]);
  await other.getByRole("button", { name: "Write", exact: true }).waitFor();
  expect(other.url()).not.toContain("token");
});

it.each([
  ["a form", () => real.button("Write").click()],
  ["a menu", () => real.live().click()],
  [
    "a context menu",
    () =>
      real
        .panel("cluster")
        .locator("svg:has([data-node])")
        .click({ button: "right", position: { x: 5, y: 5 } }),
  ],
])("Escape closes %s, although a toast has appeared since", async (_, open) => {
  const { page } = real;
  await open();
  await page.locator(":is(dialog, [role=menu]):focus-within").waitFor();
  // Without a selection, this key only shows a toast.
  await page.locator("body").dispatchEvent("keydown", { key: "x" });
  await page.getByText("Select a node or a link first").first().waitFor();
  await real.idle();
  await page.keyboard.press("Escape");
  await form().or(page.getByRole("menu")).waitFor({ state: "detached" });
});
