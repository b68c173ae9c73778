/** The parts that the overviews of a live program and of live servers share: failures, warnings and the load. */
import { TriangleAlert } from "lucide-react";
import type { LabState } from "../../shared/contract/contract.ts";
import type { ProgramState } from "../../shared/contract/state.ts";
import { runCommand } from "../base/commands.ts";
import { groupedCount, plural } from "../base/format.ts";
import { liveKind } from "../base/kind-views.ts";
import { useLab } from "../base/store.ts";
import { showOverview } from "../base/subject.ts";
import { Button } from "../base/ui/button.tsx";
import { Section } from "../base/ui/event-parts.tsx";
import inspector from "../base/ui/inspector.module.css";
import { WithCode } from "../base/ui/with-code.tsx";
import { failureIn } from "./actions.ts";
import styles from "./lab.module.css";

/** `subject` stands before "failed" when all nodes have. `again` and `change` label the buttons. */
export function Failure(
  props: { readonly lab: LabState } & Readonly<Record<"subject" | "again" | "change", string>>,
) {
  const { nodes } = props.lab;
  const failure = failureIn(props.lab);
  if (failure === null) return null;
  const failed = nodes.filter(({ status }) => status === "failed").length;
  return (
    <header>
      <h2 className={styles["alarm"]}>
        {failed === nodes.length ? props.subject : plural(failed, "node")} failed
      </h2>
      <div className={styles["failure"]}>
        <WithCode text={failure} />
      </div>
      <div className={inspector["actions"]}>
        <Button variant="primary" onClick={() => runCommand("cluster.again")}>
          {props.again}
        </Button>
        <Button onClick={() => runCommand("cluster.new")}>{props.change}</Button>
      </div>
    </header>
  );
}

export function LoadButton({ isRunning }: { readonly isRunning: boolean }) {
  return (
    <Button onClick={() => runCommand("load.toggle")}>
      {isRunning ? "Stop the load" : "Start the load"}
    </Button>
  );
}

/** A fatal misbehaviour has ended its node, whose state says so. Only a storm ends no node. */
const warningsIn = (misbehaviours: ProgramState["misbehaviours"] = []) =>
  misbehaviours.filter(({ kind, isFatal }) => !isFatal || kind === "storm");

export function Warnings({ misbehaviours }: Pick<ProgramState, "misbehaviours">) {
  const warnings = warningsIn(misbehaviours);
  if (warnings.length === 0) return null;
  return (
    <Section title="Warnings">
      <ul>
        {warnings.map(({ kind, text, count }) => (
          <li key={kind} className={`${inspector["warning"]} ${styles["warning"]}`}>
            <WithCode text={text} /> <b>{count === 1 ? "Once" : `${groupedCount(count)} times`}</b>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** For the top bar, so that warnings stay in sight while something is selected. */
export function WarningsNotice({ className }: { readonly className: string | undefined }) {
  const count = useLab(({ mode, lab }) =>
    mode.kind === "live" && lab !== null
      ? warningsIn(liveKind({ lab }).hosting?.misbehavioursOf(lab)).length
      : 0,
  );
  return (
    count > 0 && (
      <button type="button" className={className} title="Show the warnings" onClick={showOverview}>
        <TriangleAlert aria-hidden />
        {plural(count, "warning")}
      </button>
    )
  );
}
