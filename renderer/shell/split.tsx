/** Two parts with a border between them that can be dragged. Its place is remembered. */
import { type PointerEvent, type ReactNode, useState } from "react";
import { labStore, useLab } from "../base/store.ts";
import { type Border, borders, keepShare, shareOf } from "./sizes.ts";
import styles from "./split.module.css";

/** Without a second part, the first has all the room. The keyboard moves the border by the commands in sizes.ts. */
export function Split(props: {
  readonly name: Border;
  readonly second: ReactNode;
  readonly children: ReactNode;
}) {
  const { name, second } = props;
  const { isAcross, minPx } = borders[name];
  const kept = useLab((state) => shareOf(state, name));
  const [dragged, setDragged] = useState<number | null>(null);
  const drag = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent<HTMLElement>) => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { right, bottom, width, height } = currentTarget.parentElement!.getBoundingClientRect();
    setDragged(100 * (isAcross ? (bottom - clientY) / height : (right - clientX) / width));
  };
  const drop = () => {
    if (dragged !== null) keepShare(labStore.getState(), name, dragged);
    setDragged(null);
  };
  return (
    <div className={styles["split"]} data-across={isAcross}>
      <div className={styles["first"]}>{props.children}</div>
      {second !== null && (
        <>
          <div
            className={styles["border"]}
            data-border={name}
            aria-hidden
            onPointerDown={(event) => {
              event.preventDefault();
              event.currentTarget.setPointerCapture(event.pointerId);
            }}
            onPointerMove={drag}
            onLostPointerCapture={drop}
            onDoubleClick={() => keepShare(labStore.getState(), name, borders[name].percent)}
          />
          <div
            className={styles["second"]}
            style={{ flexBasis: `clamp(${minPx}px, ${dragged ?? kept}%, 80%)` }}
          >
            {second}
          </div>
        </>
      )}
    </div>
  );
}
