/** The progress of joins and leaves. */
import { CircleCheck, CircleX, Hourglass } from "lucide-react";
import type { SessionModel } from "../../../../shared/trace/model.ts";
import { selectEvent } from "../../../base/store.ts";
import { agoText, plural } from "../../../base/format.ts";
import { isOver } from "./change.ts";
import styles from "./ring.module.css";

/** How long finished moves are shown. */
const shownForMs = 60_000;
/** The phases of a move in their order. */
const phases = ["waiting", "receiving", "switching", "done"];
const verbs: Readonly<Record<string, string>> = { join: "joins", leave: "leaves", rebuild: "is rebuilt" };

/** The progress of keys that move because a node joins or leaves, and the nodes that each move waits for. */
export function MovesPanel({ model }: { readonly model: SessionModel }) {
  // A node that joined an empty cluster moved no keys, so it is left out.
  const moves = [...model.moves.values()].filter(
    (move) => !isOver(move) || (move.keys > 0 && model.at - move.at < shownForMs),
  );
  if (moves.length === 0) return <p className={styles["hint"]}>No keys are on their way to another node.</p>;
  const about = [...new Set(moves.map((move) => move.about))];
  return (
    <section className={styles["movement"]} aria-label="Keys on their way">
      {about.map((node) => {
        const own = moves.filter((move) => move.about === node);
        return (
          <div key={node}>
            <b>
              {node} {verbs[own[0]!.kind] ?? own[0]!.kind}
            </b>
            <ul>
              {own.map((move) => (
                <li key={move.node}>
                  <button type="button" onClick={() => selectEvent(move.event)}>
                    <Sign phase={move.phase} /> {move.node !== node && `${move.node}: `}
                    {move.phase}
                    {move.keys > 0 && `, ${plural(move.keys, "key")}${isOver(move) ? "" : " so far"}`}
                    {move.waitingFor.length > 0 && `, waits for ${move.waitingFor.join(", ")}`}
                    <span className={styles["ago"]}> {agoText(model.at - move.at)} ago</span>
                  </button>
                  {!isOver(move) && (
                    <progress
                      aria-label={`Phase ${phases.indexOf(move.phase) + 1} of ${phases.length}`}
                      max={phases.length - 1}
                      value={Math.max(0, phases.indexOf(move.phase))}
                    />
                  )}
                </li>
              ))}
            </ul>
          </div>
        );
      })}
    </section>
  );
}

function Sign({ phase }: { readonly phase: string }) {
  const Icon = phase === "done" ? CircleCheck : phase === "given up" ? CircleX : Hourglass;
  return <Icon aria-hidden className={styles["icon"]} />;
}
