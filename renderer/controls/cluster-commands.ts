/** The commands on the cluster as a whole: a new one, its load and its pace. */
import { paces } from "../../shared/contract/state.ts";
import { isByHand } from "../actions/waiting.ts";
import { oneOfSeveral, type WindowCommand } from "../base/commands.ts";
import { mayWrite, refusalOf } from "../base/joined.ts";
import { type LabStore, labStore } from "../base/store.ts";
import { loadRates, paceTitles } from "./speeds.ts";

async function setLoad(load: { readonly running: boolean; readonly opsPerSecond?: number }): Promise<void> {
  const { lab, run } = labStore.getState();
  const begins = load.running && lab?.load.running !== true;
  if (!begins || (await mayWrite("The load writes, reads and deletes keys until it is paused.")))
    await run("load.set", { ...load, to: "all" });
}

const loadRefusal = (state: LabStore): string | null =>
  isByHand(state)
    ? "The load is suspended while you deliver messages by hand. Choose a speed first."
    : refusalOf(state.lab, ["load.set"]);

export const clusterCommands: readonly WindowCommand[] = [
  {
    id: "cluster.new",
    title: "New cluster…",
    group: "Cluster",
    keywords: "preset nodes start fresh",
    live: true,
    startsCluster: true,
    run: (state) => state.openOverlay("new-cluster"),
  },
  {
    id: "cluster.join",
    needsInstall: true,
    title: "Join a cluster…",
    group: "Cluster",
    keywords: "attach connect watch remote address running kubernetes",
    live: true,
    startsCluster: true,
    run: (state) => state.openOverlay("join"),
  },
  {
    id: "cluster.unjoin",
    needsInstall: true,
    title: "Stop watching this cluster…",
    group: "Cluster",
    keywords: "leave detach disconnect joined",
    live: true,
    enabled: ({ lab }) => lab?.joined !== undefined,
    run: (state) => state.openOverlay("new-cluster"),
  },
  {
    id: "cluster.resume",
    needsInstall: true,
    title: "Resume an earlier cluster…",
    group: "Session",
    needsLab: true,
    keywords: "continue restore last previous",
    run: (state) => state.openPlace("recordings"),
  },
  {
    id: "tidy",
    needsInstall: true,
    title: "Tidy up clusters and recordings…",
    group: "Session",
    needsLab: true,
    keywords: "delete disk space old clean",
    run: (state) => state.openOverlay("tidy"),
  },
  {
    id: "load.toggle",
    title: (state) => (state.lab?.load.running === true ? "Stop the load" : "Start the load"),
    group: "Cluster",
    keys: ["Space"],
    keywords: "run pause traffic operations",
    needs: ["load"],
    live: true,
    enabled: (state) => state.lab !== null,
    refusal: loadRefusal,
    run: (state) => setLoad({ running: state.lab?.load.running !== true }),
  },
  ...paces.map((pace): WindowCommand => ({
    id: `pace.${pace}`,
    title: paceTitles[pace],
    group: "Cluster",
    keywords: "pace speed slow fast time latency",
    needs: ["host"],
    live: true,
    enabled: (state) => state.lab !== null && (state.lab.pace !== pace || isByHand(state)),
    checked: (state) => state.lab?.pace === pace && !isByHand(state),
    refusal: ({ lab }) => (lab?.pace === pace ? null : refusalOf(lab, ["pace.set"])),
    run: (state) => void state.run("pace.set", { pace }),
  })),
  ...loadRates.map((rate): WindowCommand => ({
    id: `load.rate.${rate}`,
    ...oneOfSeveral("Load", `${rate} operation${rate === 1 ? "" : "s"} a second`),
    group: "Cluster",
    keywords: "traffic rate",
    needs: ["load"],
    live: true,
    checked: ({ lab }) => lab?.load.running === true && lab.load.opsPerSecond === rate,
    refusal: loadRefusal,
    run: () => setLoad({ running: true, opsPerSecond: rate }),
  })),
];
