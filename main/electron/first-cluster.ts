/**
 * Starts the first cluster, and reports how that went.
 *
 * Nodes run in Electron's binary, where they may fail although the window works. If no node of the default cluster
 * starts, `lightcone lab` is told, which ends this host and opens the browser (./watch-window.ts).
 */
import type { BrowserWindow } from "electron";
import type { LabState } from "../../shared/contract/contract.ts";
import type { LabService } from "../../shared/contract/server.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { Lab } from "../lab/lab.ts";
import { describeAddresses } from "../terminal/addresses.ts";
import { print } from "../terminal/print.ts";
import type { Ending } from "./ending.ts";
import { reportFailure } from "./failure.ts";
import type { NodesMessage } from "./flag-names.ts";
import { type DesktopFlags, isDefaultCluster } from "./flags.ts";
import { log, logAndTell } from "./log.ts";

interface Start {
  readonly flags: DesktopFlags;
  readonly window: BrowserWindow;
  readonly ending: Ending;
}

const advice =
  "If this happens again, report it with the log. The npm package runs the same lab in a browser, without Electron.";

/** Resolves to whether the window stays. */
export async function startFirstCluster(
  lab: LabService & Pick<Lab, "begin">,
  { flags, window, ending }: Start,
): Promise<boolean> {
  const { isFromTerminal } = flags;
  const isDefault = isDefaultCluster(flags);
  const tellCommand = (message: NodesMessage): void => {
    // With a callback, a closed channel is not an uncaught error.
    if (isFromTerminal && isDefault) process.send?.(message, () => undefined);
  };
  try {
    tellCommand({ nodes: "starting" });
    await lab.begin();
    if (ending.hasBegun) return false;
    const state = (await lab.dispatch("lab.state", {})) as LabState;
    const reason = isDefault ? whyNoNodeRuns(state) : null;
    if (reason === null) {
      tellCommand({ nodes: "running" });
      if (isFromTerminal) for (const line of describeAddresses(state)) print(line);
    } else if (isFromTerminal) {
      log(`No node could start. ${reason}`);
      tellCommand({ nodes: "failed", reason });
      return false;
    } else {
      const text = `${reason}\n\n${advice}`;
      void reportFailure({ title: "No node could start.", text, choices: ["OK"], window });
    }
  } catch (cause) {
    const text = messageOf(cause);
    if (isFromTerminal) {
      logAndTell(text);
      ending.end(1);
      return false;
    }
    void reportFailure({ title: "The cluster did not start.", text, choices: ["OK"], cause, window });
  }
  return true;
}

/** Null if a node runs. */
function whyNoNodeRuns({ nodes }: LabState): string | null {
  const [first] = nodes;
  if (first === undefined || nodes.some(({ status }) => status !== "failed" && status !== "killed"))
    return null;
  return nodes.find(({ error }) => error !== null)?.error ?? `${first.id} was killed while it was starting.`;
}
