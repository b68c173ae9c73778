/** The properties of an algorithm, each with its verdict at the moment that is shown. */
import { Check, CircleDashed, type LucideIcon, X } from "lucide-react";
import { algorithmIn } from "../../../../shared/kinds/algorithm/trace/session.ts";
import { heldIn, type Violation, violationsIn } from "../../../../shared/kinds/algorithm/trace/verdicts.ts";
import { elapsed } from "../../../../shared/text/time.ts";
import { showViolation } from "../show-violation.ts";
import { useLab } from "../../../base/store.ts";
import { Link } from "../../../base/ui/event-parts.tsx";
import { useScrollFocus } from "../../../base/ui/use-scroll-focus.ts";
import styles from "./states.module.css";
import { type Moment, useMoment } from "../../../base/use-moment.ts";

type Verdict = "holds" | "broken" | "open";
const icons: Readonly<Record<Verdict, LucideIcon>> = { holds: Check, broken: X, open: CircleDashed };

interface Judged {
  readonly name: string;
  readonly verdict: Verdict;
  readonly words: string;
  readonly violation?: Violation | undefined;
}

/** A lab judges what must always be true while its cluster runs. Only a scenario has an end, and chooses what it judges. */
function judgedAt({ eventLog, at }: Moment, isUnfolding: boolean): Judged[] {
  const { always = [], atEnd = [] } = algorithmIn(eventLog) ?? {};
  const [violations, held] = [violationsIn(eventLog), heldIn(eventLog)];
  const isRun =
    held.length > 0 ||
    violations.some(({ isAtEnd }) => isAtEnd) ||
    eventLog.lab.some(({ name }) => name === "step");
  const judge = (name: string, isAtEnd: boolean): Judged => {
    const violation = violations.find((each) => each.name === name);
    if (violation !== undefined && violation.at <= at) {
      const words = isAtEnd ? "false at the end" : `broken at ${elapsed(violation.at - eventLog.first, 1)}`;
      return { name, verdict: "broken", words, violation };
    }
    // A run that is played step by step does not give its end away.
    const later = isUnfolding ? undefined : violation;
    if (isAtEnd)
      return held.includes(name) && at >= eventLog.last
        ? { name, verdict: "holds", words: "true at the end" }
        : { name, verdict: "open", words: "judged at the end of a run", violation: later };
    if (isRun && violation === undefined && !held.includes(name))
      return { name, verdict: "open", words: "not judged" };
    return {
      name,
      verdict: "holds",
      words: held.includes(name) && at >= eventLog.last ? "true after every step" : "true so far",
      violation: later,
    };
  };
  return [...always.map((name) => judge(name, false)), ...atEnd.map((name) => judge(name, true))];
}

export function PropertyList() {
  const judged = judgedAt(
    useMoment(),
    useLab((state) => state.unfolding),
  );
  return (
    <ul className={styles["properties"]} aria-label="Properties">
      {judged.map(({ name, verdict, words, violation }, index) => {
        const Icon = icons[verdict];
        return (
          <li key={index} data-verdict={verdict}>
            <Icon aria-hidden />
            <b>{name}</b>
            <span>
              {words}
              {violation !== undefined && (
                <>
                  {" · "}
                  <Link onClick={() => showViolation(violation)}>
                    {verdict === "broken" ? "Show why" : "Broken later"}
                  </Link>
                </>
              )}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

export function PropertiesView({ isLarge = false }: { readonly isLarge?: boolean }) {
  const box = useScrollFocus<HTMLDivElement>();
  return (
    <div ref={box} className={styles["scrolled"]} data-large={isLarge}>
      <PropertyList />
    </div>
  );
}
