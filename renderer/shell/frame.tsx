import { memo, type ReactNode, useEffect, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { ClusterMap } from "../cluster/cluster-map.tsx";
import { LinkMatrix } from "../cluster/link-matrix.tsx";
import { Members } from "../cluster/members.tsx";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { Statistics } from "../cluster/statistics.tsx";
import { ConflictAlerts } from "../data/conflicts.tsx";
import { DataPanel } from "../data/data-panel.tsx";
import { EventLog } from "../data/event-log.tsx";
import { KeyPanel } from "../key/key-panel.tsx";
import { MerklePanel } from "../merkle/merkle-panel.tsx";
import { RingView } from "../ring/ring-view.tsx";
import { type DrawerTab, drawerTabs, type LeftTab, type SidePanel, sidePanels } from "../base/prefs.ts";
import { usePointed } from "../base/pointed.ts";
import { useLab } from "../base/store.ts";
import { Cards } from "../lessons/cards.tsx";
import { HuntPanel } from "../scenarios/hunt-panel.tsx";
import { ScenariosPanel } from "../scenarios/scenarios-panel.tsx";
import { StoragePanel } from "../storage/storage-panel.tsx";
import { Button } from "../base/ui/button.tsx";
import { contentOf, Panel } from "../base/ui/panel.tsx";
import { type Tab, Tabs } from "../base/ui/tabs.tsx";
import { drawerTitles, labTabs } from "./view-commands.ts";
import { InspectorPanel } from "./inspector-panel.tsx";
import { SessionsPanel } from "../session/sessions-panel.tsx";
import { Inspector } from "../inspector/inspector.tsx";
import { type Part, Split } from "./split.tsx";
import { TimelinePanel } from "./timeline-panel.tsx";
import { useRoom } from "./use-room.ts";
import { WhyPanel } from "../causes/why-panel.tsx";
import { ComparePanel } from "../compare/compare-panel.tsx";
import { SqlPanel } from "../sql/sql-panel.tsx";
import { RaftPanel } from "../raft/raft-panel.tsx";

const leftViews: Record<LeftTab, () => ReactNode> = { map: ClusterMap, ring: RingView };

const leftTabs: readonly Tab<LeftTab>[] = [
  { name: "map", label: "Map" },
  { name: "ring", label: "Ring" },
];

function LeftPanel() {
  const tab = useLab((state) => state.leftTab);
  const showLeft = useLab((state) => state.showLeft);
  const View = leftViews[tab];
  return (
    <Panel
      name="left"
      title="Cluster"
      tabs={
        <Tabs label="Cluster" controls={contentOf("left")} tabs={leftTabs} value={tab} onChange={showLeft} />
      }
    >
      <View />
    </Panel>
  );
}

export const drawerViews: Record<DrawerTab, () => ReactNode> = {
  start: Cards,
  data: DataPanel,
  conflicts: ConflictAlerts,
  why: WhyPanel,
  key: KeyPanel,
  raft: RaftPanel,
  merkle: MerklePanel,
  storage: StoragePanel,
  members: Members,
  links: LinkMatrix,
  statistics: Statistics,
  log: EventLog,
  sql: SqlPanel,
  scenarios: ScenariosPanel,
  compare: ComparePanel,
  hunt: HuntPanel,
  sessions: SessionsPanel,
};

function useDrawerTabs(): readonly Tab<DrawerTab>[] {
  const cardsClosed = useLab((state) => state.cardsClosed);
  const { conflicts: keys, losses } = useSteadyModel(500);
  const isPage = useLab((state) => state.isPage);
  const badge = keys.size + losses.size;
  return useMemo(
    () =>
      drawerTabs
        .filter((name) => !isPage || !labTabs.has(name))
        .filter((name) => name !== "start" || !cardsClosed)
        .map((name) => ({
          name,
          label: drawerTitles[name],
          ...(name === "conflicts" ? { badge } : {}),
        })),
    [isPage, cardsClosed, badge],
  );
}

/** The drawer is drawn again with each move of the cursor. Its many tabs are not. */
const DrawerTabs = memo(Tabs<DrawerTab>);

function Drawer() {
  const tab = useLab((state) => state.drawerTab);
  const tabs = useDrawerTabs();
  const closeCards = useLab((state) => state.closeCards);
  const showDrawer = useLab((state) => state.showDrawer);
  const View = drawerViews[tab];
  return (
    <Panel
      name="drawer"
      title="Drawer"
      toolbar={
        tab === "start" && (
          <Button variant="quiet" onClick={closeCards}>
            Hide these cards
          </Button>
        )
      }
      tabs={
        <DrawerTabs
          label="Drawer"
          controls={contentOf("drawer")}
          tabs={tabs}
          value={tab}
          onChange={showDrawer}
        />
      }
    >
      <View />
    </Panel>
  );
}

type BesideTab = LeftTab | DrawerTab | "inspector";

const isLeftTab = (tab: BesideTab): tab is LeftTab => tab in leftViews;

/** All panels except the timeline as one panel with tabs, for a small window. */
function Beside({ panel }: { readonly panel: SidePanel }) {
  const { hidden, leftTab, drawerTab, showLeft, showDrawer, showBeside } = useLab(
    useShallow(({ hidden, leftTab, drawerTab, showLeft, showDrawer, showBeside }) => ({
      hidden,
      leftTab,
      drawerTab,
      showLeft,
      showDrawer,
      showBeside,
    })),
  );
  const ofDrawer = useDrawerTabs();
  const tabs: readonly Tab<BesideTab>[] = [
    ...(hidden.drawer ? [] : ofDrawer),
    ...(hidden.left ? [] : leftTabs),
    ...(hidden.inspector ? [] : [{ name: "inspector" as const, label: "Inspector" }]),
  ];
  const tab = panel === "inspector" ? panel : panel === "left" ? leftTab : drawerTab;
  const show = (next: BesideTab) => {
    if (next === "inspector") showBeside(next);
    else if (isLeftTab(next)) showLeft(next);
    else showDrawer(next);
  };
  const View = tab === "inspector" ? Inspector : isLeftTab(tab) ? leftViews[tab] : drawerViews[tab];
  return (
    <Panel
      name={panel}
      title="Panels"
      tabs={<Tabs label="Panels" controls={contentOf(panel)} tabs={tabs} value={tab} onChange={show} />}
    >
      <View />
    </Panel>
  );
}

/** When the person leaves the browser's full screen, the panel that fills the window becomes small again. */
function useFullScreen(): void {
  const full = useLab((state) => state.full);
  const setFull = useLab((state) => state.setFull);
  useEffect(() => {
    const onChange = () => {
      if (document.fullscreenElement === null) setFull(null);
    };
    document.addEventListener("fullscreenchange", onChange);
    return () => document.removeEventListener("fullscreenchange", onChange);
  }, [setFull]);
  useEffect(() => {
    if (full === null && document.fullscreenElement !== null) void document.exitFullscreen();
  }, [full]);
}

/** The timeline and one other panel: the visible one that was opened last. */
function SmallFrame({ isUpright }: { readonly isUpright: boolean }) {
  const hidden = useLab((state) => state.hidden);
  const wanted = useLab((state) => state.beside);
  const panel = [wanted, ...sidePanels].find((name) => !hidden[name]);
  const parts: Part[] = [{ id: "timeline", content: <TimelinePanel />, min: 120 }];
  if (panel !== undefined)
    parts.push({
      id: "beside",
      content: <Beside panel={panel} />,
      size: isUpright ? "52%" : "44%",
      min: 120,
    });
  return <Split name="small" orientation={isUpright ? "vertical" : "horizontal"} parts={parts} />;
}

/**
 * The layout of the panels. The timeline has the most room: in a narrow window the inspector stands under the map, so
 * that at 1280 × 800 the timeline has half of the area whatever else is shown. In a wide window the inspector stands on
 * the right.
 */
export function Frame() {
  const hidden = useLab((state) => state.hidden);
  const room = useRoom();
  const pointedAt = usePointed(({ show }) => show?.panel ?? null);
  const isRingPointedAt = pointedAt === "ring";
  useFullScreen();
  if (room === "small" || room === "small upright") return <SmallFrame isUpright={room !== "small"} />;
  const isWide = room === "wide";

  const centre: Part[] = [{ id: "timeline", content: <TimelinePanel />, min: 160 }];
  if (!hidden.drawer)
    centre.push({
      id: "drawer",
      content: <Drawer />,
      size: "32%",
      min: 110,
      // The part that a lesson points at must be visible without scrolling. Raft's logs need less room.
      wanted: pointedAt === null || isRingPointedAt ? undefined : pointedAt === "raft" ? "33%" : "46%",
    });

  const inspector = hidden.inspector ? [] : [<InspectorPanel key="inspector" />];
  const side: Part[] = [];
  if (!hidden.left)
    side.push({
      id: "left",
      content: <LeftPanel />,
      size: isWide ? "100%" : "45%",
      min: 140,
      wanted: isRingPointedAt ? "75%" : undefined,
    });
  if (!isWide) for (const content of inspector) side.push({ id: "inspector", content, min: 120 });

  const columns: Part[] = [];
  if (side.length > 0) {
    const content = <Split name="side" orientation="vertical" parts={side} />;
    columns.push({ id: "side", content, size: "18%", min: 180, wanted: isRingPointedAt ? "38%" : undefined });
  }
  columns.push({
    id: "centre",
    content: <Split name="centre" orientation="vertical" parts={centre} />,
    min: 320,
  });
  if (isWide)
    for (const content of inspector) columns.push({ id: "inspector", content, size: "18%", min: 200 });
  return <Split name="columns" orientation="horizontal" parts={columns} />;
}
