/** The window over a running lab, as a person uses it. */
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { useRealWindow } from "./real-window.ts";
import { statusInCluster, undoOffered } from "./ways.ts";

const countOf = (events: readonly string[], name: string) =>
  events.filter((event) => event.startsWith(name)).length;

describe("the window", () => {
  const real = useRealWindow();
  const { idle, button, panel } = real;
  let page: Page;
  let running: RunningLab;
  beforeEach(() => {
    ({ page, running } = real);
  });
  async function runFromPalette(words: string): Promise<void> {
    const field = page.getByPlaceholder("Type a command");
    await page.keyboard.press("ControlOrMeta+Shift+P");
    await field.fill(words);
    const wanted = new RegExp(words.replaceAll(" ", ".*"), "i");
    await page.getByRole("option", { name: wanted, selected: true }).waitFor();
    await page.keyboard.press("Enter");
    await field.waitFor({ state: "detached" });
  }
  const isLoaded = async () => (await running.state()).load.running;
  /** Node circles are buttons named after their node. */
  const selectNode = (node: string) => runFromPalette(`Select ${node}`);

  /** Names and nodes of the events about a key that are in view, when all has been drawn. */
  async function inView(key: string): Promise<string[]> {
    await idle();
    return page.evaluate((wanted) => {
      const [from, to] = document.querySelector<HTMLElement>("[data-shown]")!.dataset["shown"]!.split(" ");
      return window.__lightcone
        .events()
        .filter((event) => event.key === wanted && event.at >= Number(from) && event.at <= Number(to))
        .map(({ name, node }) => `${name} ${node}`);
    }, key);
  }
  it("leads through a first write and ends with the write and its read in view", async () => {
    await page.getByText("Write a value and follow it").click();
    await button("Write colour = blue").click();
    await page.getByText(/each store a copy/).waitFor();
    const written = await inView("colour");
    expect([countOf(written, "request"), countOf(written, "stored")]).toEqual([1, 3]);
    await button("Read it elsewhere").click();
    await page.getByText(/answered “blue”/).waitFor();
    await panel("inspector").getByRole("heading", { name: "reply" }).waitFor();
    expect(countOf(await inView("colour"), "reply")).toBeGreaterThanOrEqual(1);
  });

  it("leads through a split brain to the conflict it causes, says why, and goes on to the next card", async () => {
    await page.getByText("Cut the network and write on both sides").click();
    await button("Cut the network").click();
    await button("Write on both sides").click();
    await page.getByText(/they are concurrent/).waitFor();
    const requests = (await inView("meeting")).filter((event) => event.startsWith("request"));
    expect(new Set(requests).size).toBe(2);
    await button("Heal and read").click();
    await page.getByText(/Neither write could have known of the other/).waitFor();
    await expect.poll(async () => (await running.state()).partition).toBeNull();
    await button("Why is there a conflict here?").click();
    await page.getByText(/So both stay/).waitFor();
    await button("Why is there a conflict here?").click();
    await page.getByText(/So both stay/).waitFor({ state: "detached" });
    await button("1 conflict").click();
    await button("Why").click();
    await page.getByText(/So both stay/).waitFor();
    await button("Next: Kill a node and lose its clock").click();
    await button("Write through one node").waitFor();
    // The timeline follows again, and offers it no longer.
    await page.getByText("Follow the present").waitFor({ state: "detached" });
  });

  it("leaves only what a room needs in lecture mode, and obeys a clicker", async () => {
    await page.getByText("Write a value and follow it").click();
    await page.keyboard.press("l");
    await page.getByRole("main", { name: "Lecture mode" }).waitFor();
    expect(await real.live().count()).toBe(0);
    await page.keyboard.press("PageDown");
    await page.getByText(/each store a copy/).waitFor();
    await page.keyboard.press("b");
    await page.getByText("B shows the screen again").waitFor();
    await page.keyboard.press("b");
    await page.getByText("B shows the screen again").waitFor({ state: "detached" });
    await page.keyboard.press("Escape");
    await real.live().waitFor();
    // What was seen in front of the room is still there.
    await page.getByText(/each store a copy/).waitFor();
  });

  it("leads through a lost clock to the first stamp that is wrong", async () => {
    await page.getByText("Kill a node and lose its clock").click();
    await button("Write through one node").click();
    await button("Kill it").click();
    await button("Start it without its clock").click();
    await page.getByText(/takes the new event for the older one/).waitFor();
    const warning = panel("inspector").getByText(/its clock ran backwards|its clock has forgotten/);
    await warning.waitFor();
    // This is the point of the card, so all of it is in sight without scrolling.
    const [box, room] = [(await warning.boundingBox())!, (await panel("inspector").boundingBox())!];
    expect(box.y + box.height).toBeLessThanOrEqual(room.y + room.height);
    await running.untilAlive(["node-1", "node-2", "node-3"]);
  });

  it("kills, restarts and cuts off what is selected by single keys, and takes a cut back", async () => {
    const status = async () => (await running.node("node-3")).status;
    const partition = async () => (await running.state()).partition?.kind;
    await selectNode("node-3");
    // What a key does depends on what the window knows: the next is pressed when it has heard of the one before.
    await page.keyboard.press("k");
    await statusInCluster(page, "killed").waitFor();
    await expect.poll(() => undoOffered(page)).toContain("Undo and restart node-3");
    expect(await status()).toBe("killed");
    await page.keyboard.press("r");
    await statusInCluster(page, "killed").waitFor({ state: "detached" });
    await expect.poll(status).toBe("running");
    await page.keyboard.press("x");
    await expect.poll(() => undoOffered(page)).toContain("Undo and heal the partition");
    expect(await partition()).toBe("isolate");
    await page.keyboard.press("ControlOrMeta+z");
    await page.getByText("Undone: the partition is healed.", { exact: true }).waitFor();
    await expect.poll(partition).toBeUndefined();
    await running.untilAlive(["node-1", "node-2", "node-3"]);
  });

  it("a right click on the timeline offers what can be done there", async () => {
    await real.showDetail("messages");
    const plot = (await page.locator("canvas[aria-roledescription]").boundingBox())!;
    await page.mouse.click(plot.x + 30, plot.y + plot.height / 2, { button: "right" });
    await page.getByRole("menuitem", { name: "Kill (SIGKILL)" }).waitFor();
    await page.keyboard.press("Escape");
  });

  it("says what to select when a key has nothing to work on", async () => {
    await page.keyboard.press("k");
    await page
      .getByText(/^Select a node first/)
      .first()
      .waitFor();
  });

  it("leaves keys to whoever types", async () => {
    await selectNode("node-2");
    await page.keyboard.press("/");
    await page.keyboard.type("kprx");
    await expect.poll(() => real.search().inputValue()).toBe("kprx");
    await idle();
    expect((await running.node("node-2")).status).toBe("running");
    expect((await running.state()).partition).toBeNull();
  });

  it("runs and holds the load with Space, also right after a button was clicked", async () => {
    await real.enlarge("ring");
    await page.keyboard.press("Space");
    await real.live().getByText("ops/s").waitFor();
    await expect.poll(isLoaded).toBe(true);
    await page.keyboard.press("Space");
    await real.live().getByText("ops/s").waitFor({ state: "detached" });
    await expect.poll(isLoaded).toBe(false);
  });

  it("chooses the load in the menu of the cluster", async () => {
    await real.live().click();
    await page.getByRole("menuitem", { name: "Rate of the load" }).click();
    await page.getByRole("menuitemcheckbox", { name: "20", exact: true }).click();
    await real.live().getByText("20 ops/s").waitFor();
    expect((await running.state()).load).toMatchObject({ running: true, opsPerSecond: 20 });
    await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(isLoaded).toBe(false);
  });

  it("knows in one place whether it follows the present", async () => {
    const time = page.getByRole("region", { name: "Time", exact: true });
    const isFollowing = () =>
      time.getByRole("button", { name: "Follow the present" }).getAttribute("aria-pressed");
    await expect.poll(isFollowing).toBe("true");
    await page.keyboard.press("a");
    await panel("timeline").getByText("Follow the present").waitFor();
    await expect.poll(isFollowing).toBe("false");
    await page.keyboard.press("n");
    await panel("timeline").getByText("Follow the present").waitFor({ state: "detached" });
    await expect.poll(isFollowing).toBe("true");
    await time.getByRole("button", { name: "Jump to the start" }).click();
    await expect.poll(isFollowing).toBe("false");
    await time.getByRole("button", { name: "Follow the present" }).click();
    await expect.poll(isFollowing).toBe("true");
    await time.getByText("now").waitFor();
  });

  it("says where it is typed why a quorum cannot work", async () => {
    await runFromPalette("new cluster");
    await page.getByLabel("N, copies").fill("9");
    await page.getByText("With 3 nodes there are 3 of 9 copies until you add more.").waitFor();
    await page.getByLabel("R, to read").fill("10");
    await page.getByText("r = 10 cannot be met").waitFor();
    await expect.poll(() => button("Start the cluster").isDisabled()).toBe(true);
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  });

  it("refuses an address without its token in a sentence", async () => {
    const stranger = await real.browser.newContext();
    const other = await stranger.newPage();
    await other.goto(real.host.url.split("#")[0]!);
    await other.getByText("This address lacks its token.").waitFor();
    await stranger.close();
  });

  it("says that the connection was lost, then that the lab was restarted, and takes its new address", async () => {
    const { port } = new URL(real.host.url);
    await real.goTo("Recordings");
    await page.getByText("● recording").waitFor();
    await real.host.close();
    await page.getByText("The connection to the lab was lost.").waitFor();
    await page.getByText("● recording").waitFor({ state: "detached" });
    await real.goTo("Lab");
    await real.serve(Number(port));
    await page.getByText("The lab was restarted.").waitFor();
    // Nothing but the part behind the # is new, so the browser by itself loads nothing.
    await page.goto(real.host.url);
    await real.live().waitFor();
    expect(await page.getByRole("alert").count()).toBe(0);
  });
});
