/** A user's program in the lab's window, over real processes. */
import { describe, expect, it } from "vitest";
import { commandText } from "../../../../shared/text/command-text.ts";
import { broadcastCommand, echoing, editableProgram } from "../../../main/kinds/program/lab/live-programs.ts";
import { useRealWindow } from "../../shell/real-window.ts";
import { liveSign, loadMenu } from "../../shell/ways.ts";

const ofOtherKinds =
  /slow motion|\bdisk|clock|wipe|gracefully|add a node|remove|merkle|raft|belie|\bkeys?\b/i;

describe("a program in the window", () => {
  const real = useRealWindow(1, { hasLessons: false });
  const { button, panel, complaints } = real;
  const bar = () => real.page.getByRole("region", { name: "Lab controls" });
  const inBar = (name: string) => bar().getByRole("button", { name, exact: true });
  const item = (name: string) => real.page.getByRole("menuitem", { name, exact: true });
  const sees = (text: string | RegExp) => real.page.getByText(text).first().waitFor();

  it("starts from the dialog, which shows a failure, and starts again after an edit", async () => {
    const { page } = real;
    const { command, edit } = editableProgram(`console.error("<b>no config</b>"); process.exit(3);`);
    await real.command("New cluster");
    const dialog = page.getByRole("dialog", { name: "New cluster" });
    await dialog.getByLabel("Kind of node").selectOption("Your program");
    await dialog.getByLabel("Workload").selectOption("echo");
    await dialog.getByText("A node sends each text back.").waitFor();
    await dialog.getByLabel("Nodes", { exact: true }).fill("2");
    await dialog.getByText("Starts with: load of 1 ops/s · latency 100 ms", { exact: true }).waitFor();
    await dialog.getByLabel("Requests/s").fill("0");
    await dialog.getByLabel("Command").fill("./missing");
    await button("Start the cluster").click();
    await dialog
      .getByRole("alert")
      .getByText(/There is no file .*missing/)
      .waitFor();
    await dialog.getByLabel("Command").fill(commandText(command));
    await button("Start the cluster").click();
    await dialog.getByRole("alert").getByText("<b>no config</b>").waitFor();

    edit(`on("echo", ({ echo }, request) => { console.log("debug"); reply(request, { echo }); });`);
    await button("Start the cluster").click();
    await dialog.waitFor({ state: "detached" });
    await real.command("Echo at n0");
    await real.command("Echo at n1");
    await panel("inspector").getByText("2 times").waitFor();
    await real.page.getByRole("treeitem").first().click();
    await panel("inspector").getByText("2 times").waitFor({ state: "detached" });
    await button("1 warning").click();
    await panel("inspector").getByText("2 times").waitFor();

    edit(`${echoing} on("who", (_, request) => reply(request, { name: node.id }));`);
    await inBar("Start again").click();
    await button("1 warning").waitFor({ state: "detached" });
    // The lab refuses every act until the new cluster has started.
    await expect.poll(() => real.running.call("undo", {}).then(Boolean, () => false)).toBe(true);
    const { id } = (await real.running.state()).session;
    await expect
      .poll(() => page.evaluate("window.__lightcone.lab()"))
      .toMatchObject({ session: { id }, nodes: [{ status: "running" }, { status: "running" }] });
    await inBar("JSON…").click();
    const form = page.getByRole("dialog", { name: "Send a message" });
    await form.getByLabel("Body").fill("{type}");
    await button("Send").click();
    await form.getByText("A body is a JSON object").waitFor();
    await form.getByLabel("Body").fill('{"type": "who"}');
    await form.getByLabel("To node").selectOption("n1");
    await button("Send").click();
    await form.getByText(/n1 responded to who: .*"name":"n1"/).waitFor();

    await real.running.call("cluster.new", { kind: "register", nodes: 2 });
    await page.reload();
    await liveSign(page).waitFor();
    await real.command("New cluster");
    await dialog.getByLabel("Kind of node").selectOption("Your program");
    expect(await dialog.getByLabel("Command").inputValue()).toBe(commandText(command));
    expect(complaints).toEqual([]);
  });

  it("has the workload's requests and the lab's faults, and nothing that a program lacks", async () => {
    const { page } = real;
    const settings = { command: broadcastCommand, workload: "broadcast" };
    await real.running.call("cluster.new", { kind: "program", nodes: 2, settings });
    await panel("requests").waitFor();
    await real.command("Isolate n1");
    await inBar("Broadcast").click();
    await item("n0").click();
    await sees("n0 responded to broadcast 0: ok");
    await panel("requests").getByText("broadcast 0").waitFor();
    await panel("stderr").getByText("n1 did not answer broadcast").first().waitFor();

    await real.command("Select n0");
    await expect
      .poll(() => panel("inspector").innerText())
      .toMatch(/Sent\s+\d+, \d+ lost.*From clients\s+1.*n1 did not answer/s);
    await page.keyboard.press("ControlOrMeta+Z");
    await expect.poll(() => panel("inspector").innerText()).toMatch(/Received\s+1/);
    await real.command("Read at n1");
    await sees("n1 responded to read: [0]");

    await inBar("Kill n0").click();
    await panel("inspector").getByText("A restart begins with an empty memory.").waitFor();
    const texts = [await bar().innerText(), await panel("inspector").innerText()];
    for (const opener of [
      loadMenu(page),
      inBar("More faults"),
      liveSign(page),
      panel("inspector").getByRole("button", { name: "More", exact: true }),
    ]) {
      await opener.click();
      texts.push(await page.getByRole("menu").innerText());
      await page.keyboard.press("Escape");
      await page.getByRole("menu").waitFor({ state: "detached" });
    }
    expect(texts.join("\n")).not.toMatch(ofOtherKinds);
    expect(texts[2]).toContain("Start the load");
    expect(complaints).toEqual([]);
  });
});
