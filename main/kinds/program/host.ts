/** A user's program in the lab over real processes. */
import { LabError } from "../../../shared/contract/errors.ts";
import { type KindSettings, kindSettingsFor } from "../../../shared/kinds/labs.ts";
import { commandText } from "../../../shared/text/command-text.ts";
import type { KindHost } from "../../lab/kind-host.ts";
import { ProgramBackend } from "./lab/backend.ts";
import { LiveWorkload } from "./lab/live-workload.ts";
import { programInfo, withWholeCommand } from "./lab/named.ts";
import { programOf } from "../../../shared/kinds/program/lab/lab.ts";

const commandIn = (settings: KindSettings): string => commandText(programOf(settings)!.command);

export const programHost: KindHost = {
  backend(settings, from) {
    // A joined node names its kind and settings itself, and must not be able to name a command.
    if (typeof from !== "string")
      throw new LabError("refused", "Programs cannot be joined: start them with --bin.");
    return new ProgramBackend(settings);
  },
  recordFormat: 3,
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
