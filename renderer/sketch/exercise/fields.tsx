/** The diagram of an exercise. A field stands wherever the diagram would write a clock. */
import { Check, X } from "lucide-react";
import { useMemo } from "react";
import { ownName } from "../../../shared/pictures/sketch/names.ts";
import { sketchDiagram, type SketchRun } from "../../../shared/pictures/slides/sketch/diagram.ts";
import type { Point, Shape } from "../../../shared/pictures/drawing/shapes.ts";
import { eventLabel } from "../picture/event-buttons.tsx";
import type { Layout } from "../picture/layout.ts";
import { Drawing, Stage } from "../picture/stage.tsx";
import { type Blank, fieldId, hintId } from "./blanks.ts";
import styles from "./exercise.module.css";
import { answer, check, useExercise } from "./store.ts";

/** At this font size, the room of a clock is as high as a field must be for a finger. */
const smallest = 21;
/** An event of an exercise is not a button, so the dots only have to stay apart. */
const spacing = 20;

const isRoom = (shape: Shape): shape is Extract<Shape, { kind: "text" }> =>
  shape.kind === "text" && /^_+$/.test(shape.text);

function Fields(props: {
  readonly run: SketchRun;
  readonly layout: Layout;
  readonly blanks: readonly Blank[];
  readonly placeholder: string;
}) {
  const { run, layout, blanks, placeholder } = props;
  const { drawn, canvas, points, type } = layout;
  const rooms = drawn.layers.flat().filter(isRoom);
  const width = canvas.measure(rooms[0]!.text, rooms[0]!.font);
  const places = blanks.map(({ item }): Point => {
    const room = rooms.find(({ target }) => target?.kind === "event" && run.itemOf.get(target.id) === item);
    const [x, y] = points.get(item)!;
    return room?.at ?? [x - width / 2, y + type * 1.3];
  });
  // Where events are close together, only a line shows which field is whose.
  const ties = places.map(([left, y], index): Shape => {
    const { item } = blanks[index]!;
    const point = points.get(item)!;
    // Below the lane, the line ends above the event's name.
    const end: Point =
      y > point[1] && ownName(item) !== "" ? [point[0], y - type * 1.8] : [left + width / 2, y];
    return { kind: "path", points: [point, end], stroke: "accent", width: 1.5 };
  });
  return (
    <>
      <Drawing
        layout={layout}
        layers={[ties, ...drawn.layers.map((layer) => layer.filter((shape) => !isRoom(shape)))]}
      />
      {blanks.map(({ item, written, checked }, index) => {
        const [left, top] = places[index]!;
        const hasHint = checked !== null && "hint" in checked;
        const Icon = hasHint ? X : checked?.verdict === "right" ? Check : null;
        return (
          <span
            key={index}
            className={styles["blank"]}
            style={{ left, top, width, fontSize: type * 0.8 }}
            data-verdict={checked?.verdict}
          >
            <input
              id={fieldId(index)}
              aria-label={`Clock of ${eventLabel(item)}${checked?.verdict === "right" ? ", right" : ""}`}
              aria-invalid={hasHint}
              aria-describedby={hasHint ? hintId(index) : undefined}
              title={hasHint ? checked.hint : undefined}
              {...{ placeholder, autoComplete: "off", spellCheck: false, maxLength: 40 }}
              value={written}
              onChange={({ target }) => answer(index, target.value)}
              onKeyDown={({ key }) => key === "Enter" && check()}
            />
            {Icon !== null && <Icon aria-hidden />}
          </span>
        );
      })}
    </>
  );
}

export function ExerciseDiagram({
  run,
  blanks,
}: {
  readonly run: SketchRun;
  readonly blanks: readonly Blank[];
}) {
  const clocks = useExercise((state) => state.clocks);
  const isSolved = useExercise((state) => state.isSolved);
  const placeholder = clocks === "lamport" ? "" : run.sketch.lanes.map(({ name }) => name).join();
  const diagram = useMemo(() => {
    const clockText = () => "_".repeat(Math.max(4, placeholder.length + 1));
    return sketchDiagram(run, isSolved ? { clocks } : { clocks, clockText });
  }, [run, clocks, isSolved, placeholder]);
  return (
    <Stage run={run} diagram={diagram} smallest={isSolved ? 16 : smallest} spacing={spacing}>
      {(layout) =>
        isSolved ? (
          <Drawing layout={layout} layers={layout.drawn.layers} />
        ) : (
          <Fields {...{ run, layout, blanks, placeholder }} />
        )
      }
    </Stage>
  );
}
