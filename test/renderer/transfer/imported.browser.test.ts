/** The files of other programs, dropped on the real window. */
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { sample } from "../../shared/formats/import/logs.ts";
import { Axe } from "../shell/axe.ts";
import { RealWindow } from "../shell/real-window.ts";
import { labelOf, pictureOf } from "../timeline/story/by-hand.ts";
import { dropFile } from "./ways.ts";

const real = new RealWindow(1, { hasLessons: false });
beforeAll(async () => {
  await real.start();
  await real.open({ width: 1440, height: 900 });
});
afterAll(() => real.end());
afterEach(() => expect(real.complaints).toEqual([]));

async function open(name: string, text = sample(name)): Promise<void> {
  await dropFile(real.page, name, Buffer.from(text));
  await real.page.getByRole("status").getByText(name, { exact: true }).waitFor();
  await real.idle();
}

const drawn = () => pictureOf(real.page).locator("text").allTextContents();
const inspector = () => real.panel("inspector");
const column = (place: number) => real.panel("events").locator(`tbody td:nth-child(${place})`);

it("shows that the client gave up, and that the card was charged anyway", async () => {
  await open("call-timed-out.otlp.json");
  expect(await drawn()).toEqual(
    expect.arrayContaining([
      "100 ms",
      "gave up: deadline exceeded",
      "charge card · 10 ms",
      "done anyway, after shop gave up",
    ]),
  );
  await inspector().getByText("No response arrived, but “charge card” at bank was carried out").waitFor();
  for (const view of ["cluster", "ring", "merkle"]) expect(await real.panel(view).count()).toBe(0);
});

it("opens at the trace with messages, marks its failure, and leads to the other traces", async () => {
  await open("one-request-then-idle.otlp.json");
  expect(await drawn()).toContain("failed: card refused");
  expect((await drawn()).join()).not.toContain("health check");
  const failed = column(4).filter({ has: real.page.getByLabel("failed") });
  expect(await failed.allInnerTexts()).toEqual([
    expect.stringMatching(/charge card failed .*: card refused/),
  ]);
  const axe = new Axe(real);
  await axe.look("a trace", "main");
  expect(axe.found).toEqual([]);

  await real.button("Next trace").click();
  await labelOf(real.page, "health check · 1 ms").waitFor();
  await real.page.getByLabel("Words in the event").fill(`request:${"abc001".padStart(32, "0")}`);
  await real.page.getByText("6 of 16", { exact: true }).waitFor();
  await failed.getByRole("button").click();
  await real.page.getByText("trace 1 of 6: checkout").waitFor();
  await labelOf(real.page, "failed: card refused").waitFor();
  await real.page.getByLabel("Words in the event").fill("");
});

it("calls a guess a guess: on the arrow, in the log, in the light cone and between two events", async () => {
  await open("answer-outlasts-call.otlp.json");
  expect(await drawn()).toContain("guessed answer");
  await column(5).getByText("guess", { exact: true }).first().waitFor();
  await labelOf(real.page, "ship order · 5 ms").click();
  await labelOf(real.page, "past, with guesses").waitFor();
  await inspector().getByText("Only guesses of the import put 4 events in its past.").waitFor();
  await labelOf(real.page, "write ledger · 5 ms").click({ modifiers: ["Shift"] });
  await inspector().getByRole("heading", { name: "Ordered only by a guess" }).waitFor();
});

it("leaves a log's words as they are, and states no time that it does not have", async () => {
  await open("own-words.log");
  const words = ["Sending order to storefront-2", "Received order from storefront-1"];
  expect((await column(4).allInnerTexts()).map((text) => text.trim())).toEqual(words);
  await labelOf(real.page, words[1]!).click();
  await inspector().getByText(`storefront-2: ${words[1]}. Message from storefront-1.`).waitFor();
  await inspector().getByText("Details").click();
  expect(await real.page.getByRole("main").innerText()).not.toMatch(/\d m?s\b/);
  await real.showDetail("messages");
  await expect.poll(() => inspector().getByRole("cell").allInnerTexts()).toEqual(["1", "1"]);
  await real.showDetail("story");
});

it("names lanes as the file does, and cuts no name where it differs from another", async () => {
  await open("hosts-in-other-scripts.log");
  expect(await drawn()).toEqual(expect.arrayContaining(["сервер", "клиент", "订单"]));
  expect(new Set(await column(3).allInnerTexts())).toEqual(new Set(["сервер", "клиент", "订单"]));

  const hosts = ["a", "b"].map((last) => `checkout-service.eu-west-1.internal.example.org/replica${last}`);
  await open("alike.log", hosts.map((host) => `${host} {"${host}":1}\nStart\n`).join(""));
  const cells = await column(3).evaluateAll((all) =>
    all.map((cell) => [cell.textContent.at(-1), cell.scrollWidth <= cell.clientWidth]),
  );
  expect(cells).toEqual([
    ["a", true],
    ["b", true],
  ]);
  expect((await drawn()).filter((text) => /^checkout.*replica[ab]$/.test(text))).toHaveLength(2);
  await labelOf(real.page, "Start").first().click();
  await inspector().getByText("Vector clock").waitFor();
  const headings = await inspector().getByRole("columnheader", { name: "replica" }).allInnerTexts();
  expect(new Set(headings).size).toBe(2);
});
