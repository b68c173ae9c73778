/** What becomes of a recording whose file vanishes or cannot be written: nothing is lost that can be kept, and all is said. */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { Recorder } from "../../../main/sessions/recorder.ts";
import { SessionFile } from "../../../main/sessions/file.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import type { RecordedEvent, TraceEvent } from "../../../shared/events/event.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { faultIntervals } from "../../../shared/trace/faults/intervals.ts";
import { skipped } from "../../skipped.ts";
import { eventsOf } from "../lab/events.ts";
import { eventually } from "../lab/running-lab.ts";
import { fill, smallDisk } from "../lab/small-disk.ts";
import { temporaryDir } from "../lab/temporary.ts";

const upTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);
const seqsOf = (events: readonly TraceEvent[]) =>
  events.filter(({ node }) => node === "node-1").map(({ seq }) => seq);

/** A recording of node-1, life 7, whose own trace holds its events from `kept` on. */
function record(dir: string, { waitingMax = 1_000, kept = 1 } = {}) {
  const sessions = new Sessions(dir, "0.0.0");
  const notices: string[] = [];
  const pushed: RecordedEvent[] = [];
  let emitted = 0;
  const recorder: Recorder = new Recorder({
    file: sessions.begin("A cluster"),
    onRecorded: (events) => void pushed.push(...events),
    onNotice: (_level, sentence) => void notices.push(sentence),
    renew: (file, ending) => sessions.renew(file, ending),
    introduce: () => recorder.lab("note", { text: "It begins here." }),
    readTrace: (_node, _life, after) => eventsOf("node-1", 7, Math.max(after + 1, kept), emitted),
    waitingMax,
  });
  onTestFinished(async () => {
    await recorder.close();
    sessions.close();
  });
  const emit = (count: number) => {
    recorder.accept(eventsOf("node-1", 7, emitted + 1, emitted + count));
    emitted += count;
    recorder.flush();
  };
  const recorded = () => seqsOf(recorder.file.page(0, 100_000));
  return { sessions, recorder, notices, pushed, emit, recorded };
}

describe.skipIf(skipped(process.platform === "win32", "Windows keeps the names of open files"))(
  "a session file that is gone while it is recorded",
  () => {
    const losses: Record<string, [(path: string, elsewhere: string) => void, RegExp]> = {
      removed: [(path) => rmSync(path), /was removed or moved/],
      "removed with its log": [
        (path) => ["", "-wal", "-shm"].forEach((end) => rmSync(path + end)),
        /was removed or moved/,
      ],
      moved: [(path, elsewhere) => renameSync(path, join(elsewhere, "moved.lightcone")), /removed or moved/],
      "replaced by a text": [
        (path, elsewhere) => {
          writeFileSync(join(elsewhere, "text"), "mine");
          renameSync(join(elsewhere, "text"), path);
        },
        /was replaced/,
      ],
    };

    it.each(Object.entries(losses))("%s: all of it goes on in a new one", async (_name, [lose, sentence]) => {
      const [dir, elsewhere] = [temporaryDir(), temporaryDir()];
      const { recorder, notices, emit, recorded, sessions } = record(dir);
      emit(6_000);
      emit(10);
      const { path } = recorder.file;
      lose(path, elsewhere);
      emit(10);
      await eventually(() => expect(recorder.file.path).not.toBe(path));
      emit(10);
      expect(recorded()).toEqual(upTo(6_030));
      expect(notices).toEqual([expect.stringMatching(sentence)]);
      expect(notices[0]).toContain(recorder.file.path);
      expect(sessions.list().find(({ recording }) => recording)).toMatchObject({ events: 6_030 });
      for (const name of readdirSync(elsewhere)) {
        const moved = SessionFile.open(join(elsewhere, name), true);
        expect(seqsOf(moved.page(0, 10_000))).toEqual(upTo(moved.last));
        expect(moved.last).toBeGreaterThanOrEqual(6_010);
        expect(moved.note).toBe(null);
        moved.close();
      }
      if (existsSync(path)) expect(readFileSync(path, "utf8")).toBe("mine");
      expect(existsSync(`${path}-wal`)).toBe(false);
    });

    it("the whole folder moved: a new one is made, and only its owner reads it", async () => {
      const dir = join(temporaryDir(), "sessions");
      mkdirSync(dir);
      const { recorder, emit, recorded } = record(dir);
      emit(10);
      const { path } = recorder.file;
      renameSync(dir, `${dir}-moved`);
      await eventually(() => expect(recorder.file.path).not.toBe(path));
      emit(10);
      expect(recorded()).toEqual(upTo(20));
      expect(statSync(dir).mode & 0o777).toBe(0o700);
      for (const name of readdirSync(dir)) expect(statSync(join(dir, name)).mode & 0o777, name).toBe(0o600);
    });

    it("written over by another session: that one stays as it is, and a new one begins with the cluster", async () => {
      const dir = temporaryDir();
      const other = join(temporaryDir(), "other.lightcone");
      const session = SessionFile.create(other, { id: "x", name: "Other", createdAt: 1, recordedBy: "" });
      session.append(eventsOf("node-9", 1, 1, 20_000));
      session.close();
      const { recorder, notices, emit } = record(dir);
      emit(100);
      const { path } = recorder.file;
      copyFileSync(other, path);
      emit(10);
      await eventually(() => expect(recorder.file.path).not.toBe(path));
      emit(10);
      expect(readFileSync(path).equals(readFileSync(other))).toBe(true);
      expect(existsSync(`${path}-wal`)).toBe(false);
      const events = recorder.file.page(0, 1_000);
      expect(events[0]).toMatchObject({ name: "note", node: "lab" });
      expect(seqsOf(events).at(-1)).toBe(120);
      expect(notices).toEqual([expect.stringMatching(/was overwritten/)]);
      expect(recorder.file.info().note).toMatch(/What was recorded before/);
    });

    it("written over while faults are in force: the new one has each of them once", async () => {
      const other = join(temporaryDir(), "other.lightcone");
      const session = SessionFile.create(other, { id: "x", name: "Other", createdAt: 1, recordedBy: "" });
      session.append(eventsOf("node-9", 1, 1, 20_000));
      session.close();
      const { recorder, emit } = record(temporaryDir());
      emit(100);
      recorder.lab("disk", { node: "node-1", slow: 50 });
      recorder.lab("clock", { node: "node-2", offset: 5_000, drift: 0 });
      recorder.lab("disk", { node: "node-3", full: true });
      recorder.hold("The test needs events that wait.");
      recorder.lab("disk", { node: "node-3", heal: true });
      recorder.lab("disk", { node: "node-2", slow: 20 });
      const [{ path }, { acts }] = [recorder.file, recorder.standing];
      copyFileSync(other, path);
      await eventually(() => expect(recorder.file.path).not.toBe(path));
      const open = faultIntervals(EventLog.of(recorder.file.page(0, 1_000))).filter(({ to }) => to === null);
      expect(open.map((each) => `${each.kind} ${"node" in each ? each.node : ""}`).sort()).toEqual([
        "clock node-2",
        "disk node-1",
        "disk node-2",
      ]);
      expect(recorder.standing.acts).toEqual(acts);
    });

    it("whose log alone was removed holds all of it, under its own name", async () => {
      const { recorder, notices, emit, recorded } = record(temporaryDir());
      emit(100);
      const { path } = recorder.file;
      rmSync(`${path}-wal`);
      await eventually(() => expect(existsSync(`${path}-wal`)).toBe(true));
      emit(10);
      expect(recorder.file.path).toBe(path);
      expect(recorded()).toEqual(upTo(110));
      expect(notices).toEqual([]);
    });

    it("is said not to be recorded for as long as a new recording file cannot be created", async () => {
      const dir = join(temporaryDir(), "sessions");
      const { recorder, notices, emit, recorded } = record(dir);
      emit(10);
      renameSync(dir, `${dir}-moved`);
      writeFileSync(dir, "in its place");
      await eventually(() => expect(notices).toHaveLength(1));
      expect(notices[0]).toMatch(/Nothing is being recorded, because a new recording file cannot be created/);
      emit(10);
      expect(recorder.file.info()).toMatchObject({ recording: false, note: notices[0] });
      rmSync(dir);
      renameSync(`${dir}-moved`, dir);
      await eventually(() => expect(recorder.file.info().recording).toBe(true));
      expect(recorded()).toEqual(upTo(20));
    });
  },
);

describe("a session file on a full disk", () => {
  it("is said not to be recorded, and has everything once there is room", async ({ skip }) => {
    const disk = smallDisk(8);
    if (disk === null) return skip("this user may not mount a small disk");
    const { recorder, notices, pushed, emit, recorded } = record(disk, { waitingMax: 500 });
    emit(100);
    const free = fill(disk);
    for (let times = 0; times < 40; times++) emit(100);
    expect(notices).toEqual([expect.stringMatching(/^Nothing is being recorded: .* full/)]);
    expect(recorder.file.info()).toMatchObject({ recording: false, note: expect.stringMatching(/full/) });
    expect(recorder.file.last, "nothing is shown that is not in the file").toBe(pushed.at(-1)!.id);
    free();
    await eventually(() => expect(recorder.file.info().recording).toBe(true));
    emit(100);
    expect(recorded(), "what did not fit into memory is read from the trace").toEqual(upTo(4_200));
    expect(notices.slice(1)).toEqual(["Recording has resumed, and nothing is missing."]);
  });

  it("is not begun there, and why is said", ({ skip }) => {
    const disk = smallDisk(1);
    if (disk === null) return skip("this user may not mount a small disk");
    const sessions = new Sessions(disk, "0.0.0");
    fill(disk);
    expect(() => sessions.begin("A cluster")).toThrow(
      /^No session can be recorded in .* full\): make room on its disk, or choose another --data-dir\.$/,
    );
    expect(readdirSync(disk)).toEqual(["ballast"]);
  });

  it("ends where events were lost for good, and both sessions say so", async ({ skip }) => {
    const disk = smallDisk(8);
    if (disk === null) return skip("this user may not mount a small disk");
    const { recorder, sessions, notices, emit, recorded } = record(disk, { waitingMax: 500, kept: 4_000 });
    emit(100);
    const { path } = recorder.file;
    const free = fill(disk);
    for (let times = 0; times < 40; times++) emit(100);
    free();
    await eventually(() => expect(recorder.file.path).not.toBe(path));
    emit(100);
    expect(recorded()).toEqual(upTo(4_200).slice(4_100));
    expect(notices.at(-1)).toMatch(/Some events are lost for good/);
    const [next, last] = sessions.list().sort((a, b) => Number(b.recording) - Number(a.recording));
    expect(next).toMatchObject({ note: expect.stringMatching(/^It goes on from session .* lost/) });
    expect(last).toMatchObject({ note: expect.stringMatching(/^It ends before its cluster did .* lost/) });
  });
});
