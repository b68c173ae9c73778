import { type Ref, useImperativeHandle, useState } from "react";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { Causality } from "../../shared/trace/order/causality.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { diagramClockOf } from "../../shared/trace/diagram/clocks.ts";
import { clockWords } from "../../shared/trace/diagram/names.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { Fact } from "../base/ui/event-parts.tsx";
import { ClockLabel } from "./clock-label.tsx";
import { mixOf } from "./clusters.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { isTimed } from "../../shared/trace/imported/times.ts";
import { verbOf } from "../../shared/trace/keys/requests.ts";
import { eventUnder, type Hit } from "./navigation/hit.ts";
import { Sign } from "../base/ui/sign.tsx";
import { elapsed } from "../base/format.ts";
import styles from "./timeline.module.css";
import { WholeNames } from "../base/ui/whole-names.tsx";

interface Hover {
  readonly hit: Hit;
  readonly x: number;
  readonly y: number;
  /** Width of the picture. The tooltip must stay inside. */
  readonly width: number;
}

export interface ShowHover {
  show(hover: Hover | null): void;
}

interface TooltipProps {
  readonly ref: Ref<ShowHover>;
  readonly eventLog: EventLog;
  readonly causality: Causality;
  /** True when the session has a diagram clock. Otherwise `countedOf` gives the first of the two clocks. */
  readonly hasEventClocks: boolean;
  readonly countedOf: (event: RecordedEvent) => VectorClock | null;
}

/** Puts the tooltip below the pointer, or as far down as the picture has room. */
function keepInside(tooltip: HTMLElement | null, pointerY: number): void {
  if (tooltip?.offsetParent == null) return;
  const lowest = tooltip.offsetParent.clientHeight - tooltip.offsetHeight;
  tooltip.style.top = `${Math.max(0, Math.min(pointerY + 16, lowest))}px`;
}

/** Describes the event under the pointer: a sentence and its two clocks. */
export function Tooltip({ ref, eventLog, causality, hasEventClocks, countedOf }: TooltipProps) {
  const [hover, setHover] = useState<Hover | null>(null);
  useImperativeHandle(ref, () => ({ show: setHover }), []);
  if (hover === null) return null;
  const { hit, x, y, width } = hover;
  const event = eventUnder(hit, x, null);
  if (event === null || eventLog.event(event.id) === undefined) return null;
  const mark = hit?.kind === "mark" ? hit.mark : null;
  const count = mark === null ? 1 : mark.end - mark.start;
  const lane = eventLog.lane(event.node);
  const before = lane[lane.indexOf(event) - 1]?.clock ?? null;
  const mismatch = causality.mismatch(event.id);
  const counted = hasEventClocks ? diagramClockOf(eventLog, event) : countedOf(event);
  const side = x > width * 0.6 ? { right: width - x + 14 } : { left: x + 14 };
  return (
    <div ref={(element) => keepInside(element, y)} className={styles["tooltip"]} style={side} role="tooltip">
      {count > 1 && mark !== null && (
        <p className={styles["mix"]}>
          {mixOf(mark.track, mark.start, mark.end).map(([op, of]) => (
            <span key={op}>
              <Sign op={op} /> {of} {verbOf(op)}
            </span>
          ))}
        </p>
      )}
      <p>
        <WholeNames text={sentenceOf(event, eventLog)} />
      </p>
      <dl className={styles["clocks"]}>
        {isTimed(eventLog, event) && (
          <>
            <dt>at</dt>
            <dd className={styles["clock"]}>{elapsed(event.at - eventLog.first, 1)}</dd>
          </>
        )}
        {event.clock !== null && (
          <>
            {counted !== null && (
              <Fact name={hasEventClocks ? clockWords.diagram.name : "clock"}>
                <ClockLabel clock={counted} before={null} lanes={eventLog.lanes} />
                {!hasEventClocks && <div>steps of each node that it could have known</div>}
              </Fact>
            )}
            <Fact name={clockWords.node.name}>
              <ClockLabel clock={event.clock} before={before} lanes={eventLog.lanes} />
            </Fact>
          </>
        )}
      </dl>
      {mismatch !== null && <p className={styles["warning"]}>{mismatch.sentence}</p>}
      {count > 1 && <p className={styles["hint"]}>{count} events overlap here. Ctrl+wheel zooms in.</p>}
    </div>
  );
}
