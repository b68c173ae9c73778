/** The lab bar, its chips and the inspectors that act, in a real browser over three real nodes. */
import { afterEach, describe, expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { outlineRow } from "../shell/ways.ts";

const real = useRealWindow(3, { hasLessons: false });
const barSelector = '[aria-label="Lab controls"]';
const bar = () => real.page.locator(barSelector);
const press = (name: string) => bar().getByRole("button", { name, exact: true }).click();
const choose = (name: string) => real.page.getByRole("menuitem", { name }).last().click();
const form = () => real.page.getByRole("dialog");
const inspector = () => real.panel("inspector").getByRole("article");
const chips = () => bar().getByRole("listitem").allTextContents();
const hasChips = (...labels: string[]) => expect.poll(chips).toEqual(labels);
const statusOf = async (node: string) => (await real.running.node(node)).status;
const blocked = async () =>
  (await real.running.state()).links
    .filter(({ settings }) => settings.blocked)
    .map(({ from, to }) => `${from}>${to}`);

/** The chips that are shortened, or reach beyond their list. */
const chipMisfits = () =>
  bar()
    .locator("ul, li > span")
    .evaluateAll((all) =>
      all.filter((each) => each.scrollWidth > each.clientWidth).map(({ textContent }) => textContent),
    );

async function write(value: string, ...options: string[]): Promise<void> {
  await press("Write");
  for (const name of options) await form().getByRole("radio", { name }).check();
  await form().getByLabel("Value").fill(value);
  await real.page.keyboard.press("Enter");
}

async function actOnNodesFromTheBar(): Promise<void> {
  const { page } = real;
  await press("Kill");
  await choose("node-2");
  await hasChips("node-2 killed");
  await press("Restart");
  await choose("Without its clock");
  await choose("node-2 (killed)");
  await form().getByRole("button", { name: "Cancel" }).click();
  expect(await statusOf("node-2")).toBe("killed");
  await press("End: node-2 killed");
  await hasChips();

  await real.command("Select node-3");
  await bar().getByRole("button", { name: "Pause node-3", exact: true }).focus();
  // Only the keyboard's focus opens a tooltip.
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Tab");
  await page.getByRole("tooltip", { name: /^Pause node-3/ }).waitFor({ state: "attached" });
  await page.keyboard.press("Enter");
  await hasChips("node-3 paused");
  await bar().getByRole("button", { name: "Resume node-3", exact: true }).waitFor();
  await page.keyboard.press("Enter");
  await hasChips();
  expect(await statusOf("node-3")).toBe("running");

  await real.command("Write a value…");
  await form().getByLabel("Value").and(page.locator(":focus")).waitFor();
  await page.keyboard.press("Escape");
  await form().waitFor({ state: "detached" });
  await inspector().getByRole("heading", { name: "node-3" }).waitFor();
}

async function actOnANodeFromItsInspector(): Promise<void> {
  const { running } = real;
  await running.untilAlive(["node-1", "node-2", "node-3"]);
  await running.call("disk.fault", { node: "node-1", fault: { kind: "slow", ms: 5 } });
  await real.command("Select node-1");
  await inspector().getByText("It is running. Its disk is slow.").waitFor();
  await real.button("Isolate node-1").click();
  await inspector().getByText("It cannot reach node-2 or node-3.").waitFor();
  await inspector().getByRole("listitem").filter({ hasText: "node-2 thinks: dead" }).waitFor();
  const axe = new Axe(real);
  await axe.look("node", '[data-part="inspector"]');
  expect(axe.found).toEqual([]);
  await real.button("Reconnect node-1").click();
  await expect.poll(blocked).toEqual([]);
  await inspector().getByRole("button", { name: "Kill node-1" }).click();
  await inspector().getByText("It was killed.").waitFor();
  await real.button("Start node-1").click();
  await inspector().getByText("It is running.", { exact: true }).waitFor();
  await hasChips();
}

async function setThePaceAndALink(): Promise<void> {
  const { page, running } = real;
  for (const name of ["Slow motion", "Real speed"]) {
    await press(name);
    await bar().getByRole("button", { name, pressed: true }).waitFor();
  }
  expect((await running.acts("pace")).map(({ detail }) => detail)).toEqual([
    { pace: "slow" },
    { pace: "real" },
  ]);
  for (const [scope, count] of [
    ["All links", 6],
    ["Between two groups", 4],
  ] as const) {
    await press("More faults");
    await choose("Block or slow links…");
    await form().getByRole("radio", { name: scope }).click();
    await form().getByLabel("Delivered twice, %").fill("10");
    await real.button(`Set ${count} links`).click();
    await expect.poll(chips).toEqual([expect.stringContaining(`${count} links: `)]);
    await outlineRow(page, new RegExp(`${count} links: .*10 %`)).waitFor();
    await bar()
      .getByRole("button", { name: /^End: / })
      .click();
    await hasChips();
  }
  await press("More faults");
  await choose("Block or slow links…");
  await form().getByLabel("To", { exact: true }).selectOption("node-3");
  await form().getByLabel("Lost, %").selectText();
  // Digit by digit, because the field must keep the focus when its value leaves zero.
  await page.keyboard.type("25\n");
  await hasChips("node-1 ↔ node-3: loss 25 %");

  const { x, y, width, height } = (await page
    .locator('[data-link="node-1>node-3"] :is(line, path)')
    .first()
    .boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2);
  await inspector().getByText("The link is open, but slow or unreliable.").waitFor();
  await real.button("Block only node-3 to node-1").click();
  await inspector().getByText("Messages from node-3 to node-1 are dropped.").waitFor();
  const axe = new Axe(real);
  await axe.look("link", '[data-part="inspector"]');
  expect(axe.found).toEqual([]);
  await real.button("Reconnect").click();
  await inspector().getByRole("button", { name: "End: node-1 ↔ node-3: loss 25 %" }).click();
  await inspector().getByText("The link is open both ways.").waitFor();
}

async function openARecordingWithAFault(): Promise<void> {
  const { page, running } = real;
  await running.call("partition.make", { kind: "isolate", node: "node-1" });
  await hasChips("node-1 cut off");
  await running.call("session.save", { name: "With a cut" });
  await real.goTo("Recordings");
  await page
    .getByRole("row", { name: /With a cut/ })
    .getByRole("button", { name: /^Open/ })
    .click();
  const recorded = page.getByRole("region", { name: "Cluster and faults" });
  await recorded.getByText("node-1 cut off").waitFor();
  await recorded.getByText("Store · 3 nodes").waitFor();
  expect(await recorded.getByRole("button").or(bar()).count()).toBe(0);

  const current = page.getByRole("navigation", { name: "Places" }).locator("[aria-current]");
  expect(await current.innerText()).toBe("Recording");
  await real.goTo("Lessons");
  await real.goTo("Lab");
  await bar().waitFor();
  expect(await current.innerText()).toBe("Lab");
  await real.button("Recording").click();
  await recorded.getByText("node-1 cut off").waitFor();
}

afterEach(() => expect(real.complaints).toEqual([]));

describe("the lab bar and the inspectors", () => {
  it("has thirteen controls, and makes a conflict by hand that the key's inspector explains", async () => {
    const { page, running } = real;
    const axe = new Axe(real);
    expect(await bar().locator("button, input, [tabindex]").count()).toBe(13);
    await bar().getByRole("button", { name: "Store · 3 nodes · N 3, R 2, W 2" }).waitFor();
    await write("bread", "W 3");
    await outlineRow(page, /write cart = bread.* ok/).waitFor();
    expect(await form().count()).toBe(0);

    await press("Partition");
    await axe.look("partition", "dialog");
    await form().getByRole("button", { name: "Partition the owners of cart" }).click();
    await hasChips("node-3 cut off");
    // Until then, node-1 would store the write that fails, and its counter would be one higher.
    await expect
      .poll(async () =>
        (await running.recorded()).some(
          ({ node, name, detail }) =>
            node === "node-1" &&
            name === "member" &&
            detail?.["about"] === "node-3" &&
            detail["status"] === "dead",
        ),
      )
      .toBe(true);
    await write("milk", "node-1, owner");
    // The waterfall appears later than the button, and must not move it.
    const button = (await real.button("Try again…").boundingBox())!;
    const waterfall = (await page.getByRole("figure", { name: "Where the time went" }).boundingBox())!;
    expect(waterfall.y).toBeGreaterThan(button.y);
    await real.button("Try again…").click();
    await form().getByRole("alert").getByText("lower W or heal the network").waitFor();
    await form().getByText("More").click();
    await axe.look("write", "dialog");
    await form().getByRole("radio", { name: "W 1" }).check();
    await page.keyboard.press("Enter");
    await outlineRow(page, /write cart = milk.* ok/).waitFor();
    await write("eggs", "node-3");
    await outlineRow(page, /write cart = eggs.* ok/).waitFor();

    await real.openView("keys");
    await page.getByRole("region", { name: "Keys" }).getByRole("button", { name: /^cart/ }).last().click();
    await inspector().getByText("“milk” and “eggs” are in conflict. A partition separated them").waitFor();
    await expect
      .poll(() => inspector().getByRole("listitem").allTextContents())
      .toEqual(["node-1milk{node-1: 2}", "node-2milk{node-1: 2}", "node-3eggs{node-1: 1, node-3: 1}"]);
    await axe.look("key", '[data-part="inspector"]');

    await press("Heal network");
    await hasChips();
    await running.untilAlive(["node-1", "node-2", "node-3"]);
    await inspector().getByRole("button", { name: "Read cart" }).click();
    await form().getByRole("radio", { name: "R 3" }).check();
    await page.keyboard.press("Enter");
    await real.button("Choose one…").click();
    const milk = form()
      .getByRole("list", { name: "Siblings" })
      .getByRole("listitem")
      .filter({ hasText: "milk" });
    await milk.getByRole("button", { name: "Keep this one" }).click();
    await expect
      .poll(async () => (await running.call("data.get", { node: "node-1", key: "cart", r: 3 })).values)
      .toMatchObject([{ value: "milk" }]);

    await running.call("faults.end", {});
    const notice = page.getByRole("listitem").filter({ hasText: "There is no fault to end." });
    await notice.waitFor();
    await real.command("Check this session");
    const checked = outlineRow(page, /Checked passed/);
    await checked.getByRole("heading", { name: "No acknowledged write was lost" }).waitFor();
    // It would cover the result.
    expect(await notice.count()).toBe(0);
    await checked.getByRole("button", { name: /acknowledged writes were kept/ }).click();
    await axe.look("check", '[data-part="inspector"]');
    expect(axe.found).toEqual([]);
  });

  it("offers the nodes or acts on the selected one, whose inspector names its faults and has its actions", async () => {
    await actOnNodesFromTheBar();
    await actOnANodeFromItsInspector();
  });

  it("ends exactly the fault of a chip, folds chips that do not fit, and ends all at once", async () => {
    const { page, running } = real;
    await page.setViewportSize({ width: 1440, height: 720 });
    const { height } = (await bar().boundingBox())!;
    await running.call("link.set", { from: "node-1", to: "node-2", settings: { blocked: true, loss: 0.25 } });
    await running.call("partition.make", { kind: "isolate", node: "node-3" });
    await running.call("disk.fault", { node: "node-1", fault: { kind: "slow", ms: 5 } });
    await running.call("disk.fault", { node: "node-2", fault: { kind: "slow", ms: 7 } });
    const more = bar().getByRole("button", { name: /^(\+\d more|\d faults)$/ });
    const shown = async () => Number(/\d/.exec((await more.textContent())!)) + (await chips()).length;
    await expect.poll(shown).toBe(5);
    expect((await bar().boundingBox())!.height).toBe(height);
    const axe = new Axe(real);
    await axe.look("chips", barSelector);
    expect(axe.found).toEqual([]);

    await press("End: node-3 cut off");
    await expect.poll(blocked).toEqual(["node-1>node-2"]);
    await expect.poll(shown).toBe(4);
    // One Escape closes the list, although a tooltip is open in it.
    await more.press("Enter");
    await page.getByRole("tooltip").waitFor();
    await real.idle();
    await page.keyboard.press("Escape");
    await form().waitFor({ state: "detached" });
    await more.click();
    // The list stays open while the faults change, and keeps the focus.
    const endOf = (fault: string) => form().getByRole("button", { name: `End: ${fault}` });
    const [newer, older] = [endOf("node-3: disk slow by 9 ms"), endOf("node-2: disk slow by 7 ms")];
    await older.focus();
    await running.call("disk.fault", { node: "node-3", fault: { kind: "slow", ms: 9 } });
    await newer.waitFor();
    expect(await older.and(page.locator(":focus")).count()).toBe(1);
    for (const end of [newer, older]) {
      await end.click();
      await end.waitFor({ state: "detached" });
    }
    await page.setViewportSize({ width: 2560, height: 1080 });
    await hasChips("node-1 → node-2 blocked", "node-1 → node-2: loss 25 %", "node-1: disk slow by 5 ms");
    await form().waitFor({ state: "detached" });
    await press("End: node-1 → node-2 blocked");
    await hasChips("node-1 → node-2: loss 25 %", "node-1: disk slow by 5 ms");
    for (const width of [1920, 1600, 1440, 1366, 1280]) {
      await page.setViewportSize({ width, height: 720 });
      await expect.poll(chipMisfits, { message: `at ${width} pixels` }).toEqual([]);
    }
    await bar().getByRole("button", { name: "End all faults" }).press("Enter");
    await outlineRow(page, /All faults ended/).waitFor();
    await hasChips();
    expect(await page.locator(":focus").allTextContents()).toEqual(["Heal network"]);
    expect((await running.acts("disk")).at(-1)?.detail).toEqual({ node: "node-1", heal: true });
  });

  it("sets the pace, sets a link in its form and its inspector, and shows the faults of a recording without buttons", async () => {
    await setThePaceAndALink();
    await hasChips();
    await openARecordingWithAFault();
  });
});
