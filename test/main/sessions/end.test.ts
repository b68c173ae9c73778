/** What a session file says of its own end, and what is noticed when it is not as it was. */
import {
  copyFileSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { SessionFile } from "../../../main/sessions/file.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { canLink } from "../../links.ts";
import { skipped } from "../../skipped.ts";
import { eventsOf } from "../lab/events.ts";
import { temporaryDir } from "../lab/temporary.ts";

const released = join(import.meta.dirname, "old", "0.1.0.lightcone");

const isWindows = skipped(process.platform === "win32", "Windows has other rights");

let dir: string;
let elsewhere: string;
let sessions: Sessions;
beforeEach(() => {
  dir = temporaryDir();
  elsewhere = temporaryDir();
  sessions = new Sessions(dir, "0.0.0");
});

/** What a file says when it is opened and closed by somebody who only reads. */
function read(path: string) {
  const file = SessionFile.open(path, true);
  const { note, last, end } = file;
  file.close();
  return { note, last, end };
}

const copied = /^It was copied while it was recorded: the end may be missing/;

describe("a session file", () => {
  it("copied while it was recorded says that its end may be missing, also when it was passed on", async () => {
    const live = sessions.begin("Now");
    live.append(eventsOf("node-1", 7, 1, 7_000));
    const copy = join(elsewhere, "copy.lightcone");
    copyFileSync(live.path, copy);
    live.append(eventsOf("node-1", 7, 7_001, 7_002));
    expect(read(copy)).toMatchObject({ note: expect.stringMatching(copied), end: "copied" });
    expect(read(copy).last).toBeLessThan(7_002);
    const imported = sessions.import(copy);
    expect(imported.note).toMatch(copied);
    const passedOn = await sessions.export(imported.id, join(elsewhere, "passed on"));
    expect(read(passedOn).note).toMatch(copied);
    sessions.close();
    expect(sessions.list().map(({ note }) => note)).toEqual(
      expect.arrayContaining([undefined, imported.note]),
    );
  });

  it("copied before there was much in it is a session without events", () => {
    const live = sessions.begin("Now");
    live.append(eventsOf("node-1", 7, 1, 10));
    const copy = join(elsewhere, "copy.lightcone");
    copyFileSync(live.path, copy);
    expect(read(copy)).toMatchObject({ last: 0, note: expect.stringMatching(copied) });
    sessions.close();
  });

  it("kept, exported or closed is whole and says nothing", async () => {
    const live = sessions.begin("Now");
    live.append(eventsOf("node-1", 7, 1, 10));
    const saved = await sessions.save("Kept");
    const exported = await sessions.export(live.meta.id, join(elsewhere, "exported"));
    sessions.end(live);
    for (const path of [saved.path, exported, live.path]) {
      expect(read(path)).toEqual({ note: null, last: 10, end: "closed" });
    }
    sessions.close();
  });

  it("read by another while it is recorded says so, and is not imported", () => {
    const live = sessions.begin("Now");
    live.append(eventsOf("node-1", 7, 1, 10));
    expect(read(live.path)).toMatchObject({ end: "recording", last: 10 });
    expect(() => sessions.import(live.path)).toThrow(/is being recorded: export it from its lab/);
    live.append(eventsOf("node-1", 7, 11, 20));
    expect(live.page(0, 100)).toHaveLength(20);
    sessions.close();
  });

  it("with a flipped bit in a value says that it is not as it was", () => {
    const live = sessions.begin("Now");
    live.append(eventsOf("node-1", 7, 1, 100));
    sessions.end(live);
    expect(read(live.path).note).toBe(null);
    const bytes = readFileSync(live.path);
    bytes[bytes.lastIndexOf("cart:ada") + 2]! ^= 1;
    writeFileSync(live.path, bytes);
    expect(read(live.path)).toMatchObject({
      note: expect.stringMatching(/^It has changed since it was closed/),
      last: 100,
    });
  });

  it.skipIf(isWindows)("is its owner's alone, and so is an exported copy", async () => {
    const live = sessions.begin("Now");
    live.append(eventsOf("node-1", 7, 1, 10));
    const exported = await sessions.export(live.meta.id, join(elsewhere, "exported"));
    await sessions.save("Kept");
    sessions.import(exported);
    for (const name of readdirSync(dir)) expect(statSync(join(dir, name)).mode & 0o777, name).toBe(0o600);
    expect(statSync(exported).mode & 0o777).toBe(0o600);
    sessions.close();
  });

  it("of 0.1.0 opens, and stays as it is", () => {
    const path = join(dir, "old.lightcone");
    copyFileSync(released, path);
    expect(read(path)).toEqual({ note: null, last: 13, end: "closed" });
    expect(sessions.open("old")).toMatchObject({ events: 13, recording: false });
    expect(sessions.page("old", 0, 100).events.map(({ name }) => name)).toContain("note");
    sessions.close();
    expect(readFileSync(path).equals(readFileSync(released))).toBe(true);
  });
});

describe("an export", () => {
  let id: string;
  beforeEach(() => {
    const live = sessions.begin("Mine");
    live.append(eventsOf("node-1", 7, 1, 10));
    sessions.end(live);
    id = live.meta.id;
  });

  it("replaces an earlier one", async () => {
    const path = await sessions.export(id, join(elsewhere, "mine"));
    expect(await sessions.export(id, path)).toBe(path);
    expect(readdirSync(elsewhere)).toEqual(["mine.lightcone"]);
    sessions.close();
  });

  it.each(["mine.lightcone", "mine.lightcone-wal"])(
    "asks before it replaces %s of the user's",
    async (name) => {
      const theirs = join(elsewhere, name);
      writeFileSync(theirs, "a thesis");
      const path = join(elsewhere, "mine.lightcone");
      await expect(sessions.export(id, path)).rejects.toThrow(
        /is there already and is not an exported recording/,
      );
      expect(readFileSync(theirs, "utf8")).toBe("a thesis");
      expect(await sessions.export(id, path, true)).toBe(path);
      expect(read(path)).toMatchObject({ last: 10, note: null });
      sessions.close();
    },
  );

  it.runIf(canLink)("goes where a link leads, unless that is the lab's own folder or nowhere", async () => {
    const link = join(elsewhere, "link.lightcone");
    const folder = temporaryDir();
    symlinkSync(join(folder, "there.lightcone"), link);
    await expect(sessions.export(id, link)).rejects.toThrow(/leads nowhere/);
    writeFileSync(join(folder, "there.lightcone"), "mine");
    await expect(sessions.export(id, link)).rejects.toThrow(/not an exported recording/);
    await sessions.export(id, link, true);
    expect(read(join(folder, "there.lightcone")).last).toBe(10);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    symlinkSync(dir, join(elsewhere, "own"));
    await expect(sessions.export(id, join(elsewhere, "own", "x"), true)).rejects.toThrow(/lab's own folder/);
    sessions.close();
  });

  it("leaves what is beside it", async () => {
    const beside = join(elsewhere, "mine.lightcone.part");
    writeFileSync(beside, "a download that is not complete");
    await sessions.export(id, join(elsewhere, "mine"));
    expect(readFileSync(beside, "utf8")).toMatch(/a download/);
    mkdirSync(join(elsewhere, "folder.lightcone"));
    await expect(sessions.export(id, join(elsewhere, "folder"), true)).rejects.toThrow(/is a folder/);
    sessions.close();
  });
});
