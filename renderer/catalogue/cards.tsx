/** The cards of a lesson, of an algorithm and of a path. */
import { Play, Presentation } from "lucide-react";
import type { ScenarioInfo } from "../../shared/contract/studio.ts";
import { openAlgorithm } from "../base/algorithm.ts";
import type { Example } from "../base/kind-views.ts";
import { Button } from "../base/ui/button.tsx";
import { playLessons } from "../slides/open.ts";
import styles from "./catalogue.module.css";
import { Thumbnail } from "./thumbnail.tsx";

export function LessonCard({ lesson: { id, lesson, name, summary } }: { readonly lesson: ScenarioInfo }) {
  return (
    <li>
      <button type="button" className={styles["lesson"]} onClick={() => void playLessons([id])}>
        <Thumbnail id={id} />
        <span className={styles["name"]}>
          {lesson !== null && <span className={styles["number"]}>{lesson} </span>}
          {name}
        </span>
        <span className={styles["line"]}>{summary}</span>
      </button>
    </li>
  );
}

export function AlgorithmCard({ name, title, about }: Example) {
  return (
    <li>
      <button
        type="button"
        className={styles["lesson"]}
        onClick={() => openAlgorithm({ kind: "shipped", name })}
      >
        <span className={styles["file"]}>{name}.ts</span>
        <span className={styles["name"]}>{title}</span>
        <span className={styles["line"]}>{about}</span>
      </button>
    </li>
  );
}

export function PathCard(props: {
  readonly title: string;
  readonly about: string;
  readonly lessons: readonly ScenarioInfo[];
}) {
  const { title, about, lessons } = props;
  const play = (present: boolean) =>
    void playLessons(
      lessons.map(({ id }) => id),
      { title, present },
    );
  return (
    <li className={styles["path"]}>
      <h4>{title}</h4>
      <p>{about}</p>
      <p className={styles["line"]}>Lessons {lessons.map(({ lesson }) => lesson).join(", ")}</p>
      <div className={styles["buttons"]}>
        <Button variant="primary" icon={Play} aria-label={`Play ${title}`} onClick={() => play(false)}>
          Play
        </Button>
        <Button icon={Presentation} aria-label={`Present ${title}`} onClick={() => play(true)}>
          Present
        </Button>
      </div>
    </li>
  );
}
