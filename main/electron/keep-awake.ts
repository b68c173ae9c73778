/**
 * Keeps the application running at full speed, and an idle computer awake, while the lab works. macOS delays the timers
 * of an application whose window is covered by several seconds (App Nap). The display may still turn off.
 */
import { powerSaveBlocker } from "electron";
import type { LabState } from "../../shared/contract/contract.ts";
import type { LabService } from "../../shared/contract/server.ts";

function isWorking({ studio: { run, hunt, experiment, speed }, load, continuing }: LabState): boolean {
  const jobs = [run, hunt, experiment, experiment?.real, speed];
  return load.running || continuing !== undefined || jobs.some((job) => job?.status === "running");
}

export function keepAwakeWhileWorking(lab: LabService): void {
  let blocker: number | null = null;
  lab.on("state", (state) => {
    if (isWorking(state)) blocker ??= powerSaveBlocker.start("prevent-app-suspension");
    else if (blocker !== null) {
      powerSaveBlocker.stop(blocker);
      blocker = null;
    }
  });
}
