/**
 * Loads the episode picker and finds the episodes, with progress. That happens outside of rendering, because each update
 * of a live session would discard an unfinished render, and begin the work again.
 */
import { type ComponentType, useEffect, useState } from "react";
import type { Episodes } from "../../shared/explain/episodes/episodes.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { inSlices } from "../base/slices.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import type { PickerProps } from "./episode-picker.tsx";
import styles from "./transfer.module.css";

interface Found {
  readonly Picker: ComponentType<PickerProps & { readonly episodes: Episodes }>;
  readonly episodes: Episodes;
}

async function find(signal: AbortSignal, onProgress: (share: number) => void): Promise<Found | null> {
  const { EpisodePicker, findShownEpisodes } = await import("./episode-picker.tsx");
  const episodes = await inSlices(findShownEpisodes(), signal, onProgress);
  return episodes && { Picker: EpisodePicker, episodes };
}

export function EpisodeLoader(props: PickerProps) {
  const [found, setFound] = useState<Found | null>(null);
  const [share, setShare] = useState<number>();
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    const ending = new AbortController();
    find(ending.signal, setShare).then(setFound, (error: unknown) => setProblem(messageOf(error)));
    return () => ending.abort();
  }, []);
  if (found !== null) return <found.Picker {...props} episodes={found.episodes} />;
  return (
    <div className={styles["picker"]}>
      {problem === null ? (
        <EmptyState
          title="Preparing the preview…"
          action={<progress aria-label="Preparing the preview" value={share} />}
        />
      ) : (
        <EmptyState title="The preview could not be prepared">{problem}</EmptyState>
      )}
    </div>
  );
}
