/** Compares two selected events in one sentence and a table of their clocks. */
import { readerOf } from "../../shared/kinds/readers.ts";
import { describePair } from "../../shared/explain/causes/pair.ts";
import { ownCounter, showsOwnCounters } from "../../shared/pictures/story/numbering.ts";
import { relationOf } from "../../shared/pictures/story/order.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { timeOrder } from "../../shared/trace/event-log.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { eventsOfRequest } from "../../shared/trace/search/subjects.ts";
import { isTimed, describeTime } from "../../shared/trace/imported/times.ts";
import { runCommand } from "../base/commands.ts";
import { conesOf, useLab } from "../base/store.ts";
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
import { namedApart, shownEvent } from "./shown-event.ts";

export function EventPair({ one, other }: { readonly one: RecordedEvent; readonly other: RecordedEvent }) {
  const eventLog = useLab((state) => state.eventLog);
  const causality = useLab((state) => state.causality);
  const cones = useLab(conesOf);
  const cursor = useLab((state) => state.cursor);
  const canHeal = useLab((state) => state.mode.kind === "live" && state.cursor === null);
  const { partition } = useSteadyModel(250);
  const story = useShownStory((shown) => shown.story);
  const hasCones = useShownStory((shown) => shown.hasCones);
  const [first, last] = timeOrder(one, other) <= 0 ? [one, other] : [other, one];
  const [a, b] = [shownEvent(eventLog, story, first), shownEvent(eventLog, story, last)];
  const marks = a.mark !== undefined && b.mark !== undefined ? ([a.mark, b.mark] as const) : null;
  const relation = marks === null ? cones.relation(first.id, last.id) : relationOf(story!, ...marks);
  const hasPath = relation !== "concurrent" || cones.relation(first.id, last.id) !== "concurrent";
  const isSetBack =
    story !== null &&
    marks !== null &&
    showsOwnCounters(story, marks) &&
    first.node === last.node &&
    ownCounter(marks[1]) <= ownCounter(marks[0]);
  const { title, sentence, caveat } = isSetBack
    ? {
        title: "A clock that ran backwards",
        sentence: `${first.node} lost its clock between the two events. By their clocks, the later event appears to be the earlier one.`,
        caveat: null,
      }
    : describePair(eventLog, causality, [a, b], relation, cursor);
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
      {a.clock !== null && b.clock !== null && (
        <ClockTable events={namedApart(a, b)} story={story}>
          {relation === "concurrent"
            ? "Each clock is greater than the other clock in at least one entry."
            : relation === "same"
              ? "Events of the same step share a clock."
              : "Each entry of the earlier clock is less than or equal to that of the later clock."}{" "}
          {caveat}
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
          {namedApart(a, b).map(({ event, name }) => (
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
