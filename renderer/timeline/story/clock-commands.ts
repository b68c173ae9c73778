/** The commands that choose the numbers on the story, and the event clock. */
import { styleOf } from "../../../shared/kinds/stories.ts";
import { isAble } from "../../../shared/node/features.ts";
import { clockWords, eventClocks } from "../../../shared/trace/diagram/names.ts";
import { oneOfSeveral, type WindowCommand } from "../../base/commands.ts";
import { chosenClock } from "../../base/event-clock.ts";
import { featuresOf } from "../../base/features.ts";
import { type ClockMode, clockModes } from "../../base/prefs.ts";
import { isImported } from "../../base/session/imported.ts";
import { type LabStore, labStore } from "../../base/store.ts";

export const clockTitles: Readonly<Record<ClockMode, string>> = {
  versions: "Show the version vector of each value",
  events: "Show the vector clock of each event",
  off: "Hide version vectors and vector clocks",
};

/** Only keys have versions. Programs and real servers have no clocks that the lab could show. */
export function hasClockMode(state: LabStore, mode: ClockMode): boolean {
  const { look, followsKeys } = styleOf(state.eventLog);
  const hasVersions = followsKeys && isAble(featuresOf(state), "keys") && !isImported(state);
  return look.hasClocks && (mode !== "versions" || hasVersions);
}

export const clockModeOf = (state: LabStore): ClockMode =>
  hasClockMode(state, state.clocks) ? state.clocks : "off";

const modeCommands: readonly WindowCommand[] = clockModes.map((mode) => ({
  id: `clocks.${mode}`,
  title: `Clocks: ${clockTitles[mode].toLowerCase()}`,
  group: "Timeline",
  keywords: "vector clock version vector timestamp term index tag",
  enabled: (state) => hasClockMode(state, mode),
  checked: (state) => clockModeOf(state) === mode,
  run: () => labStore.setState({ clocks: mode, detail: "story" }),
}));

const hasEventClocks = (state: LabStore): boolean => chosenClock(state) !== null;

export const clockCommands: readonly WindowCommand[] = [
  ...modeCommands,
  ...eventClocks.map((eventClock): WindowCommand => ({
    id: `event-clock.${eventClock}`,
    ...oneOfSeveral("Event clock", clockWords[eventClock].name),
    group: "Timeline",
    keywords: "vector clock true order",
    enabled: hasEventClocks,
    checked: (state) => chosenClock(state) === eventClock,
    run: () => labStore.setState({ eventClock }),
  })),
  {
    id: "event-clock.switch",
    title: "Switch to the other event clock",
    group: "Timeline",
    keys: ["T"],
    keywords: "diagram node vector true order",
    enabled: hasEventClocks,
    run: (state) => labStore.setState({ eventClock: chosenClock(state) === "node" ? "diagram" : "node" }),
  },
];
