/** The levels of detail beside each other, on generated sessions: what the story hides, and their names and colours. */
import { expect, it } from "vitest";
import { flagsOf } from "../../../renderer/timeline/flags.ts";
import { layoutLanes } from "../../../renderer/timeline/lanes/layout.ts";
import { Tracks } from "../../../renderer/timeline/lanes/tracks.ts";
import { shortName } from "../../../renderer/timeline/paint/paint-labels.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import { choose } from "../../../shared/pictures/story/choose.ts";
import { eventTonesOf } from "../../../shared/pictures/story/event-tones.ts";
import { hiddenRequests } from "../../../shared/pictures/story/hidden-requests.ts";
import { scopeOf } from "../../../shared/pictures/story/scope.ts";
import { storyOf } from "../../../shared/pictures/story/story.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import { latestRequest, usedKeys } from "../../../shared/trace/clients/latest-request.ts";
import { isReply } from "../../../shared/trace/clients/requests.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { bands } from "../../../shared/trace/faults/bands.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import type { Subject } from "../../../shared/trace/search/subject.ts";
import { improvise } from "../../shared/improvised/session.ts";
import { sweepSeeds } from "../../sweep.ts";

const storyAt = (eventLog: EventLog, subject: Subject, until: TimeMs, also: number[] = []): Story =>
  storyOf(eventLog, choose(eventLog, { ...scopeOf(eventLog, subject), until, also, isWhole: true }));

function checkHidden(eventLog: EventLog, at: TimeMs): void {
  const requests = eventLog.all.filter((event) => event.name === "request" && event.at <= at);
  expect(new Set(requests.map(({ request }) => request)).size).toBe(requests.length);
  expect(latestRequest(eventLog, at, true)?.at ?? at).toBeLessThanOrEqual(at);
  for (const subject of usedKeys(eventLog).slice(0, 3))
    // A selected request is drawn, whatever its key.
    for (const also of [[], requests.slice(-1).map(({ id }) => id)]) {
      const story = storyAt(eventLog, subject, at, also);
      const hidden = requests.filter(({ id }) => !story.markOf.has(id));
      expect(hiddenRequests(eventLog, subject, story, at), subject.key!).toBe(hidden.length);
    }
}

function checkWordsAndColours(eventLog: EventLog, subject: Subject): void {
  const story = storyAt(eventLog, subject, eventLog.last);
  // The finer levels build a cheaper story than the window shows.
  const { key, isStrong } = subject;
  const tones = eventTonesOf(
    key!,
    storyOf(eventLog, choose(eventLog, { keys: [key!], isStrong, isWhole: true })),
  );
  for (const { asked, answered, text } of story.bars) {
    const name = shortName(asked.lead, eventLog, key);
    expect(text.slice(0, name.length)).toBe(name);
    if (asked.value !== null) expect(tones.marks.get(asked.lead.id)).toBe(asked.value.tone);
    const reply = answered?.events.find((event) => isReply(event) && event.request === asked.request);
    if (reply !== undefined && asked.label === name) expect(shortName(reply, eventLog, key)).toBe(text);
  }
  const tracks = new Tracks(eventLog, new Causality(eventLog));
  tracks.sync({ membership: false }, 1);
  const layout = layoutLanes(eventLog.lanes, { width: 1_000, height: 600, em: 13, scroll: 0 });
  const view = { from: eventLog.first, to: eventLog.last };
  const flags = flagsOf({ eventLog, tracks, bands: bands(eventLog), layout, view, now: view.to, radius: 0 });
  for (const { event, text } of story.faults)
    expect(flags.find((flag) => flag.event.id === event)?.text ?? text).toContain(text);
}

it.each(sweepSeeds(4))(
  "counts the hidden requests of session %i, and names and colours it alike at all levels",
  async (seed) => {
    const { events } = await improvise(seed);
    // The log grows between the counts, as in a live session.
    const eventLog = EventLog.of(events.slice(0, events.length >> 1));
    checkHidden(eventLog, eventLog.last);
    eventLog.append(events.slice(events.length >> 1));
    for (const share of [0.3, 1])
      checkHidden(eventLog, eventLog.first + share * (eventLog.last - eventLog.first));
    for (const subject of usedKeys(eventLog).slice(0, 3)) checkWordsAndColours(eventLog, subject);
  },
);
