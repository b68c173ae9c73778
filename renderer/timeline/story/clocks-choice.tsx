/** The switch above the story that chooses its numbers. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { clockWords } from "../../../shared/trace/diagram/names.ts";
import { chosenClock } from "../../base/event-clock.ts";
import { type ClockMode, clockModes } from "../../base/prefs.ts";
import { labStore, useLab } from "../../base/store.ts";
import { WordChoice } from "../../base/ui/toggle.tsx";
import { clockModeOf, clockTitles, hasClockMode } from "./clock-commands.ts";

export function ClocksChoice(): ReactNode {
  const offered = useLab(useShallow((state) => clockModes.filter((mode) => hasClockMode(state, mode))));
  const mode = useLab(clockModeOf);
  const eventClock = useLab(chosenClock);
  if (offered.length === 0) return null;
  const labels: Readonly<Record<ClockMode, string>> = {
    versions: "versions",
    events: eventClock === null ? "vector clock" : clockWords[eventClock].name,
    off: "none",
  };
  return (
    <WordChoice
      label="Numbers"
      options={offered.map((name) => ({ name, label: labels[name], about: clockTitles[name] }))}
      value={mode}
      onChange={(clocks) => labStore.setState({ clocks })}
    />
  );
}
