/** Follows what runs in the lab, so that closing can say what it would end and what is kept. */
import type { BrowserWindow } from "electron";
import type { CommandName, LabState } from "../../shared/contract/contract.ts";
import type { LabService } from "../../shared/contract/server.ts";

const transferLabels: Partial<Record<CommandName, string>> = {
  "transfer.export": "An export is running. Its file will not be saved.",
  "transfer.write": "An import is running. The file itself stays as it is.",
};

function describeStudioWork({ studio: { hunt, speed, run, experiment } }: LabState): string[] {
  return [
    hunt?.status === "running" &&
      "A hunt is running. The failures that it has found so far are kept in the data directory, under hunts.",
    speed?.status === "running" && "A measurement is running. Its results will be lost.",
    [experiment, experiment?.real].some((job) => job?.status === "running") &&
      "An experiment is running. Its results will be lost.",
    run?.status === "running" && "A scenario is running. It will have no verdict.",
  ].filter((label) => label !== false);
}

function describeCluster({ nodes, joined }: LabState): string[] {
  if (nodes.length === 0) return [];
  if (joined !== undefined)
    return ["The recording ends and is kept. The nodes keep running, without the lab's faults."];
  return nodes.some(({ storage }) => storage.log === "memory")
    ? ["The cluster ends. Its recording is kept, but its data is in memory and will be lost."]
    : ["The cluster ends. Its recording and its data are kept: you can resume it under Recordings."];
}

export class OpenWork {
  readonly #transfers = new Map<unknown, string>();
  #state: LabState | null = null;

  constructor(window: BrowserWindow, lab: LabService) {
    window.once(
      "closed",
      lab.on("state", (state) => void (this.#state = state)),
    );
    // A page that is loaded again does not end the transfers of the one before.
    window.webContents.on("did-navigate", () => this.#transfers.clear());
  }

  /** A sentence or two for each thing that closing would end. */
  losses(withCluster: boolean): string[] {
    const state = this.#state;
    return [
      ...(state === null ? [] : describeStudioWork(state)),
      ...new Set(this.#transfers.values()),
      ...(state !== null && withCluster ? describeCluster(state) : []),
    ];
  }

  /** Hears of each call of the page that has succeeded. */
  note(name: CommandName, params: unknown): void {
    const transfer = (params as { transfer?: unknown } | undefined)?.transfer;
    const label = transferLabels[name];
    if (label !== undefined) this.#transfers.set(transfer, label);
    else if (name === "transfer.end") this.#transfers.delete(transfer);
  }
}
