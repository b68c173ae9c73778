import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { beforeEach, describe, expect, it } from "vitest";
import { disposable } from "../../../main/files/with-file.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { noAnnotations, parseAnnotations } from "../../../shared/contract/annotations.ts";
import { eventsOf } from "../lab/events.ts";
import { temporaryDir } from "../lab/temporary.ts";

const note = { id: "a", at: 9, event: 2, text: "<b>Here</b>" };
let dir: string;
let sessions: Sessions;
beforeEach(() => {
  dir = temporaryDir();
  sessions = new Sessions(dir, "0.0.0");
  return () => sessions.close();
});

function record(): { id: string; path: string } {
  const file = sessions.begin("Now");
  file.append(eventsOf("node-1", 7, 1, 5));
  return file.info();
}

describe("annotations", () => {
  it("stay with a session that is kept, exported and imported", async () => {
    const lanes = { ...noAnnotations.lanes, hidden: ["node-1"] };
    sessions.annotate(record().id, { note, lanes });
    const { id } = await sessions.save("Kept");
    const bookmark = { id: "b", at: 8, text: "" };
    sessions.annotate(id, { note: bookmark });
    const imported = sessions.import(await sessions.export(id, join(temporaryDir(), "out")));
    expect(imported.note).toBeUndefined();
    expect(sessions.annotations(imported.id)).toMatchObject({ notes: [bookmark, note], lanes });
    expect(sessions.annotate(imported.id, { remove: "b" }).notes).toEqual([note]);
  });

  it("can be added to a session of 0.1.0", () => {
    copyFileSync(join(import.meta.dirname, "old", "0.1.0.lightcone"), join(dir, "old.lightcone"));
    const before = sessions.page("old", 0, 100);
    expect(sessions.annotations("old")).toEqual(noAnnotations);
    sessions.annotate("old", { note });
    sessions.close();
    expect(sessions.annotations("old").notes).toEqual([note]);
    expect(sessions.page("old", 0, 100)).toEqual(before);
  });

  it("are not taken for damage, and do not hide it", () => {
    const { id, path } = record();
    sessions.close();
    sessions.annotate(id, { note });
    sessions.close();
    expect(sessions.open(id).note).toBeUndefined();
    sessions.close();
    writeFileSync(path, readFileSync(path, "latin1").replace("cart:ada", "cart:adb"), "latin1");
    sessions.annotate(id, { remove: "a" });
    sessions.close();
    expect(sessions.open(id).note).toMatch(/^It has changed since it was closed/);
  });

  it("are read as far as they are valid", () => {
    expect(parseAnnotations("{")).toEqual(noAnnotations);
    const stored = JSON.stringify({ notes: [{ at: "soon" }, note], lanes: 3 });
    expect(parseAnnotations(stored)).toEqual({ ...noAnnotations, notes: [note] });
  });

  it.each([
    [JSON.stringify({ notes: [{ at: "soon" }, note] }), "1 damaged note was left out."],
    ['{"notes":[{"text":"Look', "Its notes are damaged, and were left out."],
  ])("say what is damaged, and keep that text when they change: %s", (damaged, problem) => {
    const { id, path } = withStored(damaged, "annotations");
    expect(sessions.open(id).note).toContain(problem);
    sessions.annotate(id, { note });
    expect([sessions.annotations(id).notes, sessions.open(id).note]).toEqual([[note], undefined]);
    expect(metaOf(path, "annotations-damaged")).toBe(damaged);
  });
});

const metaOf = (path: string, key: string) => {
  using db = disposable(new Database(path));
  return db.prepare("SELECT value FROM meta WHERE key = ?").pluck().get(key);
};

/** A closed recording, into which another program has written slides or notes. */
function withStored(text: string | Buffer, key = "slides"): { id: string; path: string } {
  const info = record();
  sessions.close();
  {
    using db = disposable(new Database(info.path));
    db.prepare("INSERT INTO meta VALUES (?, ?)").run(key, text);
    db.pragma("user_version = 0");
  }
  return info;
}

describe("added slides", () => {
  const slides = [{ id: "s", caption: "<b>One</b>", view: "timeline", at: 9, events: { selected: 2 } }];
  const deck = { title: "Class", slides };
  const change = { deck: { title: deck.title, put: slides } };

  it("stay with a session that is kept, exported and imported, apart from the notes that old releases rewrite", async () => {
    sessions.annotate(record().id, change);
    const { id } = await sessions.save("Kept");
    sessions.annotate(id, { note, deck: { title: "Later" } });
    const path = await sessions.export(id, join(temporaryDir(), "out"));
    expect(JSON.parse(metaOf(path, "annotations") as string)).toEqual({ ...noAnnotations, notes: [note] });
    const imported = sessions.import(path);
    expect(imported.note).toBeUndefined();
    expect(sessions.annotations(imported.id).deck).toEqual({ ...deck, title: "Later" });
    sessions.annotate(imported.id, { deck: { title: "", remove: ["s"] } });
    expect(sessions.annotations(imported.id)).toEqual({ ...noAnnotations, notes: [note] });
  });

  it("are covered by the checksum", () => {
    const { id, path } = record();
    sessions.close();
    sessions.annotate(id, change);
    sessions.close();
    expect(sessions.open(id).note).toBeUndefined();
    sessions.close();
    writeFileSync(path, readFileSync(path, "latin1").replace("<b>One", "<b>Two"), "latin1");
    expect(sessions.open(id).note).toMatch(/^It has changed since it was closed/);
  });

  it("are named in the note when they are damaged, and their text outlasts each change", () => {
    const damaged = JSON.stringify({ title: "", slides: [{ id: "t", caption: "Two" }, ...slides] });
    const { id, path } = withStored(damaged);
    expect(sessions.open(id).note).toMatch(/left out: slide 1 “Two” \(invalid “view”\)\. .*slides-damaged/);
    expect(sessions.annotate(id, { note }).deck?.slides).toEqual(slides);
    expect(metaOf(path, "slides")).toBe(damaged);
    sessions.annotate(id, change);
    expect([sessions.annotations(id).deck, sessions.open(id).note]).toEqual([deck, undefined]);

    const cut = '{"format":1,"slides":[{';
    {
      using db = disposable(new Database(path));
      db.prepare("UPDATE meta SET value = ? WHERE key = 'slides'").run(cut);
    }
    expect(sessions.annotations(id).deck).toBeUndefined();
    expect(sessions.list()[0]!.note).toContain("cut short");
    sessions.annotate(id, change);
    expect(sessions.annotations(id).deck).toEqual(deck);
    expect([metaOf(path, "slides-damaged"), metaOf(path, "slides-damaged-2")]).toEqual([damaged, cut]);
  });

  it("are read from a blob, which sqlite3 writes for readfile()", () => {
    expect(sessions.annotations(withStored(Buffer.from(JSON.stringify(deck))).id).deck).toEqual(deck);
  });

  it("are never overwritten when a later release has stored them", () => {
    const later = '{"format":2,"pages":[]}';
    const { id, path } = withStored(later);
    expect(sessions.open(id).note).toContain("a later version of Lightcone");
    expect(() => sessions.annotate(id, change)).toThrow("A later version of Lightcone");
    expect(sessions.annotate(id, { note })).toEqual({ ...noAnnotations, notes: [note] });
    sessions.close();
    expect(metaOf(path, "slides")).toBe(later);
  });
});
