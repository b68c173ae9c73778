import { Columns4, Cpu, FastForward, Play } from "lucide-react";
import { useId } from "react";
import type { ScenarioInfo, World } from "../../shared/contract/studio.ts";
import { useLab } from "../base/store.ts";
import { trySettings } from "../base/try-settings.ts";
import { Button } from "../base/ui/button.tsx";
import { Input } from "../base/ui/field.tsx";
import { Form, Problem } from "../base/ui/form.tsx";
import styles from "./panel.module.css";
import { isRevealed, startRun, useStudio } from "./studio.ts";
import { seedProblem } from "./describe.ts";
import { WithCode } from "../base/ui/with-code.tsx";
import { OpenByHand } from "../waiting/open-by-hand.tsx";

/** The description of a scenario, with the ways to run it. */
export function ScenarioStart({ scenario }: { readonly scenario: ScenarioInfo }) {
  const { name, lesson, setting, about, predict, error, path } = scenario;
  const run = useLab(({ lab }) => lab?.studio.run ?? null);
  const revealed = useStudio((state) => state.revealed);
  const isAsked = run?.scenario === scenario.id;
  // The explanation is hidden until the question may be answered, because it contains the answer.
  const isExplained = predict === null || (isAsked && run.status === "over" && isRevealed(run, revealed));
  return (
    <div className={styles["start"]}>
      <header>
        {lesson !== null && <p className={styles["number"]}>Lesson {lesson}</p>}
        <h3>{name}</h3>
      </header>
      <Problem className={styles["error"]} text={error} />
      {setting !== null && <p className={styles["text"]}>{setting}</p>}
      {predict !== null && (
        <p className={styles["question"]}>
          <b>Predict:</b> {predict}
        </p>
      )}
      {about !== null && isExplained && (
        <p className={styles["text"]}>
          <WithCode text={about} />
        </p>
      )}
      {error === null && <StartForm scenario={scenario} />}
      <p className={styles["path"]}>{path}</p>
    </div>
  );
}

function StartForm({ scenario }: { readonly scenario: ScenarioInfo }) {
  const seed = useStudio((state) => state.seed);
  const isRunning = useLab((state) => state.lab?.studio.run?.status === "running");
  const isSite = useLab((state) => state.isSite);
  const problem = seedProblem(seed);
  const seedId = useId();
  const problemId = `${seedId}-problem`;
  const start = (world: World) => {
    if (problem === null && !isRunning) void startRun(scenario.id, world, Number(seed));
  };
  const { isOnlyReal = false } = scenario;
  return (
    <Form className={styles["form"]} onSubmit={() => start(isOnlyReal ? "real" : "simulated")}>
      <div className={styles["buttons"]}>
        {!isOnlyReal && (
          <Button
            variant="primary"
            type="submit"
            icon={FastForward}
            disabled={problem !== null || isRunning}
            title="Runs in virtual time and finishes quickly. The same seed gives the same run"
          >
            Simulate
          </Button>
        )}
        {scenario.isRecorded && (
          <Button
            icon={Play}
            disabled={isRunning}
            title="Opens a run that was recorded on real servers. No server needs to be installed"
            onClick={() => void startRun(scenario.id, "recorded", 1)}
          >
            Play the recording
          </Button>
        )}
        {!isSite && (
          <Button
            icon={Cpu}
            disabled={problem !== null || isRunning}
            title="Runs in real time on a separate cluster. The live cluster keeps running"
            {...(isOnlyReal ? { variant: "primary", type: "submit" } : { onClick: () => start("real") })}
          >
            Run on real processes
          </Button>
        )}
        {scenario.isDemonstration && <OpenByHand from={{ scenario: scenario.id }} />}
        {!isOnlyReal && scenario.codeFiles === undefined && (
          <Button icon={Columns4} onClick={() => trySettings({ from: { scenario: scenario.id } })}>
            Try other settings…
          </Button>
        )}
      </div>
      <span className={styles["inline"]}>
        <label htmlFor={seedId}>Seed</label>
        <Input
          id={seedId}
          inputMode="numeric"
          title={
            isOnlyReal
              ? "The load and the faults are determined by the seed"
              : "The seed determines everything random in a run: message delays, faults, and the node that gets each request"
          }
          value={seed}
          aria-invalid={problem !== null}
          aria-describedby={problemId}
          onChange={(event) => useStudio.setState({ seed: event.target.value })}
        />
      </span>
      <Problem id={problemId} className={styles["error"]} text={problem} />
    </Form>
  );
}
