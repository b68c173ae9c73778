/** The style of the stories of real servers. */
import { blackBoxStyle, lettersMax } from "../../../pictures/story/black-box.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import type { StoryStyle } from "../../../pictures/story/style.ts";
import { isReply } from "../../../trace/requests.ts";
import { roleSpans } from "../trace/roles.ts";
import { operationText, outcomeText } from "../trace/words.ts";
import { systemMeaning, systemMessageWords, withHeld, withLoner } from "./meaning.ts";
import { orderByAllBytes } from "./order.ts";
import { aboutPlot, systemPlot } from "./plot.ts";
import { systemProofStoryOf } from "./proof-story.ts";
import { systemValues } from "./values.ts";

export const systemStyle: StoryStyle = {
  ...blackBoxStyle,
  look: { ...blackBoxStyle.look, bands: "roles", clientsAtNodes: true, ordersByBytes: true },
  followsKeys: false,
  plot: systemPlot,
  // A leader's first held heartbeat explains the election.
  tells: () => true,
  values: systemValues,
  faults: (history, chosen, usual, bandsOf) =>
    usual.map((each) => withHeld(history, chosen, withLoner(each), bandsOf(each))),
  meaning: systemMeaning,
  setClocks: orderByAllBytes,
  messageWords: systemMessageWords,
  clientOf: ({ node }) => `client at ${node}`,
  outcome: (reply) => shortened(outcomeText(reply), lettersMax),
  slideLabel({ lead, label, request }, _, hasBars, history) {
    if (hasBars || request === null) return label;
    // Without bars, a reply says the whole operation.
    return isReply(lead) ? operationText(history, lead) : null;
  },
  proof: systemProofStoryOf,
  // Only time shows that two servers lead at once.
  revision: (history) => roleSpans(history).filter(({ rival }) => rival !== null).length,
  about: aboutPlot,
};
