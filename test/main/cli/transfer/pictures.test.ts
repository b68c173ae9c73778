/** `lightcone export` of slides and diagrams, as a person types it. */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { readPdf } from "../../../shared/pictures/handouts/pdf.ts";
import { ownAlgorithm, ownLesson, tinyCaptions, tinyLesson, violatedLesson } from "../../transfer/lesson.ts";
import { inProcess } from "../../../command/in-process.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-slides-"));
const write = (name: string, text: string) => writeFileSync(join(dir, name), text);
const read = (name: string) => readFileSync(join(dir, name));
write("tiny.yaml", tinyLesson);
write("violated.yaml", violatedLesson);
write("unmatched.yaml", tinyLesson.replace("name: reply, op: get", "name: reply, op: delete"));
write("plain.yaml", "name: plain\ncluster: { nodes: 1 }\nsteps: [{ do: { note: look } }]\n");
write("two.sketch", "P: a\r\nP -> Q: m1\r\n");
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function lightcone(words: string) {
  const { status, stderr } = inProcess(words.split(" "), { cwd: dir });
  return { code: status, stderr };
}
const done = { code: 0, stderr: "" };
const refusal = (words: string) => ({ code: 2, stderr: expect.stringContaining(words) });

describe("lightcone export", () => {
  it("writes a page for each slide of a run, with both runs of a change", async () => {
    // The read has no step of its own. A warning stops nothing.
    const warned = {
      code: 0,
      stderr: expect.stringMatching(/^tiny\.yaml:18: on slide 4, .*\n$/),
    };
    expect(lightcone("simulate tiny.yaml --out run")).toEqual(warned);
    expect(lightcone("export run --output run.pdf")).toEqual(warned);
    const { pages, bookmarks } = await readPdf(read("run.pdf"));
    expect(bookmarks).toEqual(tinyCaptions);
    expect(pages[1]).toMatch(/Nothing.*What does B read\?/);
    expect(pages.at(-1)).toMatch(/B asks itself.*B asks both/);
    lightcone("export run --node A --output part.lightcone");
    expect(lightcone("export part.lightcone --slide 1 --output part.pdf")).toEqual({
      code: 0,
      stderr: expect.stringContaining("It holds only"),
    });
  });

  it("writes the same slides of a lesson with its own algorithm, and of its run", async () => {
    write("greeting.ts", ownAlgorithm);
    write("own.yaml", ownLesson);
    expect(lightcone("export own.yaml --output own.pdf")).toEqual(refusal("--allow-code"));
    expect(lightcone("export own.yaml --allow-code --output own.pdf")).toEqual(done);
    lightcone("simulate own.yaml --allow-code --out own-run");
    lightcone("export own-run --output own-run.pdf");
    const { pages } = await readPdf(read("own.pdf"));
    expect(pages.at(-1)).toMatch(/B is rude.*B is polite/);
    expect(pages).toEqual((await readPdf(read("own-run.pdf"))).pages);
  });

  it("writes one wide slide of a lesson, by its name", () => {
    expect(lightcone("export 12-quorum-not-linearizable --slide 1 --wide --output one.png")).toEqual(done);
    const png = read("one.png");
    expect([png.toString("latin1", 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([
      "PNG",
      2730,
      1536,
    ]);
  });

  it("writes the slides of a sketch into a folder, and replaces a file there only by force", () => {
    mkdirSync(join(dir, "slides"));
    write("slides/two-02.svg", "mine");
    write("slides/other.svg", "mine");
    const words = "export two.sketch --format svg --output slides";
    expect(lightcone(words)).toEqual(refusal("two-02.svg: choose another name, or replace it with --force"));
    expect(readdirSync(join(dir, "slides"))).toEqual(["other.svg", "two-02.svg"]);
    expect(lightcone(`${words} --force`)).toEqual(done);
    expect(read("slides/two-01.svg").toString()).toContain(">m1</text>");
    expect(read("slides/two-02.svg").toString()).toMatch(/^<svg/);
    expect(read("slides/other.svg").toString()).toBe("mine");
  });

  it("writes the episodes of a session without slides, and those that are chosen from its outline", async () => {
    const file = join(import.meta.dirname, "../../../shared/improvised/story/class.yaml");
    copyFileSync(file, join(dir, "class.yaml"));
    const { stdout } = inProcess(["export", file, "--outline"]);
    const [, number, title] = /\[x\] (\d+) .*(An acknowledged write is lost.*)/.exec(stdout)!;
    expect(lightcone("export class.yaml --output class.pdf")).toEqual(done);
    const { bookmarks } = await readPdf(read("class.pdf"));
    expect(bookmarks).toHaveLength(stdout.match(/\[x\]/g)!.length);
    expect(lightcone(`export class.yaml --episodes ${number} --slides --output loss.pdf`)).toEqual(done);
    expect(await readPdf(read("loss.pdf"))).toMatchObject({ bookmarks: [title], size: [720, 540] });
  });

  it("writes the figure of a sketch with its cut, and an exam and its solution from the same file", () => {
    write("cut.sketch", "P: a\nP -> Q: m\ncut: a, receive m\nask: Is the cut consistent?");
    for (const words of ["--output cut.tex", "--exam --output exam.tex", "--solution --output solution.tex"])
      expect(lightcone(`export cut.sketch ${words}`)).toEqual(done);
    expect(read("cut.tex").toString()).toContain("inconsistent cut");
    expect(read("exam.tex").toString()).not.toContain("inconsistent");
    expect(read("solution.tex").toString()).toContain("the cut is inconsistent");
  });

  it("writes the diagram of a scenario without slides, as wide as it is asked for", async () => {
    copyFileSync(join(import.meta.dirname, "../../../samples/odd-keys.yaml"), join(dir, "odd.yaml"));
    expect(lightcone("export odd.yaml --width 345pt --output odd.pdf")).toMatchObject({ code: 0 });
    const { pages, size, pictures } = await readPdf(read("odd.pdf"));
    expect([size[0], pictures]).toEqual([344, 0]);
    for (const words of [
      'write a;b "q" #1 <b>x</b> 50% $y$ --z = line1 line2: ok',
      "write =1+1 = -5: timed out",
      "Values of koszyk:Łódź",
      "B killed (from",
      "gossip",
    ])
      expect(pages.join()).toContain(words);
  });

  it("writes the diagram of a lesson for a part or for --diagram, as a PNG with its resolution", () => {
    expect(lightcone("export tiny.yaml --node A --output part.svg")).toEqual(done);
    // Each line of the caption is an element of its own.
    const svg = read("part.svg").toString();
    expect(svg.replaceAll(/(?:\s*<[^>]*>)+/g, " ")).toContain(
      "Only a part of the recording is shown: the steps and messages of A.",
    );
    expect(lightcone("export tiny.yaml --diagram --width 3in --output whole.png")).toEqual(done);
    const png = read("whole.png");
    const chunk = png.subarray(png.indexOf("pHYs"));
    expect([png.readUInt32BE(16), Math.round(chunk.readUInt32BE(4) * 0.0254)]).toEqual([1800, 600]);
    expect(chunk.readUInt32BE(13)).toBe(crc32(chunk.subarray(0, 13)));
  });

  it.each([
    ["unmatched", /^unmatched\.yaml:\d+: no event of this run matches the label "answered"/],
    ["violated", /^Not all expectations of this run hold/],
  ])("says what the slides of %s.yaml lack", (name, sentence) => {
    expect(lightcone(`export ${name}.yaml --output ${name}.pdf`)).toEqual({
      code: 0,
      stderr: expect.stringMatching(sentence),
    });
  });

  it.each(["--diagram", "--slide 3"])("writes TikZ in the width that is given, with %s", (flag) => {
    expect(lightcone(`export tiny.yaml ${flag} --width 8cm --force --output narrow.tex`).code).toBe(0);
    const [, cm] = /pictureWidth\{([\d.]+)cm/.exec(readFileSync(join(dir, "narrow.tex"), "utf8"))!;
    expect(Number(cm)).toBeCloseTo(8, 1);
  });

  it.each([
    ["plain.yaml --episodes 9 --output no.pdf", "There is no episode 9: choose from 0 to 1."],
    ["plain.yaml --episodes 1, --output no.pdf", "It takes numbers from --outline"],
    ["plain.yaml --episodes 0,1 --output no.png", "One picture cannot hold 2 pages"],
    ["plain.yaml --episodes 1 --output no.csv", "The format csv has events, not episodes"],
    ["plain.yaml --episodes 1 --key x --output no.pdf", "choose either episodes or a part"],
    ["tiny.yaml --output no.svg", "no.svg cannot hold 5 slides: name a folder"],
    ["tiny.yaml --slide 6 --output no.pdf", "There is no slide 6: choose one from 1 to 5."],
    [
      "tiny.yaml --slide 1 --no-membership --output no.pdf",
      "--slide asks for slides, and --no-membership for a diagram",
    ],
    ["tiny.yaml --width 2cm --output no.pdf", "It takes a length from 7cm to 40cm"],
    ["tiny.yaml --diagram --output no.mmd", "--diagram is only for pictures"],
    ["two.sketch --select zz --output no.pdf", 'No event is called "zz"'],
    ["two.sketch --exam --node P --output no.pdf", "need a whole sketch"],
    ["two.sketch --seed 2 --output no.pdf", "two.sketch is not a scenario"],
  ])("refuses %s", (words, sentence) => {
    expect(lightcone(`export ${words}`)).toEqual(refusal(sentence));
    expect(existsSync(join(dir, words.split(" ").at(-1)!))).toBe(false);
  });
});
