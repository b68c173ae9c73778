/** The menu behind the cluster's description: its nodes, its load, and the faults that are rarely needed. */
import { ChevronDown } from "lucide-react";
import { useState } from "react";
import { faultMenus } from "../../shared/faults/table.ts";
import { modelAt } from "../../shared/trace/state/model.ts";
import type { Link } from "../actions/actions.ts";
import { diskEntries } from "../actions/disk-commands.ts";
import { actionOf, linkRefusal, perform, actionEntries } from "../actions/act.ts";
import { kinds } from "../base/kind-views.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { commandItem } from "../base/commands.ts";
import { labStore, useLab } from "../base/store.ts";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { LinkDialog } from "../cluster/link-form.tsx";
import { settingsOf } from "../cluster/network.ts";
import { useClusterText } from "./describe-cluster.ts";
import styles from "./lab-bar.module.css";
import { actionOnEachNode, forEachNode } from "../actions/node-entries.ts";
import { isByHand } from "../actions/waiting.ts";
import { loadRates } from "./speeds.ts";
import { BarConditions } from "./bar-conditions.tsx";

export function ClusterMenu() {
  const text = useClusterText();
  const load = useLab((state) => state.lab)?.load;
  const isResting = useLab(isByHand);
  useAnnotations((annotations) => annotations.done);
  const [link, setLink] = useState<Link | null>(null);
  const [close] = useState(() => () => setLink(null));
  return (
    <>
      <Menu entries={() => clusterEntries(setLink)}>
        <button type="button" className={styles["cluster"]}>
          <span>
            {text ?? "Cluster"}
            {load?.running === true && (
              <span className={styles["load"]}>
                {isResting ? " · load rests" : ` · ${load.opsPerSecond} ops/s`}
              </span>
            )}
            <BarConditions />
          </span>
          <ChevronDown className={styles["chevron"]} aria-hidden />
        </button>
      </Menu>
      {link !== null && (
        <LinkDialog
          {...link}
          settings={settingsOf(modelAt(labStore.getState().eventLog, null))}
          onClose={close}
        />
      )}
    </>
  );
}

const item = (id: string, label?: string) => commandItem(id, labStore.getState(), undefined, label);

function clusterEntries(openLink: (link: Link) => void): MenuEntry[] {
  const isInstalled = !labStore.getState().isSite;
  const isJoined = labStore.getState().lab?.joined !== undefined;
  return [
    item(isJoined ? "cluster.unjoin" : "cluster.new"),
    item("cluster.again"),
    ...(isInstalled ? [item("cluster.resume"), item("cluster.join")] : []),
    "separator",
    item("node.add"),
    { label: "Stop a node gracefully", needs: ["folder"], entries: actionOnEachNode("node.stop") },
    { label: "Wipe a node’s disk", needs: ["system"], entries: actionOnEachNode("node.wipe") },
    { label: "Remove a node", needs: item("node.remove").needs, entries: actionOnEachNode("node.remove") },
    "separator",
    item("load.toggle"),
    { label: "Rate of the load", needs: item("load.toggle").needs, entries: rateEntries() },
    item("experiment.new"),
    "separator",
    ...linkMenu(openLink),
    ...faultMenus.map(({ name, heading, needs, network }) => ({
      label: heading,
      needs,
      entries: [...actionOnEachNode(`fault.${name}`), ...(network ? [item(`network.${name}`, "All")] : [])],
    })),
    {
      label: "Break a disk",
      needs: ["storage"],
      entries: forEachNode(({ id, status }) => ({ entries: [...diskEntries(id, status), wipeItem(id)] })),
    },
    {
      label: "Set a wall clock",
      needs: ["host"],
      entries: forEachNode(({ id }) => ({ entries: actionEntries({ kind: "node", node: id }, ["clock"]) })),
    },
    ...kinds.flatMap((each) => each.clusterMenu?.() ?? []),
    "separator",
    item("undo"),
  ];
}

function rateEntries(): MenuEntry[] {
  return [
    { heading: "Operations a second" },
    ...loadRates.map((rate) => item(`load.rate.${rate}`, String(rate))),
  ];
}

function linkMenu(openLink: (link: Link) => void): MenuEntry[] {
  if ((labStore.getState().lab?.nodes.length ?? 0) < 2) return [];
  const targets = (from: string): MenuEntry[] => [
    { heading: `From ${from} to` },
    ...forEachNode(({ id: to }) => ({
      disabled: to === from,
      problem: linkRefusal(from),
      run: () => openLink({ from, to }),
    })),
  ];
  const sources = forEachNode(({ id }) => ({ entries: targets(id) }));
  return [{ label: "Block or slow a link", entries: [{ heading: "From" }, ...sources] }];
}

function wipeItem(node: string): MenuEntry {
  const wipe = actionOf({ kind: "node", node }, "node.wipe");
  return { label: wipe.label, danger: true, problem: wipe.refusal, run: () => void perform(wipe) };
}
