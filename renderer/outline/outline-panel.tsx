/** The panel "What happened": the outline of the session, under the counts that filter it. */
import { useMemo, useState } from "react";
import { summaryId } from "../../shared/explain/episodes/episodes.ts";
import { describeRow } from "../../shared/explain/episodes/groups.ts";
import { outlineAt } from "../../shared/trace/demonstration/past.ts";
import type { OutlineRow } from "../../shared/trace/outline/types.ts";
import { useListMoment } from "../actions/waiting.ts";
import { showsDemonstration, useSteps } from "../base/demonstration.ts";
import { groupedCount, plural } from "../base/format.ts";
import { showEpisode, usePageEpisodes } from "../base/session/page-episodes.ts";
import { useOutline } from "../base/session/use-outline.ts";
import { useLab } from "../base/store.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { CheckControl } from "./check-view.tsx";
import { findRow, rowsAmong, type Unfolding } from "./lines.ts";
import { OutlineTree } from "./outline-tree.tsx";
import styles from "./outline.module.css";
import { foldedIn } from "../../shared/trace/outline/rows.ts";
import { withBriefValues } from "../../shared/events/traced-value.ts";

const filtered = (filter: Unfolding["filter"]): Unfolding => ({
  filter,
  opened: new Map(),
  pages: new Map(),
});

/** A row of many would be read again with each request. */
function spoken(rows: readonly OutlineRow[]): string {
  const latest = rows.findLast((row) => foldedIn(row) === undefined && row.status !== "pending");
  return withBriefValues([latest?.title, latest?.outcome].filter(Boolean).join(": "));
}

/** `isBrief`: it shares the column, so no row is explained. */
export function OutlinePanel({ isBrief }: { readonly isBrief: boolean }) {
  const [whole, at, eventLog] = [useOutline(), useListMoment(), useLab((state) => state.eventLog)];
  const { rows, counts, leftOut = 0 } = useMemo(() => outlineAt(eventLog, whole, at), [eventLog, whole, at]);
  const [allSteps, hasSteps] = [useSteps(), useLab(showsDemonstration)];
  const steps = hasSteps ? allSteps : null;
  const listed = useMemo(() => (steps === null ? rows : rowsAmong(steps, rows)), [steps, rows]);
  const unlisted = rows.reduce((sum, row) => sum + (row.leftOut ?? 0), leftOut);
  const [unfolding, setUnfolding] = useState(() => filtered("all"));
  const labels = {
    all: "All",
    failed: `${groupedCount(counts.failed)} failed`,
    losses: `${counts.limited?.includes("loss") ? "at least " : ""}${groupedCount(counts.losses)} lost`,
    faults: "Faults",
  };
  const offered = (["failed", "losses", "faults"] as const).filter(
    (name) => counts[name] > 0 || name === unfolding.filter,
  );
  return (
    <section
      className={styles["outline"]}
      aria-label="What happened"
      data-part="outline"
      data-brief={isBrief}
    >
      <div className={styles["top"]}>
        <h2>What happened</h2>
        <div className={styles["filters"]}>
          {(["all", ...offered] as const).map((name) => (
            <button
              key={name}
              type="button"
              data-filter={name}
              aria-pressed={name === unfolding.filter}
              onClick={() => setUnfolding(filtered(name))}
            >
              {labels[name]}
            </button>
          ))}
        </div>
      </div>
      <PageEpisodes known={at !== null && at <= (allSteps.at(-2)?.until ?? -Infinity) ? rows : null} />
      <OutlineTree key={unfolding.filter} rows={listed} {...{ steps, unfolding, setUnfolding, isBrief }} />
      {unlisted > 0 && (
        <div
          className={styles["earlier"]}
          title="Of a long list or group, only the oldest and the newest rows are shown."
        >
          {plural(unlisted, "more row is", "more rows are")} not shown
        </div>
      )}
      <CheckControl isQuiet={isBrief || steps !== null} />
      <div aria-live="polite">
        <Aloud>{spoken(rows)}</Aloud>
      </div>
    </section>
  );
}

/**
 * The episodes that the author of an exported page has chosen, with their notes, above its outline. Before the last step of a
 * demonstration, they are told as in the rows that are `known` by then.
 */
function PageEpisodes({ known }: { readonly known: readonly OutlineRow[] | null }) {
  const episodes = usePageEpisodes().episodes.flatMap((episode) => {
    if (known === null || episode.row === summaryId) return episode;
    const row = findRow(known, episode.row);
    return row === undefined ? [] : { ...episode, title: describeRow(row) };
  });
  const chosen = useLab(({ subject }) => subject?.row);
  if (episodes.length === 0) return null;
  return (
    <ol className={styles["episodes"]} aria-label="Episodes">
      {episodes.map((episode, index) => (
        <li key={index}>
          <button type="button" aria-current={episode.row === chosen} onClick={() => showEpisode(episode)}>
            {episode.title}
          </button>
          {episode.notes.map((text, place) => (
            <p key={place}>{text}</p>
          ))}
        </li>
      ))}
    </ol>
  );
}
