/** Loads and starts the simulated cluster when somebody first looks at it, so that a lesson does not pay for it. */
import { LabError } from "../../../shared/contract/errors.ts";
import { labStore, type LabStore } from "../../base/store.ts";
import type { SiteLab } from "../lab.ts";
import type { SiteCluster } from "./cluster.ts";

const showsCluster = ({ place, mode, slides }: LabStore): boolean =>
  place === "lab" && mode.kind === "live" && slides !== "shown";
const isShown = (): boolean => showsCluster(labStore.getState());

export function addClusterOnDemand(lab: SiteLab): void {
  let cluster: SiteCluster | undefined;
  let isStarting = false;

  async function load(): Promise<SiteCluster> {
    const { SiteCluster } = await import("./cluster.ts").catch(() => {
      throw new LabError(
        "unreachable",
        "The simulated cluster could not be loaded: check your connection, and reload the page.",
      );
    });
    if (cluster === undefined) lab.add((cluster = new SiteCluster(lab, isShown)));
    return cluster;
  }

  async function startFirst(): Promise<void> {
    const { lab: state, run } = labStore.getState();
    if (isStarting || !isShown() || state?.isSimulated) return;
    isStarting = true;
    await run("cluster.new", { nodes: 5, preset: "lab", replication: { autoCleanup: true } });
    isStarting = false;
  }

  lab.add({
    handlers: {
      "kind.list": async (params) => (await load()).handlers["kind.list"]!(params),
      "cluster.new": async (params) => (await load()).handlers["cluster.new"]!(params),
      "hand.steps": async (params) => (await load()).handlers["hand.steps"]!(params),
      "hand.continue": async (params) => (await load()).handlers["hand.continue"]!(params),
    },
  });
  labStore.subscribe((state, before) => {
    // The window may only be passing through the lab on its way to a recording.
    if (showsCluster(state) && !showsCluster(before)) setTimeout(() => void startFirst());
  });
  setTimeout(() => void startFirst());
}
