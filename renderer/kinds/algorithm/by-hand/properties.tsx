/** The properties after the last step. A broken one is loud. */
import { Check, CircleHelp, Hourglass, TriangleAlert, X } from "lucide-react";
import type { HandRun, PropertyState } from "../../../../shared/contract/by-hand.ts";
import { showEvents } from "../../../base/show-event.ts";
import { Button } from "../../../base/ui/button.tsx";
import styles from "./hand.module.css";
import { skipStuck } from "./stepping.ts";
import { useHand } from "./store.ts";

const icons = { true: Check, broken: X, open: Hourglass, unknown: CircleHelp } as const;

function wordsOf({ state, group }: PropertyState, isOver: boolean): string {
  if (state === "true") return isOver ? "holds" : group === "always" ? "holds so far" : "is true now";
  return state === "open" ? "is not true yet" : state === "broken" ? "is broken" : "is not judged";
}

function Property({ property, isOver }: { readonly property: PropertyState; readonly isOver: boolean }) {
  const { name, state, found, proof } = property;
  const Icon = icons[state];
  const words = (
    <>
      <b>“{name}”</b> {wordsOf(property, isOver)}
    </>
  );
  return (
    <li data-state={state}>
      <Icon aria-hidden />
      {state === "broken" ? (
        <button type="button" title="Show the steps that have broken it" onClick={() => showEvents(proof)}>
          {words}
        </button>
      ) : (
        <span title={state === "unknown" ? found : undefined}>{words}</span>
      )}
    </li>
  );
}

export function Properties({ run }: { readonly run: HandRun }) {
  const outside = run.played.findIndex(({ breaks }) => breaks !== null);
  const canSkip = useHand(({ position }) => position > run.played.length);
  return (
    <div className={styles["verdict"]}>
      <ul className={styles["properties"]} aria-label="Properties" aria-live="polite">
        {run.properties.map((property) => (
          <Property
            key={`${property.group} ${property.name}`}
            property={property}
            isOver={run.letRun === null}
          />
        ))}
      </ul>
      {outside >= 0 && (
        <p className={styles["notice"]}>
          <TriangleAlert aria-hidden />
          <span>
            <b>Step {outside + 1} breaks an assumption.</b> {run.played[outside]!.breaks}
          </span>
        </p>
      )}
      {run.stuck !== null && (
        <p className={styles["notice"]} role="alert">
          <TriangleAlert aria-hidden />
          <span>
            {run.stuck} {canSkip && "The later steps are kept. Take another step first, or skip this step."}
          </span>
          {canSkip && <Button onClick={skipStuck}>Skip this step</Button>}
        </p>
      )}
    </div>
  );
}
