/** The commands that arrange lanes and fold the diagram. Those for one lane take the selected node or event. */
import { type Lanes, noAnnotations } from "../../../shared/contract/annotations.ts";
import { laneName } from "../../../shared/trace/imported/sketched.ts";
import { annotate, useAnnotations } from "../../base/session/annotations.ts";
import type { WindowCommand } from "../../base/commands.ts";
import { type LabStore, labStore } from "../../base/store.ts";
import { grouped, groupOf, moved, rowMates, toggled } from "./lanes.ts";
import { shownTimeline } from "../shown.ts";
import { isIdleFolded } from "../navigation/use-scale.ts";

const current = (): Lanes => useAnnotations.getState().lanes;
const arrange = (title: string, lanes: Lanes): void => void annotate(title, { lanes });
const order = (): readonly string[] => shownTimeline.current?.laneOrder() ?? [];

function selectedLane({ eventLog, selection }: LabStore): string | null {
  const node =
    selection?.kind === "event"
      ? eventLog.event(selection.id)?.node
      : selection?.kind === "node" && selection.node;
  return eventLog.lanes.find((lane) => lane === node) ?? null;
}

function nameOf(node: string | null): string {
  if (node === null) return "the selected lane";
  const group = groupOf(current(), node);
  return group?.collapsed === true
    ? `the group ${group.name}`
    : `the lane of ${laneName(labStore.getState().eventLog, node)}`;
}

export function moveLane(node: string, past: string): void {
  if (!rowMates(current(), node).includes(past))
    arrange(`move ${nameOf(node)}`, moved(current(), order(), node, past));
}

function neighbourOf(node: string, side: "up" | "down"): string | undefined {
  const lanes = side === "up" ? order().toReversed() : order();
  const skipped = new Set([...current().hidden, ...rowMates(current(), node)]);
  return lanes.slice(lanes.indexOf(node)).find((lane) => !skipped.has(lane));
}

const isIn = (list: "hidden" | "pinned", node: string | null): boolean =>
  node !== null && current()[list].includes(node);

export function toggleHidden(node: string): void {
  arrange(`${isIn("hidden", node) ? "show" : "hide"} ${nameOf(node)}`, toggled(current(), "hidden", node));
}

export function toggleGroup(node: string): void {
  const group = groupOf(current(), node);
  if (group === null) return;
  const collapsed = !group.collapsed;
  arrange(
    `${collapsed ? "collapse" : "expand"} the group ${group.name}`,
    grouped(current(), { ...group, collapsed }),
  );
}

interface LaneCommand extends Pick<WindowCommand, "id" | "keys"> {
  readonly title: (node: string | null) => string;
  readonly enabled?: (node: string) => boolean;
  readonly run: (node: string) => void;
}

const ofOneLane: readonly LaneCommand[] = [
  ...(["up", "down"] as const).map((side): LaneCommand => ({
    id: `lane.${side}`,
    keys: [side === "up" ? "Shift+ArrowUp" : "Shift+ArrowDown"],
    title: (node) => `Move ${nameOf(node)} ${side}`,
    enabled: (node) => neighbourOf(node, side) !== undefined,
    run: (node) => moveLane(node, neighbourOf(node, side)!),
  })),
  {
    id: "lane.pin",
    keys: ["Shift+T"],
    title: (node) => (isIn("pinned", node) ? `Unpin ${nameOf(node)}` : `Pin ${nameOf(node)} to the top`),
    run: (node) =>
      arrange(
        `${isIn("pinned", node) ? "unpin" : "pin"} ${nameOf(node)}`,
        toggled(current(), "pinned", node),
      ),
  },
  {
    id: "lane.hide",
    keys: ["V"],
    title: (node) => `${isIn("hidden", node) ? "Show" : "Hide"} ${nameOf(node)}`,
    run: toggleHidden,
  },
  {
    id: "lane.collapse",
    title: (node) =>
      `${groupOf(current(), node ?? "")?.collapsed === true ? "Expand" : "Collapse"} the group of lanes`,
    enabled: (node) => groupOf(current(), node) !== null,
    run: toggleGroup,
  },
];

const ofAllLanes: readonly Omit<WindowCommand, "group">[] = [
  {
    id: "lanes.group",
    title: "Group lanes…",
    keys: ["Shift+G"],
    keywords: "ungroup",
    run: (state) => state.openOverlay("group", selectedLane(state)),
  },
  {
    id: "lanes.show",
    title: "Show all hidden lanes",
    keys: ["Shift+V"],
    enabled: () => current().hidden.length > 0,
    run: () => arrange("show all lanes", { ...current(), hidden: [] }),
  },
  {
    id: "lanes.fit",
    title: () => (current().fitted ? "Scroll lanes that do not fit" : "Fit all lanes into the height"),
    keywords: "overview thin compact",
    run: () => arrange("change the height of the lanes", { ...current(), fitted: !current().fitted }),
  },
  { id: "lanes.reset", title: "Reset the lanes", run: () => arrange("reset the lanes", noAnnotations.lanes) },
];

function fold(
  name: "idle" | "chains",
  key: string,
  what: string,
  isOn: () => boolean,
): Omit<WindowCommand, "group"> {
  const title = () => `${isOn() ? "Unfold" : "Fold"} ${what}`;
  const run = () =>
    void annotate(title().toLowerCase(), { folds: { ...useAnnotations.getState().folds, [name]: !isOn() } });
  return { id: `fold.${name}`, keys: [key], keywords: "collapse compress", title, run };
}

export const laneCommands: readonly WindowCommand[] = [
  ...ofOneLane.map(({ title, enabled = () => true, run, ...command }) => ({
    ...command,
    title: (state: LabStore) => title(selectedLane(state)),
    enabled: (state: LabStore) => selectedLane(state) !== null && enabled(selectedLane(state)!),
    run: (state: LabStore) => run(selectedLane(state)!),
  })),
  ...ofAllLanes,
  fold("idle", "I", "idle time", () => isIdleFolded(labStore.getState())),
  fold("chains", "C", "chains of similar events", () => useAnnotations.getState().folds.chains),
].map((command) => ({ ...command, group: "Lanes and notes" }));
