/** The ways into the player and through a path, over a scripted connection with simulated runs. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { isEnabled, registerCommands, runCommand } from "../../../renderer/base/commands.ts";
import { startSessionLoop } from "../../../renderer/base/session/session-loop.ts";
import { labStore } from "../../../renderer/base/store.ts";
import { useStudio, watchRuns } from "../../../renderer/scenarios/studio.ts";
import { slideCommands } from "../../../renderer/slides/commands.ts";
import { go } from "../../../renderer/slides/moves.ts";
import { closeDeck, openDeck, playLessons } from "../../../renderer/slides/open.ts";
import { watchRecordings } from "../../../renderer/slides/recording.ts";
import { deckIn, showSlide, useSlides } from "../../../renderer/slides/store.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { runBegun } from "../../../shared/contract/runs.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { eventually } from "../../eventually.ts";
import { createFakeLab, eventOf, sessionOf } from "../fake-lab.ts";

const plain = (name: string) => `
name: ${name}
cluster: { nodes: [A, B] }
expect: []
steps:
  - do: { local: { node: A, text: a } }
`;
const withSlides = (name: string) => `${plain(name)}    caption: A does a.\nanswer: It did.\n`;
const texts: Record<string, string> = {
  one: withSlides("one"),
  two: withSlides("two"),
  plain: plain("plain"),
  idle: "name: idle\ncluster: { nodes: [A] }\nexpect: []\n",
};

let stops: (() => void)[];
beforeEach(async () => {
  vi.stubGlobal("document", { visibilityState: "visible" });
  vi.stubGlobal("requestAnimationFrame", (run: () => void) => setTimeout(run, 0));
  labStore.setState(labStore.getInitialState(), true);
  useStudio.setState(useStudio.getInitialState(), true);
  useSlides.setState(useSlides.getInitialState(), true);
  const fake = createFakeLab();
  fake.record("live", [eventOf(1)]);
  for (const [id, text] of Object.entries(texts)) {
    const scenario = parseScenario(text, id);
    fake.record(id, simulate({ scenario, seed: 1, version: "", buggify: false, hasher: null }).record.events);
  }
  fake.answers["scenario.start"] = ({ scenario: id }: { scenario: string }) => {
    const text = texts[id];
    if (text === undefined) throw new LabError("bad_input", "There is no such scenario.");
    const run = runBegun(
      `run-${fake.calls.length}`,
      { id, path: id, text, scenario: parseScenario(text, id) },
      "simulated",
      1,
    );
    fake.setState({ studio: { run: { ...run, status: "over", session: id }, hunt: null } });
    return { run: run.id };
  };
  fake.answers["session.open"] = ({ session }: { session: string }) =>
    sessionOf(session, { recording: false });
  fake.answers["session.source"] = ({ session }: { session: string }) => ({
    source: { format: 1, kind: "scenario", file: session, text: texts[session]!, seed: 1, holds: true },
  });
  const loop = startSessionLoop(fake.connection, null);
  stops = [() => loop.end(), watchRuns(), watchRecordings(), registerCommands(slideCommands)];
  await loop.settled();
});
afterEach(() => {
  for (const stop of stops) stop();
  vi.unstubAllGlobals();
});

function place(): string {
  const state = useSlides.getState();
  if (labStore.getState().slides !== "shown") return labStore.getState().place;
  return `${deckIn(state)?.title} ${state.isAtEnd ? "end" : state.slide}`;
}
const reaches = (wanted: string) => eventually(() => expect(place()).toBe(wanted));

it("goes from each lesson of a path to the next and back, and stops at both ends", async () => {
  await playLessons(["one", "two"], { title: "Both" });
  await reaches("one 0");
  const walk = [
    [-1, "one 0"],
    [1, "one 1"],
    [1, "one 2"],
    [1, "two 0"],
    [-1, "one 2"],
    [1, "two 0"],
    [1, "two 1"],
    [1, "two 2"],
    [1, "two end"],
    [1, "two end"],
    [-1, "two 2"],
  ] as const;
  for (const [direction, wanted] of walk) {
    go(direction);
    await reaches(wanted);
  }
  expect(useSlides.getState()).toMatchObject({ lesson: "two", path: { title: "Both" } });
  closeDeck();
  expect(place()).toBe("lessons");
});

it("begins at the slide that a link names, or at the nearest one", async () => {
  await playLessons(["one", "two"], { lesson: "two", slide: 1 });
  await reaches("two 1");
  await playLessons(["two"], { slide: 99 });
  await reaches("two 2");
  showSlide(Number.NaN);
  expect(place()).toBe("two 0");
});

it("shows the lesson that was asked for last", async () => {
  await Promise.all([playLessons(["one"]), playLessons(["two"], { slide: 1 })]);
  await reaches("two 1");
});

it("gives a scenario without slides a deck, leaves one without steps to the lab, and an unknown one to the list", async () => {
  await playLessons(["plain"]);
  await reaches("plain 0");
  await playLessons(["idle"]);
  await reaches("lab");
  await playLessons(["unknown"]);
  await reaches("lessons");
});

it("plays a deck without a session over its place, where the lab's keys do nothing", async () => {
  await playLessons(["one"]);
  await reaches("one 0");
  const deck = { ...deckIn(useSlides.getState())!, title: "own" };
  labStore.getState().backToLive();
  labStore.getState().openPlace("hunts");
  const onClose = vi.fn();
  openDeck({ deck, slide: 1, onClose });
  expect(place()).toBe("own 1");
  expect(
    isEnabled({ id: "kill", title: "Kill", group: "Faults", run: () => undefined }, labStore.getState()),
  ).toBe(false);
  expect(runCommand("slide.explore")).toBe(false);
  runCommand("slide.escape");
  expect(place()).toBe("hunts");
  expect(onClose).toHaveBeenCalledOnce();
  expect(runCommand("slide.next")).toBe(false);
});
