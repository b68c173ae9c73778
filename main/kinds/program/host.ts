/** A user's program in the lab over real processes. */
import { LabError } from "../../../shared/contract/errors.ts";
import type { KindInfo } from "../../../shared/contract/state.ts";
import { type KindSettings, kindSettingsFor } from "../../../shared/kinds/labs.ts";
import { programKind, programTraits } from "../../../shared/kinds/program/settings.ts";
import { fieldsOf } from "../../../shared/lab/kind-lab.ts";
import { commandText } from "../../../shared/text/command-text.ts";
import { workloadNames, workloads } from "../../../shared/workloads/all.ts";
import type { KindHost } from "../../lab/kind-host.ts";
import { ProgramBackend } from "./lab/backend.ts";
import { commandOf, resolveCommand } from "./lab/command.ts";
import { LiveWorkload } from "./lab/live-workload.ts";
import { programOf } from "../../../shared/kinds/program/lab/lab.ts";

const commandIn = (settings: KindSettings): string => commandText(programOf(settings)!.command);

const programInfo = (): KindInfo => ({
  name: programKind,
  about: "Your own program in any language, which speaks Maelstrom's protocol on stdin and stdout.",
  features: programTraits.features,
  settings: fieldsOf(programTraits.settings),
  workloads: workloadNames.map((name) => ({ name, about: workloads[name].about })),
});

/**
 * Makes the paths in a program's command absolute. A command of one word is read as it was typed, so it may be
 * "python3 node.py". Throws LabError when the program cannot run.
 */
function withWholeCommand(given: KindSettings): KindSettings {
  const [first, ...others] = programOf(given)?.command ?? [];
  if (first === undefined || given.kind === undefined) return given;
  const command = others.length === 0 ? commandOf(first) : resolveCommand([first, ...others], process.cwd());
  return { ...given, settings: { ...given.settings, command } };
}

export const programHost: KindHost = {
  backend(settings, from) {
    // A joined node names its kind and settings itself, and must not be able to name a command.
    if (typeof from !== "string")
      throw new LabError("refused", "Programs cannot be joined: start them with --bin.");
    return new ProgramBackend(settings);
  },
  isForeign: true,
  offered: () => [programInfo()],

  newSettings: (params) => ({ settings: withWholeCommand(kindSettingsFor(params)) }),
  resume(_folder, settings) {
    // A program that has gone must not end the running cluster.
    withWholeCommand(settings);
    return {};
  },

  codeFiles: (settings) => [commandIn(settings)],
  listed: (settings) => ({ program: commandIn(settings) }),

  workload: ({ backend, supervisor }) =>
    backend instanceof ProgramBackend ? new LiveWorkload(backend, supervisor) : undefined,
};
