/** The walk from a key in words, and whether its requests work. */
import { ChevronRight } from "lucide-react";
import { Fragment } from "react";
import { asKey, asNodeId } from "../../../../shared/ids.ts";
import type { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { cx } from "../../../base/ui/cx.ts";
import { isHalted, shownNodes } from "../../../base/nodes.ts";
import { ownersOn, type WalkStep, turnOf } from "../../../../shared/kinds/store/ring/arcs.ts";
import { verdictsOf } from "./health.ts";
import { useAvailability, VerdictLine } from "./verdict-line.tsx";
import styles from "./ring.module.css";
import { skipReason } from "../../../../shared/kinds/store/pictures/ring/zone-words.ts";

export function KeyWalk(props: {
  readonly model: SessionModel;
  readonly keyName: string;
  readonly ring: Ring;
  readonly steps: readonly WalkStep[];
}) {
  const { model, keyName, ring, steps } = props;
  const position = ring.position(asKey(keyName));
  const nodes = shownNodes(model);
  const statusOf = (node: string) => nodes.find((candidate) => candidate.node === node)?.status ?? "stopped";
  const owners = ownersOn(steps);
  const availability = useAvailability(model);
  return (
    <section className={styles["key"]} aria-label={`Replicas of ${keyName}`}>
      <p>
        <code>{keyName}</code> lies at <code>0x{position.toString(16).padStart(8, "0")}</code>,{" "}
        {(turnOf(position) * 100).toFixed(2)} % of the way round. Clockwise from there:
      </p>
      <ol className={styles["walk"]}>
        {runsOf(steps).map(({ step, count }, index) => {
          const status = statusOf(step.node);
          const isOwner = step.role === "owner";
          return (
            <Fragment key={`${step.position}`}>
              {index > 0 && <ChevronRight aria-hidden className={styles["arrow"]} />}
              <li className={cx(styles["step"], isOwner ? styles["isOwner"] : styles["passed"])}>
                {isOwner && <b>{owners.indexOf(step.node) + 1}.</b>} {step.node}
                {isOwner && ring.zones && <span> in {ring.zones[asNodeId(step.node)]}</span>}
                {step.role !== "passed" && isHalted(status) && (
                  <span className={styles["dead"]}>✕ {status}</span>
                )}
                {step.role === "stand-in" && <span> fallback node, holds a hint</span>}
                {step.role === "passed" && (
                  <span>
                    {" "}
                    skipped{count > 1 && ` ${count} times`}
                    {step.skipped && `: ${skipReason(step.skipped)}`}
                  </span>
                )}
              </li>
            </Fragment>
          );
        })}
      </ol>
      {availability &&
        verdictsOf(availability, asKey(keyName)).map((verdict) => (
          <VerdictLine key={verdict.text} {...verdict} />
        ))}
    </section>
  );
}

/** Combines consecutive virtual nodes of one node that are passed over. */
function runsOf(steps: readonly WalkStep[]): { step: WalkStep; count: number }[] {
  const runs: { step: WalkStep; count: number }[] = [];
  for (const step of steps) {
    const last = runs.at(-1);
    if (
      last !== undefined &&
      step.role === "passed" &&
      last.step.role === "passed" &&
      last.step.node === step.node
    )
      last.count++;
    else runs.push({ step, count: 1 });
  }
  return runs;
}
