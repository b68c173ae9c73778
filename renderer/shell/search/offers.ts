/** The commands that the palette and the search field offer. */
import { allCommands, isEnabled, titleOf, type WindowCommand } from "../../base/commands.ts";
import { labStore } from "../../base/store.ts";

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

/**
 * Scores how well a command matches the typed words; 0 when a word occurs nowhere. Words at the beginning of the title
 * count most, then other words of the title, then the additional words of the command. Scattered letters do not match,
 * because a wrong command in the first place would be run by mistake.
 */
export function scoreOf(title: string, keywords: string, typed: string): number {
  const wanted = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const inTitle = title.toLowerCase();
  const besides = keywords.toLowerCase();
  let score = 1;
  for (const word of wanted) {
    if (inTitle.startsWith(word)) score *= 1;
    else if (inTitle.includes(` ${word}`)) score *= 0.8;
    else if (inTitle.includes(word)) score *= 0.6;
    else if (` ${besides}`.includes(` ${word}`)) score *= 0.4;
    else return 0;
  }
  // When two titles match equally well, the shorter one comes first.
  return score * (1 - Math.min(inTitle.length, 200) / 1000);
}
