/** An algorithm in the lab's window: as a recording, and live over real processes. */
import { describe, expect, it } from "vitest";
import { useRealWindow } from "../../../shell/real-window.ts";
import { liveSign } from "../../../shell/ways.ts";
import { labelOf } from "../../../timeline/story/by-hand.ts";
import { dropFile } from "../../../transfer/ways.ts";
import { brokenLock, brokenLockSession } from "./broken-lock.ts";

const ofStore = /\bring\b|merkle|raft|belie|gossip|quorum|sibling|replica|\bkeys?\b|\bload\b/i;

describe("an algorithm in the window", () => {
  const real = useRealWindow(1, { hasLessons: false });
  const { button, panel, complaints } = real;
  const label = (text: string) => labelOf(real.page, text).first();
  const row = (name: string) => panel("states").getByRole("row", { name: new RegExp(`^${name}`) });
  const inBar = (name: string) =>
    real.page.getByRole("region", { name: "Lab controls" }).getByRole("button", { name, exact: true });
  const item = (name: string) => real.page.getByRole("menuitem", { name, exact: true });

  it("opens a failed run at its broken property, and explains a step", async () => {
    await dropFile(real.page, "session.lightcone", brokenLockSession());
    await label("“one inside” is broken").waitFor();
    await expect.poll(() => row("mode").innerText()).toMatch(/inside\b.*inside\b.*idle/s);
    expect(await panel("properties").innerText()).toMatch(/one inside\s+broken at/);
    expect(await panel("cluster").locator("text", { hasText: "inside" }).count()).toBe(2);

    const inspector = panel("inspector");
    await inspector
      .getByRole("button", { name: /received OK/ })
      .first()
      .click();
    await inspector.getByText("The handler on.OK changed").waitFor();
    expect(await inspector.innerText()).toMatch(/mode\s+wanting\s+→\s*(became\s*)?inside/);
    await inspector.getByText("1 field unchanged").waitFor();
    await panel("properties").getByText("true so far").waitFor();

    await real.page.keyboard.press("Escape");
    await button("Jump to the end").click();
    await panel("properties").getByText("true at the end").waitFor();
    await button("Show why").click();
    await expect.poll(() => row("mode").innerText()).toMatch(/inside\b.*inside\b/s);
    expect(complaints).toEqual([]);
  });

  it("starts a shipped one from the dialog, and has its actions and faults as buttons", async () => {
    const { page } = real;
    await real.command("New cluster");
    const dialog = page.getByRole("dialog", { name: "New cluster" });
    await dialog.getByLabel("Kind of node").selectOption("reliable-broadcast");
    await dialog.getByText(/^Messages arrive/).waitFor();
    await button("Start the cluster").click();
    await dialog.waitFor({ state: "detached" });
    await panel("timeline").getByText("Press Broadcast in the bar above.").waitFor();
    await labelOf(page, "has nothing").nth(2).waitFor();

    await inBar("Crash").click();
    await item("A").click();
    await item("After 1 more message").click();
    await inBar("Broadcast").click();
    await item("A").click();
    await page.getByRole("dialog").getByLabel("Value").fill("hello");
    await page.keyboard.press("Enter");
    await label("broadcast hello").waitFor();
    await label("crashed before sending to C").waitFor();
    await expect.poll(() => row("delivered").innerText()).toMatch(/–.*\[hello\].*\[hello\]/s);

    await real.command("Select C");
    await panel("inspector").getByText("[hello]").waitFor();
    await panel("inspector").getByRole("button", { name: "Broadcast" }).waitFor();
    await liveSign(page).click();
    expect(await page.locator("body").innerText()).not.toMatch(ofStore);
    expect(complaints).toEqual([]);
  });

  it("goes to a property as it breaks on real processes", async () => {
    const settings = { options: { stayMs: 600_000 } };
    await real.running.call("cluster.new", { source: { file: "lock.ts", text: brokenLock }, settings });
    await labelOf(real.page, "idle").nth(2).waitFor();
    await real.command("Want at A");
    await label("inside").waitFor();
    await real.command("Select B");
    await inBar("Want B").click();
    await label("“one inside” is broken").waitFor();
    await label("A: inside; B: inside").waitFor();
    await panel("inspector").getByText("The steps that led to it").waitFor();
    await real.button("List the steps").click();
    await panel("timeline").locator('[data-judged="wrong"]').first().waitFor();
    expect(complaints).toEqual([]);
  });
});
