/** The window on three nodes that were started by hand, allow no faults, and had data before the lab came. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { freePort } from "../../main/worker/cluster.ts";
import { Axe } from "../shell/axe.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { liveSign, statusInCluster } from "../shell/ways.ts";
import { labelOf, writeOf } from "../timeline/story/by-hand.ts";
import { type ByHand, joinInWindow, startByHand } from "./by-hand.ts";

const real = useRealWindow(1, { hasLessons: false });
const control = (name: string) =>
  real.page.getByRole("region", { name: "Lab controls" }).getByRole("button", { name, exact: true });
const sees = (text: string | RegExp) => real.page.getByText(text).first().waitFor();

async function startOutside(): Promise<ByHand> {
  const outside = await startByHand();
  onTestFinished(() => outside.end());
  return outside;
}

async function joinOutside(): Promise<ByHand> {
  const outside = await startOutside();
  await joinInWindow(real.page, outside.nodes[0].address);
  // A write through a node is recorded only once the lab is connected to that node.
  await expect
    .poll(() => real.page.evaluate("window.__lightcone.lab().nodes.map(({ status }) => status)"))
    .toEqual(["running", "running", "running"]);
  await real.panel("merkle").getByText("Their 30 shared keys are identical.").waitFor();
  await real.idle();
  return outside;
}

async function followAnotherClient(outside: ByHand): Promise<void> {
  await real
    .panel("merkle")
    .getByText(/^([0-9a-f]{4}) = \1$/)
    .first()
    .waitFor();
  await outside.nodes[2].put("cart", "milk");
  await writeOf(real.page, "milk").waitFor();
  await real.panel("ring").getByText("cart belongs to nodes 2, 1, 3").waitFor();
  await outside.nodes[2].put("item-7", "y");
  await labelOf(real.page, "item-7: x").first().waitFor();
}

async function tryTheControls(outside: ByHand): Promise<void> {
  const { page } = real;
  const { refusals } = (await real.running.state()).joined!;
  for (const name of ["Kill", "Pause", "Restart", "Partition", "Heal network"])
    expect(await control(name).getAttribute("aria-description"), name).toMatch(/\.$/);
  await control("Partition").hover();
  await page.getByRole("tooltip").getByText("--allow-faults").waitFor({ state: "attached" });
  await page.keyboard.press("k");
  await sees(refusals["node.kill"]!);
  for (const [menu, names] of [
    [liveSign(page), ["Add a node", "Remove a node"]],
    [control("More faults"), ["Block or slow links…"]],
  ] as const) {
    await menu.click();
    for (const name of names)
      expect(await page.getByRole("menuitem", { name }).getAttribute("aria-description"), name).toMatch(
        /\.$/,
      );
    await page.keyboard.press("Escape");
    await page.getByRole("menu").waitFor({ state: "detached" });
  }
  await page.keyboard.press("ControlOrMeta+Shift+P");
  await page.keyboard.type("Add a node");
  await page.getByRole("option", { name: refusals["node.add"]! }).first().waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });

  await real.command("Write a value and follow it");
  await page.getByRole("button", { name: "Write lightcone-card/drink = tea" }).click();
  await page.getByText("Write into the joined cluster?").waitFor();
  await real.button("Cancel").click();
  await real.button("Close the card").click();
  expect((await outside.nodes[0].get("lightcone-card/drink")).status).toBe(404);
}

/** Writes are then no longer called possible. */
async function loseAllNodes(outside: ByHand): Promise<void> {
  await real.page.getByRole("button", { name: /^Joined/ }).click();
  await sees("Possible. They change real data.");
  await Promise.all(outside.nodes.map((node) => node.signal("SIGKILL")));
  await sees("Not possible until the lab reaches a node.");
}

describe("a joined cluster", () => {
  it("is not joined when the dialog is cancelled while it connects", async () => {
    const { page, running } = real;
    const port = await freePort();
    const silent = createServer().listen(port, "127.0.0.1");
    onTestFinished(() => void silent.close());
    const connected = once(silent, "connection");
    const before = (await running.state()).cluster.name;
    await real.command("Join a cluster");
    await page.getByLabel("Address").fill(`127.0.0.1:${port}`);
    await page.keyboard.press("Enter");
    const [socket] = (await connected) as [Socket];
    onTestFinished(() => void socket.destroy());
    // The dialog closes when a node responds, and the rest of a typed token would be taken for keyboard shortcuts.
    expect(await page.locator("dialog:has(progress) input:enabled").count()).toBe(0);
    await real.button("Cancel").click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
    // The lab makes one change at a time, and without the cancel it would wait 10 s for an answer.
    const next = { addresses: [`127.0.0.1:${await freePort()}`] };
    await expect
      .poll(() => running.call("cluster.join", next).catch(String), { timeout: 5_000 })
      .toMatch(/No node responds/);
    expect(await running.state()).toMatchObject({ cluster: { name: before } });
    expect(real.complaints).toEqual([]);
  });

  it("is joined in a dialog that says what is wrong, and keeps the token out of the page", async () => {
    const outside = await startOutside();
    const { page } = real;
    const dialog = page.getByRole("dialog", { name: "Join a cluster" });
    await liveSign(page).click();
    await page.getByRole("menuitem", { name: "Join a cluster…" }).click();
    const file = { name: "tls.key", mimeType: "text/plain", buffer: Buffer.from("not a certificate") };
    await dialog.getByLabel("CA file").setInputFiles(file);
    await dialog.getByRole("alert").getByText("tls.key holds no certificate").waitFor();
    await dialog.getByLabel("CA file").setInputFiles([]);
    const nobody = `127.0.0.1:${await freePort()}`;
    await dialog.getByLabel("Address").fill(nobody);
    await dialog.getByLabel("Token").fill("a-token-".repeat(5));
    await page.keyboard.press("Enter");
    await dialog.getByRole("alert").getByText(nobody).waitFor();
    await dialog.getByLabel("Token").and(page.locator(":focus")).waitFor();
    const tokens = join(outside.cluster.root, "tokens");
    writeFileSync(tokens, `lab read ${"another-".repeat(5)}\n`, { mode: 0o600 });
    const guarded = await outside.cluster.start("guarded", { flags: [`--tokens-file=${tokens}`] });
    await dialog.getByLabel("Address").fill(guarded.address);
    await page.keyboard.press("Enter");
    await dialog
      .getByRole("alert")
      .getByText("does not accept this token: give one from its tokens file in the field Token.")
      .waitFor();
    await guarded.signal("SIGKILL");
    expect(await page.content()).not.toContain("a-token-");
    const axe = new Axe(real);
    await axe.look("join", "dialog");
    await dialog.getByLabel("Token").fill("");
    await dialog.getByLabel("Address").fill(outside.nodes[0].address);
    await page.keyboard.press("Enter");
    await sees("Watching a cluster of 3 nodes");
    await control(`Joined ${outside.nodes[0].address}`).waitFor();
    await axe.look("joined", '[data-part="inspector"]');
    expect(axe.found).toEqual([]);
  });

  it("shows its data and other clients' writes, says what cannot work, and asks before a card writes into it", async () => {
    const outside = await joinOutside();
    await followAnotherClient(outside);
    await tryTheControls(outside);
    await loseAllNodes(outside);
  });

  it("draws a node that the lab cannot reach as a gap until it has caught up, and as not known in the Merkle diff", async () => {
    const outside = await joinOutside();
    await outside.nodes[2].put("cart", "milk", undefined, "?w=3");
    await writeOf(real.page, "milk").waitFor();
    const { page } = real;
    const gap = real.panel("timeline").getByText(/^not recorded/);
    outside.gate.shut();
    await statusInCluster(page, "lab not connected").waitFor();
    await outside.nodes[0].put("cart", "eggs", undefined, "?w=3");
    await writeOf(page, "eggs").waitFor();
    await gap.first().click();
    await real.panel("inspector").getByText("A gap in the recording").waitFor();
    expect(
      await real
        .panel("timeline")
        .getByText(/: lost|killed|crashed/)
        .count(),
    ).toBe(0);
    outside.gate.open();
    await gap.first().waitFor({ state: "detached" });

    await real.enlarge("merkle");
    await page.getByLabel("Replica", { exact: true }).selectOption("node-1");
    await page.getByLabel("Other replica", { exact: true }).selectOption("node-2");
    await page.getByRole("list", { name: "At node-2" }).getByText("eggs").waitFor();
    outside.gate.shut();
    await sees("The recording has a gap of node-2. Only exchanged hashes are shown.");
    await sees("node-2: not known");
    expect(real.complaints).toEqual([]);
  });
});
