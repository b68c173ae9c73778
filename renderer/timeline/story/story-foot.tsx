/** The line under a story. It has the time axis, and tells what is out of sight. A click brings that into sight. */
import { type RefObject, useEffect, useMemo, useState } from "react";
import { reachesBelow } from "../../../shared/pictures/story/picture/beyond.ts";
import { capitalised, plural } from "../../../shared/text/phrases.ts";
import { move, type Stage } from "./controls.ts";
import { footHeight, idleSentence, type Scene } from "./scene.ts";
import { Shapes } from "./shapes.tsx";
import styles from "./story.module.css";
import { timeAxisOf } from "./time-axis.ts";

/** A click scrolls by this share of what is in sight. */
const pageShare = 0.7;
/** In multiples of the font size, as in the style sheet: the margin at both ends, and the gap between two signs. */
const spacing = 1.5;

interface Sign {
  readonly text: string;
  /** Replaces the text in a line that is too narrow for all texts. */
  readonly short: string;
  readonly run: () => void;
}

type Form = "text" | "short";

function useScrollTop(element: RefObject<HTMLElement | null>): number {
  const [top, setTop] = useState(0);
  useEffect(() => {
    const target = element.current!;
    const read = () => setTop(target.scrollTop);
    target.addEventListener("scroll", read);
    return () => target.removeEventListener("scroll", read);
  }, [element]);
  return top;
}

interface FootProps {
  readonly scene: Scene;
  readonly stage: Stage;
  /** The element that scrolls. */
  readonly element: RefObject<HTMLElement | null>;
}

export function StoryFoot({ scene, stage, element }: FootProps) {
  const { beyond, picture, room, size } = scene;
  const { plot, folded, rows } = picture;
  const [top, height] = [useScrollTop(element), size.height - footHeight * size.em];
  const below = rows.filter(({ y }) => y > top + height).length;
  const pan = (way: number) => move(stage, { by: way * room.width * pageShare });
  const scroll = (way: number) => element.current!.scrollBy(0, way * height * pageShare);
  const unfold = () => move(stage, { factor: 2, pivot: folded[0]!.anchor[0] - plot.left });
  const earlier = beyond.earlier !== null && {
    text: `← ${capitalised(beyond.earlier)}`,
    short: "←",
    run: () => pan(-1),
  };
  const idle = picture.idle.length > 0 ? idleSentence(scene) : undefined;
  const others = [
    folded.length > 0 && {
      text: `Zoom in for ${plural(folded.length, "more label")}`,
      short: `+${plural(folded.length, "label")}`,
      run: unfold,
    },
    top > 0 && { text: "↑ more above", short: "↑", run: () => scroll(-1) },
    reachesBelow(picture, top + height) && {
      text: `↓ ${below === 0 ? "more" : plural(below, "lane")} below`,
      short: `↓ ${below === 0 ? "more" : plural(below, "lane")}`,
      run: () => scroll(1),
    },
    beyond.later !== null && { text: `${capitalised(beyond.later)} →`, short: "→", run: () => pan(1) },
  ];
  // The idle sentence shrinks by itself, but its gap stays.
  const form = roomFor(scene, [...textsOf([earlier, ...others], "text"), ""]) > size.width ? "short" : "text";
  // The times take the room that the signs leave.
  const from = roomFor(scene, [...textsOf([earlier], form), idle]);
  const to = size.width - roomFor(scene, textsOf(others, form));
  const axis = useMemo(() => [timeAxisOf(scene, from, to)], [scene, from, to]);
  return (
    <div className={styles["foot"]} style={{ fontSize: size.em, height: footHeight * size.em }}>
      <svg aria-hidden="true">
        <Shapes layers={axis} />
      </svg>
      {earlier !== false && <SignButton sign={earlier} form={form} />}
      <span>{idle}</span>
      {others.map((sign, place) => sign !== false && <SignButton key={place} sign={sign} form={form} />)}
    </div>
  );
}

const textsOf = (signs: readonly (Sign | false)[], form: Form): (string | undefined)[] =>
  signs.map((sign) => (sign === false ? undefined : sign[form]));

/** The pixels that these texts take at one end of the line. */
const roomFor = ({ measure, size: { em } }: Scene, texts: readonly (string | undefined)[]): number =>
  texts
    .filter((text) => text !== undefined)
    .reduce((sum, text) => sum + measure(text, { size: em, weight: 400 }) + spacing * em, em);

function SignButton({ sign, form }: { readonly sign: Sign; readonly form: Form }) {
  const whole = form === "short" ? sign.text : undefined;
  return (
    <button type="button" onClick={sign.run} aria-label={whole} title={whole}>
      {sign[form]}
    </button>
  );
}
