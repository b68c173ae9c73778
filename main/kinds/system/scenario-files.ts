/** Reads the system file that a scenario of real servers names. */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { LabError } from "../../../shared/contract/errors.ts";
import type { LoadedSystem, NamedSystem } from "../../../shared/node/system-file.ts";
import { partsOf } from "../../../shared/kinds/system/composition.ts";
import { infoOf, settingsOf } from "../../../shared/kinds/system/settings.ts";
import { parseScenario, ScenarioError } from "../../../shared/scenario/parse.ts";
import { parseText } from "../../../shared/text/settings/document.ts";
import type { KindFiles, ScenarioText } from "../../scenario/kind-files.ts";
import { commandsOf, driverOf, loadSystem } from "./lab/load.ts";
import { isSystemFile } from "../../../shared/text/code-file.ts";

export const systemFiles: KindFiles = {
  locate(read, { name, isRecorded }) {
    const { kind = "" } = read.scenario.cluster;
    if (!isSystemFile(kind) || existsSync(kind)) return withSystem(read, name);
    if (isRecorded) return read;
    throw new ScenarioError(
      name,
      parseText(read.text, name).lineOf(["cluster", "kind"]),
      `${kind} cannot be read: there is no such file. Correct "kind", whose path is relative to the scenario's folder`,
    );
  },
  codeOf: ({ cluster: { kind = "" } }) =>
    isSystemFile(kind) ? partsOf(loadSystem(kind)).flatMap(filesOfPart) : [],
};

/** The system file, and each path in it that begins at its folder, such as a driver or a server's script. */
function filesOfPart(part: LoadedSystem): string[] {
  const named = JSON.stringify(part.system).matchAll(/(?:\{here\}|"\.)\/([^"]+)/g);
  return [
    part.path,
    driverOf(part) ?? [],
    Array.from(named, ([, path]) => resolve(dirname(part.path), path!)),
  ].flat();
}

/** Reads the system file, and checks the scenario against it. Nothing runs. */
function withSystem({ text, scenario }: ScenarioText, name: string): ScenarioText {
  const { kind, settings = {} } = scenario.cluster;
  const atLine = <Result>(path: readonly string[], work: () => Result): Result => {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      throw new ScenarioError(name, parseText(text, name).lineOf(["cluster", ...path]), error.message);
    }
  };
  const system = atLine(["kind"], () => namedSystem(kind!));
  for (const [setting, value] of Object.entries(settings))
    atLine(["settings", setting], () => settingsOf(system.info, { [setting]: value }));
  return { text, scenario: parseScenario(text, name, undefined, system) };
}

/** For `parseScenario` and `parseLesson`. Throws LabError. */
export function namedSystem(kind: string): NamedSystem {
  const loaded = loadSystem(kind);
  return {
    info: infoOf(loaded.system),
    commands: commandsOf(loaded),
    // A part starts after those that it includes.
    readyMs: partsOf(loaded).reduce((sum, { system }) => sum + system["ready-within"], 0),
    timeoutMs: loaded.system.timeout,
  };
}
