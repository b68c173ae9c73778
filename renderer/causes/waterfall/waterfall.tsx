/** The waterfall of a request: where the time of each attempt went. A part marks its events on the timeline. */
import { useCallback, useMemo, useState } from "react";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { Inquiry } from "../../../shared/explain/explanation.ts";
import { requestTimeOf } from "../../../shared/explain/waits/request-time.ts";
import type { PartKind, RequestTime, TimePart } from "../../../shared/explain/waits/types.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { showEvents } from "../../base/show-event.ts";
import { useLab } from "../../base/store.ts";
import { useSize } from "../../base/ui/use-size.ts";
import { WholeNames } from "../../base/ui/whole-names.tsx";
import { useInquiry } from "../use-explanation.ts";
import { type Bar, describePart, layOut, type Line, type PlacedText } from "./layout.ts";
import styles from "./waterfall.module.css";

export interface WaterfallProps {
  /** Any event of the request. */
  readonly event: RecordedEvent;
  /** The explanation that stands above it. */
  readonly said?: string | undefined;
}

const tones: Readonly<Record<PartKind, string>> = {
  link: "network",
  zone: "network",
  "slow-motion": "network",
  "round-trip": "network",
  disk: "disk",
  queue: "waiting",
  leader: "waiting",
  pause: "blocked",
  held: "blocked",
  "stalled-lab": "blocked",
  "late-lab": "blocked",
  missing: "missing",
  backoff: "idle",
  timer: "idle",
  other: "unknown",
};

/** The client's own record of a request comes within a few seconds, and most late responses within ten. */
const settlingMs = { ok: 3_000, otherwise: 10_000 };

function hasSettled(eventLog: EventLog, event: RecordedEvent, time: RequestTime | null): boolean {
  if (time === null) return true;
  if (time.attempts.some(({ outcome }) => outcome === "pending")) return false;
  const isOk = time.attempts.every(({ outcome }) => outcome === "ok");
  return eventLog.last - event.at - time.ms > (isOk ? settlingMs.ok : settlingMs.otherwise);
}

export function Waterfall({ event, said }: WaterfallProps) {
  const time = useInquiry(
    useCallback((inquiry: Inquiry) => requestTimeOf(inquiry, event), [event]),
    true,
    (eventLog, found) => hasSettled(eventLog, event, found),
  );
  if (time === null || time.attempts.every(({ parts }) => parts.length === 0)) return null;
  // One bar "other" would only repeat the sentence.
  const isDivided = time.attempts.length > 1 || time.attempts[0]!.parts.some(({ kind }) => kind !== "other");
  return (
    <figure className={styles["waterfall"]} aria-label="Where the time went" data-part="waterfall">
      {said?.includes(time.summary) !== true && (
        <figcaption>
          <WholeNames text={time.summary} />
        </figcaption>
      )}
      {isDivided && <Drawing time={time} />}
    </figure>
  );
}

function Drawing({ time }: { readonly time: RequestTime }) {
  const [box, size] = useSize<HTMLDivElement>();
  const [width, em] = [size?.width ?? 0, size?.em ?? 0];
  const layout = useMemo(() => (width === 0 ? null : layOut(time, width, em)), [time, width, em]);
  return (
    <div ref={box} className={styles["drawing"]}>
      {layout?.lines.map((line) => (
        <Attempt key={line.attempt.number} line={line} />
      ))}
      <div className={styles["axis"]} aria-hidden>
        {layout?.ticks.map(({ x, label }) => (
          <span key={x}>
            <i style={{ left: x }} />
            <Text text={label} />
          </span>
        ))}
      </div>
    </div>
  );
}

/** `origin` is the left edge of its parent. */
const Text = ({ text, origin = 0 }: { readonly text: PlacedText; readonly origin?: number }) => (
  <span className={styles["text"]} style={{ left: text.left - origin, width: text.width }}>
    <span>{text.lines.join("\n")}</span>
  </span>
);

/** Neighbouring parts may have the same events, so the chosen one is known by its beginning. */
function useChoice() {
  const [last, setLast] = useState<{ afterMs: number; events: readonly number[] } | null>(null);
  const isMarked = useLab(
    ({ marked }) => marked.size === new Set(last?.events).size && last?.events.every((id) => marked.has(id)),
  );
  return (part: TimePart) => ({
    "aria-current": isMarked === true && last?.afterMs === part.afterMs,
    "data-tone": tones[part.kind],
    onClick(): void {
      setLast(part);
      showEvents(part.events);
    },
  });
}

function Attempt({ line }: { readonly line: Line }) {
  const { attempt, title, bars, timeout, note, listed, unlabelled } = line;
  const [isWhole, setWhole] = useState(false);
  const propsOf = useChoice();
  const rows = Math.max(...[note, ...bars.map(({ text }) => text)].map((text) => text?.lines.length ?? 1));
  return (
    <fieldset aria-label={title.join(" ")}>
      <div className={styles["head"]} data-tall={timeout?.isBesideTitle === false}>
        <b>{title[0]}</b> {title[1]} {timeout && <Text text={timeout.label} />}
      </div>
      <div className={styles["track"]} style={{ height: `${rows * 1.25 + 0.6}em` }}>
        {bars.map((bar, index) => (
          <PartBar key={index} bar={bar} {...propsOf(bar.part)} />
        ))}
        {timeout && <i className={styles["timeout"]} style={{ left: timeout.x }} />}
        {note && <Text text={note} />}
      </div>
      {attempt.note !== undefined && note === null && <p className={styles["note"]}>{attempt.note}</p>}
      {unlabelled.length > 0 && (
        <div className={styles["below"]}>
          {(isWhole ? unlabelled : listed).map((part) => (
            <button key={part.afterMs} type="button" {...propsOf(part)}>
              <i />
              <span>
                <WholeNames text={describePart(part)} />
              </span>
            </button>
          ))}
          {listed.length < unlabelled.length && (
            <button type="button" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
              {isWhole ? "fewer parts" : `${unlabelled.length - listed.length} smaller parts`}
            </button>
          )}
        </div>
      )}
    </fieldset>
  );
}

/** A bar without its label may be too small for a button. Its part has one in the list below. */
function PartBar({ bar, ...props }: { readonly bar: Bar } & ReturnType<ReturnType<typeof useChoice>>) {
  const { part, left, width, text, isLabelled, isClipped } = bar;
  const common = {
    ...props,
    className: styles["bar"],
    style: { left, width },
    title: describePart(part),
    "data-clipped": isClipped,
    "data-thin": width < 5,
    children: text && <Text text={text} origin={left} />,
  };
  return isLabelled ? (
    <button type="button" aria-label={describePart(part)} {...common} />
  ) : (
    <span aria-hidden {...common} />
  );
}
