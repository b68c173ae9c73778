/** The gaps of a recording in the inspector: those of a node, and the one that is selected. */
import type { TimeMs } from "../../shared/ids.ts";
import { type Gap, gapSentence, gapsDuring } from "../../shared/trace/gaps.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { elapsed } from "../base/format.ts";
import { selectEvent, useLab } from "../base/store.ts";
import { Fact, Link, Section } from "../base/ui/event-parts.tsx";
import styles from "../base/ui/inspector.module.css";

const listedMax = 5;

export function Gaps({ node, until }: { readonly node: string; readonly until: TimeMs }) {
  const eventLog = useLab((state) => state.eventLog);
  const gaps = gapsDuring(eventLog, -Infinity, until).filter((gap) => gap.node === node && gap.to !== null);
  if (gaps.length === 0) return null;
  return (
    <Section
      title={
        gaps.length > listedMax ? `The last ${listedMax} of ${gaps.length} gaps` : "Gaps in the recording"
      }
    >
      <ul className={styles["links"]}>
        {gaps.slice(-listedMax).map((gap) => (
          <li key={gap.event}>
            <Link onClick={() => selectEvent(gap.event)}>{elapsed(gap.from - eventLog.first, 100)}</Link>{" "}
            {gapSentence(gap)}
          </li>
        ))}
      </ul>
    </Section>
  );
}

export function SelectedGap({ gap }: { readonly gap: Gap }) {
  const eventLog = useLab((state) => state.eventLog);
  const { reason } = detailOf(eventLog.event(gap.disconnected ?? 0), "disconnected");
  return (
    <article className={styles["inspector"]} aria-label="Selected gap">
      <header>
        <h2>A gap in the recording</h2>
        <p>{gapSentence(gap)}</p>
      </header>
      <p>
        A gap is not a crash. Messages to {gap.node} may have arrived, and it may have responded to them.
        Light cones and explanations use only what is recorded.
      </p>
      <dl className={styles["facts"]}>
        <Fact name="From">{elapsed(gap.from - eventLog.first, 100)}</Fact>
        <Fact name="Until">{gap.to === null ? "now" : elapsed(gap.to - eventLog.first, 100)}</Fact>
        {reason !== undefined && <Fact name="Reason">{reason}</Fact>}
      </dl>
    </article>
  );
}
