/** The one place where kinds of node join the window, with their views, dialogs, forms, commands and menus. */
import type { KindInfo, LabState } from "../../shared/contract/state.ts";
import { raftCommands, raftCommandsOf, raftMenu, raftMenus } from "./store/raft/actions.ts";
import { extensions } from "../base/kind-views.ts";
import { KeyPanel } from "./store/key/key-panel.tsx";
import { KeysView } from "./store/key/keys-view.tsx";
import { MerklePair, MerklePanel } from "./store/merkle/merkle-panel.tsx";
import { RaftPanel } from "./store/raft/raft-panel.tsx";
import { RingView } from "./store/ring/ring-view.tsx";
import { snapshotCommands } from "./store/snapshots/commands.ts";
import { SnapshotsDialog } from "./store/snapshots/snapshots-dialog.tsx";
import { storeWayOf } from "./store/request-way.ts";
import { algorithmCommandsOf, algorithmMenu } from "./algorithm/actions/actions.ts";
import { PropertiesView } from "./algorithm/states/properties-view.tsx";
import { StatesSubtitle, StatesView } from "./algorithm/states/states-view.tsx";
import type { KindForm } from "../base/ui/kind-fields.tsx";
import { hostingCommands, requestCommandsOf, requestMenu } from "../hosting/actions.ts";
import { OutputSubtitle, OutputView, RequestsView } from "../hosting/views.tsx";
import { useProgramForm } from "./program/cluster-form.tsx";
import { useSystemForms } from "./system/cluster-form.tsx";
import { useStoreForm } from "./store/new-cluster/store-form.tsx";
import type { View } from "../shell/views.ts";
import { ArgumentDialog } from "./algorithm/actions/argument-dialog.tsx";

export function registerKinds(): void {
  extensions.push({
    commands: snapshotCommands,
    faults: raftCommands,
    faultsOfNode: raftCommandsOf,
    clusterMenu: raftMenu,
    nodeMenu: raftMenus,
    requestWay: storeWayOf,
  });
  extensions.push({ faultsOfNode: algorithmCommandsOf, nodeMenu: algorithmMenu });
  extensions.push({ commands: hostingCommands, faultsOfNode: requestCommandsOf, nodeMenu: requestMenu });
}

export const kindDialogs = { snapshots: SnapshotsDialog, argument: ArgumentDialog };

/** By kind, the forms that replace the general fields of the dialog New cluster. */
export const useKindForms = (
  lab: LabState | null,
  nodes: number,
  chosen: KindInfo | undefined,
  setNodes: (count: string) => void,
): Partial<Record<string, KindForm>> => ({
  store: useStoreForm(lab?.cluster.kind === undefined ? lab : null, nodes),
  program: useProgramForm(lab, chosen),
  ...useSystemForms(lab, chosen, setNodes),
});

export const kindViews: readonly View[] = [
  {
    id: "ring",
    title: "Ring",
    named: "the ring",
    keywords: "consistent hashing owners",
    needs: ["ring"],
    usual: { when: "usesRing", rank: 4 },
    Content: RingView,
  },
  {
    id: "merkle",
    title: "Merkle diff",
    named: "the Merkle diff",
    keywords: "tree repair anti-entropy",
    needs: ["ring"],
    usual: { when: "usesRing", rank: 3 },
    Subtitle: MerklePair,
    Content: MerklePanel,
  },
  {
    id: "raft",
    title: "Raft logs",
    named: "the Raft logs",
    keywords: "leader election strong consensus",
    needs: ["raft"],
    usual: { when: "usesRaft", rank: 2 },
    Content: RaftPanel,
  },
  {
    id: "keys",
    title: "Keys",
    named: "the keys and their conflicts",
    keywords: "data values replicas siblings versions",
    needs: ["keys"],
    usual: { when: "lacksRing", rank: 5 },
    Content: KeysView,
    Presented: KeyPanel,
  },
  {
    id: "states",
    title: "States",
    named: "the states of the nodes",
    keywords: "algorithm variables fields table",
    needs: ["algorithm"],
    usual: { when: "algorithm", rank: 2 },
    Subtitle: StatesSubtitle,
    Content: StatesView,
  },
  {
    id: "properties",
    title: "Properties",
    named: "the properties",
    keywords: "algorithm invariants always verdict",
    needs: ["hasProperties"],
    usual: { when: "hasProperties", rank: 3 },
    Content: PropertiesView,
  },
  {
    id: "requests",
    title: "Requests",
    named: "the requests",
    keywords: "program clients answers replies workload",
    needs: ["foreign"],
    usual: { when: "foreign", rank: 2 },
    Content: RequestsView,
  },
  {
    id: "stderr",
    title: "Stderr",
    named: "stderr",
    keywords: "program log output print",
    needs: ["program"],
    usual: { when: "program", rank: 3 },
    Subtitle: OutputSubtitle,
    Content: OutputView,
  },
  {
    id: "output",
    title: "Output",
    named: "the output of the servers",
    keywords: "system log stdout stderr print",
    needs: ["system"],
    usual: { when: "system", rank: 3 },
    Subtitle: OutputSubtitle,
    Content: OutputView,
  },
];
