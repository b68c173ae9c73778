/** The window over a running lab, as a person uses it. */
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { useRealWindow, useSimulatedWindow } from "./real-window.ts";
import { loadMenu, statusInCluster, undoOffered } from "./ways.ts";

describe("the window", () => {
  const real = useSimulatedWindow();
  const { idle, button } = real;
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

  it("kills, restarts and cuts off what is selected by single keys, and takes a cut back", async () => {
    const status = async () => (await running.node("node-3")).status;
    const partition = async () => (await running.state()).partition?.kind;
    await selectNode("node-3");
    // What a key does depends on what the window knows: the next is pressed when it has heard of the one before.
    await page.keyboard.press("k");
    await statusInCluster(page, "killed").waitFor();
    await expect.poll(() => undoOffered(page)).toContain("Undo (this will restart node-3)");
    expect(await status()).toBe("killed");
    await page.keyboard.press("r");
    await statusInCluster(page, "killed").waitFor({ state: "detached" });
    await expect.poll(status).toBe("running");
    await page.keyboard.press("x");
    await expect.poll(() => undoOffered(page)).toContain("Undo (this will heal the partition)");
    expect(await partition()).toBe("isolate");
    await page.keyboard.press("ControlOrMeta+z");
    await page.getByText("Undone: the partition is healed.", { exact: true }).waitFor();
    await expect.poll(partition).toBeUndefined();
    await running.untilAlive(["node-1", "node-2", "node-3"]);
  });

  it("says what to select when a key has nothing to work on, and leaves keys to whoever types", async () => {
    await page.keyboard.press("k");
    await page
      .getByText(/^Select a node first/)
      .first()
      .waitFor();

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
    await loadMenu(page).getByText("ops/s").waitFor();
    await expect.poll(isLoaded).toBe(true);
    await page.keyboard.press("Space");
    await loadMenu(page).getByText("ops/s").waitFor({ state: "detached" });
    await expect.poll(isLoaded).toBe(false);
  });

  it("chooses the load in its menu", async () => {
    await real.button("Load: off").click();
    await page.getByRole("menuitemcheckbox", { name: "20", exact: true }).click();
    await real.button("Load: 20 ops/s").waitFor();
    expect((await running.state()).load).toMatchObject({ running: true, opsPerSecond: 20, to: "all" });
    await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(isLoaded).toBe(false);
  });

  it("says where it is typed why a quorum cannot work", async () => {
    await runFromPalette("new cluster");
    await page.getByLabel("N, replicas").fill("9");
    await page.getByText("With 3 nodes there are 3 of 9 replicas until you add more.").waitFor();
    await page.getByLabel("R, to read").fill("10");
    await page.getByText("r = 10 cannot be met").waitFor();
    await expect.poll(() => button("Start the cluster").isDisabled()).toBe(true);
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  });
});

describe("the window over processes", () => {
  const real = useRealWindow(3, { hasLessons: false });
  const { panel } = real;

  it("knows in one place whether it follows the present, and offers what can be done at a right click on the timeline", async () => {
    const { page } = real;
    const time = page.getByRole("region", { name: "Time", exact: true });
    const offer = panel("timeline").getByText("Follow the present");
    await real.showDetail("messages");
    await time.getByText("live").waitFor();
    await page.keyboard.press("a");
    await offer.waitFor();
    await page.keyboard.press("n");
    await offer.waitFor({ state: "detached" });
    await page.getByLabel("Moment shown").press("Home");
    await offer.waitFor();
    await panel("timeline").getByRole("button", { name: "Back to the present" }).click();
    await offer.waitFor({ state: "detached" });
    await time.getByText("live").waitFor();

    const plot = (await page.locator("canvas[aria-roledescription]").boundingBox())!;
    await page.mouse.click(plot.x + 30, plot.y + plot.height / 2, { button: "right" });
    await page.getByRole("menuitem", { name: "Kill (SIGKILL)" }).waitFor();
    await page.keyboard.press("Escape");
  });
});
