/** The outline and the subject, in the whole window over a simulated cluster. */
import { expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { useSimulatedWindow } from "../shell/real-window.ts";
import { fillWrite, outlineRow, subjectButton } from "../shell/ways.ts";
import { pictureOf } from "../timeline/story/by-hand.ts";

const real = useSimulatedWindow();
const { button, panel } = real;
const row = (text: string | RegExp) => outlineRow(real.page, text);
const subject = () => subjectButton(real.page).getAttribute("data-subject");
const moment = () => real.page.getByLabel("Moment shown").getAttribute("aria-valuetext");
const chosen = () => real.page.getByRole("treeitem", { selected: true }).innerText();
const put = (key: string, value: string, w = 3) =>
  real.running.call("data.put", { node: "node-1", key, value, w });

const startLoad = () => real.running.call("load.set", { running: true, opsPerSecond: 20 });

const loadCount = async () => Number(/(\d+) requests?/.exec(await row("Load").innerText())![1]);

async function untilLoadGoesOn() {
  const before = await loadCount();
  await expect.poll(loadCount).toBeGreaterThan(before + 20);
}

it("the welcome gives way to the outline, and the views follow the requests of another client", async () => {
  await button("Write a value and follow it").waitFor();
  expect(await panel("outline").count()).toBe(0);
  await fillWrite(real.page, "cart", "bread");
  await real.page.keyboard.press("Enter");
  await row(/write cart = bread.* ok/).waitFor();
  expect(await button("Write a value and follow it").count()).toBe(0);
  await put("lamp", "on");
  await expect.poll(subject).toBe("key lamp");
});

it("a chosen row stays the subject of all views under load, at another level, and after a reload", async () => {
  await put("seat:12A", "free");
  await put("door", "open");
  await startLoad();
  // Until then, the row may show its buttons, or move under the pointer.
  await row("write door").locator("[data-details]").waitFor();
  await row("Load").waitFor();
  await row("write seat:12A").click();
  await expect.poll(moment).not.toBe("now");
  const then = await moment();
  const expectSubject = async () => {
    await expect.poll(subject).toBe("key seat:12A");
    await expect.poll(chosen).toContain("write seat:12A");
    for (const view of ["cluster", "ring", "merkle"])
      await expect.poll(() => panel(view).textContent()).toContain("seat:12A");
    expect(await moment()).toBe(then);
  };
  await untilLoadGoesOn();
  await expectSubject();
  await real.showDetail("messages");
  await expectSubject();
  await real.showDetail("story");
  await real.page.reload();
  await expectSubject();
  await pictureOf(real.page).getByText("write free").first().waitFor();

  await button("Back to the present").click();
  await expect.poll(moment).toBe("now");
  expect(await subject()).toBe("key seat:12A");
  await subjectButton(real.page).click();
  await real.page.getByRole("option", { name: "Follow the latest request" }).click();
  await expect.poll(subject).toBe("key door");
  expect(real.complaints).toEqual([]);
});

it("a timeline that has stopped keeps its key, and the strip keeps its width", async () => {
  await put("first", "1");
  await expect.poll(subject).toBe("key first");
  await real.command("Stop following the present");
  await put("second", "2");
  await row("write second").waitFor();
  expect(await subject()).toBe("key first");
  const strip = real.page.getByLabel("Moment shown");
  const live = await strip.boundingBox();
  await strip.click();
  await button("Play from here").waitFor();
  expect(await strip.boundingBox()).toEqual(live);
});

it("the keyboard chooses rows and keys", async () => {
  const { keyboard } = real.page;
  await put("north", "1");
  await put("south", "2");
  await row("write south").waitFor();
  await keyboard.press("o");
  await real.page.locator("[role=treeitem]:focus").waitFor();
  await row("write south").focus();
  await keyboard.press("ArrowUp");
  await expect.poll(subject).toBe("key north");
  const axe = new Axe(real);
  await axe.look("outline", '[data-part="inspector"]');
  await keyboard.press("Escape");
  await expect.poll(moment).toBe("now");
  await subjectButton(real.page).press("Enter");
  await real.page.getByPlaceholder("Find a key").fill("sou");
  await axe.look("keys", "dialog");
  await keyboard.press("Enter");
  await expect.poll(subject).toBe("key south");
  expect(axe.found).toEqual([]);
});

it("two compared rows are both marked, and the span holds both", async () => {
  await put("room", "A101");
  await put("room", "B202");
  await row(/B202.* ok/).click();
  await expect.poll(moment).not.toBe("now");
  const end = await moment();
  await row("write room = A101").click();
  await row("write room = B202").click({ modifiers: ["Shift"] });
  await expect.poll(() => real.page.getByRole("treeitem", { selected: true }).count()).toBe(2);
  await expect.poll(moment).toBe(end);
});

it("a note on a fault's row stands at the fault", async () => {
  const { running, page } = real;
  await running.call("node.pause", { node: "node-3" });
  await row("node-3 paused").waitFor();
  await running.call("node.resume", { node: "node-3" });
  await row("node-3 resumed").waitFor();
  await row("node-3 paused").click();
  await page.keyboard.press("Shift+M");
  const session = (await running.state()).session.id;
  const { at } = (await running.recorded()).findLast(({ name }) => name === "pause")!;
  await expect.poll(() => running.call("annotations.get", { session })).toMatchObject({ notes: [{ at }] });
});

it("the form says what the cluster's settings are, what differs from them, and who leads", async () => {
  await real.running.call("data.put", { node: "node-1", key: "lock", value: "a", consistency: "strong" });
  const form = await fillWrite(real.page, "plain", "b");
  await form.getByText(/^More/).click();
  await form.getByLabel("Quorum").selectOption("sloppy");
  await form.getByText("More (sloppy)").waitFor();
  await form.getByLabel("Quorum").selectOption({ label: "strict (default)" });
  await form.getByLabel("Key", { exact: true }).fill("lock");
  await form.getByRole("radio", { name: /, leader/ }).waitFor({ state: "attached" });
  await form.getByText(/^More/).click();
  await real.page.keyboard.press("Escape");
});

it("the newest row stays in sight while explanations open and close above it", async () => {
  await real.page.setViewportSize({ width: 1280, height: 600 });
  for (const number of [1, 2, 3, 4, 5, 6]) {
    await put("long", `${"many words ".repeat(number * 2)}no. ${number}`);
    await row(`no. ${number}`).locator("[data-details]").waitFor();
    const hiddenPx = () =>
      real.page
        .getByRole("tree")
        .evaluate(
          (tree) => tree.getBoundingClientRect().bottom - tree.parentElement!.getBoundingClientRect().bottom,
        );
    await expect.poll(hiddenPx).toBeLessThan(2);
  }
});

it("the failures of a load are counted, red in the strip, and explained beside their own key", async () => {
  await real.running.call("partition.make", { kind: "isolate", node: "node-3" });
  await startLoad();
  await panel("outline")
    .getByRole("button", { name: /\d+ failed/ })
    .click();
  await expect.poll(() => panel("timeline").locator("path[data-failed]").getAttribute("d")).not.toBe("");
  const failure = panel("outline").locator("[data-status=failed]").first();
  await failure.click();
  await expect.poll(chosen).toContain("cut off");
  const key = /[a-z]+:[a-z]+/.exec(await chosen())![0];
  await real.page.getByRole("button", { name: /^All \d+ steps/ }).click();
  await panel("why").getByRole("heading", { name: key }).waitFor();
  expect(await subject()).toBe(`key ${key}`);
});

it("a compare-and-set with another value fails, and its row says so", async () => {
  await real.running.call("data.put", { node: "node-1", key: "grade", value: "A", consistency: "strong" });
  await row(/write grade = A.* ok/).waitFor();
  const form = await fillWrite(real.page, "grade", "C");
  await form.getByText(/^More/).click();
  await form.getByText("If it is…").click();
  await form.getByLabel("Expected").fill("B");
  await real.page.keyboard.press("Enter");
  await row(/write grade = C if .*B.*compare failed/).waitFor();
});

it("the row of a fault says what it cost the clients", async () => {
  await real.running.call("load.set", { running: true, opsPerSecond: 20, to: "all" });
  await untilLoadGoesOn();
  await real.running.call("node.kill", { node: "node-2" });
  await row(/node-2 killed.*[1-9]\d* % failed/).waitFor();
  await real.running.call("node.restart", { node: "node-2" });
  await row("node-2 killed").click();
  await row("node-2 killed")
    .getByText(/^\d+ of \d+ requests failed in the phase “node-2 down/)
    .waitFor();
  await row("node-2 killed")
    .getByText(/^Conditions: .*load of/)
    .waitFor();
});
