/** The commands that the palette and the search field offer. */
import {
  allCommands,
  findCommand,
  isEnabled,
  runCommand,
  titleOf,
  type WindowCommand,
} from "../../base/commands.ts";
import { type LabStore, labStore } from "../../base/store.ts";

export interface Offer {
  readonly command: WindowCommand;
  readonly title: string;
  readonly isHarmful: boolean;
  /** Why the lab would refuse it. */
  readonly refusal?: string | null | undefined;
}

export const offerOf = (command: WindowCommand, state: LabStore): Offer => ({
  command,
  title: titleOf(command, state),
  isHarmful: command.harms?.(state) === true,
  refusal: command.refusal?.(state),
});

/**
 * The commands that can run now. Callers keep the list while a person types, because commands that move would be chosen
 * by mistake.
 */
export function offersNow(): readonly Offer[] {
  const state = labStore.getState();
  return allCommands()
    .filter((command) => command.keyOnly !== true && isEnabled(command, state))
    .map((command) => offerOf(command, state));
}

/** A section of the manual is offered without being a registered command. */
export function runOffer({ command }: Offer): void {
  if (findCommand(command.id) === undefined) void command.run(labStore.getState());
  else runCommand(command.id);
}

const wordsOf = (text: string): string[] => text.toLowerCase().split(/\s+/).filter(Boolean);

/** These name a fault wherever they stand in its title or among its keywords. */
const faultWords = wordsOf(
  "faults partition split halves bridge one-way nothing block crash sigkill sigstop sigterm freeze evict power fsync flush full traitor election voter learner",
);
/** A fault is also named by its verb. These verbs need more words beside them. */
const vagueVerbs = new Set(["leave", "let", "make"]);

function namesOf({ title }: Offer, words: readonly string[]): readonly string[] {
  const [verb = ""] = wordsOf(title);
  return vagueVerbs.has(verb) && words.length < 3 ? faultWords : [verb, ...faultWords];
}

/**
 * The offers that fit the typed words, the best first. Enter runs the first one, so a fault stands behind all harmless
 * commands unless a whole word names it. It is not listed alone unless at least three letters of such a word are typed.
 */
export function ranked(offers: readonly Offer[], typed: string): readonly Offer[] {
  const words = wordsOf(typed);
  const isBegun = (name: string) => words.some((word) => word.length >= 3 && name.startsWith(word));
  const doubtOf = (offer: Offer): number => {
    const names = namesOf(offer, words);
    if (!offer.isHarmful || names.some((name) => words.includes(name))) return 0;
    return names.some(isBegun) ? 1 : 2;
  };
  const hits = offers
    .map((offer) => ({ offer, fit: fitOf(offer, words), doubt: doubtOf(offer) }))
    .filter(({ fit }) => fit > 0)
    .sort((a, b) => a.doubt - b.doubt || b.fit - a.fit);
  return hits[0]?.doubt === 2 ? [] : hits.map(({ offer }) => offer);
}

/**
 * Scores how well a command matches the typed words; 0 when a word occurs nowhere. Words at the beginning of the title
 * count most, then other words of the title, then the additional words of the command. Scattered letters do not match,
 * because a wrong command in the first place would be run by mistake.
 */
function fitOf({ command, title }: Offer, wanted: readonly string[]): number {
  const inTitle = title.toLowerCase();
  const besides = `${command.keywords ?? ""} ${command.group}`.toLowerCase();
  // The last word of "As seen by B" also occurs in "As seen by A".
  if (wanted.join(" ") === inTitle) return 2;
  let score = 1;
  for (const word of wanted) {
    if (inTitle.startsWith(word)) score *= 1;
    else if (inTitle.includes(` ${word}`)) score *= 0.8;
    else if (inTitle.includes(word)) score *= 0.6;
    else if (` ${besides}`.includes(` ${word}`)) score *= 0.4;
    else return 0;
  }
  // When two titles match equally well, a request comes first, and then the shorter one.
  return command.group === "Data" ? score : score * (1 - Math.min(inTitle.length, 200) / 1000);
}
