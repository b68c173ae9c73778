/** What the store adds to the window. Its view Keys needs only keys, so the register has it too. */
import { detailOf } from "../../../shared/events/typed.ts";
import { commandItem, submenu } from "../../base/commands.ts";
import type { KindViews } from "../../base/kind-views.ts";
import { labStore } from "../../base/store.ts";
import type { View } from "../../base/view.ts";
import { KeyPanel } from "./key/key-panel.tsx";
import { KeysView } from "./key/keys-view.tsx";
import { MerklePair, MerklePanel } from "./merkle/merkle-panel.tsx";
import { useStoreForms } from "./new-cluster/store-form.tsx";
import { raftCommands, raftCommandsOf, raftLeadOf, raftMenu, raftMenus } from "./raft/actions.ts";
import { RaftPanel } from "./raft/raft-panel.tsx";
import { recordSources } from "./record-sources.ts";
import { storeWayOf } from "./request-way.ts";
import { RingView } from "./ring/ring-view.tsx";
import { snapshotCommands } from "./snapshots/snapshots.ts";
import { SnapshotsDialog } from "./snapshots/snapshots-dialog.tsx";
import { speedCommand, SpeedDialog } from "./speed/speed-dialog.tsx";
import { WriteFacts } from "./key/write-facts.tsx";
import { strategyOf } from "../../../shared/kinds/store/trace/replicas/write-basis.ts";
import { isAboutRaft } from "../../../shared/kinds/store/trace/raft/subject.ts";
import { availabilityAt } from "../../../shared/kinds/store/trace/availability/availability.ts";
import { describeZones } from "./ring/zone-caption.ts";
import { needOf, removalWarning } from "./warnings.ts";

type Fact = "usesRing" | "usesRaft";

const views: readonly View<Fact>[] = [
  {
    id: "ring",
    title: "Ring",
    named: "the ring",
    keywords: "consistent hashing owners",
    needs: ["ring"],
    usual: { when: "usesRing", rank: 4 },
    Content: RingView,
    hasPicture: true,
    inLecture: "map",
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
    hasPicture: true,
  },
  {
    id: "raft",
    title: "Raft logs",
    named: "the Raft logs",
    keywords: "leader election strong consensus",
    needs: ["raft"],
    usual: { when: "usesRaft", rank: 2 },
    shares: [1, 2],
    Content: RaftPanel,
    // Logs need less room, and elections need the words on the lanes.
    inLecture: "low",
    replacesMapByHand: true,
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
];

export const storeViews: KindViews<Fact> = {
  feature: "ring",
  views,
  factsOf(model, _history, subject) {
    const usesRaft = isAboutRaft(model, subject);
    return { usesRing: !usesRaft, usesRaft };
  },
  describeZones: (eventLog, model, situation) => {
    const availability = availabilityAt(eventLog, model);
    return (
      availability &&
      describeZones(availability, isAboutRaft(model, situation.subject) ? "raft" : "ring", situation)
    );
  },
  commands: [...snapshotCommands, speedCommand],
  faults: raftCommands,
  faultsOfNode: raftCommandsOf,
  clusterMenu() {
    const state = labStore.getState();
    return state.isSite ? [] : [commandItem("snapshots", state), commandItem("speed", state)];
  },
  faultMenu: raftMenu,
  menuBar: (node) => [
    submenu(
      "Raft",
      "raft.kill-leader",
      "raft.isolate-leader",
      "raft.unpin",
      ...(node === null ? [] : ["-", `raft.*.${node}`]),
    ),
    "snapshot.take",
    "snapshots",
    "speed",
  ],
  nodeMenu: raftMenus,
  leadOf: raftLeadOf,
  needOf,
  removalWarning,
  storedBy(event) {
    if (event.name === "hint-kept") return { key: event.key };
    const { keys, index, version = index } = detailOf(event, "raft-apply");
    return { key: keys?.[0], ...(version !== undefined && { version: String(version) }) };
  },
  recordSources,
  strategyOf,
  RequestFacts: WriteFacts,
  requestWay: storeWayOf,
  dialogs: { "store.snapshots": SnapshotsDialog, "store.speed": SpeedDialog },
  newCluster: { useForms: useStoreForms },
};
