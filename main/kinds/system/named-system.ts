/** Reads the system file that a scenario names. Nothing runs. */
import type { NamedSystem } from "../../../shared/kinds/system/scenario/format.ts";
import { infoOf } from "../../../shared/kinds/system/settings.ts";
import { commandsOf, loadSystem } from "./lab/load.ts";

/** For `parseScenario` and `parseLesson`. Throws LabError. */
export function namedSystem(kind: string): NamedSystem {
  const loaded = loadSystem(kind);
  return {
    info: infoOf(loaded.system),
    commands: commandsOf(loaded),
    readyMs: loaded.system["ready-within"],
  };
}
