/** The cluster's menu: another cluster, its members and its settings. Its button describes the cluster. */
import { actionOnEachNode } from "../actions/node-entries.ts";
import { actionOnEachZone } from "../actions/zone-entries.ts";
import { commandItem, type WindowCommand } from "../base/commands.ts";
import { kinds } from "../base/kind-views.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { labStore, useLab } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { BarConditions } from "./bar-conditions.tsx";
import { zoneLatencyCommands } from "./cluster-commands.ts";
import { useClusterWords } from "./describe-cluster.ts";
import styles from "./lab-bar.module.css";
import { MenuButton } from "./menu-button.tsx";

export function ClusterMenu() {
  const { name = "Cluster", settings = "" } = useClusterWords() ?? {};
  useLab((state) => state.lab);
  useAnnotations((annotations) => annotations.done);
  return (
    <MenuButton entries={clusterEntries}>
      {name}
      <span className={styles["details"]}>
        {settings !== "" && (
          <span className={styles["settings"]} title={settings}>
            <span> · </span>
            {settings}
          </span>
        )}
        <BarConditions />
      </span>
    </MenuButton>
  );
}

const item = (id: string) => commandItem(id, labStore.getState());

const latencyItem = ({ id, choice }: WindowCommand) =>
  commandItem(id, labStore.getState(), undefined, choice);

function clusterEntries(): MenuEntry[] {
  const isInstalled = !labStore.getState().isSite;
  const isJoined = labStore.getState().lab?.joined !== undefined;
  const zones = actionOnEachZone("zone.add");
  return [
    item(isJoined ? "cluster.unjoin" : "cluster.new"),
    item("cluster.again"),
    ...(isInstalled ? [item("cluster.resume"), item("cluster.join")] : []),
    "separator",
    zones.length === 0
      ? item("node.add")
      : {
          label: "Add a node",
          needs: item("node.add").needs,
          entries: [{ heading: "In which zone?" }, ...zones],
        },
    { label: "Remove a node", needs: item("node.remove").needs, entries: actionOnEachNode("node.remove") },
    ...(zones.length === 0
      ? []
      : [{ label: "Latency between zones", entries: zoneLatencyCommands.map(latencyItem) }]),
    "separator",
    item("experiment.new"),
    ...kinds.flatMap((each) => each.clusterMenu?.() ?? []),
    "separator",
    item("undo"),
  ];
}
