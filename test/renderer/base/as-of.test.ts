import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { asOfText, watchLag, whyBehind } from "../../../renderer/base/as-of.ts";
import { emptyHistory, labStore, type LabStore } from "../../../renderer/base/store.ts";
import { eventOf, sessionOf, stateOf } from "../fake-lab.ts";

const said = () => [asOfText(labStore.getState()), whyBehind(labStore.getState())];
const live = [null, null];

const report = (events: number, recording = true) =>
  labStore.setState({ lab: stateOf(3, sessionOf("live", { events, recording })) });

/** The event with the id n is n - 1 seconds into the session. */
function draw(id: number): void {
  const { eventLog } = labStore.getState();
  eventLog.append([eventOf(id, { at: 1_000 * id })]);
  labStore.setState({ eventLogVersion: eventLog.version });
}

let stop: () => void;
beforeEach(() => {
  vi.useFakeTimers();
  labStore.setState({ ...labStore.getInitialState(), ...emptyHistory(), connected: "open", session: "live" });
  stop = watchLag();
  draw(1);
  report(1);
});
afterEach(() => {
  stop();
  vi.useRealTimers();
  labStore.setState(labStore.getInitialState(), true);
});

/** The lab records one event a second, and each is drawn so many seconds later. */
function* run(seconds: number, lag: number) {
  for (let id = 2; id <= seconds; id++) {
    report(id);
    if (id - lag > 1) draw(id - lag);
    vi.advanceTimersByTime(1_000);
    yield said();
  }
}

it("is never behind with a lag below 2 s", () => {
  expect(new Set(run(10, 1).map(String))).toEqual(new Set([String(live)]));
});

it("stays behind while events arrive 3 s late, and is live as soon as it has caught up", () => {
  const texts = [...run(7, 3)].map(([text]) => text);
  expect(texts).toEqual([null, "as of 0:00", "as of 0:00", "as of 0:01", "as of 0:02", "as of 0:03"]);
  for (const id of [5, 6, 7]) draw(id);
  expect(said()).toEqual(live);
});

it("is behind when no event arrives at all", () => {
  report(500);
  vi.advanceTimersByTime(80_000);
  expect(said()).toEqual(["as of 0:00", "catching up"]);
});

it("is not behind a quiet cluster, even when the state tells of its next event first", () => {
  vi.advanceTimersByTime(60_000);
  report(2);
  expect(said()).toEqual(live);
  draw(2);
  vi.advanceTimersByTime(60_000);
  expect(said()).toEqual(live);
});

it.each<[string, Partial<LabStore>]>([
  ["not recording", { lab: stateOf(3, sessionOf("live", { events: 32, recording: false })) }],
  ["offline", { connected: "lost" }],
  ["no response", { isLabSilent: true }],
])("says the time of the newest event, and %s", (why, change) => {
  draw(32);
  labStore.setState(change);
  expect(said()).toEqual(["as of 0:31", why]);
  labStore.getState().openRecorded(sessionOf("old", { recording: false }));
  expect(said()).toEqual(live);
});
