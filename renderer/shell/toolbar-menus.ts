import {
  ChartBar,
  Activity,
  Ban,
  Camera,
  GitBranch,
  HardDrive,
  HeartPulse,
  History,
  Network,
  Plus,
  RefreshCw,
  Scissors,
  SplitSquareHorizontal,
  Undo2,
  Waypoints,
} from "lucide-react";
import type { LucideIcon } from "lucide-react";
import { paces } from "../../shared/contract/state.ts";
import { commandItem as item } from "../base/commands.ts";
import type { LabStore } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { diskEntries } from "../actions/disk-menu.ts";
import { loadRates } from "./cluster-commands.ts";

export function clusterMenu(state: LabStore): readonly MenuEntry[] {
  return [
    item("cluster.new", state, RefreshCw),
    item("cluster.resume", state, History),
    item("node.add", state, Plus),
    item("snapshots", state, Camera),
    item("speed", state, ChartBar),
    "separator",
    { heading: "Speed" },
    ...paces.map((pace) => ({
      ...item(`pace.${pace}`, state),
      disabled: false,
      checked: state.lab?.pace === pace,
    })),
    "separator",
    ...loadMenu(state),
  ];
}

export function loadMenu(state: LabStore): readonly MenuEntry[] {
  const load = state.lab?.load;
  return [
    { heading: "Load, operations a second" },
    ...loadRates.map((rate) => ({
      ...item(`load.rate.${rate}`, state, undefined, String(rate)),
      checked: load?.running === true && load.opsPerSecond === rate,
    })),
  ];
}

export function faultMenu(state: LabStore): readonly MenuEntry[] {
  const nodes = state.lab?.nodes ?? [];
  const perNode = (label: string, id: string, icon: LucideIcon): MenuEntry => ({
    label,
    icon,
    entries: nodes.map((node) => item(`${id}.${node.id}`, state, undefined, node.id)),
  });
  return [
    { heading: "Cut the network" },
    item("partition.halves", state, SplitSquareHorizontal, "Into halves"),
    perNode("Isolate a node", "fault.cut", Ban),
    item("partition.majorities-ring", state, Network, "Each node sees another majority"),
    perNode("One node as the only bridge", "partition.bridge", GitBranch),
    perNode("Let nothing out of a node", "partition.one-way", Waypoints),
    item("fault.cut", state, Scissors),
    "separator",
    {
      label: "Break a node’s disk",
      icon: HardDrive,
      entries: nodes.map(({ id, status }) => ({ label: id, entries: diskEntries(id, status) })),
    },
    "separator",
    item("fault.heal", state, HeartPulse),
    item("partition.heal-all", state, Activity),
    item("undo", state, Undo2),
  ];
}
