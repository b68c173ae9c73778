import { Dices, Eye, Play, X } from "lucide-react";
import type { ReactNode } from "react";
import type { ScenarioRunState } from "../../shared/contract/studio.ts";
import { placeholders } from "../../shared/scenario/slide-labels.ts";
import { labStore } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { CopyButton } from "../base/ui/copy-button.tsx";
import { Problem } from "../base/ui/form.tsx";
import { Bar } from "./bar.tsx";
import styles from "./panel.module.css";
import { isRevealed, openRun, startRun, useStudio, watchRun } from "./studio.ts";
import { useShownRun, useShownSession } from "./use-shown-run.ts";
import { Verdict } from "./verdict.tsx";
import { describeProgress, describeWorld } from "./describe.ts";

/** The last run: its progress and its result. */
export function RunView({
  run,
  children,
}: {
  readonly run: ScenarioRunState;
  readonly children?: ReactNode;
}) {
  return (
    <section className={styles["run"]} aria-label="The last run">
      <header className={styles["head"]}>
        <h3 className={styles["title"]}>{run.name}</h3>
        <span className={styles["note"]}>{describeWorld(run)}</span>
      </header>
      <Stage run={run} />
      {children}
    </section>
  );
}

function Stage({ run }: { readonly run: ScenarioRunState }) {
  switch (run.status) {
    case "running":
      return <Running run={run} />;
    case "failed":
      return (
        <>
          <Problem className={styles["error"]} text={run.error ?? ""} />
          <Again run={run} />
        </>
      );
    case "cancelled":
      return (
        <>
          <p className={styles["text"]}>
            Cancelled in step {run.progress.step} of {run.progress.of}. Nothing of it is kept.
          </p>
          <Again run={run} />
        </>
      );
    case "over":
      return <Over run={run} />;
    default:
      return run.status satisfies never;
  }
}

function Running({ run }: { readonly run: ScenarioRunState }) {
  const label = describeProgress(run);
  const shown = useShownSession();
  return (
    <>
      <Bar label="Steps carried out" value={run.progress.step} max={run.progress.of} />
      <output className={styles["text"]}>{label}</output>
      <div className={styles["buttons"]}>
        {run.watchable !== null && run.watchable !== shown && (
          <Button icon={Eye} onClick={() => watchRun(run)}>
            Watch the cluster
          </Button>
        )}
        <Button icon={X} onClick={() => void labStore.getState().run("scenario.cancel", {})}>
          Cancel the run
        </Button>
      </div>
    </>
  );
}

function Over({ run }: { readonly run: ScenarioRunState }) {
  const revealed = useStudio((state) => state.revealed);
  const isShown = useShownRun() === run;
  const { verdict } = run;
  // Only its slide can tell an answer that takes a number from the run.
  const isAnswered = verdict?.verdict === "holds" && run.answer?.match(placeholders) === null;
  return (
    <>
      {!isRevealed(run, revealed) ? (
        <p className={styles["text"]}>
          Predict the outcome first. The results stay hidden until you reach the answer, or the end of the
          recording.
        </p>
      ) : (
        <>
          {isAnswered && !isShown && <p className={styles["answer"]}>{run.answer}</p>}
          {verdict !== null && <Verdict verdict={verdict} session={run.session} isFolded={isAnswered} />}
        </>
      )}
      <Again run={run} />
      {run.world !== "recorded" && (
        <details className={styles["fold"]}>
          <summary>Seed and trace</summary>
          <Traces run={run} />
        </details>
      )}
    </>
  );
}

function Again({ run }: { readonly run: ScenarioRunState }) {
  const shown = useShownSession();
  const { session, seed, scenario, world } = run;
  return (
    <div className={styles["buttons"]}>
      {session !== null && shown !== session && (
        <Button icon={Play} onClick={() => openRun(session)}>
          Open the recording
        </Button>
      )}
      {world !== "recorded" && (
        <Button
          icon={Dices}
          title={`With seed ${seed + 1}`}
          onClick={() => void startRun(scenario, world, seed + 1)}
        >
          Run again with another seed
        </Button>
      )}
    </div>
  );
}

function Traces({ run: { seed, traceSha256 } }: { readonly run: ScenarioRunState }) {
  return (
    <dl className={styles["traces"]}>
      <dt>seed</dt>
      <dd>{seed}</dd>
      <CopyButton what="the seed" text={String(seed)} />
      {traceSha256 !== null && (
        <>
          <dt>trace sha256</dt>
          <dd>{traceSha256}</dd>
          <CopyButton what="the hash of the trace" text={traceSha256} />
        </>
      )}
    </dl>
  );
}
