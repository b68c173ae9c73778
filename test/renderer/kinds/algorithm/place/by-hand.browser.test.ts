/** Step by hand, by clicks and keys, in a real browser over the real lab. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { shareLab } from "../../../shared-lab.ts";
import { RealWindow } from "../../../shell/real-window.ts";
import { dropFile } from "../../../transfer/ways.ts";
import { inProcess } from "../../../../command/in-process.ts";
import { temporaryDir } from "../../../../main/lab/temporary.ts";
import { click, forgetfulAcceptor, openByHand, takeDiskAway } from "./by-hand.ts";

const real = new RealWindow(1, { hasLessons: false });
shareLab(real, { width: 1440, height: 860 });
let folder: string;
const lightcone = (...words: string[]) => inProcess(words, { cwd: folder });
const properties = () => real.page.getByRole("list", { name: "Properties" }).innerText();
const steps = () => real.page.getByRole("region", { name: "Steps" });
const currentStep = () => steps().locator("[aria-current]").textContent();
const drawnWords = () => real.panel("hand").locator("[data-timeline] svg text").allTextContents();

async function press(...keys: string[]): Promise<void> {
  for (const key of keys) {
    await real.page.keyboard.press(key);
    await real.idle();
  }
}

async function openScenario(path: string): Promise<void> {
  const chooser = real.page.waitForEvent("filechooser");
  await real.command("Open a scenario by hand");
  await (await chooser).setFiles(path);
}

async function save(): Promise<string> {
  const saved = join(folder, "paxos-by-hand.yaml");
  const download = real.page.waitForEvent("download");
  await click(real.page, "Save as scenario");
  expect((await download).suggestedFilename()).toBe("paxos-by-hand.yaml");
  await (await download).saveAs(saved);

  return saved;
}

beforeEach(async () => {
  folder = temporaryDir();
  await openByHand(real.page, "Paxos");
  await takeDiskAway(real.page);
  await click(real.page, ...forgetfulAcceptor);
});
afterEach(() => {
  expect(real.complaints.splice(0)).toEqual([]);
});

it("breaks Paxos without a disk by clicks, goes back, and does not break it with the disk", async () => {
  expect(await properties()).toContain("“one value is chosen” is broken");
  expect(await drawnWords()).toEqual(expect.arrayContaining(["propose milk", "chose milk", "chose eggs"]));
  await real.panel("decision").getByText("C chooses eggs").waitFor();

  await click(real.page, "Back");
  await real.panel("decision").getByText("It remembers no promise above ballot 3.").waitFor();
  expect(await properties()).toContain("“one value is chosen” holds so far");
  expect(await drawnWords()).not.toContain("chose eggs");
  await real.button("Drop ACCEPTED B → C").hover();
  await expect.poll(drawnWords).toContain("drop ACCEPTED");
  await click(real.page, "Forward");
  expect(await properties()).toContain("is broken");

  await real.page.getByRole("button", { name: /^Back to: .*disk/ }).click();
  await real.idle();
  expect(await currentStep()).toBe("12 deliver ACCEPTED B → C");
  expect(await properties()).toContain("“one value is chosen” holds so far");
  await click(real.page, "Let it run");
  expect(await properties()).toMatch(/chosen” holds\s+“every proposer knows” holds$/);
});

it("is used by keys alone, also in lecture mode, and delivers a message on its arrow", async () => {
  await press("Home", "PageDown", "l", "ArrowDown", "ArrowDown", "c", "x", "2", "l");
  expect(await steps().getByRole("button").allTextContents()).toEqual([
    "0 the nodes start",
    '1 propose "milk" at A',
    "2 duplicate PREPARE A → B",
    "3 drop PREPARE A → B",
    "4 deliver PREPARE A → B",
  ]);
  await click(real.page, "Restore them");
  expect(await steps().getByRole("button").count()).toBe(1 + forgetfulAcceptor.length);

  await press("Home", "PageDown");
  await real.panel("hand").locator("[data-timeline] svg").getByText("2", { exact: true }).click();
  await real.page.getByRole("menuitem", { name: "Deliver" }).click();
  await expect.poll(currentStep).toBe("2 deliver PREPARE A → B");
});

function expectViolatedOnCommandLine(saved: string): void {
  expect(lightcone("simulate", saved)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('"one value is chosen" is false'),
  });
  expect(lightcone("run", saved).stderr).toContain("cannot be played on real processes");
  expect(readdirSync(join(folder, "run-paxos-by-hand-1"))).toContain("verdict.json");
}

/** The later steps are kept when an edit makes one impossible. */
async function expectToStepOn(saved: string): Promise<void> {
  await openByHand(real.page, "Ricart-Agrawala");
  const wrong = join(folder, "wrong.yaml");
  writeFileSync(wrong, readFileSync(saved, "utf8").replace("PROMISE", "PROMISED"));
  await openScenario(wrong);
  await real.page
    .getByText(/wrong\.yaml:\d+: Paxos has no message "PROMISED"/)
    .first()
    .waitFor();

  await openScenario(saved);
  await real.page.getByText("is broken").first().waitFor();
  await click(real.page, "Deliver CHOSEN A → B");
  expect(await currentStep()).toBe("13 deliver CHOSEN A → B");

  await click(real.page, "paxos.ts");
  const code = readFileSync(join(import.meta.dirname, "../../../../../assets/algorithms/paxos.ts"), "utf8");
  const paste = async (text: string) => {
    await real.page.getByRole("region", { name: "Code" }).getByRole("textbox").press("ControlOrMeta+A");
    await real.page.keyboard.insertText(text);
    await press("ControlOrMeta+Enter");
  };
  await paste(code.replace('send(all, "ACCEPT"', 'send("C", "ACCEPT"'));
  await real.page.getByRole("alert").getByText("No ACCEPT waits from A to B").waitFor();
  expect([await currentStep(), await steps().getByRole("button").count()]).toEqual([
    "3 deliver PROMISE B → A",
    14,
  ]);
  await paste(code);
  expect(await currentStep()).toBe("13 deliver CHOSEN A → B");
}

it("saves a scenario that opens to step on, that the command and the Lab find violated, and that real processes refuse", async () => {
  const saved = await save();
  expectViolatedOnCommandLine(saved);
  await expectToStepOn(saved);

  await real.goTo("Lab");
  await dropFile(real.page, "paxos-by-hand.yaml", readFileSync(saved));
  await expect
    .poll(() => real.page.evaluate("window.__lightcone.lab().studio.run?.verdict?.verdict"), {
      timeout: 60_000,
    })
    .toBe("violated");
});
