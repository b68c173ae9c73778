/** Figure 8 of the Raft paper and a split vote, by clicking in Present on a small projector. */
import type { Locator } from "playwright-core";
import { expect, it } from "vitest";
import { forInstructor } from "../../main/lab/hand-lab.ts";
import { expectRealRuns } from "../../main/lab/raft-paper.ts";
import { Instructor } from "../../shared/lab/hand/instructor.ts";
import { appliedIn, expectedLogs, logsIn } from "../../shared/lab/hand/raft-demonstrations.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { choice, enterByHand } from "./ways.ts";

const real = useRealWindow(1, { hasLessons: false }, { width: 1024, height: 768 });

/** Each click and each typed text is an action. */
let actions = 0;

async function click(target: Locator): Promise<void> {
  actions += 1;
  await target.click();
}

const place = () => real.page.getByRole("region", { name: "Steps" }).locator("b").innerText();

/** Each of these is one step, and is over when the window has counted it. */
async function step(act: () => Promise<void>): Promise<void> {
  const number = Number(/After step (\d+)/.exec(await place())?.[1] ?? 0) + 1;
  await act();
  await expect.poll(place, { timeout: 90_000 }).toBe(`After step ${number} of ${number}.`);
}

const inBar = (name: string) =>
  real.page.getByLabel("Lab controls").getByRole("button", { name, exact: true });

const atNode = (verb: "Kill" | "Restart", node: number) =>
  step(async () => {
    await click(inBar(verb));
    await click(real.page.getByRole("menuitem", { name: `node-${node}` }).last());
  });

const campaign = (node: number) => step(() => click(real.button(`Start an election at node-${node}`)));

/** The window counts this step when it begins. */
async function deliverAll(): Promise<void> {
  await step(() => click(real.button("Deliver all")));
  await expect
    .poll(async () => (await real.running.state()).byHand)
    .toMatchObject({ busy: null, waiting: [] });
}

/** Such as "entry 1>2". The oldest message of these words is taken. */
async function choose(verb: "Deliver" | "Drop", ...lines: string[]): Promise<void> {
  for (const line of lines) {
    const message = line.replace("?", "\\?").replace(/ (\d)>(\d)/, ".* node-$1 → node-$2");
    await step(() => click(choice(real.page, verb, message).first()));
  }
}

const write = (node: number, value: string) =>
  step(async () => {
    const form = real.page.getByRole("dialog");
    await click(inBar("Write"));
    await form.getByLabel("Key", { exact: true }).fill("x");
    await click(form.getByRole("radio", { name: `node-${node}` }));
    await form.getByLabel("Value", { exact: true }).fill(value);
    await real.page.keyboard.press("Enter");
    actions += 3;
    await form.waitFor({ state: "detached" });
  });

async function begin(): Promise<void> {
  const { page } = real;
  await real.command("New cluster");
  const dialog = page.getByRole("dialog", { name: "New cluster" });
  await dialog.getByLabel("Nodes", { exact: true }).fill("5");
  for (const [label, value] of Object.entries({ "N, replicas": "3", "R, to read": "2", "W, to write": "2" }))
    await dialog.getByLabel(label).fill(value);
  await dialog.getByLabel("Consistency").selectOption("paper");
  await real.button("Start the cluster").click();
  await dialog.waitFor({ state: "detached" });
  await page.getByRole("button", { name: /5 nodes.*Raft as in the paper/ }).waitFor();
  await enterByHand(page);
  await real.button("Present").click();
  actions = 0;
}

async function expectLogs(logs: readonly string[], applied: readonly string[]): Promise<void> {
  const events = await new Instructor(forInstructor(real.running)).events();
  expect([logsIn(events), appliedIn(events)]).toEqual([logs, applied]);
}

/** All logs, their legend, roles and waiting messages are in sight, and none is cut. */
async function expectAllInSight(): Promise<void> {
  const hidden = await real.page
    .locator("main tbody tr > *, main [data-message], main section > header, main ul[aria-label=Legend]")
    .evaluateAll((all) =>
      all.flatMap((element) => {
        const { left, right, top, bottom, width } = element.getBoundingClientRect();
        const isShown = (x: number, y: number) =>
          element.contains(element.ownerDocument.elementFromPoint(x, y));
        const isWhole =
          isShown(left + 4, top + 4) &&
          isShown(right - 6, bottom - 4) &&
          element.scrollWidth <= element.clientWidth + 1;
        return width === 0 || isWhole ? [] : element.textContent;
      }),
    );
  expect(hidden).toEqual([]);
}

async function replaceLeader(): Promise<void> {
  await atNode("Restart", 5);
  await campaign(5);
  await campaign(5);
  await deliverAll();
}

it("shows figure 8, and goes back for its other ending", { timeout: 600_000 }, async () => {
  await begin();
  await write(1, "v2");
  await choose("Deliver", "entry 1>2");
  await real.page
    .getByRole("row", { name: /^node-2/ })
    .getByText("v2", { exact: true })
    .waitFor();
  await atNode("Kill", 1);
  await choose("Drop", "entry 1>3", "entry 1>4", "entry 1>5");
  await campaign(5);
  await choose("Deliver", "vote? 5>3", "vote? 5>4", "yes 3>5", "yes 4>5");
  await write(5, "v3");
  await atNode("Kill", 5);
  await choose("Drop", "entry 5>2", "entry 5>3", "entry 5>4");
  await atNode("Restart", 1);
  await campaign(1);
  await deliverAll();
  await campaign(1);
  await choose("Deliver", "vote? 1>2", "vote? 1>3", "vote? 1>4", "yes 2>1", "yes 3>1");
  await choose("Deliver", "entry 1>3", "log differs 3>1", "entry 1>3", "stored 3>1");
  await expectLogs(expectedLogs.c, []);
  await real.page.getByText("Entry 4 of term 2, in 1 of 5 logs: put x = v3").waitFor();
  await expectAllInSight();

  await atNode("Kill", 1);
  await choose("Drop", "entry 1>2", "entry 1>3", "entry 1>4");
  await replaceLeader();
  await expectLogs(expectedLogs.d, ["v3"]);

  actions = 0;
  for (let back = 0; back < 8; back++) await click(real.button("Back"));
  await deliverAll();
  await atNode("Kill", 1);
  await replaceLeader();
  await expectLogs(expectedLogs.e, ["v2"]);
  expect(actions).toBeLessThan(20);
  expect(real.complaints).toEqual([]);
  await expectRealRuns(new Instructor(forInstructor(real.running)), 1);
});

it("shows a split vote with its votes", async () => {
  const { page } = real;
  await begin();
  await atNode("Kill", 1);
  await campaign(2);
  await campaign(4);
  await choose("Deliver", "vote? 2>3", "vote? 4>5");
  await real
    .panel("decision")
    .getByRole("heading", { name: /^node-5 .*node-4/ })
    .waitFor();
  await page.getByRole("region", { name: "node-3" }).getByText("log up to (#2, term 1)").waitFor();
  await expectAllInSight();
  await deliverAll();
  await expectLogs(expectedLogs.split, []);
  await expect.poll(() => page.getByRole("cell", { name: "candidate 2/5" }).count()).toBe(2);
  expect(await page.getByText(/\d earlier steps/).count()).toBe(0);
  await expectAllInSight();
  expect(real.complaints).toEqual([]);
});
