/** The cards of a lesson, of an example and of a path. */
import { Play, Presentation } from "lucide-react";
import { useEffect, useState } from "react";
import type { ScenarioInfo } from "../../shared/contract/studio.ts";
import type { Shape } from "../../shared/pictures/drawing/shapes.ts";
import { Button } from "../base/ui/button.tsx";
import { playLessons } from "../slides/open.ts";
import { Shapes } from "../timeline/story/shapes.tsx";
import styles from "./catalogue.module.css";
import type { PlacedExample } from "./examples.ts";

type Thumbnails = Readonly<Record<string, readonly (readonly Shape[])[]>>;

let loading: Promise<Thumbnails> | undefined;
const loadThumbnails = () =>
  (loading ??= import("./thumbnails.json?raw").then((file) => JSON.parse(file.default) as Thumbnails));

/**
 * The small picture of a lesson: the shapes of its answer without any words, so that it gives nothing away. Simulating
 * all lessons would take seconds, so test/assets/slides.test.ts keeps their shapes in thumbnails.json.
 */
function Thumbnail({ id }: { readonly id: string }) {
  const [layers, setLayers] = useState<Thumbnails[string]>([]);
  useEffect(
    () => void loadThumbnails().then((all) => setLayers(Object.hasOwn(all, id) ? all[id]! : [])),
    [id],
  );
  return (
    <svg className={styles["thumbnail"]} viewBox="0 0 1024 560" aria-hidden>
      <Shapes layers={layers} />
    </svg>
  );
}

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

export function ExampleCard({ name, title, about, place }: PlacedExample) {
  return (
    <li>
      <button type="button" className={styles["lesson"]} onClick={() => place.openExample(name)}>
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
      <p className={styles["line"]}>
        In this order: lessons {lessons.map(({ lesson }) => lesson).join(", ")}
      </p>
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
