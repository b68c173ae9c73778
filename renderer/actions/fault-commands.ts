/** The actions of actions.ts as commands: by key for the selected target, and by name in the palette. */
import type { NodeState } from "../../shared/contract/contract.ts";
import { faultMenus } from "../../shared/faults/table.ts";
import { editToUndo, undoEdit } from "../base/session/annotations.ts";
import { findCommand, isEnabled, runCommand, type WindowCommand } from "../base/commands.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { showsDemonstration } from "../base/demonstration.ts";
import { refusalOf } from "../base/joined.ts";
import { labOf, needsOf, noLab, perform } from "./act.ts";
import { type Action, actionsFor, clockActions, type Lab, type Target } from "./actions.ts";

/** The selected node, if it belongs to the cluster. */
export function selectedNode(state: Pick<LabStore, "selection" | "lab">): NodeState | null {
  const { selection, lab } = state;
  if (selection?.kind !== "node" || lab === null) return null;
  return lab.nodes.find((node) => node.id === selection.node) ?? null;
}

/** The target of a key: the selected node or link, or else the network. */
function selectedTarget(state: Pick<LabStore, "selection" | "lab">): Target {
  if (state.selection?.kind === "link") return state.selection;
  const node = selectedNode(state);
  return node === null ? { kind: "network" } : { kind: "node", node: node.id };
}

const find = (target: Target, lab: Lab, id: string) =>
  actionsFor(target, lab).find((action) => action.id === id);

/** The lab tells what undoing would do: "Restart node-4" must not read as if a restart were taken back. */
export const undoTitle = (does: string) =>
  `Undo (this will ${does.slice(0, 1).toLowerCase()}${does.slice(1)})`;

/** Takes back the newest action on the cluster. */
export async function undoInLab(): Promise<void> {
  const answer = await labStore.getState().run("undo", {});
  if (answer?.now != null) showToast({ level: "info", text: `Undone: ${answer.now}.` });
}

/** What a command takes over from its action, whatever the target is. */
const commandFor = ({ id, title, keywords, calls, isHarmless }: Action) => ({
  id,
  title,
  group: "Faults" as const,
  ...(keywords !== undefined && { keywords }),
  live: true as const,
  harms: () => isHarmless !== true,
  needs: needsOf({ calls }),
});

/** A command without a key is only offered when it is possible, because nobody could ask why it does nothing. */
function offering({ keys }: Action, actionNow: (state: LabStore) => Action | undefined) {
  const ready = (state: LabStore) => actionNow(state)?.problem === null;
  return keys === undefined ? { ready, enabled: ready } : { ready, keys: [keys] };
}

type Chosen = Extract<Target["kind"], "node" | "link">;

/** An action on the selected target. Its key always works: without a target it says what to select. */
function onSelected(id: string, ...kinds: readonly Chosen[]): WindowCommand {
  const actionNow = (state: LabStore) => find(selectedTarget(state), labOf(state), id);
  const example: Target =
    kinds[0] === "link"
      ? { kind: "link", from: "the selected", to: "link" }
      : { kind: "node", node: "the selected node" };
  const declared = find(example, noLab, id)!;
  return {
    ...commandFor(declared),
    ...offering(declared, actionNow),
    title: (state) => (actionNow(state) ?? declared).title,
    harms: (state) => (actionNow(state) ?? declared).isHarmless !== true,
    // Nobody is asked to select a node for an action that no node allows.
    refusal: (state) => (actionNow(state) ?? find(example, labOf(state), id))?.refusal ?? null,
    async run(state) {
      const action = actionNow(state);
      if (action !== undefined) {
        await perform(action);
        return;
      }
      const what = kinds.map((kind) => `a ${kind}`).join(" or ");
      const text = `Select ${what} first: click it on the cluster map${kinds.includes("node") ? " or its name on the timeline" : ""}.`;
      showToast({ level: "info", text });
    },
  };
}

function onNetwork(declared: Action): WindowCommand {
  const actionNow = (state: LabStore) => find({ kind: "network" }, labOf(state), declared.id)!;
  return {
    ...commandFor(declared),
    ...offering(declared, actionNow),
    group: declared.group === "run" ? "Cluster" : "Faults",
    refusal: (state) => actionNow(state).refusal ?? null,
    run: (state) => perform(actionNow(state)),
  };
}

/** Actions on the selected target and on the whole network. */
export const faultCommands: readonly WindowCommand[] = [
  onSelected("node.kill", "node"),
  onSelected("node.pause", "node"),
  onSelected("node.stop", "node"),
  onSelected("node.restart", "node"),
  onSelected("node.restart-without-clock", "node"),
  onSelected("fault.cut", "node", "link"),
  ...faultMenus.map(({ name, link }) =>
    link ? onSelected(`fault.${name}`, "node", "link") : onSelected(`fault.${name}`, "node"),
  ),
  onSelected("node.reconnect", "node"),
  onSelected("link.reconnect", "link"),
  ...clockActions("", noLab).map(({ id }) => onSelected(id, "node")),
  onSelected("node.wipe", "node"),
  onSelected("node.remove", "node"),
  ...actionsFor({ kind: "network" }, noLab).map(onNetwork),
  {
    id: "undo",
    title(state) {
      const edit = editToUndo(state);
      if (edit !== null) return `Undo: ${edit}`;
      if (showsDemonstration(state)) return "Undo: go back one step";
      return state.mode.kind !== "live" || state.lab?.undo == null ? "Undo" : undoTitle(state.lab.undo);
    },
    group: "Session",
    keys: ["Ctrl+Z"],
    enabled(state) {
      if (editToUndo(state) !== null) return true;
      if (showsDemonstration(state)) return isEnabled(findCommand("waiting.back")!, state);
      return state.mode.kind === "live" && state.lab?.undo != null;
    },
    refusal: (state) =>
      editToUndo(state) === null && state.mode.kind === "live" ? refusalOf(state.lab, ["undo"]) : null,
    run(state) {
      if (editToUndo(state) !== null) return undoEdit();
      return showsDemonstration(state) ? void runCommand("waiting.back") : undoInLab();
    },
  },
];

/** Actions that the palette also offers for every node by name. */
const byName = [
  "fault.cut",
  ...faultMenus.map(({ name }) => `fault.${name}`),
  "partition.bridge",
  "partition.one-way",
];

/** These have no key that would ask for a node, so the palette offers the nodes while none is selected. */
const byNameUnselected = ["node.stop", "node.restart-without-clock", "node.wipe", "node.remove"];

/** These actions for one node. */
export function faultsOfNode(node: string): readonly WindowCommand[] {
  const target: Target = { kind: "node", node };
  const named = (id: string): WindowCommand => ({
    ...commandFor(find(target, noLab, id)!),
    id: `${id}.${node}`,
    refusal: (state) => find(target, labOf(state), id)!.refusal ?? null,
    run: () => perform(find(target, labOf(labStore.getState()), id)!),
  });
  return [
    ...byName.map(named),
    ...byNameUnselected.map((id): WindowCommand => ({
      ...named(id),
      id: `unselected.${id}.${node}`,
      title: (state) => find(target, labOf(state), id)!.title,
      // The command for the selected node states a refusal once for all.
      refusal: () => null,
      enabled: (state) => selectedNode(state) === null && find(target, labOf(state), id)!.problem === null,
    })),
    {
      id: `select.${node}`,
      title: `Select ${node}`,
      group: "View",
      run: (state) => state.select({ kind: "node", node }),
    },
  ];
}

/** The actions on one zone, by name. */
export function faultsOfZone(zone: string): readonly WindowCommand[] {
  const target: Target = { kind: "zone", zone };
  return actionsFor(target, noLab).map((declared) => {
    const actionNow = (state: LabStore) => find(target, labOf(state), declared.id)!;
    return {
      ...commandFor(declared),
      ...offering(declared, actionNow),
      id: `${declared.id}.${zone}`,
      title: (state) => actionNow(state).title,
      harms: (state) => actionNow(state).isHarmless !== true,
      refusal: (state) => actionNow(state).refusal ?? null,
      run: (state) => perform(actionNow(state)),
    };
  });
}
