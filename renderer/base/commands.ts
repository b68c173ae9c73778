import type { LucideIcon } from "lucide-react";
import { isSupported, type Needing } from "./features.ts";
import { isMac, keysOf, type KeyText, mayFire, matchesKey, strokeOwner } from "./keys.ts";
import type { PlaceName } from "./places.ts";
import { type LabStore, labStore, lacksCluster } from "./store.ts";
import type { MenuItem } from "./ui/menu.tsx";
import { tellProblem } from "./ui/refusal.tsx";
import { whileWorking } from "./working.ts";

const groups = [
  "Cluster",
  "Faults",
  "Timeline",
  "Lanes and notes",
  "Data",
  "Scenarios",
  "Slides",
  "Sketch",
  "Session",
  "View",
  "Help",
  "Lessons",
] as const;

/** Each group that has one of the items, in the order in which groups are listed. Those of kinds follow Sketch. */
export function inGroups<Item>(items: readonly Item[], groupOf: (item: Item) => string): [string, Item[]][] {
  const known: readonly string[] = groups;
  const order = (group: string) =>
    known.includes(group) ? known.indexOf(group) : known.indexOf("Sketch") + 0.5;
  return [...Map.groupBy(items, groupOf)].sort(([a], [b]) => order(a) - order(b));
}

/**
 * A spot in the menu bar of the desktop shell: the id of a command, with a label where its title would not fit; "-" for
 * a line; or a submenu. In an id, "*" stands for any text, and so for all commands that match.
 */
export type Spot =
  | string
  | { readonly id: string; readonly label: string }
  | { readonly label: string; readonly spots: readonly Spot[] };

export const submenu = (label: string, ...spots: readonly Spot[]): Spot => ({ label, spots });

/**
 * A command of the window. The palette, the list of keys, the key handler, the menus and the native menu of the desktop
 * shell all use the same list of commands.
 */
export interface WindowCommand extends Needing {
  /** Lower case with dots, e.g. "node.kill". */
  readonly id: string;
  /** The title. It may depend on the state ("Pause node-2" or "Resume node-2"). */
  readonly title: string | ((state: LabStore) => string);
  /** For one of several alternatives, such as "Theme: dark": a menu's name for it where the topic is clear, "Dark". */
  readonly choice?: string;
  /** What those alternatives have in common, where a submenu is named after it: "Save the ring". */
  readonly topic?: string;
  /** One of `groups`, or the title of a kind's place. */
  readonly group: string;
  readonly keys?: readonly KeyText[];
  /** More words by which the palette finds the command. */
  readonly keywords?: string;
  /** A longer text. A command that is found only by this comes after all others. */
  readonly description?: string;
  /** True for commands that are only available while the live cluster is shown, because they would change the past. */
  readonly live?: boolean;
  /** True for the live command that is available while the lab has no cluster, whatever is shown. */
  readonly startsCluster?: boolean;
  /** True for commands that are only available while a recording is shown. */
  readonly recorded?: boolean;
  /** True for commands that an exported page does not have. */
  readonly needsLab?: boolean;
  /** True for commands that the site does not have, because they need processes or files. */
  readonly needsInstall?: boolean;
  /** Whether it is available only on slides, or there too. Other commands act on what the slides cover. */
  readonly slides?: "only" | "too";
  /** The only place in which the command is available. There its keys come before those of other commands. */
  readonly place?: PlaceName;
  /** True when the shortcut also works while text is typed or a dialog is open. */
  readonly everywhere?: boolean;
  /** True for commands that are only useful with a key, so that the palette leaves them out. */
  readonly keyOnly?: boolean;
  /** Whether it breaks or deletes something. The palette then puts it first only for a word that names it. */
  harms?(state: LabStore): boolean;
  enabled?(state: LabStore): boolean;
  /** False while the command would only explain what is missing. Its key does that, and the menu bar greys it out. */
  ready?(state: LabStore): boolean;
  /** Why the lab would refuse it. It is then still offered, but says this sentence instead of running. */
  refusal?(state: LabStore): string | null;
  /** Whether it is switched on, or is the chosen one of several. Menus tick it. */
  checked?(state: LabStore): boolean;
  /** `key`: the one of its keys that was pressed. */
  run(state: LabStore, key?: string): void | Promise<void>;
}

const registry = new Map<string, WindowCommand>();

/**
 * Adds commands and returns the function that removes them. A command with the same id as an earlier one replaces it.
 */
export function registerCommands(commands: readonly WindowCommand[]): () => void {
  for (const command of commands) registry.set(command.id, command);
  return () => {
    for (const command of commands) if (registry.get(command.id) === command) registry.delete(command.id);
  };
}

/** Whether the command is available now. In a recording, commands that would change the past are not. */
export function isPresent(command: WindowCommand, state: LabStore): boolean {
  if (!isSupported(command, state)) return false;
  if (state.isPage && command.needsLab === true) return false;
  if (state.slides === "shown" ? command.slides === undefined : command.slides === "only") return false;
  if (state.isSite && command.needsInstall === true) return false;
  if (command.place !== undefined && command.place !== state.place) return false;
  if (command.live === true && state.isCovered) return false;
  if (command.live === true && lacksCluster(state)) return command.startsCluster === true;
  return state.mode.kind === "live" ? command.recorded !== true : command.live !== true;
}

export function isEnabled(command: WindowCommand, state: LabStore): boolean {
  return (
    isPresent(command, state) && (command.refusal?.(state) != null || (command.enabled?.(state) ?? true))
  );
}

export function titleOf(command: WindowCommand, state: LabStore): string {
  return typeof command.title === "string" ? command.title : command.title(state);
}

export function allCommands(): readonly WindowCommand[] {
  return [...registry.values()];
}

export function findCommand(id: string): WindowCommand | undefined {
  return registry.get(id);
}

/** Runs a command by its id, for keys, menus and the native menu. Returns false when it cannot run now. */
export function runCommand(id: string, key?: string): boolean {
  const command = findCommand(id);
  const state = labStore.getState();
  if (command === undefined || !isEnabled(command, state)) return false;
  const refusal = command.refusal?.(state) ?? null;
  const work = refusal === null ? command.run(state, key) : tellProblem(refusal);
  if (work instanceof Promise) void whileWorking(work);
  return true;
}

/** A command as a menu item with its title and key. It is disabled when the command is not available. */
export function commandItem(id: string, state: LabStore, icon?: LucideIcon, label?: string): MenuItem {
  const command = findCommand(id);
  return {
    label: label ?? (command === undefined ? id : titleOf(command, state)),
    icon,
    keys: command?.keys?.[0],
    needs: command?.needs,
    disabled: command === undefined || !isEnabled(command, state),
    problem: command?.refusal?.(state),
    ...(command?.checked !== undefined && { checked: command.checked(state) }),
    run: () => void runCommand(id),
  };
}

/** The words of a command that is one of several alternatives. */
export const oneOfSeveral = (topic: string, choice: string): { title: string; choice: string } => ({
  title: `${topic}: ${choice}`,
  choice,
});

const rank = ({ place }: WindowCommand) => (place === undefined ? 1 : 0);

/** The commands in the order in which a key is offered to them. */
export const commandsByRank = (): readonly WindowCommand[] =>
  allCommands().toSorted((a, b) => rank(a) - rank(b));

/** The window's one key handler. */
export function handleKey(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.isComposing) return;
  // For a key in a shadow root, the event's target is only the element around it.
  const owner = strokeOwner(event.composedPath()[0] ?? null);
  const { ctrlKey, metaKey, shiftKey, altKey } = event;
  for (const key of keysOf(event)) {
    const stroke = { key, ctrlKey, metaKey, shiftKey, altKey };
    for (const command of commandsByRank()) {
      if (!mayFire(owner, key, command.everywhere === true)) continue;
      if (command.keys?.some((keys) => matchesKey(stroke, keys, isMac)) !== true) continue;
      if (runCommand(command.id, key)) return event.preventDefault();
    }
  }
}
