/** What algorithms add to the command line. */
import type { KindCommands } from "../../cli/kind-commands.ts";
import { newAlgorithmCommand } from "./cli/new.ts";

export const algorithmCommands: KindCommands = { starter: newAlgorithmCommand };
