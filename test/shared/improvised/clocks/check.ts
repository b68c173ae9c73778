/** Checks the diagram clock: it can be counted along the picture, and it is the same however the session is looked at. */
import type { VectorClock } from "../../../../shared/clock/vector-clock.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { isSetting } from "../../../../shared/formats/export/part.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import { withEventClock } from "../../../../shared/pictures/story/counted.ts";
import { clockOfMark } from "../../../../shared/pictures/story/numbering.ts";
import { relationOf } from "../../../../shared/pictures/story/order.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import type { Mark, Story } from "../../../../shared/pictures/story/types.ts";
import { diagramClockOf, userKeys } from "../../../../shared/trace/diagram/clocks.ts";
import { withDiagramClocks } from "../../../../shared/trace/diagram/stamps.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { Keyframes } from "../../../../shared/trace/state/keyframes.ts";
import type { Check } from "../checks.ts";
import { historyOf, picturesOf } from "../picture.ts";
import type { Session } from "../session.ts";

type Recording = Pick<Session, "seed" | "events">;

const textOf = (clock: VectorClock | null | undefined): string =>
  clock == null ? "none" : JSON.stringify(Object.entries(clock).sort(([a], [b]) => a.localeCompare(b)));

const nameOf = ({ events }: Mark): string =>
  `${events[0]!.id} at ${events[0]!.node} (${events.map(({ name }) => name).join(" ")})`;

export function unfilteredStory(eventLog: EventLog): Story {
  const keys = [...new Set(userKeys(eventLog, null).map(({ key }) => key))];
  const chosen = choose(eventLog, { keys, isWhole: true, showsMajorities: true, isThorough: true });
  return storyOf(eventLog, withEventClock(eventLog, chosen, "diagram"));
}

/** Counts as a student would: each numbered mark ticks, and each arrow that is not gossip brings its lane's numbers. */
export function miscounted({ marks, arrows }: Story): string[] {
  const senders = new Map(
    arrows.filter(({ to }) => to.events[0]!.op !== "membership").map((a) => [a.to, a.from]),
  );
  const [lanes, known] = [new Map<string, VectorClock>(), new Map<Mark | undefined, VectorClock>()];
  return marks.flatMap((mark) => {
    const clock: Record<string, number> = { ...lanes.get(mark.node) };
    known.set(mark, clock);
    if (mark.diagramClock === undefined) return [];
    for (const [node, count] of Object.entries(known.get(senders.get(mark)) ?? {}))
      clock[node] = Math.max(clock[node] ?? 0, count);
    clock[mark.node] = (clock[mark.node] ?? 0) + 1;
    lanes.set(mark.node, mark.diagramClock);
    const [shown, counted] = [textOf(mark.diagramClock), textOf(clock)];
    return shown === counted
      ? []
      : `miscounted: ${nameOf(mark)} shows ${shown}, and the picture gives ${counted}`;
  });
}

/** When the user first asked for each key, by the log of commands. A request to a dead node reaches nobody. */
function firstAsked({ actions, events }: Session): Map<string, RecordedEvent> {
  const firsts = new Map<string, RecordedEvent>();
  for (const { name, params, after } of actions) {
    const sort = `${params["consistency"] === "strong"} ${String(params["key"])}`;
    if (!name.startsWith("data.")) continue;
    const arrival = events.slice(after).find((event) => event.name === "request" && sortOf(event) === sort);
    if (arrival !== undefined && arrival.id < (firsts.get(sort)?.id ?? Infinity)) firsts.set(sort, arrival);
  }
  return firsts;
}

const sortOf = ({ key, op, detail }: RecordedEvent): string =>
  `${op === "consensus" || detail?.["consistency"] === "strong"} ${key}`;

function uncounted(session: Session, eventLog: EventLog, story: Story): string[] {
  const firsts = firstAsked(session);
  const keys = userKeys(eventLog, null).map(({ key, isStrong, since }) => `${isStrong} ${key} ${since}`);
  const asked = [...firsts].map(([sort, { at }]) => `${sort} ${at}`);
  const isOwn = (event: RecordedEvent) =>
    ["request", "stored", "hint-kept", "raft-apply"].includes(event.name) &&
    [event.key, ...((event.detail?.["keys"] as string[] | undefined) ?? [])].some(
      (key) => event.id >= (firsts.get(sortOf({ ...event, key } as RecordedEvent))?.id ?? Infinity),
    );
  return [
    ...(keys.toSorted().join() === asked.toSorted().join()
      ? []
      : [`keys: ${keys.join()}, not ${asked.join()}`]),
    ...eventLog.all
      .filter((event) => isOwn(event) && story.markOf.get(event.id)?.diagramClock === undefined)
      .map(({ id, name }) => `uncounted: ${name} ${id}`),
  ];
}

function falseOrders(session: Recording, eventLog: EventLog, story: Story): string[] {
  const [truth, draw] = [new Causality(eventLog), drawFrom(session.seed)];
  const marks = draw.shuffled(story.marks).slice(0, 60);
  const byNode: Story = { ...story, eventClock: "node" };
  return marks.flatMap((a) => [
    ...(textOf(clockOfMark(byNode, a).clock) === textOf(a.events[0]!.clock ?? {})
      ? []
      : [`node's clock: ${nameOf(a)}`]),
    ...marks
      .filter((b) => relationOf(story, a, b) === "before")
      .filter((b) => truth.relation(a.events[0]!.id, b.events.at(-1)!.id) !== "before")
      .map((b) => `false order: ${nameOf(a)} is not before ${nameOf(b)}`),
  ]);
}

/** The session as a window gets it: live in batches, and from a keyframe on. Each comes with the marks to compare. */
function* otherViews(
  { events, seed }: Recording,
  marks: readonly Mark[],
): Generator<[string, EventLog, Mark[]]> {
  const [draw, live, keyframes] = [drawFrom(seed), new EventLog(), new Keyframes({ interval: 200 })];
  const isReordered = events.some(({ at }, index) => at < (events[index - 1]?.at ?? at));
  for (let done = 0; done < events.length;) {
    const batch = events.slice(done, (done += draw.between(1, 400)));
    live.append(batch);
    keyframes.take(batch);
    const isNew = ({ events: own }: Mark) => batch[0]!.id <= own.at(-1)!.id && own.at(-1)!.id <= done;
    // A real node's message may be recorded after its arrival. Until then, the marks behind it have no clock.
    const isWhole = (mark: Mark) => diagramClockOf(live, mark.lead) !== null || !isReordered;
    yield ["live", live, marks.filter((mark) => isNew(mark) && isWhole(mark))];
  }
  for (const { keyframe, opening } of draw.shuffled([...keyframes.all()]).slice(0, 3)) {
    const part = new EventLog(opening);
    part.append(events.slice(keyframe.from - 1), JSON.parse(JSON.stringify(keyframe)) as typeof keyframe);
    yield ["from a keyframe", part, marks.filter(({ lead }) => lead.at > keyframe.after.at)];
    for (let earlier = keyframes.before(keyframe.from), end = keyframe.from; end > 1;) {
      part.append(events.slice((earlier?.from ?? 1) - 1, end - 1), earlier);
      end = earlier?.from ?? 1;
      earlier = keyframes.before(end);
    }
    yield ["with its past", part, [...marks]];
  }
}

/** Exported parts: the events of one key, and those of the session's second half. */
function* parts({ events }: Recording, marks: readonly Mark[]): Generator<[string, EventLog, Mark[]]> {
  const [key, middle] = [marks.findLast(({ lead }) => lead.key)?.lead.key, events[events.length >> 1]!.at];
  const choices = {
    key: (event: RecordedEvent) => event.key === key,
    time: ({ at }: RecordedEvent) => at > middle,
  };
  for (const [name, isWanted] of Object.entries(choices)) {
    const part = events.filter((event) => isSetting(event) || isWanted(event));
    const eventLog = EventLog.of(withDiagramClocks(part, [events.slice(0, 500), events.slice(500)]));
    yield [`in a part by ${name}`, eventLog, marks.filter(({ lead }) => isWanted(lead))];
  }
}

function changed(session: Recording, story: Story): string[] {
  const flaws: string[] = [];
  const compare = (view: string, mark: Mark, clock: VectorClock | null | undefined) => {
    const usual = story.markOf.get(mark.events[0]!.id)?.diagramClock;
    if (textOf(clock) !== textOf(usual))
      flaws.push(`changed: ${nameOf(mark)} has ${textOf(clock)} ${view}, and ${textOf(usual)} otherwise`);
  };
  for (const { row, given } of picturesOf(session))
    for (const mark of given.story.marks) compare(`in ${row.id}`, mark, mark.diagramClock);
  for (const [view, eventLog, marks] of otherViews(session, story.marks))
    for (const mark of marks) compare(view, mark, diagramClockOf(eventLog, mark.lead));
  for (const [view, eventLog, marks] of parts(session, story.marks))
    for (const mark of marks) compare(view, mark, diagramClockOf(eventLog, eventLog.event(mark.lead.id)!));
  return flaws;
}

/** What can be checked without the user's log. */
export function clockFlaws(session: Recording, story = unfilteredStory(historyOf(session))): string[] {
  return [
    ...miscounted(story),
    ...falseOrders(session, historyOf(session), story),
    ...changed(session, story),
  ];
}

export const check: Check = (session) => {
  const story = unfilteredStory(historyOf(session));
  return [...uncounted(session, historyOf(session), story), ...clockFlaws(session, story)];
};
