import { Crosshair, X } from "lucide-react";
import { useId } from "react";
import type { HuntState, ScenarioInfo } from "../../shared/contract/studio.ts";
import { runAgreed } from "../base/allow-code.ts";
import { labStore } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Input, Select } from "../base/ui/field.tsx";
import { Form, Problem } from "../base/ui/form.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { WithCode } from "../base/ui/with-code.tsx";
import styles from "./hunt.module.css";
import { useStudio } from "./studio.ts";
import { rangeProblem } from "./describe.ts";

type Wish = ReturnType<typeof useStudio.getState>["hunt"];

const change = (changes: Partial<Wish>) =>
  useStudio.setState(({ hunt }) => ({ hunt: { ...hunt, ...changes } }));

/** It has a bug that a hunt finds in seconds, so the first hunt shows a failure and its proof. */
const firstHunt = "register-without-write-back";

const rankOf = ({ id, hasStorm, lesson }: ScenarioInfo): number =>
  id === firstHunt ? -1 : lesson !== null ? 2 : hasStorm ? 0 : 1;

/** Lists storms before the others, because different seeds change them most. */
const bySeedsWorth = (scenarios: readonly ScenarioInfo[]) =>
  scenarios.toSorted((a, b) => rankOf(a) - rankOf(b));

export function HuntForm(props: {
  readonly scenarios: readonly ScenarioInfo[];
  readonly hunt: HuntState | null;
}) {
  const wish = useStudio((state) => state.hunt);
  const scenarios = bySeedsWorth(props.scenarios);
  const chosen = scenarios.find(({ id }) => id === wish.scenario) ?? scenarios[0]!;
  const isRunning = props.hunt?.status === "running";
  const problem = rangeProblem(wish.from, wish.to);
  const problemId = useId();
  const aboutId = useId();
  const { run } = labStore.getState();
  const start = () => {
    if (problem !== null || isRunning) return;
    const range = { from: Number(wish.from), to: Number(wish.to) };
    void runAgreed("hunt.start", { scenario: chosen.id, ...range, stopAtFirst: wish.stopAtFirst });
  };
  return (
    <Form className={styles["form"]} onSubmit={start}>
      <Select
        aria-label="Scenario"
        aria-describedby={aboutId}
        data-begin="hunts"
        value={chosen.id}
        onValue={(scenario) => change({ scenario })}
        options={scenarios.map(({ id, name, lesson }) => [id, lesson === null ? name : `${lesson}. ${name}`])}
      />
      <p id={aboutId} className={styles["small"]}>
        <WithCode text={chosen.summary ?? chosen.about ?? ""} />
      </p>
      <div className={styles["range"]}>
        {(["from", "to"] as const).map((end) => (
          <label key={end}>
            {end === "from" ? "Seeds" : "to"}
            <Input
              inputMode="numeric"
              aria-label={end === "from" ? "Seeds from" : "Seeds to"}
              aria-invalid={problem !== null}
              aria-describedby={problemId}
              value={wish[end]}
              onChange={(event) => change({ [end]: event.target.value })}
            />
          </label>
        ))}
      </div>
      <Problem id={problemId} className={styles["problem"]} text={problem} />
      <div>
        {isRunning ? (
          <Button icon={X} onClick={() => void run("hunt.cancel", {})}>
            Cancel the hunt
          </Button>
        ) : (
          <Button variant="primary" type="submit" icon={Crosshair} disabled={problem !== null}>
            Hunt
          </Button>
        )}
      </div>
      <Toggle
        label="Stop at the first failure"
        checked={wish.stopAtFirst}
        onChange={(stopAtFirst) => change({ stopAtFirst })}
      />
    </Form>
  );
}
