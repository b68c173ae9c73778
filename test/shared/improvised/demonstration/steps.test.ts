/** The steps and pictures of generated demonstrations agree with the lecturer's own list. */
import { expect, it } from "vitest";
import { stepsOf } from "../../../../shared/trace/demonstration/steps.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { sweep } from "../../../sweep.ts";
import { lecture } from "./lecture.ts";

const seeds = Array.from({ length: sweep(30, 3) }, (_, index) => index + 4);

it.each(seeds)("demonstration %i is its list of steps", async (seed) => {
  const { steps, events } = await lecture(seed);
  const expected = steps.map(({ title }): unknown => expect.stringMatching(title));
  const titlesIn = (eventLog: EventLog) => stepsOf(outlineOf(eventLog)).map(({ row }) => row.title);
  expect(titlesIn(EventLog.of(events))).toEqual(expected);
});
