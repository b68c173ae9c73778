/**
 * The sign of work that nobody has announced, such as a slow render. A blocked thread cannot show anything. So an
 * animation is always about to show the bar, and the thread keeps setting it back. When the thread stalls, the browser's
 * compositor carries the animation on.
 *
 * That costs frames, so it runs only while the user is active in a session that is large enough to be slow.
 */
import { useEffect, useRef } from "react";
import { useLab } from "../store.ts";
import styles from "./work-sign.module.css";

const beatMs = 100;
/** Work shows when it has lasted 200 to 300 ms. */
const delayMs = 300;
const activeMs = 60_000;
const eventsMin = 5_000;
const inputs = ["pointermove", "pointerdown", "keydown", "wheel"] as const;

export function StallSign() {
  const isLarge = useLab(({ eventLog }) => eventLog.size >= eventsMin);
  const sign = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isLarge || sign.current === null) return undefined;
    const element = sign.current;
    const animation = element.animate({ opacity: [0, 1] }, { delay: delayMs, duration: 50, fill: "both" });
    const ending = new AbortController();
    let [activeAt, timer] = [0, undefined as number | undefined];
    const beat = (): void => {
      const isActive = performance.now() - activeAt < activeMs && !document.hidden;
      element.hidden = !isActive;
      if (isActive) animation.currentTime = 0;
      timer = isActive ? window.setTimeout(beat, beatMs) : undefined;
    };
    const wake = (): void => {
      activeAt = performance.now();
      if (timer === undefined) beat();
    };
    for (const name of inputs)
      window.addEventListener(name, wake, { capture: true, passive: true, signal: ending.signal });
    wake();
    return () => {
      ending.abort();
      clearTimeout(timer);
      animation.cancel();
      element.hidden = true;
    };
  }, [isLarge]);
  return (
    <div ref={sign} className={styles["stall"]} data-part="stall" hidden>
      <div className={styles["bar"]} />
    </div>
  );
}
