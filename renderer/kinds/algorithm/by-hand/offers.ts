/** The choices of a run, as the list of waiting messages and the timeline offer them. */
import type { Choice, HandRun } from "../../../../shared/contract/by-hand.ts";
import { oncePer } from "../../../../shared/memoise.ts";
import { valueText } from "../../../../shared/trace/words/words.ts";
import type { Offer, OfferedMessage } from "../../../base/offers.ts";
import { choose } from "./stepping.ts";
import { keyedChoices, readyChoices } from "./store.ts";

export const offerOf = (choice: Choice): Offer => ({ ...choice, take: () => choose(choice) });

const keyedIn = oncePer((run: HandRun) => readyChoices(run).slice(0, keyedChoices));

/** The key that takes a choice. Empty if it has none. */
export const digitOf = (run: HandRun, choice: Choice): string =>
  String(keyedIn(run).indexOf(choice) + 1 || "");

export const messagesOf = oncePer((run: HandRun): OfferedMessage[] =>
  (run.letRun === null ? [] : run.nodes).flatMap(({ node, inbox }) =>
    inbox.map(({ id, message, from, body, deliver, drop, duplicate }) => ({
      id: `${id} ${deliver.words}`,
      messageId: id,
      label: digitOf(run, deliver),
      words: message,
      from,
      to: node,
      values: Object.entries(body).map(([name, value]) => `${name}=${valueText(value)}`),
      deliver: offerOf(deliver),
      drop: offerOf(drop),
      duplicate: offerOf(duplicate),
    })),
  ),
);
