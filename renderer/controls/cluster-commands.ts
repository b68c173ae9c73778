/** The commands on the cluster as a whole: a new one, its load and its pace. */
import { paces } from "../../shared/contract/state.ts";
import { isByHand } from "../actions/waiting.ts";
import { oneOfSeveral, type WindowCommand } from "../base/commands.ts";
import { refusalOf } from "../base/joined.ts";
import { loadCommands } from "./load-commands.ts";
import { paceTitles } from "./speeds.ts";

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
  ...loadCommands,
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
];

/** From zones of one region to regions on different continents. Only a cluster with zones has these commands. */
export const zoneLatencyCommands = [0, 1, 2, 5, 10, 25, 50, 100].map((ms): WindowCommand => ({
  id: `zone.latency.${ms}`,
  ...oneOfSeveral("Latency between zones", `${ms} ms`),
  group: "Cluster",
  keywords: "delay distance region datacenter",
  live: true,
  checked: ({ lab }) => lab?.cluster.zoneLatencyMs === ms,
  refusal: ({ lab }) => refusalOf(lab, ["zone.latency"]),
  run: (state) => void state.run("zone.latency", { ms }),
}));
