/** The line under a story. It tells what is out of sight, and a click brings that into sight. */
import { type RefObject, useEffect, useState } from "react";
import { reachesBelow } from "../../../shared/pictures/story/picture/beyond.ts";
import { plural } from "../../../shared/text/phrases.ts";
import { move, type Stage } from "./controls.ts";
import { footHeight, idleSentence, type Scene } from "./scene.ts";
import styles from "./story.module.css";

/** A click scrolls by this share of what is in sight. */
const pageShare = 0.7;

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
  return (
    <div className={styles["foot"]} style={{ fontSize: size.em, height: footHeight * size.em }}>
      {beyond.earlier !== null && <Sign onClick={() => pan(-1)} text={`← ${beyond.earlier} earlier`} />}
      <span>{picture.idle.length > 0 && idleSentence(scene)}</span>
      {folded.length > 0 && (
        <Sign onClick={unfold} text={`Zoom in for ${plural(folded.length, "more label")}`} />
      )}
      {top > 0 && <Sign onClick={() => scroll(-1)} text="↑ more above" />}
      {reachesBelow(picture, top + height) && (
        <Sign onClick={() => scroll(1)} text={`↓ ${below === 0 ? "more" : plural(below, "lane")} below`} />
      )}
      {beyond.later !== null && <Sign onClick={() => pan(1)} text={`${beyond.later} later →`} />}
    </div>
  );
}

function Sign({ text, onClick }: { readonly text: string; readonly onClick: () => void }) {
  return (
    <button type="button" onClick={onClick}>
      {text}
    </button>
  );
}
