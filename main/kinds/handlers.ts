/** The lab's commands that only one kind of node has. */
import type { CommandContext } from "../lab/command-context.ts";
import { snapshotHandlers } from "./store/lab/snapshots/commands.ts";
import { describeSystem } from "./system/lab/named.ts";

export const hostHandlers = (context: CommandContext) => ({
  ...snapshotHandlers(context),
  "system.describe": describeSystem,
});
