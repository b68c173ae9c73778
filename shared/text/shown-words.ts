/** How the words that recordings and the lab's API keep for messages and rules are shown. */

/** By the type of a message and its recorded word. A user's text that happens to be such a word stays as it is. */
const messageWords: ReadonlyMap<string, string> = new Map([
  ["READ ask", "read"],
  ["READ_REPLY answer", "response"],
  ["REPLICATE copy", "write"],
  ["WRITE copy", "write"],
  ["BROADCAST copy", "broadcast"],
  ["HANDOVER handover", "rebalancing"],
]);

export const shownMessageWord = (type: string | undefined, word: string): string =>
  messageWords.get(`${type} ${word}`) ?? word;

/** The recorded name of the rules that keep anti-entropy and read repair away from a replica. */
export const keptApartName = "keep the difference";

export const shownRuleName = (name: string): string =>
  name === keptApartName ? "drop repair messages" : name;
