/** The kind "program" as a lab offers it, and the command that a caller has named for a new cluster. */
import type { KindInfo } from "../../../../shared/contract/state.ts";
import { type KindSettings } from "../../../../shared/kinds/labs.ts";
import { fieldsOf } from "../../../../shared/lab/kind-lab.ts";
import { programKind, programTraits } from "../../../../shared/kinds/program/settings.ts";
import { commandOf, resolveCommand } from "./command.ts";
import { workloadNames, workloads } from "../../../../shared/workloads/all.ts";
import { programOf } from "../../../../shared/kinds/program/lab/lab.ts";

export const programInfo = (): KindInfo => ({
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
export function withWholeCommand(given: KindSettings): KindSettings {
  const [first, ...others] = programOf(given)?.command ?? [];
  if (first === undefined || given.kind === undefined) return given;
  const command = others.length === 0 ? commandOf(first) : resolveCommand([first, ...others], process.cwd());
  return { ...given, settings: { ...given.settings, command } };
}
