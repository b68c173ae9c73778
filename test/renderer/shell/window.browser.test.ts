/** The window over a running lab, as a person uses it. */
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import { addressShowing } from "../../../main/web/running.ts";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { sessionFileIn } from "../../main/sessions/session-file-in.ts";
import { temporaryDir } from "../../main/lab/temporary.ts";
import { textOfFile } from "../../docs/guides/guide.ts";
import { dropFile } from "../transfer/ways.ts";
import { useRealWindow } from "./real-window.ts";
import { statusInCluster, undoOffered } from "./ways.ts";

describe("the window", () => {
  const real = useRealWindow(3, { hasLessons: false });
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

  const drawn = (words: string) => panel("timeline").locator("svg").getByText(words).first().waitFor();
  async function openCard(title: string): Promise<void> {
    await real.command("Three things to try");
    await panel("cards").getByRole("button", { name: title }).click();
  }

  it("leads from the invitation through a first write, and ends with the write and its read in view", async () => {
    await button("Write a value and follow it").click();
    await page.getByText(/have stored “tea”/).waitFor();
    await drawn("write tea");
    expect(await panel("timeline").locator("svg").getByText("write tea").count()).toBe(1);
    await button("Read it elsewhere").click();
    await panel("cards")
      .getByText(/answered “tea”/)
      .waitFor();
    await drawn("write tea");
    await drawn("read: tea");
  });

  it("leads through a split brain to the conflict it causes, says why, and goes on to the next card", async () => {
    await openCard("Cut the network and write on both sides");
    await button("Cut the network").click();
    await button("Write on both sides").click();
    await page.getByText("No chain of arrows leads from one write to the other.").waitFor();
    await drawn("write noon");
    await drawn("write six");
    await button("Heal and read").click();
    await page.getByText(/so both are kept/).waitFor();
    await expect.poll(async () => (await running.state()).partition).toBeNull();
    await button("1 conflict").click();
    await button("Why").click();
    await page.getByText(/So both stay/).waitFor();
    await button("Next card").click();
    await button("Write greeting = hello").waitFor();
    await page.getByRole("region", { name: "Time", exact: true }).getByText("live").waitFor();
  });

  it("leaves only what a room needs in lecture mode, and obeys a clicker", async () => {
    await openCard("Write a value and follow it");
    await page.keyboard.press("l");
    await page.getByRole("main", { name: "Lecture mode" }).waitFor();
    expect(await real.search().count()).toBe(0);
    await page.keyboard.press("PageDown");
    await page.getByText(/have stored “tea”/).waitFor();
    await page.keyboard.press("b");
    await page.getByText("B shows the screen again").waitFor();
    await page.keyboard.press("b");
    await page.getByText("B shows the screen again").waitFor({ state: "detached" });
    await page.keyboard.press("Escape");
    await real.search().waitFor();
    // What was seen in front of the room is still there.
    await page.getByText(/have stored “tea”/).waitFor();
  });

  it("leads through the kill of a replica to its return", async () => {
    await openCard("Kill a node and keep writing");
    for (const step of ["Write greeting = hello", "Kill a replica", "Write again", "Restart it and read"])
      await button(step).click();
    await panel("cards")
      .getByText(/answered “goodbye”\. .* brought “goodbye” to node-/)
      .waitFor();
    await drawn("restarted");
    await running.untilAlive(["node-1", "node-2", "node-3"]);
  });

  it("says that a clock ran backwards when a node has lost it", async () => {
    await running.call("data.put", { node: "node-1", key: "counted", value: "early", w: 3 });
    await running.call("node.restart", { node: "node-1", clock: "lose" });
    await running.untilAlive(["node-1", "node-2", "node-3"]);
    const labels = panel("timeline").locator("svg text");
    await labels.getByText("write early").last().click({ force: true });
    await labels
      .getByText(/clock/)
      .last()
      .click({ force: true, modifiers: ["Shift"] });
    await panel("inspector").getByRole("heading", { name: "A clock that ran backwards" }).waitFor();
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

  it("forgets the mistake of a lesson when it is dropped again, and keeps its messages off the slide's buttons", async () => {
    const lesson = /```yaml\n(.*?)```/s.exec(textOfFile("docs/writing-lessons.md"))![1]!;
    const drop = (text: string) => dropFile(page, "mine.yaml", Buffer.from(text));
    const mistake = page.getByText(/"captoin" is not a field/);
    await drop(lesson.replace("caption:", "captoin:"));
    await mistake.first().waitFor();
    await drop(lesson);
    const next = page.getByRole("button", { name: "Next slide" });
    await next.waitFor();
    await expect.poll(() => mistake.count()).toBe(0);
    await drop("name: [");
    const message = page.getByRole("listitem").filter({ hasText: "not well-formed YAML" });
    const [box, below] = [(await message.boundingBox())!, (await next.boundingBox())!];
    expect(box.y + box.height).toBeLessThanOrEqual(below.y);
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

  it("shows the session that its address names, also when the token is new", async () => {
    const { port } = new URL(real.host.url);
    const path = sessionFileIn(temporaryDir(), "Lecture.lightcone");
    const session = await running.call("session.import", { path });
    await real.host.close();
    await real.serve(Number(port));
    await page.goto(addressShowing(real.host.url, [session]));
    await button("Back to live").waitFor();
    expect(page.url()).not.toContain("token");
  });
});
