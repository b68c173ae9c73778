/** The place Lessons: the lessons as cards, or the list of all scenario files. */
import { Search } from "lucide-react";
import { useEffect, useState } from "react";
import type { ScenarioInfo } from "../../shared/contract/studio.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Input } from "../base/ui/field.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { ScenariosPanel } from "../scenarios/scenarios-panel.tsx";
import { useStudio, watchScenarios } from "../scenarios/studio.ts";
import { playLessons } from "../slides/open.ts";
import { ExampleCard, LessonCard, PathCard } from "./cards.tsx";
import { useExamples } from "./examples.ts";
import styles from "./catalogue.module.css";
import { chaptersWith, lessonsOf, paths } from "./course.ts";

const listings = [
  { name: "lessons", label: "Slides" },
  {
    name: "scenarios",
    label: "All scenarios",
    about: "Play any scenario, including storms and your own files, with a seed of your choice.",
  },
] as const;

export function LessonsPlace() {
  const listing = useStudio((state) => state.listing);
  const scenarios = useStudio((state) => state.scenarios);
  const [typed, setTyped] = useState("");
  useEffect(watchScenarios, []);
  const playFirst = () => {
    const first = chaptersWith(scenarios ?? [], typed)[0]?.lessons[0];
    if (first !== undefined && typed.trim() !== "") void playLessons([first.id]);
  };
  return (
    <div className={styles["place"]}>
      <div className={styles["tools"]}>
        <Choice
          label="What is listed"
          options={listings}
          value={listing}
          onChange={(name) => useStudio.setState({ listing: name })}
        />
        {listing === "lessons" && (
          <Input
            type="search"
            aria-label="Search lessons"
            placeholder="Search lessons: quorum, Lamport, 29"
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
            onKeyDown={({ key }) => key === "Enter" && playFirst()}
          />
        )}
      </div>
      <div className={styles["listed"]}>
        {listing === "scenarios" ? (
          <ScenariosPanel />
        ) : scenarios === null ? (
          <EmptyState title="Loading the lessons…" />
        ) : (
          <Catalogue scenarios={scenarios} typed={typed} onClear={() => setTyped("")} />
        )}
      </div>
    </div>
  );
}

function Catalogue(props: {
  readonly scenarios: readonly ScenarioInfo[];
  readonly typed: string;
  readonly onClear: () => void;
}) {
  const { scenarios, typed, onClear } = props;
  const found = chaptersWith(scenarios, typed);
  const words = typed.toLowerCase().split(/\s+/);
  const examples = useExamples().filter(({ name, title, about, place }) =>
    words.every((word) =>
      `${place.examples.keywords} ${name} ${title} ${about}`.toLowerCase().includes(word),
    ),
  );
  if (found.length + examples.length === 0)
    return (
      <EmptyState
        icon={Search}
        title={`No lesson has “${typed.trim()}”`}
        action={<Button onClick={onClear}>Show all lessons</Button>}
      >
        The search reads each lesson's title, question and explanation.
      </EmptyState>
    );
  return (
    <div className={styles["catalogue"]}>
      {typed.trim() === "" && (
        <section aria-label="Lecture plans">
          <h3>Lecture plans</h3>
          <ul className={styles["paths"]}>
            {paths.map((path) => (
              <PathCard
                key={path.title}
                title={path.title}
                about={path.about}
                lessons={lessonsOf(path, scenarios)}
              />
            ))}
          </ul>
        </section>
      )}
      {found.map(({ title, lessons }) => (
        <section key={title} aria-label={title}>
          <h3>{title}</h3>
          <ul className={styles["lessons"]}>
            {lessons.map((lesson) => (
              <LessonCard key={lesson.id} lesson={lesson} />
            ))}
          </ul>
        </section>
      ))}
      {[...Map.groupBy(examples, ({ place }) => place.examples.heading)].map(([heading, listed]) => (
        <section key={heading} aria-label={heading}>
          <h3>{heading}</h3>
          <ul className={styles["lessons"]}>
            {listed.map((example) => (
              <ExampleCard key={example.name} {...example} />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
