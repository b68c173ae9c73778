/** Real servers in the lab's window, over real processes. */
import { describe, expect, it } from "vitest";
import { puppet, shell } from "../../../main/kinds/system/lab/cluster.ts";
import { editableSystem, notInstalled } from "../../../main/kinds/system/lab/live-systems.ts";
import { Axe } from "../../shell/axe.ts";
import { useRealWindow } from "../../shell/real-window.ts";
import { liveSign } from "../../shell/ways.ts";

const ofOtherKinds = /slow motion|clock|break a disk|add a node|remove|merkle|raft|belie/i;

describe("real servers in the window", () => {
  const real = useRealWindow(2);
  const { button, panel, complaints } = real;
  const bar = () => real.page.getByRole("region", { name: "Lab controls" });
  const sees = (text: string | RegExp) => real.page.getByText(text).first().waitFor();
  async function start(kind: string) {
    await real.running.call("cluster.new", { kind, allowCode: [kind] });
    await real.page.reload();
    await real.live().waitFor();
  }
  const linkFromA = async () => (await real.running.state()).links.find(({ from }) => from === "A")!.settings;
  async function openLinkFromA() {
    await real.openView("links");
    await real.page.getByRole("button", { name: /^A to B/ }).press("e");
    return real.page.getByRole("dialog", { name: "Link from A to B" });
  }

  it("starts a system file from the dialog, which shows its commands and its failures", async () => {
    const { page } = real;
    const axe = new Axe(real);
    const { path, edit } = editableSystem(notInstalled);
    await real.command("New cluster");
    const dialog = page.getByRole("dialog", { name: "New cluster" });
    await dialog.getByLabel("Kind of node").selectOption("etcd");
    await dialog.getByLabel("reads").selectOption("serializable");
    await dialog.getByLabel("Kind of node").selectOption("Your system file");
    await dialog.getByLabel("System file").fill(path);
    await dialog
      .getByRole("alert")
      .getByText(/not installed.*get it/)
      .waitFor();
    expect(await dialog.getByRole("alert").locator("code").allInnerTexts()).toEqual(["get it"]);
    expect(await dialog.getByLabel("Nodes", { exact: true }).inputValue()).toBe("2");
    await dialog.getByLabel("Requests/s").fill("0");
    await axe.look("the dialog", "dialog");

    edit({ processes: { server: shell("echo no config for {main.listen} >&2; exit 3") } });
    await button("Start the cluster").click();
    const question = page.getByRole("dialog", { name: "Run these commands?" });
    await question.getByText("echo no config").waitFor();
    await question.getByRole("button", { name: "Cancel" }).click();
    expect((await real.running.state()).system).toBeUndefined();
    await button("Start the cluster").click();
    await button("Run the commands").click();
    await dialog.getByRole("alert").getByText("no config").waitFor();

    edit({});
    await button("Start the cluster").click();
    await button("Run the commands").click();
    await dialog.waitFor({ state: "detached" });
    await panel("cluster").getByText("A and B both say they are boss").waitFor();
    const line = panel("output")
      .getByText(/up end$/)
      .first();
    expect(await line.evaluate((code) => code.scrollWidth <= code.clientWidth)).toBe(true);
    await axe.look("the lab", "main");
    expect([...axe.found, ...complaints]).toEqual([]);
  });

  it("shows the commands before it plays a scenario that names a system file, or resumes a changed one", async () => {
    const { page } = real;
    const { path, edit } = editableSystem();
    const question = page.getByRole("dialog", { name: "Run these commands?" });
    const content = btoa(`name: mine\ncluster: { kind: ${JSON.stringify(path)} }`);
    await real.running.call("scenario.open", { name: "mine.yaml", content });
    await real.listScenarios();
    await real.panel("lessons").getByText("mine", { exact: true }).click();
    await button("Run on real processes").click();
    await question.getByText(`The scenario “mine” names ${path}.`).waitFor();
    await question.getByText("puppet.mjs").waitFor();
    await button("Cancel").click();
    expect((await real.running.state()).studio.run).toBeNull();

    await real.goTo("Lab");
    await start(path);
    await start(editableSystem().path);
    edit({ processes: { server: puppet("console.log('changed')") } });
    await real.goTo("Recordings");
    await button("Resume…").first().click();
    await button("Resume it").click();
    await question.getByText("console.log").waitFor();
    await button("Run the commands").click();
    await panel("output").getByText("changed").first().waitFor();
    expect(complaints).toEqual([]);
  });

  it("has the driver's requests and the lab's faults, and nothing that a server lacks", async () => {
    const { page } = real;
    await start(editableSystem().path);
    await real.command("Put at A");
    await sees('A responded to put k = "1": ok');
    await bar().getByRole("button", { name: "Request…" }).click();
    const form = page.getByRole("dialog", { name: "Send a request" });
    await form.getByLabel("Operation").selectOption("do");
    await form.getByLabel("Value").fill("return 6 * 7");
    await page.keyboard.press("Enter");
    await form.getByText(/A responded to do .*: 42/).waitFor();
    await page.keyboard.press("Escape");

    await panel("inspector").getByText("Your own client", { exact: true }).click();
    await button("Copy the main address of A").click();
    const address = await page.evaluate<string>("navigator.clipboard.readText()");
    await page.getByLabel("Its location").selectOption("At B");
    await sees("Partitions affect it as they do B.");
    await real.command("Isolate B");
    await sees("A ↔ B blocked");
    const held = fetch(`http://${address}`, { method: "POST", body: "return 1" }).then(
      () => "answered",
      () => "reset",
    );
    await panel("cluster")
      .getByText(/\d+ B(\sheld)?$/)
      .first()
      .waitFor();
    await real.command("Select B");
    await page.keyboard.press("Shift+X");
    expect(await held).toBe("reset");

    const texts = [await bar().innerText(), await panel("inspector").innerText()];
    for (const opener of [
      liveSign(page),
      button("More faults"),
      panel("inspector").getByRole("button", { name: "More", exact: true }),
    ]) {
      await opener.click();
      texts.push(await page.getByRole("menu").innerText());
      await page.keyboard.press("Escape");
      await page.getByRole("menu").waitFor({ state: "detached" });
    }
    expect(texts.join("\n")).not.toMatch(ofOtherKinds);
    await page.keyboard.press("K");
    await sees("It was killed.");
    await real.command("Wipe the disk of B");
    await button("Wipe the disk").click();
    await expect.poll(() => real.running.acts("wipe")).toHaveLength(1);

    const link = await openLinkFromA();
    expect(await link.innerText()).not.toMatch(/lost|twice/i);
    await link.getByLabel("Limit, kB/s").fill("10");
    await button("Set the link").click();
    await expect.poll(linkFromA).toMatchObject({ bandwidth: 10_000 });
    expect(complaints).toEqual([]);
  });

  it("teaches what to do without a driver, and offers loss with UDP", async () => {
    const ports = { main: { "between-nodes": "both" as const } };
    await start(
      editableSystem({
        driver: undefined,
        operations: [],
        leaders: [],
        ports,
        processes: { server: puppet() },
      }).path,
    );
    await panel("requests").getByText("Use your own client").waitFor();
    await panel("inspector").getByText("Point your own client").waitFor();
    expect(await bar().innerText()).not.toMatch(/Put|Request/);
    await (await openLinkFromA()).getByLabel("Lost, %").fill("50");
    await button("Set the link").click();
    await expect.poll(linkFromA).toMatchObject({ loss: 0.5 });
    expect(complaints).toEqual([]);
  });
});
