/** Requests after a reload, in lecture mode and from a second window, in a real browser over a simulated cluster. */
import { afterEach, expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";

const real = useSimulatedWindow(3, { width: 1600, height: 800 });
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

it("two clients that have seen the same value make siblings", async () => {
  const { page } = real;
  const write = async (value: string, replacing: string) => {
    await form().getByText(replacing).waitFor();
    await form().getByLabel("Value").fill(value);
    await page.keyboard.press("Enter");
    await page.getByRole("treeitem", { name: new RegExp(`= ${value}.*ok`) }).waitFor();
  };
  await real.button("Write").click();
  await write("D2", "Nothing is overwritten: node-1 has no value for this key.");
  await real.button("Read").click();
  await form().getByText("More").click();
  await real.button("Add a client").click();
  await real.button("Read through node-2").click();
  await page.getByRole("treeitem", { name: /client 1 writes cart = D2/ }).waitFor();
  await real.button("Write").click();
  await write("D3", "It replaces “D2”, which client 2 has seen.");
  await real.button("Write").click();
  await form().getByRole("radio", { name: "client 1" }).check();
  await write("D4", "It replaces “D2”, which client 1 has seen.");
  await page.getByRole("treeitem", { name: /Conflict in cart/ }).waitFor();
  await page.getByRole("treeitem", { name: /client 1 writes cart = D4, at node-1/ }).click();
  await page.getByText(/had seen, and replaces\s*D2\s*has not seen\s*D3/).waitFor();
});

it("a node's menu sets its wall clock wrong, and the chip sets it right", async () => {
  const { page } = real;
  await real.panel("cluster").locator('[data-node="node-2"]').first().click({ button: "right" });
  await page.getByRole("menuitem", { name: "Wall clock" }).press("ArrowRight");
  await page.getByRole("menuitem", { name: "1 minute ahead" }).press("Enter");
  const note = real.panel("cluster").getByText("clock 1 min ahead", { exact: true });
  await note.waitFor();
  await real.button("End: node-2: clock 1 min ahead").first().click();
  await note.waitFor({ state: "detached" });
});

it("lecture mode keeps the controls, their commands and the outline", async () => {
  const { page } = real;
  await page.locator("body").dispatchEvent("keydown", { key: "д", code: "KeyL" });
  await page.getByRole("main", { name: "Lecture mode" }).getByRole("button", { name: "Kill" }).waitFor();
  expect(await page.getByText("A real cluster of").count()).toBe(0);
  await page.keyboard.press("ControlOrMeta+Shift+P");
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
