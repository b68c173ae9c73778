/** The recordings of the lessons of real servers: they fit their scenarios, are judged anew, and tell nothing of a machine. */
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { recordingOf } from "../../main/scenario/recorded-lesson.ts";
import { parseSource } from "../../shared/contract/source.ts";
import { recordingFileOf, scriptOf } from "../../shared/formats/recorded-lesson/format.ts";
import { replay } from "../../shared/formats/recorded-lesson/replay.ts";
import { playChanges } from "../../shared/pictures/slides/changes.ts";
import { deckOf } from "../../shared/pictures/slides/deck.ts";
import { parseLesson, parseScenario } from "../../shared/scenario/parse.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { EventLog } from "../../shared/trace/event-log.ts";
import { pathsIn, scrub } from "../record/scrub.ts";
import { indexOf, wordsOn } from "../shared/pictures/slides/decks.ts";
import { ofSystems, pathOf, recordedLessons, textOf } from "./scenarios.ts";

const unpacked = (file: string) => gunzipSync(readFileSync(recordingFileOf(pathOf(file)))).toString();

const playedIn = ({ cluster, steps }: Scenario) => ({
  cluster,
  steps: steps.map(({ at, after, when, do: actions, repeat }) => ({ at, after, when, actions, repeat })),
});

it("exactly the lessons of real servers have recordings", () => {
  expect(recordedLessons).toHaveLength(3);
  expect(ofSystems.filter((file) => existsSync(recordingFileOf(pathOf(file))))).toEqual(recordedLessons);
});

describe.each(recordedLessons)("%s", (file) => {
  it("has the steps that were recorded (npm run record makes them anew)", () => {
    expect(JSON.parse(scriptOf(textOf(file), file))).toEqual(JSON.parse(recordingOf(pathOf(file)).script));
  });

  it("has its cure as its change", () => {
    const cure = file.replace(".yaml", "-cured.yaml");
    expect(parseLesson(textOf(file), file).twins.map(playedIn)).toEqual([
      playedIn(parseScenario(textOf(cure), cure)),
    ]);
  });

  it("is small, names its server, and has no folder and no whole log line", () => {
    const { server, runs } = recordingOf(pathOf(file));
    expect(statSync(recordingFileOf(pathOf(file))).size).toBeLessThan(60_000);
    expect(server).toMatch(/^\w+ \d+\.\d+/);
    expect(pathsIn(unpacked(file))).toEqual([]);
    for (const run of runs) expect(scrub(run).events).toEqual(run.events);
  });
});

const file = "45-etcd-stale-reads.yaml";
const [text, recording] = [textOf(file), recordingOf(pathOf(file))];

function deckWith(changed: string) {
  const { source, events } = replay(file, changed, recording).session;
  return deckOf(parseSource(JSON.stringify(source))!, EventLog.of(events))!;
}

it("the recorded etcd node still believes that it leads when it answers, which not every run gives", () => {
  const deck = deckWith(text);
  const words = wordsOn(deck, indexOf(deck, "answer"));
  // Both lanes say "leader": that of A does not change when B is elected, because nothing has happened at A.
  expect(words.filter((word) => word === "leader").length).toBeGreaterThanOrEqual(2);
  expect(words).not.toContain("thinks it is still leader");
  expect(words).not.toContain("no leader");
});

it("says what was recorded, and how to run it", () => {
  const { slides, notes } = deckWith(text);
  expect(slides[0]!.text).toMatch(/ This is a recording of etcd 3\.[\d.]+\.$/);
  expect(notes).toMatch(/type: lightcone run etcd-stale-reads$/);
});

it("judges the expectations on the recording, of the lesson and of its change", () => {
  const unexpected = "This run did not go as the lesson expects, so its answer is not shown.";
  expect(deckWith(text).slides.map(({ caption }) => caption)).not.toContain(unexpected);
  const [ofLesson, ofChange] = [
    text.replace("is: invalid", "is: valid"),
    text.replace("is: valid", "is: invalid"),
  ];
  expect(deckWith(ofLesson).slides.at(-1)).toMatchObject({ kind: "answer", caption: unexpected });
  expect(deckWith(ofChange).slides.at(-1)).toMatchObject({ kind: "change", caption: unexpected });
});

it("a run of one's own has all slides but the change, and nothing is simulated for it", () => {
  const { source, events } = replay(file, text, recording).session;
  const { recorded: _, ...own } = source;
  const { slides } = deckOf(own, EventLog.of(events), playChanges(own))!;
  expect(slides.map(({ kind }) => kind).join(" ")).toMatch(/^scene question( step)+ answer( why)+$/);
  expect(slides[0]!.text).not.toContain("recording");
});

it("refuses another seed and other steps, but takes other words", () => {
  expect(() => replay(file, text, recording, 2)).toThrow(/recording of etcd .*no other seed.*lightcone run/);
  expect(() => replay(file, text.replace("isolate: A", "isolate: C"), recording)).toThrow(
    "45-etcd-stale-reads.recording.gz was recorded with another cluster or other steps",
  );
  expect(deckWith(text.replace("    caption: ", "    caption: Look. ")).slides[2]!.caption).toMatch(/^Look/);
});

it("a damaged or newer file is refused with a sentence", () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-recording-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const read = (bytes: Buffer) => () => {
    writeFileSync(join(folder, "a.recording.gz"), bytes);
    recordingOf(join(folder, "a.yaml"));
  };
  const json = unpacked(file);
  const damaged = [
    "",
    "[]",
    json.slice(0, -9),
    json.replace('"kind":[0', '"kind":[9999'),
    json.replace('"calls":[', '"calls":[7,'),
  ];
  for (const bytes of [
    Buffer.from(json),
    gzipSync(json).subarray(0, 900),
    ...damaged.map((each) => gzipSync(each)),
  ])
    expect(read(bytes)).toThrow("a.recording.gz is damaged");
  expect(read(gzipSync(damaged[4]!))).toThrow('"runs.0.calls.0" is missing or not valid');
  expect(read(Buffer.from(json))).toThrow("it is not whole gzip");
  expect(read(gzipSync('{"format":2}'))).toThrow("made by a newer Lightcone");
});

it("scrubbing removes folders, names and log lines, and leaves no gaps", () => {
  const run = recording.runs[0]!;
  const event = { ...run.events.find(({ name }) => name === "start")!, name: "log" };
  const said = "ada on box: /home/ada/x/db.log, C:\\Users\\ada\\wal, POST /raft/stream";
  const events = [
    { ...event, detail: { process: "db", text: said } },
    { ...event, detail: { process: "db", text: `${said} is ready`, note: "ready" } },
    { ...event, name: "reply", detail: { errors: [said] } },
  ];
  expect(scrub({ ...run, events }, /\b(ada|box)\b/g).events).toMatchObject([
    { id: 1, seq: 1, detail: { text: "ready" } },
    { id: 2, seq: 2, detail: { errors: ["… on …: …/db.log, …/wal, POST /raft/stream"] } },
  ]);
});
