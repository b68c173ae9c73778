/** The panels in a real browser, on a made-up session, with a connection that records what it is asked. */
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { borrowBrowser, type BorrowedBrowser } from "../../shared-browser.ts";
import type { HarnessWindow } from "./harness.tsx";
import { serveHarness } from "./serve.ts";

let server: Awaited<ReturnType<typeof serveHarness>>;
let browser: BorrowedBrowser;
let page: Page;
let faults: string[] = [];

beforeAll(async () => {
  [server, browser] = await Promise.all([serveHarness(), borrowBrowser()]);
  page = await browser.newPage({ viewport: { width: 900, height: 640 } });
  page.setDefaultTimeout(60_000);
  page.on("pageerror", (error) => faults.push(error.message));
  page.on("console", (message) => {
    if (message.type() === "error") faults.push(message.text());
  });
});

afterAll(async () => {
  await browser?.close();
  await server?.close();
});

afterEach(() => {
  const found = faults;
  faults = [];
  expect(found, "errors in the page, the content policy's included").toEqual([]);
});

const open = async (query: string) => {
  await page.goto(`${server.url}?${query}`);
  await page.locator("[data-ready]").waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
};
const calls = () => page.evaluate(() => (window as unknown as HarnessWindow).calls);
const selection = () => page.evaluate(() => (window as unknown as HarnessWindow).lab.getState().selection);
const button = (name: string | RegExp, exact = true) => page.getByRole("button", { name, exact });
const item = (name: string) => page.getByRole("menuitem", { name });

async function centreOf(selector: string): Promise<{ x: number; y: number }> {
  const box = (await page.locator(selector).boundingBox())!;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function drag(from: { x: number; y: number }, to: { x: number; y: number }): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x) / 2, (from.y + to.y) / 2, { steps: 4 });
  await page.mouse.move(to.x, to.y, { steps: 4 });
}

/** Opens the form Write, and fills it in. */
const fill = async (key: string, value: string) => {
  await button("Write").click();
  await page.getByLabel("Key", { exact: true }).fill(key);
  await page.getByLabel("Value", { exact: true }).fill(value);
};

describe("cluster map", () => {
  it("makes a partition of a line drawn between two groups, and says beforehand which", async () => {
    await open("panel=map&calm");
    const [left, right] = [await centreOf("[data-node=node-5]"), await centreOf("[data-node=node-2]")];
    await drag({ x: left.x - 60, y: left.y + 70 }, { x: right.x + 60, y: right.y + 70 });
    await page.getByText("Release for a partition: nodes 3, 4 cut off").waitFor();
    await page.mouse.up();
    const groups = [
      ["node-1", "node-2", "node-5"],
      ["node-3", "node-4"],
    ];
    await expect.poll(calls).toEqual([{ command: "partition.make", params: { kind: "custom", groups } }]);
  });

  it("does nothing when the line is given up with Escape", async () => {
    await open("panel=map&calm");
    const [left, right] = [await centreOf("[data-node=node-5]"), await centreOf("[data-node=node-2]")];
    await drag({ x: left.x - 60, y: left.y + 70 }, { x: right.x + 60, y: right.y + 70 });
    const said = page.getByText(/^Release for a partition/);
    await said.waitFor();
    await page.keyboard.press("Escape");
    await said.waitFor({ state: "detached" });
    await page.mouse.up();
    await expect.poll(calls).toEqual([]);
  });

  it("opens the link's settings when one node is dragged onto another", async () => {
    await open("panel=map&calm");
    await drag(await centreOf("[data-node=node-1]"), await centreOf("[data-node=node-3]"));
    await page.mouse.up();
    await page.getByRole("dialog", { name: "Link from node-1 to node-3" }).waitFor();
    await page.getByLabel("Latency").selectOption("constant");
    await page.getByLabel("Delay, ms").fill("120");
    await page.getByLabel("Lost, %").fill("12.5");
    await button("Set the link").click();
    const settings = { latency: { kind: "constant", ms: 120 }, loss: 0.125 };
    const links = [
      { from: "node-1", to: "node-3" },
      { from: "node-3", to: "node-1" },
    ];
    await expect.poll(calls).toEqual([{ command: "links.set", params: { links, settings } }]);
  });

  it("refuses settings that make no sense, with a sentence", async () => {
    await open("panel=map&calm");
    await drag(await centreOf("[data-node=node-1]"), await centreOf("[data-node=node-3]"));
    await page.mouse.up();
    await page.getByLabel("Lost, %").fill("120");
    await page.getByText("A percentage must be between 0 and 100 %.").waitFor();
    await expect.poll(() => button("Set the link").isDisabled()).toBe(true);
  });

  it("is worked with the keyboard alone: arrows choose a node, Enter opens what can be done", async () => {
    await open("panel=map&calm");
    await page.keyboard.press("Tab");
    await page.getByRole("status").getByText("node-1, running").waitFor();
    await page.keyboard.press("ArrowRight");
    await expect.poll(selection).toEqual({ kind: "node", node: "node-2" });
    await page.getByRole("status").getByText("node-2, running").waitFor();
    expect(await page.locator("button, [tabindex]").count()).toBe(1);
    await page.keyboard.press("Enter");
    await item("Pause").waitFor();
    await page.locator("[role=menuitem]:focus").waitFor();
    await page.keyboard.press("Enter");
    await expect.poll(calls).toEqual([{ command: "node.kill", params: { node: "node-2" } }]);
  });

  it("cuts one link from its menu", async () => {
    await open("panel=map&calm");
    const [a, b] = [await centreOf("[data-node=node-3]"), await centreOf("[data-node=node-4]")];
    await page.mouse.click((a.x + b.x) / 2, (a.y + b.y) / 2, { button: "right" });
    await item("Block both ways").click();
    await expect
      .poll(async () => (await calls()).map(({ params }) => params))
      .toEqual([
        {
          links: [
            { from: "node-3", to: "node-4" },
            { from: "node-4", to: "node-3" },
          ],
          settings: { blocked: true },
        },
      ]);
  });

  it("says how each node is, and what the others hold of it", async () => {
    await open("panel=map&large");
    await button("node-5, killed", false).waitFor();
    await button("node-3, paused", false).waitFor();
    await button("node-1, running, declared dead by 1 of 2", false).waitFor();
  });

  it("goes back with the cursor", async () => {
    await open("panel=map");
    const cut = page.getByText("nodes 4, 5 cut off");
    await cut.waitFor();
    await page.evaluate(() => {
      const { eventLog, setCursor } = (window as unknown as HarnessWindow).lab.getState();
      setCursor(eventLog.first + 1_000);
    });
    await cut.waitFor({ state: "detached" });
    expect(await page.locator("[data-link]").count()).toBe(10);
  });

  it("offers nothing that changes the past in a recording", async () => {
    await open("panel=map&recorded");
    await page.locator("[data-node=node-1]").click({ button: "right" });
    await expect.poll(() => page.getByRole("menu").textContent()).toBe("As seen by node-1");
    await page.keyboard.press("Escape");
    await page.locator("[data-node=node-2]").click();
    const [a, b] = [await centreOf("[data-node=node-1]"), await centreOf("[data-node=node-3]")];
    await drag(a, b);
    await page.mouse.up();
    expect(await page.getByRole("dialog").count()).toBe(0);
    await expect.poll(calls).toEqual([]);
    await expect.poll(selection).toEqual({ kind: "node", node: "node-2" });
  });
});

describe("link matrix", () => {
  it("blocks and opens a link with a click, and counts what was sent and blocked", async () => {
    await open("panel=links");
    await button(/^node-1 to node-4: blocked .* sent, [1-9]\d* blocked/, false).click();
    await button(/^node-1 to node-3: open \d+ sent$/, false).click();
    await expect.poll(calls).toEqual([
      { command: "link.set", params: { from: "node-1", to: "node-4", settings: { blocked: false } } },
      { command: "link.set", params: { from: "node-1", to: "node-3", settings: { blocked: true } } },
    ]);
  });

  it("is walked with arrows, over the diagonal, and E opens the settings", async () => {
    await open("panel=links&calm");
    await page.keyboard.press("Tab");
    const cell = (row: number, column: number) =>
      page.locator(`[data-row="${row}"][data-column="${column}"]:focus`);
    await cell(0, 1).waitFor();
    await page.keyboard.press("ArrowDown");
    await cell(2, 1).waitFor();
    await page.keyboard.press("ArrowLeft");
    await cell(2, 0).waitFor();
    await page.keyboard.press("e");
    await page.getByRole("dialog", { name: "Link from node-3 to node-1" }).waitFor();
  });

  it("is only a table in a recording", async () => {
    await open("panel=links&recorded");
    await page.getByRole("cell", { name: /^node-1 to node-2: 20–80 ms · 5 % lost/ }).waitFor();
    expect(await page.getByRole("button").count()).toBe(0);
  });
});

describe("members", () => {
  it("shows beliefs beside the truth and names every difference", async () => {
    await open("panel=members");
    await page
      .getByRole("row", { name: /The lab knows/ })
      .getByText("killed")
      .waitFor();
    await page.getByText("believed dead, but running").first().waitFor();
    await page.getByText("suspected, but running").first().waitFor();
    await page.getByText("not noticed yet").first().waitFor();
    await page.getByText("declared dead by 1 of 2").first().waitFor();
  });
});

describe("statistics", () => {
  it("gives rates with units, and what was lost", async () => {
    await open("panel=statistics");
    await page
      .getByRole("region", { name: "By node" })
      .getByRole("row", { name: /node-1 .*\/s/ })
      .waitFor();
    await page
      .getByText(/✕ \d+ lost/)
      .first()
      .waitFor();
  });
});

describe("ring", () => {
  it("walks clockwise from a key to its owners and warns where they are too few", async () => {
    await open("panel=ring&large");
    await page.getByText("Follow a key").click();
    await page.getByLabel("Key", { exact: true }).fill("user:7");
    const owners = page.getByRole("region", { name: "Replicas of user:7" });
    await owners.getByText(/lies at 0x[0-9a-f]{8}/).waitFor();
    await owners.getByText(/reads and writes fail: 1 of 3 replicas can respond, and 2 are needed/i).waitFor();
    await page.keyboard.press("Enter");
    await expect.poll(selection).toEqual({ kind: "key", key: "user:7" });
  });

  it("shows the key that was selected elsewhere, and what a join would move", async () => {
    await open("panel=ring&large");
    await page.evaluate(() =>
      (window as unknown as HarnessWindow).lab.getState().select({ kind: "key", key: "cart:alice" }),
    );
    await page.getByText(/^cart:alice belongs to nodes/).waitFor();
    await page.getByText("Try a join or a leave").click();
    await page.getByLabel("What would move").selectOption("join");
    await page.getByText("node-6 would take arcs from all others.").waitFor();
  });
});

const send = () => button(/^(Write|Read) through/, false).click();
const more = () => page.getByRole("dialog").getByText(/^More/).click();

describe("data", () => {
  it("writes through the chosen node, with the quorum and the context that were chosen", async () => {
    await open("panel=keys&calm");
    await fill("a", "1");
    await page.getByRole("radio", { name: "node-3" }).check();
    await send();
    await fill("a", "1");
    await page.getByText("Responses (1)").click();
    await page.getByText("Written on 2 of 3 replicas in 3.4 ms").waitFor();
    await page.getByRole("radio", { name: "W 3" }).check();
    await more();
    await page.getByLabel("This write replaces").selectOption("blind");
    await send();
    await fill("a", "1");
    await more();
    await page.getByLabel("This write replaces").selectOption("answer");
    await button("Delete the key").click();
    const context = { "node-1": 41, "node-4": 28 };
    await expect.poll(calls).toEqual([
      { command: "data.put", params: { client: "client 1", node: "node-3", key: "a", value: "1" } },
      {
        command: "data.put",
        params: { client: "client 1", node: "node-3", key: "a", value: "1", w: 3, context: {} },
      },
      { command: "data.delete", params: { client: "client 1", node: "node-3", key: "a", w: 3, context } },
    ]);
  });

  it("tells whether a failed write may have happened", async () => {
    await open("panel=keys&calm");
    const fail = (definite: boolean) =>
      page.evaluate((definite) => {
        (window as unknown as HarnessWindow).failNext = { message: "No quorum.", definite };
      }, definite);
    await fail(false);
    await fill("a", "1");
    await send();
    await fill("a", "1");
    await page.getByText("Responses (1)").click();
    await page.getByText("It may have happened, or may still happen.").first().waitFor();
    await fail(true);
    await send();
    await fill("a", "1");
    await page.getByText("Responses (2)").click();
    await page.getByText("It certainly had no effect").first().waitFor();
  });

  it("has no form in a recording, but the keys as they were", async () => {
    await open("panel=keys&recorded");
    await button(/^user:1 /, false).click();
    await expect.poll(selection).toEqual({ kind: "key", key: "user:1" });
    await page.getByRole("table", { name: "Replicas of user:1" }).waitFor();
    expect(await button("Write").or(button("Resolve")).count()).toBe(0);
  });
});

describe("log", () => {
  it("filters, and arrows walk the events that are left", async () => {
    await open("panel=log");
    await page.getByLabel("Node", { exact: true }).selectOption("lab");
    await page.getByText(/^\d+ of [\d,]+$/).waitFor();
    const row = button(/partition/, false);
    await row.click();
    await expect.poll(selection).toMatchObject({ kind: "event" });
    const before = await selection();
    const focused = () =>
      page.evaluate(() => Number((document.activeElement as HTMLElement).dataset["event"]));
    await expect.poll(focused).toBe(before?.kind === "event" ? before.id : 0);
    await page.keyboard.press("ArrowDown");
    await expect.poll(selection).not.toEqual(before);
    const after = await selection();
    await expect.poll(focused).toBe(after?.kind === "event" ? after.id : 0);
    await page.keyboard.press("ArrowUp");
    await expect.poll(selection).toEqual(before);
    await page.getByLabel("Words in the event").fill("no such word");
    await page.getByText("No event matches the filter.").waitFor();
  });

  it("draws only the rows in view, and follows the end until the person scrolls", async () => {
    await open("panel=log");
    await page.locator("[data-event]").first().waitFor();
    expect(await page.locator("[data-event]").count()).toBeLessThan(60);
    const follow = button("Follow");
    await expect.poll(() => follow.getAttribute("aria-pressed")).toBe("true");
    await page.mouse.move(400, 400);
    await page.mouse.wheel(0, -2000);
    await expect.poll(() => follow.getAttribute("aria-pressed")).toBe("false");
  });
});

describe("conflicts", () => {
  it("leads to the event, and ends the conflict by writing one sibling with the context of all", async () => {
    await open("panel=keys");
    const list = page.getByRole("list", { name: "Keys in conflict" });
    const conflict = list.getByRole("listitem").filter({ hasText: "cart:alice" });
    await conflict.getByText("2 concurrent versions, written at node-1:41 and node-4:29").waitFor();
    await conflict.getByRole("button", { name: "Show on the timeline" }).click();
    await expect.poll(selection).toMatchObject({ kind: "event" });
    await conflict.getByRole("button", { name: "Resolve" }).click();
    await expect
      .poll(async () => (await calls()).at(-1))
      .toMatchObject({ command: "data.get", params: { client: "client 1", key: "cart:alice" } });
    await page.getByText("2 siblings, read from 2 of 3 replicas").waitFor();
    await button("Keep this one").nth(1).click();
    const context = { "node-1": 41, "node-4": 28 };
    await expect
      .poll(async () => (await calls()).at(-1))
      .toMatchObject({
        command: "data.put",
        params: { client: "client 1", key: "cart:alice", value: "green, from the right side", context },
      });
  });
});

it.each([
  ["map", "The nodes and their links appear here"],
  ["links", "The links between all nodes appear here"],
  ["members", "What each node believes of the others appears here"],
  ["statistics", "Messages appear here"],
  ["ring", "The hash ring appears here"],
  ["keys", "Keys and their conflicts appear here"],
  ["log", "Every event appears here, in the order it was recorded"],
])("an empty %s says what will appear and how", async (panel, title) => {
  await open(`panel=${panel}&empty`);
  await page.getByText(title).waitFor();
});
