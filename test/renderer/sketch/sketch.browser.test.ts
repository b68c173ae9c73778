/** The place Sketch, by keys and pointer, under the real host's content security policy. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { stampsOf, stampText } from "../../../shared/pictures/sketch/clocks.ts";
import { exerciseOf } from "../../../shared/pictures/sketch/exercise.ts";
import { parseSketch } from "../../../shared/pictures/sketch/parse.ts";
import { sketchDeck } from "../../../shared/pictures/slides/sketch/deck.ts";
import { sharedSetup } from "../../shared-setup.ts";
import { RealWindow } from "../shell/real-window.ts";
import { crossing, SketchPlace } from "./place.ts";

const real = new RealWindow(1, { hasLessons: false });
const place = new SketchPlace(real);
const { editor, diagram, events, event, lines } = place;
const { button } = real;
const press = (key: string) => real.page.keyboard.press(key);
const type = (text: string) => real.page.keyboard.type(text);
const fromMenu = async (menu: string, ...items: string[]) => {
  await button(menu).click();
  for (const name of items) await real.page.getByRole("menuitem", { name }).press("Enter");
};

const isPlace = (name: string) => /\/place-[\w-]+\.js$/.test(name);
const sentence = () => diagram().getByRole("status").textContent();
const written = async () => (await lines()).filter((line) => line !== "");

const open = () => real.open({ width: 1440, height: 640 });
const openPlace = () => open().then(() => place.enter());

beforeAll(() => real.start());
afterAll(() => real.end());
afterEach(() => {
  expect(real.complaints.splice(0)).toEqual([]);
});

describe("from an empty editor to a PDF", () => {
  it("loads the editor only now, and takes fewer keys than a slow typist presses in two minutes", async () => {
    await open();
    const loaded = () =>
      real.page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    expect((await loaded()).some(isPlace)).toBe(false);
    await place.enter();
    expect((await loaded()).some(isPlace)).toBe(true);
    await real.page.evaluate("keys = 0; addEventListener('keydown', () => keys++, { capture: true })");

    await type(crossing.trimEnd());
    const { name, bytes } = await place.saved(() => press("ControlOrMeta+E"));

    expect(await lines()).toEqual(crossing.trimEnd().split("\n"));
    expect(await place.labelsOf(events())).toEqual([
      "a at P, ⟨1,0,0⟩",
      "send(m1) at P, ⟨2,0,0⟩",
      "send(m2) at Q, ⟨0,1,0⟩",
      "receive(m2) at P, ⟨3,1,0⟩",
      "e at R, ⟨0,0,1⟩",
      "receive(m1) at Q, ⟨2,2,0⟩",
      "send(m3) at Q, ⟨2,3,0⟩",
      "receive(m3) at R, ⟨2,3,2⟩",
      "send(m4) at R, ⟨2,3,3⟩",
    ]);
    expect(await place.words()).toEqual(expect.arrayContaining(["a", "m1", "m4, to P", "⟨2,3,3⟩", "R"]));
    expect([name, bytes.subarray(0, 5).toString()]).toEqual(["Crossing messages.pdf", "%PDF-"]);
    expect(bytes.toString("latin1").match(/\/Type\s*\/Page\b/g)).toHaveLength(
      sketchDeck({ text: crossing, file: "" }).slides.length,
    );
    // At 15 words a minute, a person presses 75 keys in a minute.
    expect(await real.page.evaluate<number>("keys")).toBeLessThanOrEqual(2 * 75);
  });
});

describe("the editor", () => {
  beforeEach(openPlace);

  it("takes the window's keys as text, completes names by Tab only, and keeps the text over a reload", async () => {
    await place.paste("Alice -> Bob: hello ...\n");
    await type("L? /1 Bob: l\nAl");
    await real.page.getByRole("option", { name: "Alice" }).waitFor();
    await press("Tab");
    await type(" -> B");
    await real.page.getByRole("option", { name: "Bob" }).waitFor();
    await type("\n... ");
    await real.page.getByRole("option", { name: "hello" }).waitFor();
    await press("Tab");
    const typed = ["Alice -> Bob: hello ...", "L? /1 Bob: l", "Alice -> B", "... hello"];
    expect(await lines()).toEqual(typed);
    await real.page.reload();
    await place.enter();
    expect(await lines()).toEqual(typed);
  });

  it("says what is wrong at its line, keeps the last good picture, and exports nothing meanwhile", async () => {
    await place.paste("P: <b>a</b>\nP -> Q: m\nQ: b");
    const good = await place.words();
    expect(good).toContain("<b>a</b>");
    await place.paste("P: c\n... nothing\nQ: b");
    const note = editor().locator(".cm-line:nth-child(2) + * .error");
    expect(await note.textContent()).toBe(parseSketch("P: c\n... nothing").problems[0]!.message);
    expect(await place.words()).toEqual(good);
    await button("Present").click();
    await real.page.getByText("Line 2 has a mistake. Correct it, and try again.").first().waitFor();
    await press("Shift+Home");
    await press("Delete");
    await note.waitFor({ state: "detached" });
    expect(await place.words()).toContain("c");
  });

  it("opens a file from Windows, saves it, and keeps the text that was open", async () => {
    await place.paste("title: Mine\nP: typed");
    await place.drop("Gruß.sketch", Buffer.from("\uFEFFП -> Q: grüß\r\nQ: b\r\n", "utf16le"));
    await event("send(grüß) at П").waitFor();
    const { name, bytes } = await place.saved(() => editor().press("ControlOrMeta+S"));
    expect([name, bytes.toString()]).toEqual(["Gruß.sketch", "П -> Q: grüß\nQ: b\n"]);
    await place.drop("photo.sketch", Uint8Array.of(0x89, 0, 0xff));
    await real.page.getByText("photo.sketch is not UTF-8 text").first().waitFor();
    await fromMenu("Open", "Mine");
    expect(await lines()).toEqual(["title: Mine", "P: typed"]);
  });
});

describe("the picture", () => {
  const shown = sharedSetup(openPlace, () => undefined);
  beforeEach(async () => {
    await editor().press("ControlOrMeta+A");
    await press("Delete");
    await button("Draw on three lanes").waitFor();
  });

  it("shows cones and relations by pointer and by keys, and ties events to their lines", async () => {
    await place.paste(crossing);
    await editor().getByText("R: e").click();
    await diagram().locator("[data-cursor][aria-label^='e at R']").waitFor();
    await event("receive(m1)").click();
    expect(await place.words()).toEqual(expect.arrayContaining(["past", "future"]));
    expect(await editor().locator(".chosen").allTextContents()).toEqual(["... m1"]);
    expect(await sentence()).toContain("Before receive(m1): a, send(m1) and send(m2).");
    await event("e at R").click({ modifiers: ["Shift"] });
    expect(await sentence()).toContain("receive(m1) and e are concurrent");
    await press("Escape");
    expect(await sentence()).toBe("");
    await type("l");
    expect(await lines()).toContain("R: el");
    await event("a at P").press("Enter");
    for (const key of ["ArrowDown", "End", "Shift+Enter"]) await press(key);
    expect(await sentence()).toContain("a happened before send(m4), by way of m1 and m3.");
    await diagram().getByRole("radio", { name: "Lamport" }).click();
    expect((await place.labelsOf(events())).at(-1)).toBe("send(m4) at R, 6");
    expect(await lines()).toContain("clocks: lamport");
  });

  it("writes what is drawn into the text, and undoes it", async () => {
    await fromMenu("Open", "New sketch");
    await button("Draw on three lanes").click();
    await real.page.mouse.click(...(await place.onLane("Q", 0.2)));
    await place.drag(await place.onLane("P", 0.85), await place.onLane("R", 0.95));
    const [from, to] = [await place.onLane("R", 0.95), await place.onLane("Q", 0.97)];
    await place.drag(from, [to[0], (from[1] + to[1]) / 2]);
    expect(await written()).toEqual(["lanes: P, Q, R", "Q: a", "P -> R: m1", "R -x Q: m2"]);
    await press("ControlOrMeta+Z");
    expect(await written()).toEqual(["lanes: P, Q, R", "Q: a", "P -> R: m1"]);
  });

  it("names a selected send, and then both ends of a message that is drawn", async () => {
    await place.paste("P -> Q: m");
    await event("send(m)").click();
    await real.page.getByLabel("Name of the event").fill("p1");
    await press("Enter");
    await place.drag(await place.onLane("Q", 0.85), await place.onLane("P", 0.95));
    expect(await written()).toEqual([
      "P sends m to Q as p1",
      "Q receives p1",
      "Q sends m1 to P as q2",
      "P receives q2 as p2",
    ]);
  });

  it("scrolls a long sketch to the cursor's event, with every clock and the lanes' names", async () => {
    const names = ["P", "Q", "R"];
    const text = Array.from({ length: 30 }, (_, at) => `${names[at % 3]} -> ${names[(at + 1) % 3]}: m${at}`);
    await place.paste(text.join("\n"));
    expect((await place.words()).filter((word) => word.startsWith("⟨"))).toHaveLength(60);
    const room = (await diagram().boundingBox())!;
    for (const part of [event("receive(m29)"), diagram().locator("text", { hasText: /^Q$/ })]) {
      const { x, width } = (await part.boundingBox())!;
      expect([x > room.x, x + width < room.x + room.width]).toEqual([true, true]);
    }
    expect((await event("send(m0)").boundingBox())!.x).toBeLessThan(0);
  });

  it("is saved with its selection, and as an exam and its solution", async () => {
    // The message about a saved file would cover the lanes.
    shown.spoil();
    await place.paste(crossing);
    await event("receive(m1)").click();
    const tikzOf = async (entry: string) =>
      (await place.saved(() => fromMenu("Export", entry, "TikZ"))).bytes.toString();
    expect(await tikzOf("Only this picture")).toMatch(/2,3,3[^]*future/);
    expect(await tikzOf("Exam")).not.toMatch(/2,3,3|future|concurrent/);
    expect(await tikzOf("Solution")).toContain("e and a are concurrent");
  });

  it("is presented, and exported through the lab without a recording left behind", async () => {
    shown.spoil();
    await place.paste(crossing);
    await press("ControlOrMeta+Enter");
    await real.page.locator('[data-kind="scene"]').waitFor();
    await press("ArrowRight");
    await real.page.getByRole("button", { name: "e before a" }).waitFor();
    while ((await real.page.locator("[data-slide]").count()) > 0) await press("Escape");
    await type("# back");
    expect(await lines()).toEqual(`${crossing}# back`.split("\n"));

    const count = async () => (await real.running.call("session.list", {})).sessions.length;
    const before = await count();
    const { name, bytes } = await place.saved(() => fromMenu("Export", "Other formats", "Mermaid"));
    expect(name).toBe("Crossing messages.mmd");
    expect(bytes.toString()).toMatch(/sequenceDiagram[^]*m3/);
    await expect.poll(count).toBe(before);
  });
});

describe("an exercise", () => {
  it("comes from a seed, marks each answer, shows its solution, and leaves the sketch alone", async () => {
    await openPlace();
    await place.paste("P: mine");
    await button("Make an exercise").click();
    await real.page.getByLabel("Seed").fill("42");
    await diagram().getByRole("heading", { name: "Exercise 42" }).waitFor();
    const { sketch } = parseSketch(exerciseOf(42));
    const clocks = [...stampsOf(sketch).values()].map((stamp) => stampText(sketch, stamp, "vector"));
    expect((await place.words()).join()).not.toMatch(/[⟨_]/);

    const fields = diagram().getByRole("textbox");
    await fields.first().focus();
    await type("9,9,9");
    await press("Tab");
    await type(`${clocks[1]!.slice(1, -1)}\n`);
    await real.page.getByText(`1 of ${clocks.length} clocks is right.`).waitFor();
    expect(await fields.first().getAttribute("aria-invalid")).toBe("true");
    expect(await real.page.getByRole("list", { name: "Hints" }).getByRole("listitem").count()).toBe(1);
    await button("Show the solution").click();
    expect(await place.words()).toEqual(expect.arrayContaining(clocks));
    await button("Hide the solution").click();
    for (const [index, clock] of clocks.entries()) await fields.nth(index).fill(clock);
    await button("Check").click();
    await real.page.getByText(`All ${clocks.length} clocks are right.`).waitFor();
    await real.page.getByLabel("Name sends and receives").click();
    await diagram()
      .getByRole("textbox", { name: /^Clock of p\d at P, right/ })
      .first()
      .waitFor();
    await button("Back to my sketch").click();
    expect(await lines()).toEqual(["P: mine"]);
  });
});
