/** An exercise: a diagram from a seed, whose clocks a student fills in. */
import { ArrowLeft, Dices } from "lucide-react";
import { useEffect, useMemo, useRef, useState } from "react";
import { stampsOf, stampText } from "../../../shared/pictures/sketch/clocks.ts";
import { exerciseSizes } from "../../../shared/pictures/sketch/exercise.ts";
import { parseSketch } from "../../../shared/pictures/sketch/parse.ts";
import type { Sketch } from "../../../shared/pictures/sketch/types.ts";
import { runOf } from "../../../shared/pictures/slides/sketch/diagram.ts";
import { Aloud } from "../../base/ui/aloud.tsx";
import { Button } from "../../base/ui/button.tsx";
import { Field, Input } from "../../base/ui/field.tsx";
import { Choice, Toggle } from "../../base/ui/toggle.tsx";
import { ClockChoice, clockTitles } from "../picture/clock-choice.tsx";
import { eventLabel } from "../picture/event-buttons.tsx";
import picture from "../picture/picture.module.css";
import place from "../place.module.css";
import { setSketchText } from "../store.ts";
import { type Blank, blanksOf, fieldId, hintId, scoreOf } from "./blanks.ts";
import styles from "./exercise.module.css";
import { ExerciseDiagram } from "./fields.tsx";
import {
  askedClocks,
  check,
  diagramText,
  exerciseText,
  leaveExercise,
  randomSeed,
  setTask,
  useExercise,
} from "./store.ts";

const isSeed = (typed: string) => /^\d{1,9}$/.test(typed.trim());

function Seed() {
  const seed = useExercise((state) => state.seed);
  const [typed, setTyped] = useState<string | null>(null);
  const isWrong = typed !== null && typed !== "" && !isSeed(typed);
  return (
    <Field
      label="Seed"
      hint="The same seed and size give everybody the same diagram."
      error={isWrong ? "A seed is a whole number of up to nine digits." : null}
    >
      {(control) => (
        <div className={styles["seed"]}>
          <Input
            {...control}
            mono
            inputMode="numeric"
            value={typed ?? seed}
            onChange={({ target: { value } }) => {
              setTyped(value);
              if (isSeed(value)) setTask({ seed: Number(value) });
            }}
            onBlur={() => setTyped(null)}
          />
          <Button icon={Dices} onClick={() => setTask({ seed: randomSeed() })}>
            New exercise
          </Button>
        </div>
      )}
    </Field>
  );
}

function Hints({ blanks }: { readonly blanks: readonly Blank[] }) {
  return (
    <ul className={styles["hints"]} aria-label="Hints">
      {blanks.map(
        ({ item, checked }, index) =>
          checked !== null &&
          "hint" in checked && (
            <li key={index}>
              <button type="button" onClick={() => document.getElementById(fieldId(index))?.focus()}>
                {eventLabel(item)}
              </button>
              <p id={hintId(index)}>{checked.hint}</p>
            </li>
          ),
      )}
    </ul>
  );
}

function describeSolution(sketch: Sketch, clocks: (typeof askedClocks)[number]): string {
  return [...stampsOf(sketch)]
    .map(([item, stamp]) => `${eventLabel(item)}: ${stampText(sketch, stamp, clocks)}.`)
    .join(" ");
}

const sizes = exerciseSizes.map((name) => ({ name, label: name }));

function Controls({ sketch, blanks }: { readonly sketch: Sketch; readonly blanks: readonly Blank[] }) {
  const state = useExercise();
  const { size, clocks, checked, isSolved } = state;
  const back = useRef<HTMLButtonElement>(null);
  // The button that opened the exercise is gone, and the focus with it.
  useEffect(() => back.current!.focus(), []);
  return (
    <section className={place["pane"]} aria-label="Exercise">
      <div className={place["files"]}>
        <Button ref={back} variant="quiet" icon={ArrowLeft} onClick={leaveExercise}>
          Back to my sketch
        </Button>
        <Button variant="quiet" onClick={() => setSketchText(exerciseText(state))}>
          Edit as a sketch
        </Button>
      </div>
      <div className={styles["controls"]}>
        <Seed />
        <Choice label="Size" options={sizes} value={size} onChange={(name) => setTask({ size: name })} />
        <Toggle
          label="Name sends and receives"
          checked={state.hasNames}
          onChange={(hasNames) => useExercise.setState({ hasNames })}
        />
        <div className={place["row"]}>
          <Button variant="primary" onClick={check}>
            Check
          </Button>
          <Button onClick={() => useExercise.setState({ isSolved: !isSolved })}>
            {isSolved ? "Hide the solution" : "Show the solution"}
          </Button>
        </div>
        <output className={styles["score"]}>
          {isSolved ? <Aloud>{describeSolution(sketch, clocks)}</Aloud> : checked !== null && scoreOf(blanks)}
        </output>
        {!isSolved && <Hints blanks={blanks} />}
      </div>
    </section>
  );
}

export function Exercise() {
  const state = useExercise();
  const { seed, size, clocks, hasNames } = state;
  const run = useMemo(
    () => runOf(parseSketch(diagramText(seed, size, hasNames)).sketch),
    [seed, size, hasNames],
  );
  const { sketch } = run;
  const blanks = blanksOf(sketch, state);
  const order = sketch.lanes.map(({ name }) => name).join(", ");
  return (
    <>
      <Controls sketch={sketch} blanks={blanks} />
      <section className={picture["picture"]} aria-label="Diagram">
        <header className={picture["head"]}>
          <h2>{sketch.title}</h2>
          <ClockChoice kinds={askedClocks} value={clocks} onChange={(kind) => setTask({ clocks: kind })} />
        </header>
        <ExerciseDiagram run={run} blanks={blanks} />
        <footer className={picture["foot"]}>
          <p>
            Write the {clockTitles[clocks]} clock of each event
            {clocks === "vector" && `, in the order ${order}`}.{" "}
            <span className={picture["hint"]}>
              Clocks start at zero, and each event counts. Tab goes to the next event, and Enter checks.
            </span>
          </p>
        </footer>
      </section>
    </>
  );
}
