/** The mode Step by hand: the properties, the picture and the choices, beside the steps so far. */
import { TriangleAlert } from "lucide-react";
import { type ReactNode, useEffect, useLayoutEffect, useRef } from "react";
import type { HandRun } from "../../../../shared/contract/by-hand.ts";
import { useAlgorithmDoor } from "../door.ts";
import { registerCommands } from "../../../base/commands.ts";
import { useByHand } from "../../../base/offers.ts";
import { labStore, useLab } from "../../../base/store.ts";
import { EmptyState } from "../../../base/ui/empty-state.tsx";
import { StepDecision } from "../../../inspector/decision.tsx";
import { Timeline } from "../../../timeline/timeline.tsx";
import { assumptionsOf } from "../place/assumption-list.ts";
import { useAlgorithm } from "../place/store.ts";
import { handCommands } from "./commands.ts";
import { goTo } from "./stepping.ts";
import styles from "./hand.module.css";
import { NodeCards } from "./node-cards.tsx";
import { messagesOf } from "./offers.ts";
import { Properties } from "./properties.tsx";
import { useHand } from "./store.ts";
import { Moves } from "./tools.tsx";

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

/** The steps so far, and those that were taken back. A click goes to one. */
function StepList({ run: { played, stuck } }: { readonly run: HandRun }) {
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

/** Without an inspector, it has no list of steps either. */
export function HandView({ inspector }: { readonly inspector?: ReactNode }) {
  const run = useHand((state) => state.run);
  const isPending = useHand((state) => state.isPending);
  const isOld = useAlgorithm((state) => state.isOld);
  const hasInspector = useLab(({ hidden }) => !hidden.inspector) && inspector !== undefined;
  const hasSelection = useLab(({ selection }) => selection !== null);
  const holdsAll = useHand((state) => state.holdsAll);
  useLayoutEffect(() => {
    // Only the story draws a message that has not arrived.
    labStore.getState().setDetail("story");
    useByHand.setState({ choosing: holdsAll ? "all" : "most" });
    return () => useByHand.setState({ choosing: null, next: null });
  }, [holdsAll]);
  useLayoutEffect(() => {
    if (run !== null) useByHand.setState({ messages: messagesOf(run) });
    return () => useByHand.setState({ messages: [] });
  }, [run]);
  useEffect(() => registerCommands(handCommands), []);
  if (run === null)
    return <EmptyState title="The run will appear here">Correct the mistake in the code first.</EmptyState>;
  return (
    <div className={styles["hand"]} data-part="hand" data-old={isOld} data-idle={!isPending}>
      <Properties run={run} />
      <div className={styles["picture"]}>
        <Timeline />
      </div>
      {inspector === undefined && (
        <div className={styles["decision"]}>
          <StepDecision form="low strip" />
        </div>
      )}
      <NodeCards run={run} />
      {inspector !== undefined && (
        <div className={styles["side"]}>
          <div className={styles["past"]}>
            <StepList run={run} />
            {run.played.length > 0 && !(hasInspector && hasSelection) && <StepDecision form="low panel" />}
          </div>
          {hasInspector && inspector}
        </div>
      )}
    </div>
  );
}

/** It names the assumptions that were changed, because they are the reason for what the class sees. */
function HandLecture() {
  const info = useAlgorithm(({ checked }) => checked?.info);
  const variant = useAlgorithm((state) => state.variant);
  const changed =
    info === undefined ? [] : assumptionsOf(info, variant).filter(({ original }) => original !== null);
  return (
    <>
      <header className={styles["lecture"]}>
        <h2>{info?.name}</h2>
        <p>{changed.map(({ present }) => present.words).join(" · ")}</p>
        <Moves />
      </header>
      <HandView />
    </>
  );
}

useAlgorithm.subscribe(({ mode }, before) => {
  if (mode !== before.mode)
    useAlgorithmDoor.setState({ lectureView: mode === "hand" ? <HandLecture /> : null });
});
