/** The levels of detail beside each other, on generated sessions: what the story hides, and their names and colours. */
import { expect, it } from "vitest";
import { flagsOf } from "../../../renderer/timeline/flags.ts";
import { laneOrder, storyOrderOf } from "../../../renderer/timeline/lanes/lane-order.ts";
import { layoutLanes } from "../../../renderer/timeline/lanes/layout.ts";
import { Tracks } from "../../../renderer/timeline/lanes/tracks.ts";
import { pxAt } from "../../../renderer/timeline/navigation/view.ts";
import { coneIn } from "../../../renderer/timeline/paint/paint-cone.ts";
import { shortName } from "../../../renderer/timeline/paint/paint-labels.ts";
import { sceneOf } from "../../../renderer/timeline/scene.ts";
import { drawFrom } from "../../../shared/draw.ts";
import type { MessageId, TimeMs } from "../../../shared/ids.ts";
import { choose } from "../../../shared/pictures/story/choose.ts";
import type { Scope } from "../../../shared/pictures/story/chosen.ts";
import { withEventClock } from "../../../shared/pictures/story/counted.ts";
import {
  type EventTones,
  eventTonesIn,
  eventTonesOf,
  type TimedBand,
} from "../../../shared/pictures/story/event-tones.ts";
import { followedKeys, withFollowed } from "../../../shared/pictures/story/followed.ts";
import { hiddenRequests } from "../../../shared/pictures/story/hidden-requests.ts";
import { scopeOf } from "../../../shared/pictures/story/scope.ts";
import { storyOf } from "../../../shared/pictures/story/story.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import { latestRequest, usedKeys } from "../../../shared/trace/clients/latest-request.ts";
import { isReply } from "../../../shared/trace/clients/requests.ts";
import { userKeys } from "../../../shared/trace/diagram/clocks.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { bands } from "../../../shared/trace/faults/bands.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { noSubject, type Subject } from "../../../shared/trace/search/subject.ts";
import { zonesOf } from "../../../shared/trace/zones.ts";
import { improvise } from "../../shared/improvised/session.ts";
import { isInside } from "../../shared/pictures/inside.ts";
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

const heldAt = (all: readonly TimedBand[], place: number) =>
  all
    .filter(({ from, to }) => from <= place && place < (to ?? Infinity))
    .flatMap(({ values }) => values.map(({ text, tone }) => `${text} ${tone}`))
    .sort();

/** Between any two columns of the story, each lane holds the same values at both levels. */
function checkBands({ bands: drawn, columns, nodes }: Story, tones: EventTones): void {
  for (const [index, after] of columns.slice(1).entries()) {
    const before = columns[index]!;
    if (after.at - before.at < 1) continue;
    const [x, at] = [(before.x + after.x) / 2, (before.at + after.at) / 2];
    for (const node of nodes)
      expect(heldAt(tones.bands.get(node)?.flat() ?? [], at), `${node} at ${at}`).toEqual(
        heldAt(
          drawn.filter((band) => band.node === node),
          x,
        ),
      );
  }
}

/** Returns the number of keys. */
function checkSeveralKeys(eventLog: EventLog, subject: Subject, until: TimeMs): number {
  const pinned = [{ key: subject.key!, isStrong: subject.isStrong }];
  const followed = followedKeys(eventLog, { choice: "recent", pinned, until });
  const whole = (scope: Scope): Scope => ({ ...withFollowed(scope, followed), until, isWhole: true });
  const chosen = choose(eventLog, whole(scopeOf(eventLog, subject)));
  const story = storyOf(eventLog, withEventClock(eventLog, chosen, "diagram"));
  const tones = eventTonesIn(eventLog, whole({ keys: [subject.key!], isStrong: subject.isStrong }));
  const missed = [...eventTonesOf(story, until).messages].filter(
    ([id, tone]) => tones.messages.get(id) !== tone,
  );
  expect(missed.map(([id]) => eventLog.send(id as MessageId))).toEqual([]);
  checkBands(story, tones);
  for (const { asked } of story.bars)
    if (asked.value !== null) expect(tones.marks.get(asked.lead.id)).toBe(asked.value.tone);
  for (const { to } of [...tones.bands.values()].flat(2)) expect(to ?? Infinity).toBeLessThanOrEqual(until);
  return tones.keys.length;
}

function checkOrder(eventLog: EventLog, story: Story): void {
  const told = storyOrderOf(story, eventLog.last);
  for (const { at } of story.columns.slice(1))
    expect(
      laneOrder(
        story.nodes,
        zonesOf(eventLog),
        bands(eventLog),
        { from: story.columns[0]!.at, to: at },
        told,
      ),
    ).toEqual(story.order);
}

/** Each area covers a lane exactly where its events are in the cone. */
function checkCones(eventLog: EventLog, seed: number): void {
  const causality = new Causality(eventLog, (receive) => receive.op !== "membership");
  const tracks = new Tracks(eventLog, causality);
  tracks.sync({ membership: false }, 3);
  const layout = layoutLanes(eventLog.lanes, { width: 1_000, height: 600, em: 13, scroll: 0 });
  const events = [...tracks.all()].flatMap((track) => track.events);
  for (const selected of drawFrom(seed).shuffled(events).slice(0, 10)) {
    const view = { from: tracks.xOf(selected) - 20, to: tracks.xOf(selected) + 20 };
    const frame = { eventLog, tracks, bands: [], layout, view, now: eventLog.last, radius: 5 };
    const selection = { kind: "event", id: selected.id } as const;
    const scene = sceneOf({ ...frame, causality, selection, matches: new Set(), isWarned: () => false });
    const cone = coneIn({ ...frame, scene, ends: null })!;
    for (const event of events) {
      const [x, row] = [pxAt(frame, tracks.xOf(event)), layout.byNode.get(event.node)!];
      if (event === selected || x < layout.gutter + 2 || x > layout.width - 2) continue;
      const sides = [
        cone.past.some(({ points }) => isInside([x - 0.1, row.y], points)) && "before",
        cone.future.some(({ points }) => isInside([x + 0.1, row.y], points)) && "after",
      ];
      expect(sides.filter(Boolean).join() || "concurrent").toBe(causality.relation(event.id, selected.id));
    }
  }
}

function checkWordsAndColours(eventLog: EventLog, subject: Subject): void {
  const story = storyAt(eventLog, subject, eventLog.last);
  // The finer levels build a cheaper story than the window shows.
  const { key, isStrong } = subject;
  const tones = eventTonesIn(eventLog, { keys: [key!], isStrong, isWhole: true });
  for (const { asked, answered, text } of story.bars) {
    const name = shortName(asked.lead, eventLog, key);
    expect(text.slice(0, name.length)).toBe(name);
    if (asked.value !== null) expect(tones.marks.get(asked.lead.id)).toBe(asked.value.tone);
    const reply = answered?.events.find((event) => isReply(event) && event.request === asked.request);
    if (reply !== undefined && asked.label === name) expect(shortName(reply, eventLog, key)).toBe(text);
  }
  checkBands(story, tones);
  checkOrder(eventLog, story);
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
    checkCones(eventLog, seed);
    const until = eventLog.first + 0.8 * (eventLog.last - eventLog.first);
    const own = userKeys(eventLog, until);
    for (const named of own.slice(0, 2))
      expect(checkSeveralKeys(eventLog, { ...noSubject, ...named }, until)).toBe(Math.min(4, own.length));
  },
);
