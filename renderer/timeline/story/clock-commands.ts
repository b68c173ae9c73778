/** The commands that choose the numbers on the story. */
import { styleOf } from "../../../shared/kinds/stories.ts";
import { isAble } from "../../../shared/node/features.ts";
import type { WindowCommand } from "../../base/commands.ts";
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

export const clockCommands: readonly WindowCommand[] = clockModes.map((mode) => ({
  id: `clocks.${mode}`,
  title: `Clocks: ${clockTitles[mode].toLowerCase()}`,
  group: "Timeline",
  keywords: "vector clock version vector timestamp term index tag",
  enabled: (state) => hasClockMode(state, mode),
  checked: (state) => clockModeOf(state) === mode,
  run: () => labStore.setState({ clocks: mode, detail: "story" }),
}));
