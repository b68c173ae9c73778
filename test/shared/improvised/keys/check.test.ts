/** Each rule of the check finds a picture that was falsified for it. */
import { expect, it } from "vitest";
import type { Story, Value } from "../../../../shared/pictures/story/types.ts";
import { improvise } from "../session.ts";
import { Truth } from "../story/truth.ts";
import { flawsOf, severalKeysOf } from "./check.ts";

const ofFirstKey = (story: Story, value: Value): Value => ({ ...value, keyName: story.keys![0]!.name });

const lies: Readonly<Record<string, (story: Story) => Partial<Story>>> = {
  band: (story) => ({
    bands: story.bands.map((band) => ({
      ...band,
      values: band.values.map((each) => ofFirstKey(story, each)),
    })),
  }),
  "arrow's value": (story) => ({
    arrows: story.arrows.map((arrow) => ({ ...arrow, value: arrow.value && ofFirstKey(story, arrow.value) })),
  }),
  "arrow missing": () => ({ arrows: [] }),
  numbers: () => ({ numbers: new Map() }),
  "keys with bands": ({ keys }) => ({ keys: keys!.slice(1) }),
  "bar without its key": ({ bars }) => ({ bars: bars.map((bar) => ({ ...bar, text: "write: ok" })) }),
};

const session = await improvise(4);
const [truth, whole] = [new Truth(session.events), severalKeysOf(session).at(-1)!];

it.each(Object.entries(lies))("finds: %s", (rule, lie) => {
  const flaws = flawsOf(session, { ...whole, story: { ...whole.story, ...lie(whole.story) } }, truth);
  expect(flaws.map((flaw) => flaw.split(":")[0])).toContain(rule);
});
