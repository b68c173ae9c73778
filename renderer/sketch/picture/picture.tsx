/** The right side of the place: the sketch's title, its clocks, its diagram, and a sentence about the selection. */
import { Plus } from "lucide-react";
import { useMemo } from "react";
import { ownName } from "../../../shared/pictures/sketch/names.ts";
import { isError } from "../../../shared/pictures/sketch/parse.ts";
import { withName } from "../../../shared/pictures/sketch/rename.ts";
import { clockKinds, type Item } from "../../../shared/pictures/sketch/types.ts";
import {
  selectionScript,
  sketchDiagram,
  type SketchRun,
} from "../../../shared/pictures/slides/sketch/diagram.ts";
import { runCommand } from "../../base/commands.ts";
import { Button } from "../../base/ui/button.tsx";
import { Input } from "../../base/ui/field.tsx";
import { editor } from "../editor/editor.ts";
import { useParsed } from "../parsed.ts";
import { sketchText } from "../store.ts";
import { useSettled } from "../use-settled.ts";
import { Welcome } from "../welcome.tsx";
import { ClockChoice } from "./clock-choice.tsx";
import { EventButtons } from "./event-buttons.tsx";
import type { Layout } from "./layout.ts";
import { Pencil } from "./pencil.tsx";
import styles from "./picture.module.css";
import { describeSelection } from "./selection.ts";
import { Drawing, Stage } from "./stage.tsx";
import { applyEdit } from "./strokes.ts";

/** A finger must be able to hit each event. */
const spacing = 28;

function Diagram({ run, layout }: { readonly run: SketchRun; readonly layout: Layout }) {
  const selected = useParsed((state) => state.selected);
  const { layers } = useMemo(
    () =>
      selected.length === 0
        ? layout.drawn
        : sketchDiagram(run, selectionScript(run, selected)).draw(layout.canvas, null, layout.type),
    [run, layout, selected],
  );
  return (
    <>
      <Drawing layout={layout} layers={layers} />
      <Pencil layout={layout}>
        <EventButtons sketch={run.sketch} layout={layout} />
      </Pencil>
    </>
  );
}

function Status() {
  const { run, selected, shows, problems } = useParsed();
  const line = problems.find(isError)?.line;
  if (line !== undefined && selected.length === 0)
    return (
      <p className={styles["hint"]}>
        <button type="button" onClick={() => editor.goToLine(line)}>
          Line {line}
        </button>{" "}
        is not right yet.{" "}
        {shows === "last good" ? "This is the last good picture." : "The picture leaves it out."}
      </p>
    );
  const text = describeSelection(run.sketch, selected);
  const hint = ["Click an event for its cone.", "Shift+click a second event to compare the two."][
    selected.length
  ];
  return (
    <p>
      <output>{text}</output> {run.sketch.items.length > 0 && <span className={styles["hint"]}>{hint}</span>}
    </p>
  );
}

/** The field for the name of the selected event takes the place of the button. */
function Tool() {
  const { run, selected } = useParsed();
  const [item] = selected;
  if (item !== undefined && selected.length === 1 && item.kind !== "restart") {
    const index = run.sketch.items.indexOf(item);
    return <NameField key={index} item={item} index={index} />;
  }
  return (
    <Button variant="quiet" icon={Plus} onClick={() => runCommand("sketch.lane")}>
      Add a lane
    </Button>
  );
}

/** With more items, a picture takes longer than a key. It then waits for a pause in typing. */
const long = { items: 50, pauseMs: 250 };

export function Picture() {
  const newest = useParsed((state) => state.run);
  const settled = useSettled(newest, long.pauseMs);
  const run = [newest, settled].every(({ sketch }) => sketch.items.length > long.items) ? settled : newest;
  const diagram = useMemo(() => sketchDiagram(run), [run]);
  const { title, lanes, clocks } = run.sketch;
  if (lanes.length === 0) return <Welcome title={title} />;
  return (
    <section className={styles["picture"]} aria-label="Diagram" data-idle={run === newest}>
      <header className={styles["head"]}>
        <h2 data-untitled={title === null}>{title ?? "Sketch"}</h2>
        <ClockChoice
          kinds={clockKinds}
          value={clocks}
          onChange={(kind) => runCommand(`sketch.clocks.${kind}`)}
        />
      </header>
      <Stage run={run} diagram={diagram} smallest={16} spacing={spacing}>
        {(layout) => <Diagram run={run} layout={layout} />}
      </Stage>
      <footer className={styles["foot"]}>
        <Status />
        <Tool />
      </footer>
    </section>
  );
}

/** The event stays selected, so the field keeps the focus. */
function rename(index: number, name: string): void {
  applyEdit(withName(sketchText(), index, name));
  useParsed.setState(({ run }) => ({ selected: [run.sketch.items[index]!] }));
}

/** The field that names the selected event. Enter writes the name into the text. */
function NameField({ item, index }: { readonly item: Item; readonly index: number }) {
  return (
    <div className={styles["name"]}>
      <Input
        aria-label="Name of the event"
        placeholder="Name, then Enter"
        defaultValue={ownName(item)}
        onKeyDown={({ key, currentTarget, nativeEvent }) => {
          if (key === "Enter" && !nativeEvent.isComposing) rename(index, currentTarget.value);
        }}
      />
    </div>
  );
}
