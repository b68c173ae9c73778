/** The flags of `lightcone node` for kinds other than the store. */
import { Command, type Option } from "commander";
import { appendListed } from "../options.ts";

export const genericFlags = (): readonly Option[] =>
  new Command()
    .option("--peer <id=host:port>", "another member; repeat it or separate by commas", appendListed, [])
    .option("--settings <json>", 'settings of the kind, e.g. {"writeBack": false}').options;
