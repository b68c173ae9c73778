/** Compares two selected events in one sentence and a table of their clocks. */
import { readerOf } from "../../shared/kinds/readers.ts";
import { type ClockComparison, compareByClock } from "../../shared/explain/causes/event-clocks.ts";
import { describePair } from "../../shared/explain/causes/pair.ts";
import { ownCounter, showsOwnCounters } from "../../shared/pictures/story/numbering.ts";
import { relationOf } from "../../shared/pictures/story/order.ts";
import type { Story } from "../../shared/pictures/story/types.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { Relation } from "../../shared/trace/order/causality.ts";
import { timeOrder } from "../../shared/trace/event-log.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { eventsOfRequest } from "../../shared/trace/search/subjects.ts";
import { isTimed, describeTime } from "../../shared/trace/imported/times.ts";
import { runCommand } from "../base/commands.ts";
import { selectionClock, selectionOrder } from "../base/event-clock.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Fact } from "../base/ui/event-parts.tsx";
import { Fold } from "../base/ui/fold.tsx";
import styles from "../base/ui/inspector.module.css";
import { WholeNames } from "../base/ui/whole-names.tsx";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { duration } from "../base/format.ts";
import { useShownStory } from "../timeline/story/shown-story.ts";
import { ClockTable } from "./clock-table.tsx";
import { EventList } from "./event-list.tsx";
import { describeStamped, namedApart, type ShownEvent, shownEvent } from "./shown-event.ts";

const rules: Readonly<Record<Relation, string>> = {
  concurrent: "Each clock is greater than the other clock in at least one entry.",
  same: "Events of the same step share a clock.",
  before: "The later clock is at least as high in every entry.",
  after: "The later clock is at least as high in every entry.",
};

/** Whether a node shows a counter again that it had used before it lost its clock. */
function isSetBack(story: Story | null, a: ShownEvent, b: ShownEvent, hasNodeClocks: boolean): boolean {
  const { node } = a.event;
  if (node !== b.event.node || a.event.life === b.event.life) return false;
  if (hasNodeClocks) return (b.clock?.[node] ?? Infinity) <= (a.clock?.[node] ?? 0);
  if (story === null || a.mark === undefined || b.mark === undefined) return false;
  return showsOwnCounters(story, [a.mark, b.mark]) && ownCounter(b.mark) <= ownCounter(a.mark);
}

export function EventPair({ one, other }: { readonly one: RecordedEvent; readonly other: RecordedEvent }) {
  const eventLog = useLab((state) => state.eventLog);
  const causality = useLab((state) => state.causality);
  const cones = useLab(selectionOrder);
  const eventClock = useLab(selectionClock);
  const cursor = useLab((state) => state.cursor);
  const canHeal = useLab((state) => state.mode.kind === "live" && state.cursor === null);
  const { partition } = useSteadyModel(250);
  const story = useShownStory((shown) => shown.story);
  const hasCones = useShownStory((shown) => shown.hasCones);
  const [first, last] = timeOrder(one, other) <= 0 ? [one, other] : [other, one];
  const [a, b] = [
    shownEvent(eventLog, story, first, eventClock),
    shownEvent(eventLog, story, last, eventClock),
  ];
  const [rowA, rowB] = namedApart(a, b) as [ShownEvent, ShownEvent];
  const hasClocks = a.clock !== null && b.clock !== null;
  const compare = (): ClockComparison => {
    if (eventClock !== null && hasClocks) {
      const pair = [
        { ...a, event: a.mark?.lead ?? a.event },
        { ...b, event: b.mark?.lead ?? b.event },
      ] as const;
      return compareByClock(eventLog, causality, pair, eventClock, cursor);
    }
    const relation =
      story !== null && a.mark !== undefined && b.mark !== undefined
        ? relationOf(story, a.mark, b.mark)
        : cones.relation(first.id, last.id);
    return {
      ...describePair(eventLog, causality, [a, b], relation, cursor),
      relation,
      areClocksWrong: false,
    };
  };
  const { relation, caveat, areClocksWrong, ...words } = compare();
  const order = eventClock === null ? cones : causality;
  const hasPath = relation !== "concurrent" || order.relation(first.id, last.id) !== "concurrent";
  const { title, sentence } =
    eventClock !== "diagram" && isSetBack(story, a, b, eventClock === "node")
      ? {
          title: "A clock that ran backwards",
          sentence: `${first.node} lost its clock between the two events. By its own counter, the later event appears to be the earlier one.`,
        }
      : words;
  const notes =
    eventClock === "node" ? [...new Set([a.whyUncounted, b.whyUncounted]), describeStamped([a, b])] : [];
  const requests = [...new Set([first.request, last.request])].filter((request) => request !== undefined);
  const lost = requests
    .flatMap((request) => eventsOfRequest(eventLog, request))
    .filter(({ type, id }) => type === "lost" && (story?.markOf.has(id) ?? true));
  return (
    <article className={styles["inspector"]} aria-label="Two selected events">
      <header aria-live="polite">
        <h2>{title}</h2>
        <p>
          <WholeNames text={sentence} />
        </p>
      </header>
      {eventClock !== null && caveat !== null && <p className={styles["warning"]}>{caveat}</p>}
      {hasClocks && (
        <ClockTable events={[rowA, rowB]} story={story} eventClock={eventClock}>
          {[!areClocksWrong && rules[relation], eventClock === null && caveat, ...notes]
            .filter(Boolean)
            .join(" ")}
        </ClockTable>
      )}
      {!readerOf(eventLog).seesInside && caveat !== null && <p className={styles["quiet"]}>{caveat}</p>}
      <div className={styles["actions"]}>
        {canHeal && partition !== null && (
          <Button variant="primary" onClick={() => runCommand("fault.heal")}>
            Heal the network
          </Button>
        )}
        {hasPath && <Button onClick={() => runCommand("path.to")}>Find the path</Button>}
        {story !== null && (
          <Button aria-pressed={hasCones} onClick={() => useShownStory.setState({ hasCones: !hasCones })}>
            {hasCones ? "Hide the cones" : "Light cones"}
          </Button>
        )}
      </div>
      {lost.length > 0 && <EventList title="Lost messages" events={lost} />}
      <Fold title="Details">
        <dl className={styles["facts"]}>
          {[rowA, rowB].map(({ event, name }) => (
            <Fact key={event.id} name={name}>
              {[laneName(eventLog, event.node), describeTime(eventLog, event)].filter(Boolean).join(", ")}
            </Fact>
          ))}
          {isTimed(eventLog, first, last) && <Fact name="Between them">{duration(last.at - first.at)}</Fact>}
        </dl>
        {!hasPath && <Button onClick={() => runCommand("path.to")}>Why is there no path?</Button>}
      </Fold>
    </article>
  );
}
