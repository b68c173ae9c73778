/**
 * Builds the story of the open session, and builds it again when something of it has changed.
 *
 * A cheap signature notices most changes at once. A story that was kept for its signature is soon built anew and
 * compared, so a change that the signature misses is only late.
 */
import { useEffect, useEffectEvent, useMemo, useReducer, useRef } from "react";
import { useShallow } from "zustand/react/shallow";
import { shallow } from "zustand/shallow";
import { asKey, type TimeMs } from "../../../shared/ids.ts";
import { styleOf } from "../../../shared/kinds/stories.ts";
import type { Chosen } from "../../../shared/pictures/story/chosen.ts";
import { bandedMax, withFollowed } from "../../../shared/pictures/story/followed.ts";
import { scopeOf } from "../../../shared/pictures/story/scope.ts";
import { chooseShown, matchesMax } from "../../../shared/pictures/story/shown.ts";
import { drawnKeys } from "../../../shared/pictures/story/hidden-requests.ts";
import { isSameStory, storyOf } from "../../../shared/pictures/story/story.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { eventLogAt } from "../../../shared/trace/demonstration/past.ts";
import { isRequest } from "../../../shared/trace/clients/requests.ts";
import { faultIntervals } from "../../../shared/trace/faults/intervals.ts";
import type { Subject } from "../../../shared/trace/search/subject.ts";
import { eventsOfKey, holdingsOf, isKeyComplete } from "../../../shared/trace/search/subjects.ts";
import { listMoment, useWaiting } from "../../actions/waiting.ts";
import { showsDemonstration } from "../../base/demonstration.ts";
import { followedKeysOf, useSubject } from "../../base/subject.ts";
import { useFollowedTrace } from "../../base/session/imported.ts";
import { useByHand } from "../../base/offers.ts";
import { usePointed } from "../../base/pointed.ts";
import { isGoingOn, labStore, type LabStore, useLab } from "../../base/store.ts";
import { useKeyPast } from "../../base/use-key-past.ts";

/** A key that gets this many requests within `heldMs` moves too fast to be read. Its picture then stands that long. */
const hurriedCount = 4;
const heldMs = 2_000;
/** A key with thousands of writes takes longer than this. A rest then leaves the page time for everything else. */
const slowMs = 10;
const restFactor = 10;
/** The rest between two comparisons: at least so long, and so many times as long as the last one took. */
const checkRest = { ms: 500, factor: 100 };
/** Of a flood of waiting messages, the later ones are drawn without a badge. */
const waitingMax = 300;

interface Built {
  readonly eventLog: EventLog;
  readonly signature: string;
  /** False when only the signature says that the story is up to date. */
  readonly isChecked: boolean;
  readonly story: Story;
  readonly about: string;
  readonly isHurried: boolean;
  /** How many of its keys lacked their earlier events. */
  readonly incomplete: number;
}

/** The events that somebody points at. */
function askedOf({ selection, anchor, marked }: LabStore): number[] {
  return [
    ...(selection?.kind === "event" ? [selection.id] : []),
    ...(anchor === null ? [] : [anchor]),
    ...marked,
  ];
}

/** The story ends at the cursor, unless something later is pointed at. */
export function untilOf(state: LabStore): TimeMs | null {
  const { cursor, eventLog, unfolding } = state;
  if (cursor === null || unfolding) return cursor;
  return askedOf(state).reduce((until, id) => Math.max(until, eventLog.event(id)?.at ?? until), cursor);
}

/** At an earlier step of a demonstration, the story is made from the events up to then, so that no label knows more. */
function toldOf(state: LabStore): EventLog {
  const at = listMoment(state);
  return (
    (at !== null && (untilOf(state) ?? Infinity) <= at ? eventLogAt(state.eventLog, at) : null) ??
    state.eventLog
  );
}

/** Whether the list of waiting messages is of the moment that is drawn. */
export const isOfList = (state: LabStore): boolean =>
  state.cursor === null ||
  state.step !== null ||
  (state.mode.kind === "recorded" && showsDemonstration(state));

function signatureOf(eventLog: EventLog, chosen: Chosen): string {
  const { keys, events, asked, bands, violations = [], until, hasLater } = chosen;
  const [first, last] = [events[0]?.id, events.at(-1)?.id];
  // A message that is under way gets its end without a new chosen event.
  const ended = events.filter(({ message }) => {
    const end = message === undefined ? undefined : (eventLog.receives(message)[0] ?? eventLog.lost(message));
    return end !== undefined && end.at <= (until ?? Infinity);
  });
  const faults = bands.map((band) => `${band.event}-${band.to}${band.kind === "down" ? band.how : ""}`);
  const acts = eventLog.lab.findLast(({ at }) => at <= (until ?? Infinity));
  const known = keys.map((key) => eventsOfKey(eventLog, key)[0]?.id);
  const others = [
    holdingsOf(eventLog).length,
    eventLog.lanes.length,
    acts?.id,
    hasLater,
    violations.length,
    chosen.counted?.size,
    chosen.waiting?.map(({ id, label }) => `${id} ${label}`),
    styleOf(eventLog).revision?.(eventLog),
  ];
  return [keys, events.length, first, last, ended.length, [...asked], faults, known, others].join("|");
}

function isHurried({ marks, key, keys }: Story, state: LabStore): boolean {
  const earliest = marks
    .filter(({ lead }) => isRequest(lead) && (keys === undefined || lead.key === key))
    .at(-hurriedCount);
  return (
    isGoingOn(state) && state.following && state.eventLog.last - (earliest?.lead.at ?? -Infinity) < heldMs
  );
}

const countIncomplete = (eventLog: EventLog, story: Story, subject: Subject): number =>
  drawnKeys(story, subject).filter(({ key }) => !isKeyComplete(eventLog, key)).length;

function aboutOf(eventLog: EventLog, chosen: Chosen, isHeld: boolean): string {
  const pace = isHeld ? [`a new picture every ${heldMs / 1000} s`] : [];
  const { length } = chosen.followed ?? [];
  const bands = length > bandedMax ? [`bands for ${bandedMax} of ${length} keys`] : [];
  return [...bands, ...(styleOf(eventLog).about?.(eventLog, chosen, pace) ?? pace)].join(" · ");
}

/** `around`: the moment that is looked at. `matches`: events of a search, which are drawn whatever they are about. */
export function useStory(
  around: TimeMs | null,
  matches: ReadonlySet<number>,
): Pick<Built, "story" | "about"> {
  const subject = useSubject();
  const trace = useFollowedTrace();
  const pointed = usePointed();
  const hidesOwn = useByHand(({ choosing }) => choosing === "most");
  const waiting = useWaiting();
  const clocks = useLab((state) => (state.clocks === "off" ? undefined : state.clocks));
  const eventClock = useLab((state) => state.eventClock ?? "diagram");
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const built = useRef<Built | null>(null);
  // The story depends on these. It reads them from the store when it is built.
  const given = useLab(
    useShallow((state) => [
      state.eventLog,
      state.keyChoice,
      state.subject,
      state.following,
      `${askedOf(state).slice(0, 3).join()} ${state.marked.size} ${untilOf(state)}`,
      // A fault is drawn at once, also in a picture that is held.
      faultIntervals(state.eventLog),
    ]),
  );

  const build = useMemo(
    () =>
      (mustCheck = false): Built => {
        const state = labStore.getState();
        const eventLog = toldOf(state);
        const scope = withFollowed(
          scopeOf(eventLog, subject),
          followedKeysOf(state, subject, eventLog, untilOf(state)),
        );
        const chosen = chooseShown(eventLog, {
          ...scope,
          keys: [...scope.keys, ...pointed.keys.map(asKey)],
          trace,
          compared: state.eventLog.event(state.anchor ?? 0),
          until: untilOf(state),
          around,
          also: [...askedOf(state), ...(matches.size <= matchesMax ? matches : [])],
          waiting: isOfList(state) ? waiting.slice(0, waitingMax) : [],
          ...(pointed.show?.panel === "members" && { beliefs: true }),
          hidesOwnSteps: hidesOwn,
          clocks,
          eventClock,
        });
        const signature = `${JSON.stringify(scope)} ${clocks} ${eventClock} ${signatureOf(eventLog, chosen)}`;
        const before = built.current;
        const isSame = before?.eventLog === eventLog && before.signature === signature;
        const isChecked = mustCheck || !isSame;
        const fresh = isChecked ? storyOf(eventLog, chosen) : before.story;
        const story = isSame && isSameStory(before.story, fresh) ? before.story : fresh;
        const hurried = isHurried(story, state);
        const about = aboutOf(eventLog, chosen, hurried);
        const incomplete = countIncomplete(eventLog, story, subject);
        return { eventLog, signature, isChecked, story, isHurried: hurried, incomplete, about };
      },
    [subject, trace, pointed, around, matches, hidesOwn, waiting, clocks, eventClock],
  );

  /** Returns the milliseconds that it took. */
  const refresh = useEffectEvent((mustCheck: boolean): number => {
    const [start, before, next] = [performance.now(), built.current, build(mustCheck)];
    built.current = next;
    if (next.story !== before?.story || next.about !== before.about) redraw();
    return performance.now() - start;
  });

  useEffect(() => {
    const check = () => {
      const tookMs = built.current!.isChecked || built.current!.isHurried ? 0 : refresh(true);
      timer = setTimeout(check, Math.max(checkRest.ms, tookMs * checkRest.factor));
    };
    let timer = setTimeout(check, checkRest.ms);
    return () => clearTimeout(timer);
  }, []);

  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | null = null;
    const look = () => {
      timer = null;
      // A picture that is held is compared only when its time is up.
      const tookMs = refresh(built.current!.isHurried);
      const restMs = built.current!.isHurried ? heldMs : 0;
      if (restMs > 0 || tookMs > slowMs) timer = setTimeout(look, Math.max(restMs, tookMs * restFactor));
    };
    const unsubscribe = labStore.subscribe((now, before) => {
      if (now.eventLogVersion !== before.eventLogVersion && timer === null) look();
    });
    return () => {
      unsubscribe();
      if (timer !== null) clearTimeout(timer);
    };
  }, []);

  // Each change of the outline renders this again. That does not end the hold of a picture.
  const builtFrom = useRef({ build, given });
  /* oxlint-disable react/refs */
  const last = built.current;
  const isHeld =
    last?.isHurried === true &&
    shallow(builtFrom.current, { build, given }) &&
    last.incomplete === countIncomplete(last.eventLog, last.story, subject);
  const shown = (built.current = isHeld ? last : build());
  builtFrom.current = { build, given };
  /* oxlint-enable react/refs */
  useKeyPast(drawnKeys(shown.story, subject).map(({ key }) => key));
  return shown;
}
