/** The switch above the story that chooses its numbers. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { clockModes } from "../../base/prefs.ts";
import { labStore, useLab } from "../../base/store.ts";
import { WordChoice } from "../../base/ui/toggle.tsx";
import { clockModeOf, clockTitles, hasClockMode } from "./clock-commands.ts";

export function ClocksChoice(): ReactNode {
  const offered = useLab(useShallow((state) => clockModes.filter((mode) => hasClockMode(state, mode))));
  const mode = useLab(clockModeOf);
  if (offered.length === 0) return null;
  return (
    <WordChoice
      label="Clocks"
      options={offered.map((name) => ({ name, label: name, about: clockTitles[name] }))}
      value={mode}
      onChange={(clocks) => labStore.setState({ clocks })}
    />
  );
}
