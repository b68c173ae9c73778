import type { WindowCommand } from "../base/commands.ts";
import { type DrawerTab, drawerTabs, themes } from "../base/prefs.ts";
import { type LabStore, type PanelName, showsMembership } from "../base/store.ts";

export const drawerTitles = {
  start: "Start here",
  data: "Data",
  conflicts: "Conflicts",
  why: "Why",
  key: "Key",
  raft: "Raft",
  merkle: "Merkle",
  storage: "Storage",
  members: "Members' beliefs",
  links: "Links",
  statistics: "Statistics",
  log: "Log",
  sql: "SQL",
  scenarios: "Scenarios",
  compare: "Compare",
  hunt: "Hunt",
  sessions: "Sessions",
} as const;

/** The tabs that an exported page does not have. */
export const labTabs: ReadonlySet<DrawerTab> = new Set([
  "start",
  "scenarios",
  "hunt",
  "sessions",
  "compare",
  "sql",
]);

export const themeTitles = {
  system: "Same as the system",
  light: "Light",
  dark: "Dark",
  projector: "Projector",
} as const;

export const axisTitles = { 1: "Real time", 2: "Events of each node", 3: "Causal depth" } as const;

/** The panel under the pointer, or else the timeline. */
function panelInMind(): PanelName {
  const panel = document.querySelector<HTMLElement>("[data-part]:hover")?.dataset["part"];
  return (panel as PanelName | undefined) ?? "timeline";
}

function toggleFull(state: LabStore): void {
  state.setFull(state.full === null ? panelInMind() : null);
}

export const viewCommands: readonly WindowCommand[] = [
  {
    id: "lecture",
    title: (state) => (state.lecture === "off" ? "Lecture mode" : "Leave lecture mode"),
    group: "View",
    keys: ["L"],
    words: "class room projector presentation large clicker",
    run: (state) => state.setLecture(state.lecture === "off" ? "on" : "off"),
  },
  {
    id: "lecture.blank",
    title: "Blank the screen, and show it again",
    group: "View",
    keys: ["B"],
    words: "black lecture clicker",
    enabled: (state) => state.lecture !== "off",
    run: (state) => state.setLecture(state.lecture === "blank" ? "on" : "blank"),
  },
  {
    id: "palette",
    title: "Command palette",
    group: "Help",
    keys: ["Ctrl+Shift+P"],
    everywhere: true,
    keyOnly: true,
    run: (state) => state.openOverlay("palette"),
  },
  {
    id: "keys",
    title: "All keys",
    group: "Help",
    keys: ["?"],
    words: "shortcuts help",
    run: (state) => state.openOverlay("keys"),
  },
  {
    id: "cards",
    title: "Three things to try",
    group: "Help",
    words: "start lessons tour first",
    needsLab: true,
    run: (state) => state.showDrawer("start"),
  },
  {
    id: "search",
    title: "Search the events",
    group: "Timeline",
    keys: ["/"],
    words: "find filter",
    run: () => document.querySelector<HTMLInputElement>("[data-search]")?.focus(),
  },
  ...([1, 2, 3] as const).map((axis): WindowCommand => ({
    id: `axis.${axis}`,
    title: `Axis: ${axisTitles[axis].toLowerCase()}`,
    group: "Timeline",
    keys: [String(axis)],
    run: (state) => state.setAxis(axis),
  })),
  {
    id: "membership",
    title: (state) => (showsMembership(state) ? "Hide membership chatter" : "Show membership chatter"),
    group: "Timeline",
    keys: ["G"],
    words: "gossip swim ping raft heartbeats",
    run: (state) => state.setDetail(showsMembership(state) ? "story" : "everything"),
  },
  {
    id: "selection.clear",
    title: "Clear the selection",
    group: "Timeline",
    keys: ["Escape"],
    enabled: (state) => state.lecture !== "off" || state.full !== null || state.selection !== null,
    run(state) {
      if (state.lecture !== "off") state.setLecture("off");
      else if (state.full === null) state.select(null);
      else state.setFull(null);
    },
  },
  {
    id: "full",
    title: "Fill the window with the panel under the pointer",
    group: "View",
    keys: ["F11"],
    words: "full screen projector maximise",
    everywhere: true,
    run: toggleFull,
  },
  {
    id: "panel.left",
    title: "Show or hide the cluster map",
    group: "View",
    keys: ["Ctrl+B"],
    words: "panel ring",
    run: (state) => state.togglePanel("left"),
  },
  {
    id: "panel.inspector",
    title: "Show or hide the inspector",
    group: "View",
    keys: ["Ctrl+I"],
    words: "panel details",
    run: (state) => state.togglePanel("inspector"),
  },
  {
    id: "panel.drawer",
    title: "Show or hide the drawer",
    group: "View",
    keys: ["Ctrl+J"],
    words: "panel bottom",
    run: (state) => state.togglePanel("drawer"),
  },
  ...drawerTabs.map((tab): WindowCommand => ({
    id: `show.${tab}`,
    title: `Show ${drawerTitles[tab].toLowerCase()}`,
    group: "View",
    words: "drawer tab panel",
    needsLab: labTabs.has(tab),
    run: (state) => state.showDrawer(tab),
  })),
  { id: "show.map", title: "Show the cluster map", group: "View", run: (state) => state.showLeft("map") },
  { id: "show.ring", title: "Show the ring", group: "View", run: (state) => state.showLeft("ring") },
  ...themes.map((theme): WindowCommand => ({
    id: `theme.${theme}`,
    title: `Theme: ${themeTitles[theme].toLowerCase()}`,
    group: "View",
    words: "colours dark light projector",
    run: (state) => state.setTheme(theme),
  })),
];
