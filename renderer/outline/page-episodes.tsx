/** The episodes that the author of an exported page has chosen, with their notes, above its outline. */
import { showEpisode, usePageEpisodes } from "../base/session/page-episodes.ts";
import { useLab } from "../base/store.ts";
import styles from "./outline.module.css";

export function PageEpisodes() {
  const { episodes } = usePageEpisodes();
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
