/** The steps so far, and those that were taken back. A click goes to one. */
import { TriangleAlert } from "lucide-react";
import { useEffect, useRef } from "react";
import type { HandRun } from "../../../../shared/contract/by-hand.ts";
import styles from "./hand.module.css";
import { goTo } from "./stepping.ts";
import { useHand } from "./store.ts";

function Introduction() {
  return (
    <div className={styles["introduction"]}>
      <p>
        <b>You are the network.</b> Nothing happens until you choose it.
      </p>
      <p>
        Begin with an action of a node. Its messages then wait at their receivers: deliver them in any order,
        or drop them.
      </p>
      <p>Can you break a property? Take an assumption away, and try again.</p>
    </div>
  );
}

export function StepList({ run: { played, stuck } }: { readonly run: HandRun }) {
  const steps = useHand((state) => state.steps);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const [shown, current] = [list.current, list.current?.children[played.length] as HTMLElement | undefined];
    // The list alone scrolls: on a narrow screen, `scrollIntoView` would move the page too.
    if (shown && current) shown.scrollTop = current.offsetTop - shown.clientHeight / 2;
  }, [played]);
  const stateOf = (count: number) =>
    count <= played.length ? "played" : stuck !== null && count === played.length + 1 ? "stuck" : "later";
  return (
    <section className={styles["steps"]} aria-label="Steps">
      <h3>Steps</h3>
      {steps.length === 0 ? (
        <Introduction />
      ) : (
        <ol ref={list}>
          {["the nodes start", ...steps.map(({ words }) => words)].map((words, count) => (
            <li key={count} data-state={stateOf(count)}>
              <button
                type="button"
                aria-current={count === played.length ? "step" : undefined}
                tabIndex={count === played.length ? 0 : -1}
                onClick={() => goTo(count)}
              >
                <span>{count}</span> {words}
                {played[count - 1]?.breaks != null && <TriangleAlert aria-label="breaks an assumption" />}
              </button>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
