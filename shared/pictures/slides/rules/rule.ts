/** What a rule for lessons looks at, and what it finds. */
import type { Path } from "../../../text/settings/problem.ts";
import type { Lesson, Slide } from "../types.ts";

interface Finding {
  /** The index of the slide. */
  readonly slide: number;
  /** The place in the file to mend. By default, that of the slide. */
  readonly path?: Path;
  /** What is wrong, a colon, and what to do. */
  readonly message: string;
}

export type Rule = (lesson: Lesson, slides: readonly Slide[]) => Finding[];

/** A rule that looks at one slide at a time. A question has its choices in place of a picture. */
export const onEachSlide =
  (check: (slide: Slide, lesson: Lesson) => readonly string[]): Rule =>
  (lesson, slides) =>
    slides.flatMap((slide, index) =>
      slide.kind === "question" ? [] : check(slide, lesson).map((message) => ({ slide: index, message })),
    );

/** The headline and the headings. A scene tells what is going to happen, which its picture cannot show yet. */
export const sentencesOf = ({ kind, caption, panels }: Slide): string[] =>
  kind === "scene" ? [] : [caption, ...panels().flatMap(({ heading }) => heading ?? [])];
