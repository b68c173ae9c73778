/** Keeps the chosen row of the outline in sight, or else the newest. It rests once the user has scrolled away from it. */
import { type RefObject, useLayoutEffect, useRef } from "react";

const slackPx = 16;

/** Returns the ref of the tree, whose parent scrolls. */
export function useScrolling(chosen: string | null): RefObject<HTMLDivElement | null> {
  const tree = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const list = tree.current!;
    const scroller = list.parentElement!;
    /** How far the row is below or above what is in sight. Of a row that is too tall, the top counts. */
    const distance = () => {
      const row =
        chosen === null ? list.lastElementChild : list.querySelector(`[data-row="${CSS.escape(chosen)}"]`);
      const room = scroller.getBoundingClientRect();
      const { top, bottom } = row?.getBoundingClientRect() ?? room;
      return Math.min(top - room.top, Math.max(0, bottom - room.bottom));
    };
    let isFollowing = true;
    // The browser scrolls too when a size changes, and reports that before the change.
    const sizes = () => `${list.offsetHeight} ${scroller.clientHeight}`;
    let known = "";
    const onScroll = () => {
      if (sizes() === known) isFollowing = Math.abs(distance()) < slackPx;
    };
    const observer = new ResizeObserver(() => {
      if (isFollowing) scroller.scrollTop += distance();
      known = sizes();
    });
    for (const element of [list, scroller]) observer.observe(element);
    scroller.addEventListener("scroll", onScroll);
    return () => {
      observer.disconnect();
      scroller.removeEventListener("scroll", onScroll);
    };
  }, [chosen]);
  return tree;
}
