/** The vector clocks of one or two events, with a column for each node. */
import type { ReactNode } from "react";
import { clockNodes, ownCounter, showsOwnCounters } from "../../shared/pictures/story/numbering.ts";
import type { Story } from "../../shared/pictures/story/types.ts";
import type { EventClock } from "../../shared/trace/diagram/names.ts";
import { colourOf } from "../base/colours.ts";
import { useLab } from "../base/store.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import { ClockChoice } from "./clock-choice.tsx";
import styles from "./clock-table.module.css";
import { NodeHeading } from "../causes/node-heading.tsx";
import type { ShownEvent } from "./shown-event.ts";

interface Props {
  readonly events: readonly ShownEvent[];
  /** Null at the finer levels of the timeline. */
  readonly story: Story | null;
  /** The clock that the events show. Null in a session that has a numbering of its own. */
  readonly eventClock: EventClock | null;
  /** A sentence below the table. */
  readonly children: ReactNode;
}

/** An entry stands out where it is ahead of the other event's. */
export function ClockTable({ events, story, eventClock, children }: Props) {
  const lanes = useLab((state) => state.eventLog.lanes);
  const scrolled = useScrollFocus<HTMLDivElement>();
  const marks = events.flatMap(({ mark }) => mark ?? []);
  const isOwn = eventClock === null && story !== null && showsOwnCounters(story, marks);
  const nodes = isOwn
    ? [...new Set(marks.map(({ node }) => node))]
    : story === null
      ? lanes
      : clockNodes(story);
  const entryOf = ({ clock, mark }: ShownEvent, node: string) =>
    isOwn ? (mark?.node === node ? ownCounter(mark) : null) : (clock?.[node] ?? 0);
  return (
    <section className={styles["clocks"]} data-clock={eventClock}>
      {eventClock === null ? (
        <h3>{isOwn ? "The node's own clock" : events.length === 1 ? "Vector clock" : "Vector clocks"}</h3>
      ) : (
        <ClockChoice value={eventClock} hasBoth={events.every(({ whyUncounted }) => whyUncounted === null)} />
      )}
      <div ref={scrolled} className={styles["scrolled"]}>
        <table>
          <thead>
            <tr>
              <th scope="col">
                <Aloud>Event</Aloud>
              </th>
              {nodes.map((node) => (
                <NodeHeading key={node} node={node} among={nodes} />
              ))}
            </tr>
          </thead>
          <tbody>
            {events.map((shown) => {
              const { strong, soft } = colourOf(shown.tone);
              const other = events.find((each) => each !== shown);
              return (
                <tr key={shown.event.id} data-event={shown.event.id}>
                  <th scope="row" style={{ color: strong }}>
                    {shown.name}
                  </th>
                  {nodes.map((node) => {
                    const entry = entryOf(shown, node);
                    const isAhead =
                      other !== undefined && entry !== null && entry > (entryOf(other, node) ?? Infinity);
                    return (
                      <td key={node}>
                        {isAhead ? <b style={{ color: strong, background: soft }}>{entry}</b> : entry}
                      </td>
                    );
                  })}
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      <p>
        {isOwn
          ? "The clock counts all events of the node, including those that are not drawn. It was reset when the node lost its clock."
          : children}
      </p>
    </section>
  );
}
