/** Added slides in every export of a recording, by the command and by the lab, and back again. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync, gzipSync } from "node:zlib";
import { unzipSync } from "fflate";
import { afterAll, describe, expect, it } from "vitest";
import { SessionFile } from "../../../main/sessions/file.ts";
import type { ExportWish } from "../../../main/transfer/export.ts";
import { readPageFile } from "../../../main/transfer/page-file.ts";
import { type AddedDeck, type AddedSlide, titleLengthMax } from "../../../shared/contract/added-slides.ts";
import { parsePageAnnotations, withDeck } from "../../../shared/contract/annotations.ts";
import { withInnerRows } from "../../../shared/explain/episodes/groups.ts";
import { readSlideEvents } from "../../../shared/formats/export/added-slides.ts";
import type { PageAbout } from "../../../shared/formats/html-page/blocks.ts";
import { panelsOfAdded } from "../../../shared/pictures/slides/added/deck.ts";
import { suggestedSlides } from "../../shared/pictures/slides/added/suggested.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import { inProcess } from "../../command/in-process.ts";
import { measure } from "../../shared/improvised/labels/measure.ts";
import { readPdf } from "../../shared/pictures/handouts/pdf.ts";
import { SimulatedLab } from "../../shared/simulation/lab.ts";
import { tinyCaptions, tinyLesson } from "./lesson.ts";
import { exportFile, importFile, report } from "./recordings.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-added-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));
const read = (name: string): Buffer => readFileSync(join(dir, name));

function lightcone(words: string): { code: number | null; stderr: string } {
  const { status, stderr } = inProcess(words.split(" "), { cwd: dir });
  return { code: status, stderr };
}
/** The stored recording is itself a part. */
const done = { code: 0, stderr: expect.stringMatching(/^[^\n]*It holds only[^\n]*\n$/) };

function annotated(path: string, deckOf: (file: SessionFile) => AddedDeck): AddedDeck {
  const file = SessionFile.open(path, true);
  const deck = deckOf(file);
  file.annotate(withDeck(file.annotations, deck));
  file.close();
  return deck;
}

/** One of the recordings of release 0.9.0. "conflict" has a partition, a write on each side and a heal. */
function storedWith(
  name: string,
  deckOf: (file: SessionFile) => AddedDeck,
  stored = "conflict",
): { path: string; deck: AddedDeck } {
  const path = join(dir, `${name}.lightcone`);
  const packed = readFileSync(join(import.meta.dirname, `../sessions/old/0.9.0/${stored}.lightcone.br`));
  writeFileSync(path, brotliDecompressSync(packed));
  return { path, deck: annotated(path, deckOf) };
}

const plainSlides = (file: SessionFile, captions: readonly string[]): AddedSlide[] =>
  captions.map((caption, index) => ({
    id: `slide-${index}`,
    caption,
    view: "none",
    at: file.events([file.last])[0]!.at,
    ...(caption.endsWith("?") && { isQuestion: true }),
  }));

const captions = ["Both sides write.", "Who wins?", "Neither does.", "A read sees both."];
const talk = (name: string) =>
  storedWith(name, (file) => ({ title: "Why: siblings", slides: plainSlides(file, captions) }));

async function exported(
  path: string,
  wish: Pick<ExportWish, "format"> & Partial<ExportWish>,
): Promise<Buffer> {
  return readFileSync(await exportFile(path, join(dir, "exported"), wish));
}

describe("lightcone export", () => {
  it("plays added slides where it would play a lesson's, and keeps the meanings of its flags", async () => {
    talk("talk");
    storedWith("bare", () => ({ title: "Why: siblings", slides: [] }));
    expect(lightcone("export talk.lightcone --output talk.pdf")).toEqual(done);
    expect(await readPdf(read("talk.pdf"))).toMatchObject({ bookmarks: captions, size: [720, 540] });
    expect(lightcone("export talk.lightcone --slide 3 --wide --output third.pdf")).toEqual(done);
    expect(await readPdf(read("third.pdf"))).toMatchObject({ bookmarks: [captions[2]], size: [960, 540] });
    expect(lightcone("export talk.lightcone --format svg --output svgs")).toEqual(done);
    expect(readdirSync(join(dir, "svgs"))).toEqual([1, 2, 3, 4].map((each) => `Why siblings-0${each}.svg`));
    expect(lightcone("export talk.lightcone --slide 1 --output first.tex")).toEqual(done);
    expect(String(read("first.tex"))).toContain(captions[0]);
    expect(lightcone("export talk.lightcone --slide 5 --output none.pdf").stderr).toContain("from 1 to 4");
    for (const flags of ["--diagram", "--episodes 0,10", "--episodes 10 --slides"]) {
      for (const name of ["talk", "bare"])
        lightcone(`export ${name}.lightcone ${flags} --force --output ${name}.pdf`);
      expect(await readPdf(read("talk.pdf"))).toEqual(await readPdf(read("bare.pdf")));
    }
  });

  it("names the files of a folder after a title that is too long for a file's name", () => {
    storedWith("wordy", (file) => ({ title: "车".repeat(titleLengthMax), slides: plainSlides(file, ["a"]) }));
    expect(lightcone("export wordy.lightcone --format svg --output wordy")).toEqual(done);
    expect(readdirSync(join(dir, "wordy"))).toEqual([expect.stringMatching(/^车+\.svg$/)]);
  });

  it("keeps the deck of a lesson", async () => {
    writeFileSync(join(dir, "tiny.yaml"), tinyLesson);
    lightcone("export tiny.yaml --output tiny.lightcone");
    const path = join(dir, "tiny.lightcone");
    annotated(path, (file) => ({ title: "", slides: plainSlides(file, captions) }));
    lightcone("export tiny.lightcone --output tiny.pdf");
    expect((await readPdf(read("tiny.pdf"))).bookmarks).toEqual(tinyCaptions);
    await expect(exported(path, { format: "pdf", addedSlides: {} })).rejects.toThrow("slides of its own");
  });
});

describe("the option addedSlides", () => {
  it("gives the slides, and several pictures as one ZIP file", async () => {
    const { path } = talk("option");
    expect((await readPdf(await exported(path, { format: "pdf", addedSlides: {} }))).bookmarks).toEqual(
      captions,
    );
    const zipped = unzipSync(await exported(path, { format: "svg", addedSlides: {} }));
    const second = await exported(path, { format: "svg", addedSlides: { slide: 2 } });
    expect(Object.keys(zipped)).toHaveLength(4);
    expect(Buffer.from(zipped["Why siblings-02.svg"]!)).toEqual(second);
    expect((await readPdf(await exported(path, { format: "pdf" }))).pages.join()).not.toContain(captions[0]);
  });

  it("puts them behind the summary of a PDF, whose other pages stay and are found by their numbers", async () => {
    const { path } = talk("pages");
    const without = await readPdf(await exported(path, { format: "pdf", episodes: {} }));
    const { bookmarks, pages } = await readPdf(
      await exported(path, { format: "pdf", episodes: {}, addedSlides: {} }),
    );
    const added = [
      "Slide 1: Both sides write. · Slide 2: Who wins?",
      "Slide 3: Neither does. · Slide 4: A read sees both.",
    ];
    expect(bookmarks).toEqual(without.bookmarks.toSpliced(1, 0, ...added));
    expect(bookmarks[0]).toBe("Why: siblings");
    const number = bookmarks.findIndex((title) => title.startsWith("Conflict")) + 1;
    expect(pages[0]).toContain(`${bookmarks[number - 1]} (page ${number})`);
    for (const [index, page] of pages.entries())
      if (index > 0) expect(page).toContain(`page ${index + 1} of ${pages.length}`);
  });

  it("is refused where it would be ignored", async () => {
    const { path } = talk("refused");
    const refusal = (wish: Partial<ExportWish>) =>
      expect(exported(path, { format: "pdf", addedSlides: {}, ...wish })).rejects;
    await refusal({ format: "session" }).toThrow("only for pictures");
    await refusal({ part: { node: "node-1" } }).toThrow("either slides or a part");
    await refusal({ episodes: { slides: "4:3" } }).toThrow("Only the pages of a PDF");
    annotated(path, () => ({ title: "", slides: [] }));
    await refusal({}).toThrow("no slides yet");
  });
});

it("captions and titles stay text in every output, and come back as they were", async () => {
  const title = "</title></script><img src=x onerror=alert(1)>";
  const texts = [
    title,
    String.raw`\input{/x} $5 & 10% #1 _a ^b ~c`,
    "two\nlines \u0000\u001b[2J\u202e",
    "🛒 购物车 \ud800",
  ];
  const { path, deck } = storedWith("text", (file) => ({ title, slides: plainSlides(file, texts) }));
  const page = String(await exported(path, { format: "html" }));
  expect(page).toContain("<title>&#60;/title&#62;&#60;/script&#62;&#60;img src=x onerror=alert(1)&#62; · ");
  expect(page).not.toContain("<img");
  for (const format of ["html", "session"] as const) {
    const copy = await exportFile(path, join(dir, `text-copy.${format}`), { format });
    expect((await importFile(copy, mkdtempSync(join(dir, "import-")))).annotations.deck).toEqual(deck);
  }
  const svgs = Object.values(unzipSync(await exported(path, { format: "svg", addedSlides: {} })));
  for (const svg of svgs) expect(String(Buffer.from(svg))).not.toMatch(/<img|<\/script|(?!\n)\p{Cc}|\u202e/u);
  expect(String(Buffer.from(svgs[3]!))).toContain("🛒 购物车");
  const { pages } = await readPdf(await exported(path, { format: "pdf", addedSlides: {} }));
  expect(pages.slice(0, 2)).toEqual(texts.slice(0, 2).map((text) => expect.stringContaining(text)));
  expect(pages[2]).toContain(String.raw`two lines \u0000\u001b[2J\u202e`);
  const tex = String(await exported(path, { format: "tikz", addedSlides: {} }));
  expect(tex).toContain(String.raw`$\backslash$input$\{$/x$\}$ {\char36}5 \& 10\% \#1 \_a`);
  expect(tex).toMatch(/^[ -~\n]+$/);
});

function suggested(file: SessionFile): AddedDeck {
  const eventLog = EventLog.of(file.page(0, file.last));
  const slides = suggestedSlides(eventLog, outlineOf(eventLog), []);
  return { title: "Faults", slides: slides.map((slide, index) => ({ ...slide, id: `slide-${index}` })) };
}

const pictureOf = (eventLog: EventLog, slide: AddedSlide) =>
  panelsOfAdded(eventLog, slide).map(({ figure }) => {
    const shapes = figure.draw({ width: 1024, height: 600, measure }, null).layers.flat();
    return [figure.description, shapes.map((shape) => ({ ...shape, target: undefined }))];
  });

const logOf = async (path: string) => {
  const { events, annotations } = await importFile(path, mkdtempSync(join(dir, "import-")));
  return { eventLog: EventLog.of(events), deck: annotations.deck };
};

const namesOf = (eventLog: EventLog, { marked = [], row }: AddedSlide) => [
  eventLog.withIds(marked).map(({ node, life, seq }) => [node, life, seq]),
  withInnerRows(outlineOf(eventLog).rows).find(({ id }) => id === row)?.title,
];

describe("slides with pictures", () => {
  it("stay in a filtered export if it draws them unchanged, and are named otherwise", async () => {
    const { path, deck } = storedWith("faults", suggested, "real-faults");
    const { eventLog: whole } = await logOf(path);
    const middle = deck.slides[Math.floor(deck.slides.length / 2)]!;
    const unrelated = whole.all.findLast(
      ({ type, op, id }) => type === "send" && op !== "membership" && id < 100,
    );
    const wishes = [
      { format: "session", part: { to: middle.at - whole.first + 1 } },
      { format: "html", part: { events: whole.all.flatMap(({ id }) => (id === unrelated!.id ? [] : id)) } },
      { format: "session", part: { node: "node-1" } },
    ] as const;
    const counts: number[] = [];
    for (const [number, wish] of wishes.entries()) {
      const warned: string[] = [];
      const warn = (note: string) => warned.push(note);
      const part = await logOf(await exportFile(path, join(dir, `part-${number}`), { ...wish, warn }));
      expect(part.deck?.title).toBe("Faults");
      const named = deck.slides.flatMap((slide, index) => {
        const kept = part.deck!.slides.find(({ id }) => id === slide.id);
        if (kept === undefined) return `slide ${index + 1} “${slide.caption.slice(0, 40)}`;
        expect(pictureOf(part.eventLog, kept)).toEqual(pictureOf(whole, slide));
        expect(namesOf(part.eventLog, kept)).toEqual(namesOf(whole, slide));
        return [];
      });
      expect(warned).toHaveLength(Math.min(1, named.length));
      expect(warned.join().match(/slide \d+ “[^”]{0,40}/g) ?? []).toEqual(named);
      counts.push(part.deck!.slides.length);
    }
    const [early, renumbered, ofNode] = counts as [number, number, number];
    expect([early > 0, early < deck.slides.length, renumbered, ofNode]).toEqual([
      true,
      true,
      deck.slides.filter(({ view, details }) => view === "timeline" || details === undefined).length,
      0,
    ]);
    expect(lightcone("export faults.lightcone --node node-1 --output node.html").stderr).toContain(
      "slide 1 “",
    );
  });

  it("do not carry a copy of other keys into an export of one key", async () => {
    const { path } = storedWith("copy", (file) => ({
      title: "",
      slides: plainSlides(file, ["A copy"]).map((slide) => ({
        ...slide,
        view: "log",
        details: { a: "secret" },
      })),
    }));
    const part = await exportFile(path, join(dir, "one-key"), { format: "session", part: { key: "cart" } });
    expect(String(readFileSync(part))).not.toContain("secret");
  });

  it("are the same when a long recording is read in parts", async () => {
    const lab = SimulatedLab.ready(3, { seed: 1, buggify: false });
    const slides: AddedSlide[] = [];
    for (let count = 1; count <= 300; count++) {
      const [from, key] = [lab.events.at(-1)!.at, `key-${count % 7}`];
      lab.call("node-1", { op: "put", key, value: `v${count}` });
      lab.run(100);
      const { at } = lab.events.at(-1)!;
      const shown = { view: "timeline", at, span: { from, to: at }, subject: { key, isStrong: false } };
      if (count % 100 === 0 || count === 1)
        slides.push({ id: key, caption: key, ...shown, clocks: "versions" });
    }
    const whole = EventLog.of(lab.events.map((event, index) => ({ ...event, id: index + 1 })));
    let read = 0;
    const page = (after: number, limit: number) => {
      const events = whole.all.slice(after, after + limit);
      read += events.length;
      return events;
    };
    const eventsOf = await readSlideEvents({ last: whole.size, page }, report, { whole: 2_000, reach: 300 });
    for (const slide of slides) {
      read = 0;
      expect(pictureOf(eventsOf(slide), slide)).toEqual(pictureOf(whole, slide));
      expect(read).toBeLessThan(whole.size * 0.8);
    }
  });
});

it("a damaged page keeps only the slides whose events it still has", async () => {
  const { path } = talk("damaged");
  const page = String(await exported(path, { format: "html", wholeRecording: true }));
  const text = page.replace(/(?<=<script type="[^"]*-session">)[^<]*/, (packed) => {
    const about = JSON.parse(String(gunzipSync(Buffer.from(packed, "base64")))) as PageAbout;
    const { annotations } = parsePageAnnotations(about.annotations);
    const [first, ...rest] = annotations.deck!.slides;
    const slides = [
      { ...first!, at: first!.at - 1 },
      ...rest.map((slide) => ({ ...slide, at: slide.at + 1 })),
      { id: "bad", caption: "No view" },
    ];
    const longer = { ...about, events: about.events + 1, annotations: JSON.stringify({ deck: { slides } }) };
    return gzipSync(JSON.stringify(longer)).toString("base64");
  });
  const { meta, annotations } = readPageFile({ name: "cut.html", text });
  expect(annotations.deck!.slides.map(({ caption }) => caption)).toEqual([captions[0]]);
  expect(meta.note).toMatch(/cut short.*3 slides/);
  expect(meta.note).toContain("slide 5 “No view” (invalid “view”)");
});

it("validate and export name a damaged slide, and the export has the others and that note", async () => {
  const { path } = storedWith("invalid", (file) => ({
    title: "",
    slides: plainSlides(file, captions).map((slide, index) => (index === 1 ? { ...slide, view: "" } : slide)),
  }));
  const named = "left out: slide 2 “Who wins?” (invalid “view”).";
  expect(inProcess(["validate", path], { cwd: dir })).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("Who wins?"),
  });
  expect(lightcone("export invalid.lightcone --output invalid.html")).toEqual({
    code: 0,
    stderr: expect.stringContaining(named),
  });
  const { meta, annotations } = readPageFile({ name: path, text: String(read("invalid.html")) });
  expect(annotations.deck!.slides.map(({ caption }) => caption)).toEqual(captions.toSpliced(1, 1));
  expect(meta.note).toContain(named);
  expect(meta.note).not.toContain("slides-damaged");
});
