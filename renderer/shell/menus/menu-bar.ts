/** Describes the window's commands to the menu bar of the desktop shell, and runs those that are chosen there. */
import {
  type LightconeBridge,
  type MenuBar,
  type MenuBarEntry,
  type MenuCommand,
  menuNames,
} from "../../../shared/contract/bridge.ts";
import { capitalised } from "../../../shared/text/phrases.ts";
import {
  commandsByRank,
  findCommand,
  isEnabled,
  isPresent,
  runCommand,
  titleOf,
  type Spot,
  type WindowCommand,
} from "../../base/commands.ts";
import { isSupported } from "../../base/features.ts";
import { type LabStore, labStore } from "../../base/store.ts";
import { menuLayout } from "./menu-layout.ts";

/** Titles and conditions of commands read many stores, and no single one tells of every change. */
const updateEveryMs = 250;

/** A view registers its commands while it is shown. Afterwards they keep their place in the menu, greyed out. */
const seen = new Map<string, WindowCommand>();

interface Moment {
  readonly state: LabStore;
  readonly commands: readonly WindowCommand[];
  /** An open dialog disables the rest of the page, and so the menus too. */
  readonly hasDialog: boolean;
}

function isOffered(command: WindowCommand, { state, hasDialog }: Moment): boolean {
  if (hasDialog || findCommand(command.id) !== command) return false;
  if (command.checked?.(state) === true) return isPresent(command, state);
  return isEnabled(command, state) && (command.ready?.(state) ?? true);
}

/** The first key of the command that no other command would take before it. */
function keysOf(command: WindowCommand, { state, commands }: Moment): string | undefined {
  if (!isEnabled(command, state)) return command.keys?.[0];
  const earlier = commands.slice(0, Math.max(0, commands.indexOf(command)));
  return command.keys?.find(
    (keys) => !earlier.some((other) => other.keys?.includes(keys) === true && isEnabled(other, state)),
  );
}

function itemOf(command: WindowCommand, moment: Moment, label: string): MenuCommand {
  const { id } = command;
  const checked = command.checked?.(moment.state);
  // The menus of a system cannot show a reason. So the item can still be chosen, and the window then tells it.
  const isRefused = isPresent(command, moment.state) && command.refusal?.(moment.state) != null;
  const enabled = isRefused ? !moment.hasDialog : isOffered(command, moment);
  const shown = isRefused ? `${label} (not possible: choose to see why)` : label;
  return { id, label: shown, keys: keysOf(command, moment), enabled, checked };
}

function commandsAt(id: string, { commands }: Moment): readonly WindowCommand[] {
  const [start = "", end] = id.split("*");
  if (end === undefined) {
    const command = findCommand(id) ?? seen.get(id);
    if (command !== undefined) seen.set(id, command);
    return command === undefined ? [] : [command];
  }
  return commands.filter((each) => each.id.startsWith(start) && each.id.slice(start.length).endsWith(end));
}

const supportedAt = (id: string, moment: Moment): readonly WindowCommand[] =>
  commandsAt(id, moment).filter((command) => isSupported(command, moment.state));

function entriesAt(spot: Spot, moment: Moment): readonly MenuBarEntry[] {
  if (spot === "-") return ["separator"];
  if (typeof spot === "string")
    return supportedAt(spot, moment).map((each) => {
      const title = titleOf(each, moment.state);
      return itemOf(each, moment, spot.endsWith("*") ? capitalised(each.choice ?? title) : title);
    });
  if ("id" in spot) return supportedAt(spot.id, moment).map((each) => itemOf(each, moment, spot.label));
  const entries = spot.spots.flatMap((inner) => entriesAt(inner, moment));
  return entries.every((entry) => entry === "separator") ? [] : [{ label: spot.label, entries }];
}

function menuBarNow(): MenuBar {
  const state = labStore.getState();
  const moment = { state, commands: commandsByRank(), hasDialog: hasDialog() };
  const isTyping = document.activeElement?.matches("input, textarea") === true;
  const layout = { ...menuLayout(state), ...(isTyping && { Edit: [] }) };
  return Object.fromEntries(
    menuNames.map((name) => [name, layout[name].flatMap((spot) => entriesAt(spot, moment))]),
  ) as Record<keyof MenuBar, MenuBarEntry[]>;
}

const hasDialog = () => document.querySelector("dialog[open]") !== null;

export function serveMenuBar(bridge: LightconeBridge): void {
  let sent = "";
  const update = () => {
    const bar = menuBarNow();
    const text = JSON.stringify(bar);
    if (text !== sent) void bridge.setMenuBar(bar);
    sent = text;
  };
  update();
  setInterval(update, updateEveryMs);
  // On macOS, ⌘Z reaches a text field only through the menu.
  document.addEventListener("focusin", update);
  // Sketch brings its commands when it is loaded, and the menu lists them before the first visit.
  requestIdleCallback(() => void import("../../sketch/place.tsx"));
  // The menu that was open may be older than the state.
  bridge.onMenu((id) => void (hasDialog() || runCommand(id)));
}
