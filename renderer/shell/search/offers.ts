/** The commands that the palette and the search field offer. */
import { allCommands, isEnabled, titleOf, type WindowCommand } from "../../base/commands.ts";
import { labStore } from "../../base/store.ts";
import { scoreOf } from "./palette-score.ts";

export interface Offer {
  readonly command: WindowCommand;
  readonly title: string;
  /** Why the lab would refuse it. */
  readonly refusal?: string | null | undefined;
}

/**
 * The commands that can run now. Callers keep the list while a person types, because commands that move would be chosen
 * by mistake.
 */
export function offersNow(): readonly Offer[] {
  const state = labStore.getState();
  return allCommands()
    .filter((command) => command.keyOnly !== true && isEnabled(command, state))
    .map((command) => ({ command, title: titleOf(command, state), refusal: command.refusal?.(state) }));
}

/** How well a command fits the typed words; 0 for not at all. */
export const fitOf = ({ command, title }: Offer, typed: string): number =>
  scoreOf(title, `${command.keywords ?? ""} ${command.group}`, typed);
