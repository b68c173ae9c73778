import { expect, it } from "vitest";
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import { played } from "../../explain/causes/played.ts";

it("tells a lesson in the window's words, and says what it leaves out", () => {
  const { eventLog } = played("02-reply-before-question");
  const { story, leftOut, cut } = storyOfPart({ eventLog, isWanted: () => true }, { eventsMax: 500 });
  expect(story.marks.map(({ label }) => label)).toContain("broadcast Lunch at noon?");
  expect(leftOut.join(" ")).toMatch(/Left out: .*gossip \(\d+ events\)/);
  expect(cut).toBeNull();
});

it("ends early at its limit, and says so", () => {
  const { eventLog } = played("02-reply-before-question");
  const { leftOut, cut } = storyOfPart({ eventLog, isWanted: () => true }, { eventsMax: 4 });
  expect(cut).toMatch(/truncated here: \d+ more events/);
  expect(leftOut.at(-1)).toBe(cut);
});
